// The facade of a strangler fig: it stands where the old system stood, and gives each request to the old system or to
// the new service that takes its place, route by route. After the Strangler Fig pattern of the Azure Architecture
// Center; users are split as nginx does it (splitter.h), copies are made as Envoy, nginx and Scientist make them.
//
//   taken --overhead spent--> passed to one system --answered--> answered
//            |                       \--copied to the other (and to the old one again, for its noise)--> compared
//            connection still busy with a copy (nginx): waits
//
// The first of its calls is the old system, each further one is a route: a service that replaces a part of the old one.
// An entity with key k belongs to route k mod routes and to user k / routes, so that every user has one of each. If the
// routes have `carries`, the operation decides instead, each key is a user, and the old system keeps all other
// requests.
//
// What a route's state is, a controller says (migration.h). A facade keeps it on its disk and goes on by it after a
// crash; until a controller has spoken the old system answers everything. Each request bears the epoch of its route:
// one that a store refuses, because a later epoch holds, is passed on again when the facade has heard of that.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/node.h"
#include "base/core/parameters.h"
#include "base/core/slab.h"
#include "parts/calls/caller_set.h"
#include "parts/kit/carried.h"
#include "parts/server/server.h"
#include "patterns/strangler_fig/strangler_messages.h"

namespace orrery::strangler {

// When a user waits for a copy.
enum class CopyWay : std::uint8_t {
  beside,              // never: Envoy's request_mirror_policies
  next_on_connection,  // his next request on the same connection does: nginx's mirror
  in_line,             // always: Scientist, which runs both one after the other before it returns
};

// Where writes of a route go while both systems are in use.
enum class DualWrites : std::uint8_t {
  none,          // to the system that answers the user
  waited_for,    // then to the other one, and the answer waits for both
  in_background  // the answer does not wait
};

// The anti-corruption layer between both systems' languages, as far as it can be wrong.
struct Translation {
  Share wrong = 0;                   // of all inputs, always the same ones
  std::optional<Bytes> wrong_above;  // and all requests that are larger
  bool is_wrong(std::int64_t key, Bytes size) const;
};

class Facade : public Node, private CallOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);
  static Audience audience(const ParameterValues& values);
  static std::size_t keys_per_user(const ParameterValues& values);

  explicit Facade(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  bool has_drained() const override { return open_ == 0; }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  // The rules that a facade could get wrong.
  virtual Side choose(const Route& route, std::uint32_t user_hash) { return side_of(route.step, user_hash); }
  // Whether a request waits until its user has changed sides.
  virtual bool must_wait(const Route& route, std::uint32_t user_hash) const { return is_moving(route, user_hash); }
  virtual bool may_copy(const Operation& operation) const { return !is_write(operation.what); }
  virtual CopyWay copy_way() const { return copy_way_; }
  virtual void answer(Context& ctx, NodeId to, const ServiceAnswer& answer) { server_.respond(ctx, to, answer); }

 private:
  // The calls that one request can lead to.
  enum Part : std::uint8_t { kMain, kCopy, kControl, kSecond, kParts };
  struct Request {
    NodeId from = kNoNode;
    ServiceCall call;
    std::size_t route = 0;
    std::int64_t epoch = 0;  // in which it was passed on
    Side side = Side::old_system;
    Instant passed;  // to the system that answers
    Instant ended;   // by that system
    std::array<std::optional<CallEnd>, kParts> ends;
    std::uint8_t awaited = 0;  // parts that have not ended
    bool is_copied = false;
    bool has_control = false;
    bool is_answered = false;
    bool is_outdated = false;  // a later epoch holds, so it is routed again
    bool may_have_effect = false;  // an attempt in an earlier epoch got no response
    bool has_waited = false;   // for its user to be moved: how it ends says nothing about the system that answers
  };
  // One request at a time goes over a connection of HTTP/1.1. A caller keeps as many as it has calls under way.
  using Connection = std::pair<NodeId, std::uint64_t>;
  struct Busy {
    std::int64_t copies = 0;
    std::deque<std::pair<std::uint32_t, Instant>> waiting;  // requests, and since when
  };

  void on_call(Context& ctx, NodeId from, const ServiceCall& call);
  void on_news(Context& ctx, NodeId from, const RouteNews& news);
  void adopt(Context& ctx, const std::vector<Route>& routes);
  void declare_mirrors(Context& ctx) const;
  void take(Context& ctx, std::uint32_t slot);
  void pass(Context& ctx, std::uint32_t slot);
  void report(Context& ctx, NodeId controller);
  bool wants_copy(Context& ctx, const Request& request);
  void begin(Context& ctx, std::uint32_t slot, Part part, Duration after);
  void go_on(Context& ctx, std::uint32_t slot, Part part);
  void call_system(Context& ctx, std::uint32_t slot, Part part);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void on_redirect(Context& ctx, const CallRequest& request, NodeId asked, const Redirect& redirect) override;
  void on_main_end(Context& ctx, std::uint32_t slot);
  bool wants_second(const Request& request) const;
  void copy(Context& ctx, std::uint32_t slot);
  void answer_user(Context& ctx, std::uint32_t slot);
  void compare(Context& ctx, const Request& request);
  void end(Context& ctx, std::uint32_t slot);
  void end_copy(Context& ctx, const Request& request);
  // For an event with the fields service, operation, an optional detail, and client.
  template <class Fields, class... Detail>
  void tell(Context& ctx, const EventOf<Fields>& event, const Request& request, Detail... detail) {
    const Origin& origin = request.call.origin;
    ctx.record(event, {services_[request.route], origin.operation, detail..., origin.client});
  }
  void show(Context& ctx);

  std::size_t routes() const { return callers_.size() - 1; }
  // routes() if no route carries the operation. That number has a Route too, which stays in the stage legacy.
  std::size_t route_of(const Operation& operation) const;
  // The second write goes where the first did not.
  static bool goes_to_new(const Request& request, Part part) {
    const bool is_new = request.side == Side::new_system;
    return part == kCopy || (part == kMain && is_new) || (part == kSecond && !is_new);
  }
  static Connection connection_of(const Request& request) {
    return {request.from, std::uint64_t{request.call.from.caller} << 32 | request.call.from.slot};
  }
  static Duration stretched_draw(Context& ctx, const Distribution& time);

  const ParameterValues values_;
  const Distribution overhead_, translation_time_;
  const Translation translation_;
  const Audience audience_;
  const CopyWay copy_way_;
  const DualWrites dual_writes_;
  const double sample_, control_sample_, noise_;
  const std::int64_t copies_max_;
  const std::optional<Bytes> copied_size_max_;
  const bool bears_epochs_;
  const bool is_through_calls_;  // as migrates_through_calls
  const bool routes_by_operation_;
  const CallChoice choice_;
  const std::int64_t keys_per_user_;

  Server server_;
  CallerSet callers_;                             // of the old system, then of each route
  std::vector<NodeId> services_;                  // the first instance of each route's new service, then of the old
  RouteMap map_;
  std::vector<std::int64_t> latest_;                 // by route: the epoch that a store has named
  std::vector<RouteFigures> seen_;                   // since the last report
  std::vector<std::vector<std::uint32_t>> waiting_;  // by route: requests that wait for news
  NodeId controller_ = kNoNode;
  bool is_ignorant_ = false;  // it is back without its map, and serves nobody until a controller speaks
  Slab<Request, 8> requests_;
  FlatTable<std::uint64_t> timers_;  // tickets of calls that are to begin
  std::map<Connection, Busy> busy_;  // connections with a copy under way
  std::int64_t open_ = 0;
  std::int64_t copies_ = 0;  // under way
};

}  // namespace orrery::strangler
