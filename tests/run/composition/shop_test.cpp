// A planted bug at each hop of composed/shop breaks an invariant of the ledger.
#include <catch2/catch.hpp>

#include "parts/data/orders.h"
#include "parts/pubsub/kafka/broker_messages.h"
#include "patterns/cqrs/relay_mutants.h"
#include "run/checks.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"
#include "support/suite.h"

namespace orrery::test {

namespace {

// The bugs strike one order alone.
constexpr std::int64_t kUnluckyOrder = 400;

// True if it has handled the message in place of the node.
using Bug = bool (*)(Context& ctx, const Envelope& envelope, Node& node);

class Tampered final : public Node {
 public:
  Tampered(std::unique_ptr<Node> node, Bug bug) : node_(std::move(node)), bug_(bug) {}
  void on_start(Context& ctx) override { node_->on_start(ctx); }
  void on_message(Context& ctx, const Envelope& envelope) override {
    if (!bug_(ctx, envelope, *node_)) node_->on_message(ctx, envelope);
  }
  void on_timer(Context& ctx, TimerId timer) override { node_->on_timer(ctx, timer); }
  void on_synced(Context& ctx, SyncId sync) override { node_->on_synced(ctx, sync); }
  bool audit(Context& ctx, Audit& audit) override { return node_->audit(ctx, audit); }

 private:
  std::unique_ptr<Node> node_;
  Bug bug_;
};

bool confirms_at_once(Context& ctx, const Envelope& envelope, Node& /*node*/) {
  const auto* call = envelope.as<ServiceCall>();
  if (call == nullptr || call->operation.what != orders::kPlace || call->operation.key % 50 != 0) return false;
  ctx.send(envelope.from(), ServiceAnswer{call->from, {AnswerStatus::ok, 1, 1}});
  return true;
}

bool corrupts_a_message(Context& ctx, const Envelope& envelope, Node& node) {
  const auto* produce = envelope.as<pubsub::Produce>();
  if (produce == nullptr) return false;
  pubsub::Produce changed = *produce;
  std::vector<StoredEvent> messages = *changed.batch.messages;
  for (StoredEvent& message : messages)
    if (message.key == kUnluckyOrder) message.key = 1'000'000;
  changed.batch.messages = std::make_shared<const std::vector<StoredEvent>>(std::move(messages));
  node.on_message(ctx, Envelope(envelope.from(), message_type<pubsub::Produce>, &changed));
  return true;
}

bool skips_a_message(Context& ctx, const Envelope& envelope, Node& node) {
  const auto* fetched = envelope.as<pubsub::FetchedMessages>();
  if (fetched == nullptr) return false;
  pubsub::FetchedMessages changed = *fetched;
  std::erase_if(changed.messages, [](const auto& message) { return message.event.key == kUnluckyOrder; });
  node.on_message(ctx, Envelope(envelope.from(), message_type<pubsub::FetchedMessages>, &changed));
  return true;
}

template <int Copies>
int copies_of(const StoredEvent& event) {
  return event.key == kUnluckyOrder ? Copies : 1;
}

using Maker = std::function<std::unique_ptr<Node>(const NodeKind&, const ParameterValues&)>;

Maker with(Bug bug) {
  return [bug](const NodeKind& kind, const ParameterValues& values) {
    return std::make_unique<Tampered>(kind.make(values), bug);
  };
}

template <class Mutant>
Maker as() {
  return [](const NodeKind& /*kind*/, const ParameterValues& values) { return std::make_unique<Mutant>(values); };
}

// The expectations and the invariants that fail on a quiet day.
std::string violation(std::string_view group_name, const Maker& make) {
  auto scenario =
      load_scenario(ORRERY_SOURCE_DIR "/scenarios/composed/shop.yaml", {.variant = "quiet-day", .overrides = {}});
  REQUIRE(scenario);
  Group& group = *std::ranges::find(scenario->groups, group_name, &Group::name);
  NodeKind kind = *group.kind;
  kind.make = [&make, real = group.kind](const ParameterValues& values) { return make(*real, values); };
  group.kind = &kind;
  const auto result = launch([&] { return run_scenario(*scenario, {.seed = 1, .until = {}, .sinks = {}}); });
  REQUIRE(result);
  std::string failed;
  for (const Check& check : checks_of(*result))
    if (check.verdict == Verdict::failed && check.subject != Check::Subject::harm) failed += check.name + "; ";
  return failed;
}

}  // namespace

TEST_CASE("a planted bug at each hop of the shop breaks an invariant of the ledger (sampled)", "[slow]") {
  CHECK(violation("relay", as<MiscountingRelay<copies_of<1>>>()).empty());
  for (const std::string_view hop :
       sample(std::array{"proxy", "front", "facade", "monolith", "orders", "router", "shard"}, 7)) {
    INFO(hop);
    CHECK_THAT(violation(hop, with(confirms_at_once)), Catch::Contains("no-lost-writes"));
  }
  CHECK_THAT(violation("relay", as<MiscountingRelay<copies_of<0>>>()), Catch::Contains("no-lost-writes"));
  CHECK_THAT(violation("relay", as<MiscountingRelay<copies_of<2>>>()), Catch::Contains("no-duplicate-writes of relay"));
  CHECK_THAT(violation("news", with(corrupts_a_message)), Catch::Contains("view-matches-source"));
  CHECK_THAT(violation("page", with(skips_a_message)), Catch::Contains("no-lost-writes"));
}

}  // namespace orrery::test
