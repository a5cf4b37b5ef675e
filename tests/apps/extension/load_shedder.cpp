// The node kind that docs/project/development.md builds. A test checks that the page quotes this file.
#include "apps/extension/load_shedder.h"

#include <map>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/caller_set.h"
#include "parts/calls/policies.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_events.h"
#include "parts/server/server.h"

namespace orrery {

namespace {

const Parameters kSettings{
    {"limit", ParameterType::integer, "100", "1..", "Maximum number of requests in flight; further ones are rejected"}};
struct Shed {
  NodeId caller = kNoNode;
  std::int64_t in_flight = 0;
  ORRERY_FIELDS(caller, in_flight, _, _);
};
constexpr EventOf<Shed> kShed{"request_shed", Tone::failing, Weight::detail,
                              "rejects a request: {in_flight} are in flight"};

class LoadShedder final : public Node, private CallOwner {
 public:
  explicit LoadShedder(const ParameterValues& values)
      : limit_(values.integer("limit")), callers_(values.calls(), *this) {}

  void on_start(Context& ctx) override { callers_.start(ctx); }
  void on_message(Context& ctx, const Envelope& envelope) override {
    if (callers_.on_message(ctx, envelope)) return;
    server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_request(ctx, envelope.from(), call); });
  }
  void on_timer(Context& ctx, TimerId timer) override { callers_.on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) override { callers_.on_reset(ctx, peer); }
  void on_order(Context& ctx, const Order& order) override { callers_.on_order(ctx, order); }
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  bool has_drained() const override { return server_.is_idle(); }

 private:
  void on_request(Context& ctx, NodeId from, const ServiceCall& call) {
    if (std::ssize(in_flight_) == limit_) {
      ctx.record(kShed, {.caller = from, .in_flight = limit_});
      return server_.respond(ctx, from, {call.from, AnswerStatus::rejected});
    }
    in_flight_[++tickets_] = {from, call};
    callers_[0].call(ctx, {call.origin, call.idempotency_key, call.operation, call.size, call.left}, tickets_);
  }
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override {
    const auto [from, call] = in_flight_.extract(ticket).mapped();
    server_.respond(ctx, from, call.from, call.operation, end);
  }

  const std::int64_t limit_;
  Server server_;
  CallerSet callers_;
  std::map<std::uint64_t, std::pair<NodeId, ServiceCall>> in_flight_;
  std::uint64_t tickets_ = 0;
};

}  // namespace

NodeKind load_shedder_kind() {
  return {.name = "load-shedder",
          .pattern = "services",
          .help = "Proxy that rejects requests while too many are in flight",
          .parameters = &kSettings,
          .fields = {calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed},
          .events = calls::events_with({kShed, service::kErrorAnswered}),
          .messages = message_types<ServiceCall, ServiceAnswer, HealthReport>(),
          .make = [](const ParameterValues& values) { return std::make_unique<LoadShedder>(values); },
          .contradiction = [](const ParameterValues& values) -> std::string {
            const auto calls = values.calls();
            if (calls.size() != 1 || calls.front().policies.integer("times") != 1)
              return "a load-shedder makes exactly one call for each request";
            return contradiction_of_calls(calls);
          },
          .server = ServerRole{.is_proxy = true},
          .caller = CallerRole{},
          .orders = calls::orders_with({})};
}

}  // namespace orrery
