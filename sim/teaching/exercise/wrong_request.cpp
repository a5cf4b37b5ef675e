#include "teaching/exercise/wrong_request.h"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "base/core/span.h"
#include "parts/kit/client_records.h"
#include "parts/kit/story_clock.h"
#include "parts/metrics/read_ages.h"
#include "parts/protocol/service_call.h"
#include "parts/protocol/service_events.h"
#include "run/expectation_text.h"
#include "scenario/faults/fault_plan.h"

namespace orrery::exercise {

namespace {

struct RequestTrail {
  struct Visit {
    NodeId node;
    Instant time;
    std::string text;  // "backend-1 at 1.204 s"
  };

  std::string name;                 // "client-1's get of key 3 (invoked at 1.200 s)"
  Record invoked = {}, ended = {};  // without a node if a program made the call on its own, or while it is open
  std::vector<Visit> calls, effects;
  Duration staleness;

  bool is_ok() const { return ended.kind == RecordKind::ok; }
  Instant end() const { return ended.node == kNoNode ? Instant::max() : ended.time; }
};

class RequestTrails final : public Sink {
 public:
  explicit RequestTrails(bool follows_calls) : follows_calls_(follows_calls) {}

  bool wants_spans() const override { return true; }
  bool wants_descriptions() const override { return follows_calls_; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch& batch) override {
    // A program that floods the run gets no example, rather than the grader's memory.
    if (causes_.size() > kRecordsMax) return trails_.clear();
    for (const Record& record : batch.records) follow(record, batch);
    for (const SpanNode* span : batch.spans) follow(*span);
  }

  const std::map<OperationNumber, RequestTrail>& all() const { return trails_; }
  // The request from which the Record follows, or 0.
  OperationNumber cause_of(RecordId record) const {
    for (; record != kNoCause && number(record) < causes_.size(); record = causes_[number(record)])
      if (const auto found = handlers_.find(record); found != handlers_.end()) return found->second;
    return 0;
  }

 private:
  static constexpr std::size_t kRecordsMax = 500'000;

  const std::string& name_of(NodeId node) const { return info_.nodes[index(node)].name; }
  RequestTrail::Visit visit(NodeId node, Instant time) const {
    return {node, time, fmt::format("{} at {}", name_of(node), kTurnClock.text(time))};
  }

  void follow(const Record& record, const RecordBatch& batch) {
    causes_.push_back(record.cause);
    if (is_of_operation(record.kind)) follow_operation(record);
    if (const auto effect = service::kEffectApplied.in(record); effect && trails_.contains(effect->operation))
      trails_[effect->operation].effects.push_back(visit(record.node, record.time));
    if (follows_calls_ && record.kind == RecordKind::delivered && record.name == ServiceCall::name.id()) {
      const auto found = std::ranges::lower_bound(batch.descriptions, record.id, {}, &RecordBatch::Described::record);
      if (found != batch.descriptions.end() && found->record == record.id) name_own_call(record, found->description);
    }
  }

  void follow_operation(const Record& record) {
    RequestTrail& trail = trails_[record.as<records::OfOperation>().operation];
    (record.kind == RecordKind::invoked ? trail.invoked : trail.ended) = record;
    if (const auto read = ages_.follow(record)) trail.staleness = read->age;
    if (record.kind != RecordKind::invoked) return;
    trail.name = fmt::format("{}'s {} of key {} (invoked at {})", name_of(record.node), info_.names->text(record.name),
                             record.as<records::Invoked>().key, kTurnClock.text(record.time));
  }

  // In the call log, a call that a node makes on its own has neither a request nor a key.
  void name_own_call(const Record& delivered, const Description& call) {
    const OperationNumber number = std::stoll(std::string(call.value_of("number")));
    RequestTrail& trail = trails_[number];
    handlers_[delivered.id] = number;
    if (trail.name.empty())
      trail.name = fmt::format("{}'s own {} of key {}", name_of(delivered.as<records::Delivered>().sender),
                               call.value_of("operation"), call.value_of("key"));
  }

  void follow(const Span& span) {
    if (span.request > 0 && span.role == Span::Role::attempt && span.end != Span::End::unfinished)
      handlers_.try_emplace(span.ended_by, span.request);
    if (span.role != Span::Role::serving) return;
    if (span.request > 0) handlers_[span.began_by] = span.request;
    if (!follows_calls_ || !handlers_.contains(span.began_by)) return;
    std::vector<RequestTrail::Visit>& calls = trails_[handlers_[span.began_by]].calls;
    calls.insert(std::ranges::upper_bound(calls, span.began, {}, &RequestTrail::Visit::time),
                 visit(span.node, span.began));
  }

  const bool follows_calls_;
  RunInfo info_;
  ReadAges ages_;
  std::map<OperationNumber, RequestTrail> trails_;
  std::vector<RecordId> causes_{kNoCause};        // by RecordId
  std::map<RecordId, OperationNumber> handlers_;  // those of a call or a response, with its request
};

// An expectation whose figure is outside its bounds.
struct MissedBound {
  const MetricQuery& query;
  bool is_exceeded;
  bool is_for_successes;

  bool measures(NodeId node) const { return std::ranges::count(query.nodes, node) > 0; }
  bool counts(NodeId node, Instant time) const { return measures(node) && query.window.contains(time); }
  // A request belongs to the period in which it began.
  bool counts(const RequestTrail& trail) const { return counts(trail.ended.node, trail.invoked.time); }
};

// What a request contributed to a missed bound. The first of the highest weight is named.
struct RequestEvidence {
  std::string text = {};  // empty: nothing
  std::int64_t weight = 0;
};

std::string request_outcome(const RequestTrail& trail) {
  if (trail.end() == Instant::max()) return "had not succeeded when the run ended";
  const std::string took = to_text(trail.end() - trail.invoked.time);
  if (trail.is_ok()) return "succeeded after " + took;
  return (trail.ended.kind == RecordKind::failed ? "failed after " : "timed out or had an unknown outcome after ") +
         took;
}

RequestEvidence success_evidence(const RequestTrail& trail, const MissedBound& bound) {
  if (!bound.counts(trail) || trail.is_ok() != bound.is_exceeded) return {};
  return {request_outcome(trail)};
}

// The request that waited longest within the window.
RequestEvidence progress_evidence(const RequestTrail& trail, const MissedBound& bound) {
  if (bound.is_exceeded) {
    const bool is_rate = bound.query.metric->unit == MetricUnit::rate;
    const bool counts = is_rate ? bound.counts(trail.ended.node, trail.end()) : bound.counts(trail);
    return {counts && trail.is_ok() ? request_outcome(trail) : ""};
  }
  const Duration waited = bound.query.window.overlap(trail.invoked.time, trail.end());
  if (!bound.measures(trail.invoked.node) || waited == Duration()) return {};
  return {request_outcome(trail), waited.nanoseconds()};
}

RequestEvidence latency_evidence(const RequestTrail& trail, const MissedBound& bound) {
  if (!bound.counts(trail)) return {};
  // A failed request is the slowest of all.
  if (!trail.is_ok())
    return {bound.is_exceeded && !bound.is_for_successes ? request_outcome(trail) : "",
            std::numeric_limits<std::int64_t>::max()};
  return {request_outcome(trail), (trail.end() - trail.invoked.time).nanoseconds() * (bound.is_exceeded ? 1 : -1)};
}

RequestEvidence staleness_evidence(const RequestTrail& trail, const MissedBound& bound) {
  if (!bound.is_exceeded || !bound.counts(trail) || trail.staleness == Duration()) return {};
  return {fmt::format("returned version {}, which was {} out of date", trail.ended.as<records::Completed>().version,
                      to_text(trail.staleness)),
          trail.staleness.nanoseconds()};
}

// Lists the visits that count, with their number as the weight.
RequestEvidence counted_visits(const std::vector<RequestTrail::Visit>& visits, const MissedBound& bound) {
  constexpr std::int64_t kListed = 3;
  RequestEvidence list;
  for (const RequestTrail::Visit& visit : visits)
    if (bound.counts(visit.node, visit.time) && ++list.weight <= kListed)
      list.text += (list.text.empty() ? "" : ", then ") + visit.text;
  if (list.weight > kListed) list.text += fmt::format(", and so on: {} times", list.weight);
  return list;
}

RequestEvidence effect_evidence(const RequestTrail& trail, const MissedBound& bound) {
  const RequestEvidence effects = counted_visits(trail.effects, bound);
  if (!bound.is_exceeded || effects.weight < 2) return {};
  return {"took effect on " + effects.text};
}

// Of two requests with equally many calls it prefers a read, because a write seldom has a choice of nodes.
RequestEvidence call_evidence(const RequestTrail& trail, const MissedBound& bound) {
  const auto [list, count] = counted_visits(trail.calls, bound);
  const int read = trail.invoked.name == client_history::kGet.id() ? 1 : 0;
  if (bound.is_exceeded) return {count == 0 ? "" : "reached " + list, 2 * count + read};
  // The calls of a step's own operation count for the request behind it.
  if (trail.invoked.node == kNoNode || trail.invoked.as<records::Invoked>().target != kNoNode ||
      !bound.query.window.contains(trail.invoked.time))
    return {};
  // The window may have cut off the calls of a request that outlasts it.
  if (count == 0 && trail.end() >= bound.query.window.end) return {};
  return {
      fmt::format("{}, and {}", count == 0 ? "did not arrive there" : "reached only " + list, request_outcome(trail)),
      read - 2 * count};
}

// Chooses the request that a student sees for a missed bound, among those of the expectation's nodes and window. It is
// the first that failed, the one that waited longest, the slowest, the most outdated read, the first that took effect
// twice, or the one with the most calls. A bound that is missed in the other direction reverses the choice where that
// has a meaning: the first that succeeded, the fastest, or the one with the fewest calls.
struct EvidenceRule {
  std::string_view metric;
  RequestEvidence (*find)(const RequestTrail& trail, const MissedBound& bound);
};
constexpr EvidenceRule kEvidenceRules[] = {{"success_rate", success_evidence},  {"goodput", progress_evidence},
                                           {"throughput", progress_evidence},   {"operations", progress_evidence},
                                           {"latency", latency_evidence},       {"staleness", staleness_evidence},
                                           {"stale_reads", staleness_evidence}, {"double_effects", effect_evidence},
                                           {"requests", call_evidence},         {"arrival_rate", call_evidence}};

void add_request_example(Finding& finding, const Expectation& expectation, const EvidenceRule& rule,
                         const MissedBound& bound, const RequestTrails& trails) {
  RequestEvidence best;
  for (const auto& [number, trail] : trails.all()) {
    const RequestEvidence found = rule.find(trail, bound);
    if (!found.text.empty() && (best.text.empty() || found.weight > best.weight))
      best = {fmt::format(".\nFor example, {} {}", trail.name, found.text), found.weight};
  }
  const std::size_t hint_length = with_hint({finding.verdict, ""}, expectation).figure.size();
  finding.figure.insert(finding.figure.size() - hint_length, best.text);
}

}  // namespace

tl::expected<RunResult, std::string> run_naming_requests(const Scenario& scenario, RunRequest request) {
  const auto plan = plan_faults(scenario, request.seed);
  if (!plan) return run_scenario(scenario, request);
  const InstantOf instant_of = [&](const InstantExpression& instant) { return plan->times.resolve(instant); };
  std::vector<std::tuple<const Expectation*, const EvidenceRule*, std::size_t>> watched;  // with its finding's position
  std::vector<MetricQuery> queries;
  std::size_t findings = 0;
  bool follows_calls = false;
  for (const Expectation& one : scenario.expectations) {
    if (!one.than.empty() || (!one.variant.empty() && one.variant != scenario.variant)) continue;
    const std::size_t position = findings++;
    const auto* rule = std::ranges::find(kEvidenceRules, one.subject, &EvidenceRule::metric);
    if (one.kind != ExpectationKind::metric || rule == std::end(kEvidenceRules)) continue;
    watched.emplace_back(&one, rule, position);
    queries.push_back(query_of(scenario, one, window_of(one, instant_of)));
    follows_calls = follows_calls || rule->find == call_evidence;
  }
  Metrics metrics(scenario.placements.size(), queries);
  RequestTrails trails(follows_calls);
  request.sinks.insert(request.sinks.end(), {&metrics, &trails});
  auto result = run_scenario(scenario, request);
  if (!result) return result;

  if (auto& failure = result->program_failure) {
    const auto cause = trails.all().find(trails.cause_of(failure->event));
    if (cause != trails.all().end() && cause->second.end() >= failure->time)
      failure->details.insert(0, fmt::format("This step follows from {}.\n", cause->second.name));
  }
  for (std::size_t i = 0; i < watched.size() && result->expectations.size() == findings; ++i) {
    const auto& [expectation, rule, position] = watched[i];
    Finding& finding = result->expectations[position].finding;
    if (finding.verdict != Verdict::failed) continue;
    const auto& most = expectation->is ? expectation->is : expectation->at_most;
    const std::optional<FigureRange> range = finding.numbers ? finding.numbers->range : std::nullopt;
    const double figure = range ? range->low : metrics.figure(i).value_or(0);
    const bool is_exceeded = most && !is_at_most(figure, read_bound(queries[i].metric->unit, *most));
    add_request_example(finding, *expectation, *rule, {queries[i], is_exceeded, expectation->is_for_successes}, trails);
  }
  return result;
}

}  // namespace orrery::exercise
