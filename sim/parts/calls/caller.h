// Calls one group of services, as its policies say: a component that any node can hold, one for each group that it
// calls. It gives one end for every call, and owns what lies between: attempts, waiting, timeouts, pauses, the
// deadline, the choice of endpoints, the fallback. The end says what the last attempt failed by.
//
//   call --> at the gates --let through--> attempting --ok--> ended ok, in full or, where the answer says so, in part
//              |   ^  ^ its turn             |
//              |   |  +-- queued             | answered but not ok, no answer in time, stream reset
//              |   | pause over: the next    |
//              |   |         attempt         v
//              |   +--------------------- pausing
//              |                             |
//   refused by a gate, attempts or budget used up, not to be tried again, or no time left for another:
//   ended ok in part where there is a fallback, otherwise not ok
//
// Gates are the policies that let through, have wait or refuse (policy_order.h). A call that they refuse is retried
// only with `retry.on: local-rejection`. A breaker that each endpoint has for itself is asked of the endpoint that the
// attempt goes to, and of another where that one's refuses, or where the endpoint is out of order by the time that the
// attempt has waited.
//
// An answer that comes when its attempt is over counts for nothing: whoever made the attempt has hung up. The service
// is not told so; it knows from the time left that each call carries. `balance: leader session=true` is the exception.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "base/core/flat_table.h"
#include "base/core/parameters.h"
#include "base/core/slab.h"
#include "base/core/span.h"
#include "parts/calls/breaker/breaker_board.h"
#include "parts/calls/call_events.h"
#include "parts/calls/call_stack.h"
#include "parts/calls/endpoint_watch.h"
#include "parts/calls/tcp_connect.h"
#include "parts/calls/upstream_limits.h"
#include "parts/protocol/service_call.h"

namespace orrery {

class BlockedTries;
class HeldConnections;
class HostAdmission;
struct ZonePreference;

struct CallRequest {
  Origin origin;
  IdempotencyKey idempotency_key = 0;
  Operation operation;
  Bytes size = kDefaultWireSize;
  Duration left = Duration::max();      // the answer is of no use later; max(): whenever it comes
  Duration deadline = Duration::max();  // the same for a limit that travels on (ServiceCall::deadline)
  bool is_named = false;  // a step has chosen the operation, so the policy `operation` does not replace it
  bool is_cancelled_when_late = false;  // `left` is a client's patience, whose end is no failure of the target
  NodeId downstream = kNoNode;          // the node that has called the proxy
  const Distribution* delay = nullptr;  // the time that each try is in transit; it outlives the call
  Span::Need need = Span::Need::required;
};

struct CallEnd {
  bool is_ok = false;
  bool is_full = false;          // of what is ok: no fallback stands in for any part of it
  bool may_have_effect = false;  // of what is not ok: nobody said that nothing was done
  std::int32_t attempts = 0;
  Failure failure = Failure::deadline;  // of what is not ok: why the last attempt failed, or was not made
  NodeId answered_by = kNoNode;         // whose answer ended it
  // What was answered: of what is not ok a conflict, which is no failure of the callee and is not tried again, or
  // nothing to go by.
  Result result = AnswerStatus::failed;
  std::int64_t key = 0;  // what the call was about
  bool is_conflict() const { return result.status == AnswerStatus::conflict; }
};

// How an attempt, or a try of it, ended.
enum class AttemptOutcome : std::uint8_t {
  ok,
  failed,  // the three answers that are not ok, as in AnswerStatus
  rejected,
  expired,
  timed_out,  // no answer in time, be it the timeout's or the deadline's
  reset,      // the stream was given up
};

bool is_write(Name operation);  // it changes a store: no cache answers it

Failure failure_of(AttemptOutcome outcome);  // of one that is not ok

// One request of a proxy to an instance.
struct TryEnd {
  NodeId instance = kNoNode;
  ReturnAddress address;
  OperationNumber operation = 0;
  std::optional<AttemptOutcome> outcome;  // nothing: it was redirected, or another try ended the attempt
  Duration took;
};

// A try asks its proxy's pool for a connection.
struct ConnectionRequest {
  NodeId instance = kNoNode;
  ReturnAddress address;
  std::uint64_t ticket = 0;
  OperationNumber operation = 0;
  std::optional<Duration> timeout;  // the call's connect_timeout
};
// The try has got its connection, cannot get one, or has lost it.
struct ConnectionResult {
  ReturnAddress address;
  std::optional<Failure> failure = {};
  bool grants_attempt = false;  // the failure does not count towards retry.max_attempts
  // For the call log: an event that says more than the failure, and its b.
  Name reason = {};
  std::int64_t detail = 0;
};

// The node that holds callers. All breakers of its calls are here.
class CallOwner {
 public:
  // `ticket` is what the call was begun with. It may come before Caller::call returns.
  virtual void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) = 0;

  // Whom the owner itself has for this call, an instance of the group that is called; kNoNode: the balancer chooses.
  virtual NodeId route(const CallRequest&) { return kNoNode; }
  // Its callers ignore the endpoint list, because it routes each call or reports the members itself.
  virtual bool chooses_members() const { return false; }
  // An instance did not answer in time, or not well.
  virtual void on_failed_try(Context&, const CallRequest&, NodeId /*instance*/) {}
  // An instance sent the call on.
  virtual void on_redirect(Context&, const CallRequest&, NodeId /*asked*/, const Redirect&) {}

  // The target has messages of its own. The owner translates each try in send_try, and each response into an answer.
  // The target must recognise a repeated request, because a late success ends the call, as in a session.
  virtual bool has_protocol() const { return false; }
  // Only with a protocol or a pool.
  virtual void send_try(Context&, NodeId /*instance*/, const ServiceCall&) {}

  // Only for a proxy (Caller::act_as_proxy). With a pool, each try acquires a connection before it is sent. If none is
  // ready, acquire_connection returns false, and Caller::on_connection follows.
  virtual bool has_pool() const { return false; }
  virtual bool acquire_connection(Context&, const ConnectionRequest&) { return true; }
  virtual void on_upstream_end(Context&, const TryEnd&) {}
  virtual std::int64_t awaiting_connection(NodeId /*instance*/) const { return 0; }  // the number of tries

  virtual BreakerBoard& breakers() { return breakers_; }

 protected:
  ~CallOwner() = default;

 private:
  BreakerBoard breakers_;
};

class Caller {
 public:
  // `number` is the caller's among those of its node, from 0; `call` says whom and how. The owner outlives the caller.
  Caller(std::uint32_t number, const Call& call, CallOwner& owner);
  ~Caller();
  Caller(const Caller&) = delete;
  Caller& operator=(const Caller&) = delete;

  // It is a proxy's: its attempts keep to the limits, which outlive it, and what another proxy says is overloaded is
  // not tried again. Before the first call. Whoever owns the limits asks them for their next when a handler is through.
  void act_as_proxy(UpstreamLimits& limits);
  // The limits have let this attempt in.
  void let_in(Context& ctx, std::uint32_t slot);

  // Once, before the first call: at the node's start or restart.
  void start(Context& ctx);
  void call(Context& ctx, const CallRequest& request, std::uint64_t ticket);

  // An answer whose ReturnAddress::caller is this one's number.
  void on_answer(Context& ctx, const ServiceAnswer& answer);
  // False where the timer is none of its own, nor of its node's breakers.
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer);
  // Does nothing if the try has ended.
  void on_connection(Context& ctx, const ConnectionResult& result);
  // An operator's order to the breakers of the calls to its peer's group, where that is the target.
  void on_order(Context& ctx, const Order& order);
  // Somebody who checks knows how an instance is: calls keep away from it while it is not healthy.
  void on_health(Context& ctx, NodeId instance, bool is_healthy);
  // Shares of the calls go by weight, 1 to kWeightMax.
  void on_weight(NodeId instance, std::int64_t weight) { hosts_->set_weight(host_of(instance), weight); }
  // An instance is taken out, or comes back as one of which nothing is known. All are members at the start.
  void on_membership(Context& ctx, NodeId instance, bool is_member);

  // Another takes the calls from now on: those under way end here, and its policies show nothing of themselves any
  // more. Once none is in flight, `leave` takes its breakers off the node's board, and it is done with.
  void retire(Context& ctx);
  void leave();
  bool is_retired() const { return is_retired_; }

  std::size_t in_flight() const { return in_flight_; }

 private:
  struct Try {
    std::int64_t number = 0;
    HostId host{};
    Instant since;           // sent, or let through by the endpoint's own breaker
    bool is_asking = false;  // ServiceCall::is_asking
    bool is_connecting = false;
    TimerId connect_timer = {};  // this and `tcp` are unused with a pool
    TcpConnect tcp = {};
    bool is_to_member = true;  // a redirect can lead to an unlisted instance, which has no breaker of its own
    bool holds_connection = false, is_refused = false;  // at a server with max_connections
    bool is_in_transit = false;                         // it has not reached the network
    TraceContext span = {};
  };
  static constexpr std::size_t kTriedMax = 8;
  enum class Stage : std::uint8_t { at_gates, queued, rationed, awaiting_host, pending, attempting, blocked, pausing };
  // A call that has not ended. It has tries as long as an attempt is under way.
  struct Open {
    CallRequest request;
    std::uint64_t ticket = 0;
    Stage stage = Stage::at_gates;
    bool has_retry_counted = false;  // by the retry budget
    bool may_have_effect = false;
    bool was_sent = false;
    bool has_fallen_back = false;
    bool has_waited = false;     // the attempt at hand, at a gate
    bool is_connecting = false;  // the timeout of the attempt has not begun
    bool keeps_host = false;     // the latest retry counted as load of its host during the pause
    std::uint8_t gates_passed = 0;
    std::int32_t attempt = 0;
    std::int32_t granted_attempts = 0;  // beyond retry.max_attempts
    std::int64_t first_try = 0;         // its number; 0 before it is sent and after the call has ended
    std::size_t tries_made = 0;         // by the attempt at hand
    std::size_t redirects = 0;          // that it has followed
    std::size_t tried_count = 0;
    std::vector<Try> tries;                 // not yet answered
    std::array<HostId, kTriedMax> tried{};  // hosts that had a try of this call, the latest
    std::optional<HostId> host;             // chosen for the attempt before it is sent
    std::optional<HedgedAttempt> hedged;
    Instant deadline = Instant::max();
    Instant travelling = Instant::max();  // the deadline that the target is told; never before `deadline`
    Instant retry_until = Instant::max();
    Instant attempt_until;  // its timeout, or the deadline where that is earlier
    Instant let_through;    // by the breaker
    TimerId timer;          // the end of the attempt, of the pause or of the wait
    TimerId hedge_timer;
    Backoff backoff;
    NodeId asked_last = kNoNode;
    AttemptOutcome outcome = AttemptOutcome::ok;  // of the latest attempt that was sent
    Failure failure = Failure::deadline;          // the latest
    NodeId answered_by = kNoNode;                 // whose answer ended the latest attempt
    SpanId first_span = kNoSpan;
    TraceContext wait;  // its span while it has no try

    std::span<const HostId> tried_hosts() const { return {tried.data(), std::min(tried_count, kTriedMax)}; }
    const HostId& last_host() const { return tried[(tried_count - 1) % kTriedMax]; }  // needs tried_count > 0
  };
  // A breaker that asks for attempts of this caller. One of a host that was removed is on the board for as long as
  // something that it has let through is under way, or waits.
  struct BreakerOfCalls {
    BreakerBoard::Id id{};
    std::int64_t let_through = 0;  // and not ended; of a host's own
    bool is_on_board = true;
  };
  // A request during the call's `delay`. It arrives even if its attempt ends meanwhile.
  struct Transit {
    NodeId to = kNoNode;
    ServiceCall message;
  };
  enum class Wakes : std::uint8_t { call, hedge, slow_start, connect, transit };
  struct Meaning {
    std::uint32_t slot;
    Wakes wakes;
  };
  enum class Passage : std::uint8_t { through, waits, refused };

  // caller_gates.cpp: what lets attempts through.
  void pass_gates(Context& ctx, std::uint32_t slot);
  Passage pass(Context& ctx, std::uint32_t slot, Gate gate);
  bool pass_breaker(Context& ctx, Open& call);
  // Like pick_host, but skips hosts whose own breakers would reject the try.
  std::optional<HostId> pick_ready_host(Context& ctx, const Open& call);
  Passage pass_rate_limit(Context& ctx, std::uint32_t slot);
  Passage pass_bulkhead(Context& ctx, std::uint32_t slot);
  void refuse(Context& ctx, std::uint32_t slot, EventOf<calls::CallAttempt> refusal,
              Failure failure = Failure::overflow);
  // Back out of the gates passed, the innermost first, until so many are left; without an outcome nothing was sent.
  void leave_gates(Context& ctx, Open& call, std::size_t left, std::optional<AttemptOutcome> outcome);
  void tell_breaker(Context& ctx, Open& call, std::optional<AttemptOutcome> outcome);
  // Of a host's own breaker: whether it lets a try through, and how that ended; without an outcome it was not sent, or
  // nobody waits for it any more.
  bool try_host(Context& ctx, HostId host);
  void end_at_host(Context& ctx, const Open& call, HostId host, std::optional<AttemptOutcome> outcome, Duration took);
  void retire_breaker(Context& ctx, BreakerOfCalls& breaker);
  void take_off_board(BreakerOfCalls& breaker);
  // A place in the bulkhead is free: whoever is next goes on when the handler at hand is through.
  void free_place();
  void let_ready_go_on(Context& ctx);
  void on_wait_over(Context& ctx, std::uint32_t slot);
  void begin_wait(Context& ctx, Open& call, Stage where, Name what);
  bool has_own_breakers() const { return stack_->breaker && stack_->breaker->per == BreakerPer::endpoint; }

  // caller_queue.cpp: how an attempt gets and keeps a place at a host.
  std::span<const HostId> excluded_hosts(const Open& call) const;
  std::optional<HostId> pick_admitted_host(Context& ctx, const Open& call);
  bool keeps_host(const Open& call) const;  // whether the next retry does
  bool has_room(HostId host) const;
  void release_host(HostId host);
  void await_host(Context& ctx, std::uint32_t slot);  // queues or rejects an attempt that found no host
  void serve_host_queue(Context& ctx);
  void plan_slow_start(Context& ctx);

  // caller_hosts.cpp: which instances it chooses among.
  static bool is_in_zone(const Context& ctx, NodeId instance);
  void watch_endpoints(Context& ctx);
  void poll_endpoints(Context& ctx);
  // At the start of each handler that can begin an attempt.
  void follow_endpoints(Context& ctx) {
    if (endpoints_.is_active()) poll_endpoints(ctx);
  }
  bool can_take(Context& ctx, const Open& call, HostId host);
  ZonePreference* usable_zone(Context& ctx, const Open& call);  // needs zone_; null if the attempt must leave the zone

  // caller_tries.cpp: whom a try goes to, and how it ends.
  void make_hosts(Context& ctx);
  void set_member(Context& ctx, NodeId instance, bool is_member);
  HostId host_of(NodeId instance) const;  // the latest that it is
  NodeId node_of(HostId host) const {
    return index(host) < group_.size() ? group_[index(host)] : returned_[index(host) - group_.size()];
  }
  std::uint64_t balance_key(const Open& call) const;
  std::optional<HostId> pick_host(Context& ctx, const Open& call);
  // Sets Open::host; an endpoint's own breaker has let it through. Nothing where there is no such host.
  void choose_host(Context& ctx, Open& call);
  void send_try(Context& ctx, std::uint32_t slot, HostId host, Instant since, const Redirect* redirect = nullptr);
  void transmit(Context& ctx, std::uint32_t slot, Try& one);
  void end_transit(Context& ctx, std::uint32_t transit);
  // Another is to be asked in place of the n-th try, within the attempt.
  void follow_redirect(Context& ctx, std::uint32_t slot, std::size_t n, const Redirect& redirect);
  void plan_hedge(Context& ctx, std::uint32_t slot);
  // A further try for an attempt that is slow. False where none is allowed or possible.
  bool hedge(Context& ctx, std::uint32_t slot);
  // The n-th of the open tries is over; without an outcome nobody waits for it any more.
  void drop_try(Context& ctx, Open& call, std::size_t n, std::optional<AttemptOutcome> outcome);
  void fail_try(Context& ctx, std::uint32_t slot, std::size_t n, AttemptOutcome outcome, Failure failure,
                bool may_have_effect);
  void on_host_result(Context& ctx, const Open& call, HostId host, AttemptOutcome outcome);
  void on_outlier_interval(Context& ctx);
  void tell_outlier(Context& ctx, const OutlierChange& change);
  void note_if_retired(Context& ctx, const Open& call) const;
  void show_mode(Context& ctx);

  // caller_isolation.cpp: attempts that keep a thread after their timeout.
  bool block_thread(Context& ctx, std::uint32_t slot);     // true if the call now waits for that thread
  bool unblock_thread(Context& ctx, std::int64_t number);  // false if no thread is blocked on this try

  // caller_connect.cpp: how a try gets its connection.
  void connect(Context& ctx, std::uint32_t slot, Try& one);
  void open_connections(Context& ctx);
  TcpConnectionId separate_connection(Context& ctx, HostId host, const ReturnAddress& request);
  bool take_connection(Context& ctx, std::uint32_t slot, Try& one);  // false: the try fails a round trip later
  void send_syn(Context& ctx, std::uint32_t slot, Try& one);
  void on_connect_timer(Context& ctx, std::uint32_t slot, TimerId timer);
  // Postpones the attempt's timeout by the time that connecting may still take.
  void await_connection(Context& ctx, std::uint32_t slot, Try& one, Duration left);
  void on_connected(Context& ctx, std::uint32_t slot, Try& one);
  void fail_connection(Context& ctx, std::uint32_t slot, Try& one, const ConnectionResult& result);

  // caller_spans.cpp: what it reports to the call log. A new span ends the call's wait.
  TraceContext begin_span(const Context& ctx, Open& call, Span::Role role, NodeId peer, Name name,
                          Span::Form form = Span::Form::plain) const;
  void log_wait(const Context& ctx, Open& call, Name what) const;
  void log_refusal(const Context& ctx, Open& call, NodeId peer, Name reason) const;
  static void log_end(const Context& ctx, const Open& call, Try& one, std::optional<AttemptOutcome> outcome);

  // caller.cpp and caller_retries.cpp: the life of a call.
  void begin_call(Context& ctx, const CallRequest& request, std::uint64_t ticket);
  bool answer_from_cache(Context& ctx, const CallRequest& request, std::uint64_t ticket);
  // Sends it, once the proxy's limits let it through.
  void begin_attempt(Context& ctx, std::uint32_t slot);
  void enter_limits(Context& ctx, std::uint32_t slot);
  void await_place(Context& ctx, std::uint32_t slot);
  void send_attempt(Context& ctx, std::uint32_t slot);
  Duration timeout_for(HostId host) const;
  void await_answer(Context& ctx, std::uint32_t slot, Duration timeout);
  void on_late_success(Context& ctx, std::uint32_t slot, const ServiceAnswer& answer);
  void reset_tries(Context& ctx, std::uint32_t slot, NodeId peer, std::int64_t sent_before);
  void on_attempt_timer(Context& ctx, std::uint32_t slot);
  void on_pause_over(Context& ctx, std::uint32_t slot);
  // Whoever has waited may go on after the deadline: the node may have been paused when its turn came.
  static bool is_too_late(Context& ctx, const Open& call) { return call.deadline <= ctx.clock(); }
  // Whatever was on its way is given up, and every policy that let the attempt through hears of its end.
  void end_attempt(Context& ctx, std::uint32_t slot, AttemptOutcome outcome);
  void fail_attempt(Context& ctx, std::uint32_t slot, AttemptOutcome outcome, Failure failure);
  // The part of fail_attempt that precedes the decision to retry.
  void count_failed_attempt(Context& ctx, std::uint32_t slot, AttemptOutcome outcome, Failure failure);
  void cancel_attempt(Context& ctx, std::uint32_t slot);
  bool may_retry(Context& ctx, const Open& call) const;  // after Open::failure
  void after_failure(Context& ctx, std::uint32_t slot, Failure failure);
  CallLoad load() const;
  void give_up(Context& ctx, std::uint32_t slot);
  void end(Context& ctx, std::uint32_t slot, CallEnd&& end);
  void end_retry(Open& call);
  TimerId set_timer(Context& ctx, Name what, Duration after, Meaning meaning);
  void cancel_timer(Context& ctx, TimerId& timer);

  const std::uint32_t number_;
  const std::string target_;
  CallOwner& owner_;
  const bool has_session_, has_protocol_;
  UpstreamLimits* limits_ = nullptr;  // a proxy's
  bool has_pool_ = false;

  // Of each policy that the call has, what it keeps; nothing of the others.
  const std::shared_ptr<const CallStack> stack_;
  using Answers = AnswerCache<Result>;  // by key, of full answers alone
  std::unique_ptr<Answers> cache_;
  std::unique_ptr<Answers> fallback_;
  std::optional<RetryBudget> budget_;
  std::vector<BreakerOfCalls> breakers_;  // one, or one a host
  std::optional<AdaptiveThrottle> throttle_;
  std::optional<RateLimiter> rate_limiter_;
  std::optional<Bulkhead> bulkhead_;
  std::unique_ptr<BlockedTries> blocked_;
  std::unique_ptr<HeldConnections> held_;  // if the target has max_connections
  // Without a proxy's pool: each try has a connection to itself, which a later try reuses if this one got a response.
  bool has_separate_connections_ = false;
  std::vector<std::vector<TcpConnectionId>> idle_connections_;  // by host, the most recently used last
  std::optional<HedgeAllowance> hedge_allowance_;
  std::unique_ptr<Balancer> balancer_;
  std::optional<HostSet> hosts_;
  std::span<const NodeId> group_;  // the first hosts
  std::vector<NodeId> returned_;   // the hosts after them: instances that were taken out and came back
  EndpointWatch endpoints_;
  bool is_bound_to_zone_ = false;  // by a consistency level: instances elsewhere are never members
  std::unique_ptr<ZonePreference> zone_;
  std::optional<OutlierDetector> outliers_;
  TimerId outlier_timer_;
  std::unique_ptr<MaxFails> max_fails_;
  std::unique_ptr<HostAdmission> admission_;
  TimerId slow_start_timer_;
  bool is_serving_queue_ = false;
  SetMode mode_told_ = SetMode::normal;
  bool is_retired_ = false;

  Slab<Open, 2> open_;       // most callers have a call or two under way
  std::uint32_t slots_ = 0;  // every slot in use is below
  std::size_t in_flight_ = 0;
  std::int64_t tries_under_way_ = 0;
  std::vector<std::uint32_t> ready_;  // let in by the bulkhead
  bool ready_go_on_ = false;
  FlatTable<Meaning> timers_;
  Slab<Transit, 4> transits_;      // each counts in in_flight_
  std::int64_t first_number_ = 0;  // numbers up to it were given before a crash
  std::int64_t last_number_ = 0;
};

}  // namespace orrery
