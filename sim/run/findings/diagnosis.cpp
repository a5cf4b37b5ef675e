#include "run/findings/diagnosis.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/deployment/deployment_events.h"
#include "parts/protocol/service_events.h"
#include "run/findings/bursts.h"
#include "run/findings/deployment_clues.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

bool is_planned(const Interruption& one) {
  return one.cause.clue->event == kCalledRemoved || one.cause.clue->event == kCalledUnstarted;
}

std::int64_t backlog_at(const GroupSpec* group, Instant time, const RunFacts& run) {
  const std::span<const Backlog> steps = run.backlogs.of(group);
  const auto step = std::ranges::lower_bound(steps, time, {}, &Backlog::time);
  return step != steps.end() ? step->length : 0;
}

// Counts the mechanisms of one incident, case by case.
class Diagnosis {
 public:
  explicit Diagnosis(const RunFacts& run) : run_(run), log_(run.instances) {}

  void add_request(const Evidence& evidence, const Strike* strike, std::int64_t count) {
    begin_case(evidence.from, evidence.to, strike, count);
    const Name event = evidence.clue->event;
    const NodeId site = evidence.is_refusal() && event != calls::kNoEndpoint ? evidence.node : evidence.peer;
    const GroupSpec* group = run_.system.group_of(site);
    if (group == nullptr) return;
    if (event == calls::kNoEndpoint) {
      // Callers act on what was true one delay earlier.
      if (group->values.has("deployment")) from_ = from_ - group->values.duration("deployment.endpoint_delay");
      if (!note_registration(*group)) note_missing_instances(*group);
    } else if (event == calls::kTooManyConnections) {
      note_grown_pools(evidence.peer);
    } else if (event == service::kErrorAnswered) {
      note_version(site);
    } else if (evidence.is_refusal() || !note_interruption(evidence)) {
      const bool is_overloaded = evidence.queue.is_long() || event == service::kQueueFull || lacks_cpu(site);
      const bool is_explained = is_overloaded && note_overload(*group);
      const GroupSpec& origin = is_overloaded ? bottleneck_behind(*group) : *group;
      note_slowness(&origin == group ? std::span(&site, 1) : std::span(origin.nodes), is_explained);
    }
  }

  void add_backlog(const GroupSpec& group, Instant from, Instant to, const Strike* strike) {
    begin_case(from, to, strike, 1);
    note_slowness(group.nodes, note_overload(group));
  }

  std::vector<Sighting> most_frequent(std::int64_t cases) && {
    std::erase_if(sums_, [&](const Sighting& one) {
      return static_cast<double>(one.count) < kReasonShare * static_cast<double>(cases);
    });
    std::ranges::stable_sort(sums_, std::greater(), &Sighting::count);
    sums_.resize(std::min(sums_.size(), kDiagnosesMax));
    // Any overload exhausts the processors, so what led to most of it comes first.
    if (sums_.size() > 1 && (sums_[0].clue->event == kCpuQuota || sums_[0].clue->event == kCpuShared) &&
        kTailFactor * sums_[1].count > sums_[0].count)
      std::swap(sums_[0], sums_[1]);
    return std::move(sums_);
  }

 private:
  void begin_case(Instant from, Instant to, const Strike* strike, std::int64_t count) {
    from_ = from;
    to_ = to;
    strike_ = strike;
    count_ = count;
  }

  // Each function `note...` returns whether it has found a mechanism.
  bool note(Sighting seen) {
    seen.count = count_;
    for (Sighting& sum : sums_) {
      if (sum.clue != seen.clue || run_.system.group_of(sum.node) != run_.system.group_of(seen.node)) continue;
      if (seen.clue->event == kSidecarAbsent && sum.detail != seen.detail) continue;  // a late start is no early stop
      sum.add(seen);
      sum.detail = std::max(sum.detail, seen.detail);
      return true;
    }
    sums_.push_back(seen);
    return true;
  }

  bool note(Name clue, NodeId node, NodeId peer = kNoNode, std::int64_t a = 0, std::int64_t b = 0) {
    return note({clue_named(clue), node, peer, from_, a, b});
  }

  bool note_version(NodeId id) {
    const InstanceLog::Node* node = log_.node(id);
    return node != nullptr && strike_ != nullptr && strike_->has_version &&
           strike_->groups.contains(run_.system.group_of(id)) &&
           node->created.at(to_) >= strike_->begin.nanoseconds() && note(kBadVersion, id);
  }

  // A probe that detects a broken instance is the cure, and not the cause.
  bool is_broken_by_fault(NodeId node, Instant time) const {
    return strike_ != nullptr && strike_->hits(node) && strike_->overlaps(time, time) &&
           !strike_->verb->needs_supervisor && strike_->verb->impact != FaultImpact::slows;
  }

  bool is_harmful_kill(const Interruption& one) const {
    return !is_planned(one) &&
           (one.cause.clue->event != kLivenessKill || !is_broken_by_fault(one.cause.node, one.cause.time));
  }

  bool note_with_version(const Sighting& cause) {
    note_version(cause.node);
    return note(cause);
  }

  bool note_interruption(const Evidence& call) {
    const Interruption* met = log_.interruption(call.peer, from_, to_);
    // A process that is about to end still serves, until it refuses new requests.
    if (met == nullptr || (to_ < met->stopped && (call.clue->event == kWaited || call.clue->event == kCallTimedOut)))
      return false;
    if (!is_planned(*met)) return is_harmful_kill(*met) && note_with_version(met->cause);
    const bool is_removed = met->cause.clue->event == kCalledRemoved;
    // A call from before the start has met whatever ended the previous process.
    if (!is_removed && from_ < met->cause.time) return false;
    if (met->is_forced && from_ < met->stopped && met->stopped <= to_) return note(kGraceExpired, call.peer);
    if (log_.group(run_.system.group_of(call.peer))->application == run_.system.group_of(call.node))
      return note(kSidecarAbsent, call.peer, call.node, 0, is_removed ? 1 : 0);
    return note(met->cause.clue->event, call.peer, call.node);
  }

  // For a group whose endpoint list is empty.
  bool note_registration(const GroupSpec& group) {
    return group.values.has("deployment") && group.values.duration("deployment.registration_delay") > Duration() &&
           log_.group(&group)->ready.at(from_) > 0 && note(kUnregistered, group.nodes[0]);
  }

  void note_grown_pools(NodeId server) {
    for (const GroupSpec* caller : run_.system.linked_to(*run_.system.group_of(server), LinkType::calls)) {
      if (!caller->values.has("deployment.autoscale")) continue;
      const Level& wanted = log_.group(caller)->wanted;
      if (wanted.at(to_) > wanted.at(Instant::start()))
        note(kPoolsMultiplied, caller->nodes[0], server, wanted.at(to_));
    }
  }

  // The other instances have to do the work of those that are missing.
  bool note_missing_instances(const GroupSpec& group) {
    const InstanceLog::Group* state = log_.group(&group);
    if (state == nullptr) return false;
    std::vector<Sighting> killed, unready;
    for (const NodeId node : group.nodes) {
      if (const Interruption* one = log_.interruption(node, from_, to_); one != nullptr && is_harmful_kill(*one))
        killed.push_back(one->cause);
      if (log_.node(node)->is_unready.at(from_) > 0 && !is_broken_by_fault(node, from_))
        unready.push_back({clue_named(kUnready), node});
    }
    if (std::vector<Sighting>& all = killed.empty() ? unready : killed; !all.empty()) {
      all[0].has_several_nodes = std::ranges::count(all, all[0].clue, &Sighting::clue) > 1;
      return note_with_version(all[0]);
    }
    if (strike_ == nullptr || !strike_->verb->needs_supervisor || !strike_->groups.contains(&group) ||
        !strike_->overlaps(from_, to_))
      return false;
    // A rollout does not answer for the instances that were missing before it.
    const std::int64_t before = strike_->begin > Instant::start()
                                    ? state->ready.at(strike_->begin - Duration::nanoseconds(1))
                                    : static_cast<std::int64_t>(group.count());
    return state->ready.at(from_) < std::min(before, state->wanted.at(from_)) && note(kRolloutShortage, group.nodes[0]);
  }

  bool note_overload(const GroupSpec& group) {
    if (note_missing_instances(group)) return true;
    const GroupSpec& bottleneck = bottleneck_behind(group);
    if (&bottleneck != &group && note_missing_instances(bottleneck)) return true;
    // An autoscaler answers for the load, and not for a dependency that a fault has broken.
    if (strike_ != nullptr && strike_->verb->impact != FaultImpact::loads) return false;
    return note_autoscaler(bottleneck) || note_grown_caller(bottleneck);
  }

  // A queue spreads to the callers, so the innermost one is its origin.
  const GroupSpec& bottleneck_behind(const GroupSpec& group) const {
    const GroupSpec* innermost = &group;
    for (const Reach& reach : group.reach)
      if (reach.group->reach.size() < innermost->reach.size() &&
          backlog_at(reach.group, to_, run_) >= kLongQueue + static_cast<std::int64_t>(reach.group->count()))
        innermost = reach.group;
    return *innermost;
  }

  bool note_autoscaler(const GroupSpec& group) {
    if (!group.values.has("deployment.autoscale")) return false;
    const InstanceLog::Group& state = *log_.group(&group);
    const std::int64_t ready = state.ready.at(from_), wanted = state.wanted.at(from_);
    if (ready >= group.values.integer("deployment.autoscale.max"))
      return note(kScaledToMax, group.nodes[0], kNoNode, wanted);
    const std::span<const Level::Change> next = state.wanted.after(from_);
    const bool is_awaited = ready < wanted && state.wanted.after(Instant::start()).size() > next.size();
    return (is_awaited || (!next.empty() && next[0].value > wanted)) && note(kScaledLate, group.nodes[0]);
  }

  // The bottleneck must have coped until its caller got more instances.
  bool note_grown_caller(const GroupSpec& bottleneck) {
    for (const GroupSpec& caller : run_.system.groups()) {
      if (!caller.values.has("deployment.autoscale") || &caller == &bottleneck ||
          find_reach(caller, bottleneck) == nullptr)
        continue;
      const InstanceLog::Group& state = *log_.group(&caller);
      const std::int64_t grown = std::min(state.ready.at(to_), state.wanted.at(to_));
      const auto is_growth = [&](const Level::Change& one) { return one.value > state.wanted.at(Instant::start()); };
      if (!is_growth({to_, grown})) continue;
      const Instant first = std::ranges::find_if(state.wanted.after(Instant::start()), is_growth)->time;
      if (kTailFactor * backlog_at(&bottleneck, first - run_.end.since_start() / kPolls, run_) <=
          backlog_at(&bottleneck, to_, run_))
        return note(kScaledOntoDependency, caller.nodes[0], bottleneck.nodes[0], grown);
    }
    return false;
  }

  // A new version is suspected only if nothing else explains the wait.
  void note_slowness(std::span<const NodeId> nodes, bool is_explained) {
    for (const NodeId node : nodes)
      if (is_explained || note_version(node)) break;
    for (const NodeId node : nodes)
      if (note_processor(node)) break;
  }

  bool lacks_cpu(NodeId id) const {
    const InstanceLog::Node* node = log_.node(id);
    return node != nullptr && node->cpu_wait.at(from_) >= kCpuWaitPercent;
  }

  bool note_processor(NodeId node) {
    // A refusal takes no time, so it is judged by the time before it.
    const Instant from = from_ < to_ ? from_ : to_ - resources::kSampleInterval;
    if (is_throttled({.peer = node, .from = from, .to = to_}, log_)) return note(kCpuQuota, node);
    return lacks_cpu(node) && note(kCpuShared, node);
  }

  const RunFacts& run_;
  const InstanceLog& log_;
  std::vector<Sighting> sums_;
  // Of the present case.
  Instant from_, to_;
  const Strike* strike_ = nullptr;
  std::int64_t count_ = 0;
};

// A lag is due to the time in which it grew.
std::vector<Sighting> diagnose_backlog(const Incident& incident, const RunFacts& run) {
  const Episode* main = incident.finding.largest_episode();
  const Instant from = main != nullptr ? incident.written.value_or(main->begin) : Instant::start(),
                to = main != nullptr ? main->last : run.end;
  Diagnosis diagnosis(run);
  std::int64_t cases = 0;
  Backlog before{Instant::start()};
  for (const Backlog& step : run.backlogs.of(incident.place)) {
    if (step.time > from && before.time < to && step.length >= std::max(before.length, kLongQueue)) {
      diagnosis.add_backlog(*incident.place, before.time, step.time,
                            incident.strikes.empty() ? nullptr : incident.strikes[0]);
      ++cases;
    }
    before = step;
  }
  return std::move(diagnosis).most_frequent(cases);
}

bool is_due_to_probe(const Sighting& response, const RunFacts& run) {
  const Interruption* met =
      run.instances.interruption(response.node, response.time - Duration::nanoseconds(1), response.time);
  if (response.clue->event == deployment::kStarting)
    return met != nullptr && (met->cause.clue->event == kLivenessKill || met->cause.clue->event == kKilledStarting);
  return met == nullptr && run.system.group_of(response.node)->values.has("deployment.readiness_probe") &&
         run.instances.node(response.node)->is_unready.at(response.time) > 0;
}

// Adds the first such event at one of the fault's victims, and returns whether there was one.
bool add_response(Name event, const Strike& strike, const RunFacts& run, std::vector<Sighting>& responses) {
  for (const ClueLog::Track& track : run.clues.tracks()) {
    if (track.clue->event != event || !strike.groups.contains(track.group)) continue;
    for (const Sighting& one : track.during(strike.begin, strike.end)) {
      if (!strike.verb->needs_supervisor && !strike.hits(one.node)) continue;
      responses.emplace_back(one).detail = is_due_to_probe(one, run) ? 1 : 0;
      return true;
    }
  }
  return false;
}

std::int64_t peak_during(const Level& level, const Strike& strike) {
  std::int64_t peak = level.at(strike.begin);
  for (const Level::Change& change : level.after(strike.begin))
    if (change.time < strike.end) peak = std::max(peak, change.value);
  return peak;
}

// What went wrong in a group that grew, although its callers did not notice.
std::vector<Sighting> setbacks_of(const GroupSpec& group, const Strike& strike, const RunFacts& run) {
  std::vector<Sighting> setbacks;
  const std::int64_t looping = std::ranges::count_if(group.nodes, [&](NodeId node) {
    const auto is_crash = [&](const Interruption& one) {
      return !is_planned(one) && strike.overlaps(one.cause.time, one.cause.time);
    };
    return std::ranges::count_if(run.instances.node(node)->interruptions, is_crash) > 1;
  });
  if (looping > 0)
    setbacks.push_back({.clue = clue_named(kInstancesLooped), .node = group.nodes[0], .amount = looping});
  for (const ClueLog::Track& track : run.clues.tracks())
    if (track.clue->event == calls::kTooManyConnections && track.group == &group)
      if (const auto refusals = track.during(strike.begin, strike.end); !refusals.empty())
        setbacks.push_back(refusals.front());
  return setbacks;
}

void add_growth(const Strike& strike, const RunFacts& run, std::vector<Sighting>& responses) {
  for (const GroupSpec& group : run.system.groups()) {
    const InstanceLog::Group* state = run.instances.group(&group);
    if (state == nullptr || !strike.hits_any(component_of(group, run.system))) continue;
    const std::int64_t before = state->wanted.at(strike.begin), wanted = peak_during(state->wanted, strike),
                       ready = peak_during(state->ready, strike);
    const std::vector<Sighting> setbacks = setbacks_of(group, strike, run);
    if (wanted <= before || (ready <= before && setbacks.empty())) continue;
    const Clue* clue = clue_named(ready < wanted ? kPartlyReady : kAutoscaled);
    responses.push_back({.clue = clue, .node = group.nodes[0], .amount = wanted, .detail = ready});
    responses.insert(responses.end(), setbacks.begin(), setbacks.end());
  }
}

std::vector<Sighting> responses_to(const Strike& strike, const Incident& incident, const RunFacts& run) {
  std::vector<Sighting> responses;
  const bool is_survived = incident.finding.source == RunFinding::Source::survival;
  if (strike.verb->needs_supervisor) {
    if (!add_response(deployment::kRolloutStalled, strike, run, responses) && strike.end > run.end)
      responses.push_back({clue_named(kRolloutUnfinished), strike.victims.nodes[0]});
    if (is_survived) add_response(deployment::kRolloutCompleted, strike, run, responses);
  } else if (incident.diagnoses.empty()) {
    add_response(deployment::kNotReady, strike, run, responses);
    add_response(deployment::kStarting, strike, run, responses);
    if (is_survived) add_growth(strike, run, responses);
  }
  return responses;
}

}  // namespace

bool is_throttled(const Evidence& wait, const InstanceLog& instances) {
  return instances.throttled(wait.peer, wait.from, wait.to).seconds() > kReasonShare * (wait.to - wait.from).seconds();
}

std::vector<Sighting> diagnose_requests(std::span<const Case> cases, std::span<const Blame> blames,
                                        const RunFacts& run) {
  ORRERY_CHECK(cases.size() == blames.size(), "a blame for each case");
  if (run.instances.is_empty()) return {};
  Diagnosis diagnosis(run);
  for (std::size_t i = 0; i < cases.size(); ++i)
    diagnosis.add_request(root_of(cases[i].evidence), blames[i].strike, cases[i].count);
  return std::move(diagnosis).most_frequent(count_of(cases));
}

void complete_diagnosis(Incident& incident, const RunFacts& run) {
  const RunFinding& finding = incident.finding;
  if (run.instances.is_empty() || finding.evidence == kMetNothing) return;
  if (finding.kind == Harm::backlog && incident.place != nullptr) {
    incident.diagnoses = diagnose_backlog(incident, run);
    for (Sighting& one : incident.diagnoses) one.count = 0;  // it counts requests
  }
  if (finding.faults.size() != 1 || finding.kind < Harm::failed_requests) return;
  for (const Sighting& one : responses_to(*incident.strikes[0], incident, run)) incident.circumstances.push_back(one);
}

}  // namespace orrery::findings
