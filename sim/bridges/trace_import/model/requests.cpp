#include "bridges/trace_import/model/requests.h"

#include <algorithm>

#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import::model {

namespace {

// The largest `times` of a step.
constexpr std::size_t kUsesMax = 1000;
// Some tracers, such as JavaScript's, round each start down to a millisecond.
constexpr std::int64_t kCoarseTick = 1'000'000;
// A span can end slightly after the work that it describes, by up to this share of its length.
constexpr double kLateEndShare = 0.02;
// An awaited call never outlasts a successful request, but an unawaited one can end early by chance.
constexpr double kOutlastingShareMin = 0.2;
// A call that ends in time is weak evidence of waiting if the caller went on to its next call meanwhile.
constexpr double kOverlappedWeight = 0.2;
// If fewer requests have the callee's span, they cannot stand for the others.
constexpr double kAnsweredShareMin = 0.1;

// What the requests show about their calls to one operation.
struct CalleeEvidence {
  CallLimits limits;
  // Calls that failed and succeeded, and those of each whose request succeeded.
  double failed = 0, survived = 0, succeeded = 0, completed = 0;
  // The second entries count each request's last call, which is often the only one that is not awaited.
  double calls[2] = {}, outlasting[2] = {};
};

std::int64_t clock_tick(const RecordedCall& parent) {
  for (const RecordedCall& child : parent.children)
    if ((child.at_caller.start - parent.at_callee.start) % kCoarseTick != 0) return 0;
  return kCoarseTick;
}

bool outlasts(const RecordedCall& call, const RecordedCall& parent, std::int64_t tick) {
  if (call.at_caller.start == parent.at_callee.end && call.at_caller.length() > 0) return true;
  // The callee has responded early, and has then gone on working.
  if (call.status == Status::ok && call.at_callee.length() / 2 > call.at_caller.length() + kCoarseTick) return true;
  return call.at_caller.end - parent.at_callee.end > tick + kLateEndShare * call.at_caller.length();
}

bool has_failed(const Use& use) { return use.attempts.back()->status != Status::ok; }

class RequestReader {
 public:
  RequestReader(const Operations& operations, const Limits& limits, std::int64_t& left_out)
      : operations_(operations), limits_(limits), left_out_(left_out) {}

  Request read(const Arrival& arrival) {
    Request request{arrival.call, arrival.latency()};
    for (const RecordedCall& child : arrival.call->children) add_attempt(request, child);
    const bool is_ok = arrival.call->status == Status::ok;
    // A run reproduces a timeout from the times.
    if (!is_ok && !(arrival.call->status == Status::timeout && arrival.has_timeout))
      request.outcome = Request::Outcome::failed_before_calls;
    const std::int64_t tick = clock_tick(*request.call);
    for (const Use& use : request.uses) {
      CalleeEvidence& evidence = evidence_of(request, use);
      ++(has_failed(use) ? evidence.failed : evidence.succeeded);
      if (is_ok) ++(has_failed(use) ? evidence.survived : evidence.completed);
      if (!is_ok || request.call->kind == PeerKind::topic) continue;
      const int is_last = is_last_of_callee(request, use) ? 1 : 0;
      const bool has_outlasted = outlasts(*use.attempts.back(), *request.call, tick);
      evidence.calls[is_last] += !has_outlasted && overlaps_next(request, use) ? kOverlappedWeight : 1;
      evidence.outlasting[is_last] += has_outlasted ? 1 : 0;
    }
    return request;
  }

  // Needs the evidence of all requests.
  void complete(Request& request) {
    const std::int64_t tick = clock_tick(*request.call);
    bool has_failed_call = false;
    for (Use& use : request.uses) {
      const CalleeEvidence& evidence = evidence_of(request, use);
      const int is_last = is_last_of_callee(request, use) ? 1 : 0;
      use.is_awaited = evidence.outlasting[is_last] <= kOutlastingShareMin * evidence.calls[is_last];

      use.ignores_failure =
          use.is_awaited && is_optional(request, use, evidence) && request.call->kind != PeerKind::topic;
      set_times(use, tick, evidence.limits.bulkhead.value.has_value());
      has_failed_call = has_failed_call || (has_failed(use) && use.is_awaited && !use.ignores_failure);
    }
    if (has_failed_call && request.call->status != Status::ok)
      request.outcome = Request::Outcome::failed_in_call;
    else if (request.outcome != Request::Outcome::ok && !request.uses.empty())
      request.outcome = Request::Outcome::failed_after_calls;
  }

 private:
  void add_attempt(Request& request, const RecordedCall& call) {
    const std::size_t callee = operations_.position_of(call);
    for (auto use = request.uses.rbegin(); call.is_retry && use != request.uses.rend(); ++use)
      if (use->callee == callee && has_failed(*use) &&
          use->attempts.back()->at_caller.end <= call.at_caller.start + kCoarseTick)
        return use->attempts.push_back(&call);
    if (operations_[callee].is_kept && request.uses.size() < kUsesMax)
      request.uses.push_back({.callee = callee, .attempts = {&call}});
    else
      left_out_ += calls_in(call);
  }

  bool is_optional(const Request& request, const Use& use, const CalleeEvidence& evidence) const {
    // Requests also fail for other reasons, so half of their usual success rate is enough.
    const double usual = (evidence.completed + 1) / (evidence.succeeded + 2);
    if (evidence.failed > 0) return evidence.survived * 2 > usual * evidence.failed;
    // The limits also know the incidents, but judge all operations of two services together.
    return evidence.limits.is_optional.value &&
           operations_.has_survived(operations_.position_of(*request.call), use.callee);
  }

  static bool overlaps_next(const Request& request, const Use& use) {
    if (&use == &request.uses.back()) return false;
    const Use& next = *(&use + 1);
    return next.callee != use.callee && next.attempts.front()->at_caller.start < use.attempts.back()->at_caller.end;
  }

  static bool is_last_of_callee(const Request& request, const Use& use) {
    return std::none_of(&use + 1, request.uses.data() + request.uses.size(),
                        [&](const Use& later) { return later.callee == use.callee; });
  }

  static void set_times(Use& use, std::int64_t tick, bool has_bulkhead) {
    const RecordedCall& first = *use.attempts.front();
    use.time.start = use.time.end = first.at_caller.start - (has_bulkhead ? first.held : 0);
    if (!use.is_awaited) return;
    use.duration = std::max<std::int64_t>(0, use.attempts.back()->at_caller.end - use.time.start);
    use.transit = std::min(use.duration, transit_of(first));
    const auto late_end = static_cast<std::int64_t>(kLateEndShare * use.duration);
    use.time.end += use.duration - std::max(late_end, std::min(tick, use.duration / 2));
  }

  CalleeEvidence& evidence_of(const Request& request, const Use& use) {
    const auto [entry, is_new] = positions_.try_emplace(use.callee, evidence_.size());
    if (is_new) evidence_.push_back({limits_.of_call(request.call->service, operations_[use.callee].service)});
    return evidence_[entry->second];
  }

  const Operations& operations_;
  const Limits& limits_;
  std::int64_t& left_out_;
  std::vector<CalleeEvidence> evidence_;
  std::map<std::uint64_t, std::size_t> positions_;
};

}  // namespace

Case Request::as_case() const {
  Case one{.is_cut_short = outcome == Outcome::failed_before_calls || outcome == Outcome::failed_in_call};
  Times starts;
  // An unawaited call comes before an awaited one with the same start.
  for (const Use& use : uses) starts.push_back(use.time.start + (use.time.length() > 0 ? 1 : 0));
  for (const std::size_t position : ascending_order(starts)) one.uses.push_back(&uses[position]);
  return one;
}

std::vector<Request> read_requests(const std::vector<Arrival>& arrivals, const Operations& operations,
                                   const Limits& limits, std::int64_t& left_out) {
  const auto answered = std::ranges::count_if(arrivals, [](const Arrival& one) { return one.call->has_callee_span; });
  const bool skips_lost = answered >= kAnsweredShareMin * arrivals.size();
  RequestReader reader(operations, limits, left_out);
  std::vector<Request> requests;
  for (const Arrival& arrival : arrivals)
    if (!skips_lost || !is_lost(*arrival.call)) requests.push_back(reader.read(arrival));
  for (Request& request : requests) reader.complete(request);
  return requests;
}

bool is_lost(const RecordedCall& call) {
  return !call.has_callee_span && call.status == Status::ok && call.kind == PeerKind::service && call.children.empty();
}

std::int64_t transit_of(const RecordedCall& call) {
  if (call.kind == PeerKind::topic) return call.at_caller.length();
  return std::max<std::int64_t>(0, call.at_caller.length() - call.at_callee.length() - call.queued_before);
}

std::int64_t calls_in(const RecordedCall& call) {
  std::int64_t count = 1;
  for (const RecordedCall& child : call.children) count += calls_in(child);
  return count;
}

}  // namespace orrery::trace_import::model
