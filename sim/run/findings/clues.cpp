#include "run/findings/clues.h"

#include <algorithm>

#include "base/core/check.h"
#include "base/core/life_cycle.h"
#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/data/log_capture.h"
#include "parts/database/database_events.h"
#include "parts/protocol/service_events.h"
#include "parts/server/lock_events.h"
#include "parts/server/shared_cache.h"
#include "patterns/registry.h"
#include "run/findings/deployment_clues.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

// A clue that explains no harm is never searched for. It is the evidence of a request, or follows from a fault.
std::vector<Clue> service_clues() {
  using namespace harms;
  using enum Clue::Stage;
  constexpr unsigned kSurvival = of(Harm::mechanism);
  return {
      {kCalledDown, origin, 0,
       "{group} called {peers}{several| while it was| nodes that were} down[ ({>replication_factor=1})]"},
      {kHeldForDown, origin, 0,
       "{group} held messages for {peers}{several| while it was| nodes that were} down[ ({>replication_factor=1})]"},
      {kCalledPaused, origin, 0, "{group} waited for {peers}{several| while it was| nodes that were} frozen"},
      {kCalledCutOff, origin, 0, "{group} could not reach {peers}"},
      {kSlowWork, origin, 0, "{group} waited for the slow {peers}[ until its timeout of {duration}]"},
      {kSlowLink, origin, 0, "messages between {group} and {peers} were held up[ past the timeout of {duration}]"},
      {kCallHung, origin, 0, "calls from {group} hung at {peers}[ and timed out after {duration}]"},
      {kLockWaited, origin, 0, "{group} waited for a lock at {peers}[ until its timeout of {duration}]"},
      {kWaited, origin, 0, "{group} waited for {target}"},
      {kCallRefused, failure, 0, "{target} could not serve calls from {group}[ with {level}]"},
      {kConfiguredError, refusal, 0, "{group} is set to fail some requests[ ({=error_rate})]"},
      {kDeadlinePassed, refusal, 0, "the deadline had passed before {group} could call {target}"},
      {spans::kNoQuorum, refusal, 0, "too few replicas of {group} responded to form a quorum"},
      {kDeclined, refusal, 0, "the application answered with a refusal or a version conflict"},
      {kWorkersHeld, origin, 0, "the workers of {group} were stuck waiting for {peers}"},
      {kCallbackStarved, origin, 0, "the workers of {target} waited for callbacks that also needed one of them"},
      {kCheckQueued, origin, 0, "checks from {group} failed in the queue of {peers}[ ({=health_check.queued})]"},
      {kHeldUp, origin, 0, "{group} had to wait for {peers}"},
      {kOutrun, origin, 0, "events came faster than {group} processed them"},
      {kOutlasted, origin, 0, "the overload outlasted the fault"},
      {kResent, origin, 0, "TCP's backoff held messages back until {time}"},
      {kLagged, origin, 0, "{group} showed writes up to {duration} late"},
      {database::kBackfillLagMeasured, origin, 0, "a backfill made a standby of {group} lag by up to {duration}"},
      {kRetryLoad, reaction, 0, "retries by {group} added to the load"},
      {kEntryMissing, origin, 0, "cache misses at {group} added to the load"},
      {kMinority, origin, 0, "only {a} of {b} nodes of {group} could work together, which is no majority"},
      {kTooFew, origin, 0, "only {a} of {b} nodes of {group} could work together, which is too few"},
      {kNoneLeft, origin, 0, "no node of {group} was working"},
      {kSetDown, origin, 0, "some keys of {group} had no working node"},
      {kLeaderDisabled, origin, 0, "{node} still led {group}, but could not serve"},
      {kBothLed, origin, 0, "{node} and {peer} both accepted writes"},
      {kUnreached, origin, 0, "{node} was cut off from {target}"},

      {kNoMajority, origin, kStalls, "{group} had no majority of its {b} nodes"},
      {life_cycle::kLinkSaturated, origin, kStalls | kStale, "the link {link} was saturated"},
      {calls::kThreadBlocked, origin, kStalls, "the threads of {group} stayed blocked after their timeouts"},
      {kLogPositionGone, origin, kLoss | kStale | kBacklog, "{group} lost its position in the log of {target}"},
      {database::kStandbyExcluded, origin, kStalls,
       "a standby of {group} was excluded from failover[ ({=failover.exclude})]"},
      {database::kRewound, origin, kLoss, "{node} discarded changes that the new primary never received", has_amount},
      {database::kLogDiskChanged, origin, kStalls, "the log filled the disk of {node}", has_amount},
      {kEntryFound, origin, of(Harm::stale_reads), "{group} served cached entries[ ({=ttl})]"},
      {database::kLagMeasured, origin, of(Harm::stale_reads), "a standby of {group} lagged by up to {duration}",
       has_amount},
      {service::kQueueLength.name, queue, kStalls,
       "[up to {crowd} ]requests queued at {one}[ until calls {b||timed out}]"},

      {service::kErrorAnswered, refusal, kStalls | kLoss, "{nodes} returned errors"},
      {service::kQueueFull, refusal, kStalls | kLoss, "{nodes} rejected requests because its queue was full"},
      {service::kCodelDropped, refusal, kStalls, "{nodes} shed requests that had queued too long"},
      {service::kLockTimedOut, refusal, kStalls | kLoss, "waits for a lock at {nodes} timed out[ ({=lock.timeout})]"},
      {calls::kBreakerRefused, refusal, kStalls | kLoss | kSurvival,
       "the breaker of {group} rejected calls[ to {target}]"},
      {kRemovedByChecks, refusal, kFailures, "the health checks of {group} had removed all of its servers"},
      {calls::kNoEndpoint, refusal, kStalls, "{target} had no ready instance"},
      {calls::kTooManyConnections, refusal, kStalls,
       "{target} had no connection left for {group}[ ({>max_connections})]"},
      {calls::kNoHost, refusal, kFailures, "{group} considered none of its hosts healthy"},
      {calls::kBulkheadRefused, refusal, kFailures, "the bulkhead of {group} was full"},
      {calls::kRateLimitRefused, refusal, kFailures, "the rate limit of {group} rejected calls"},
      {calls::kThrottleRefused, refusal, kFailures, "{group} throttled its own calls"},
      {calls::kAwaitingHost, refusal, kStalls, "requests queued at {group} because of its limit per host"},
      {calls::kLimitRefused, refusal, kFailures, "{group} reached its limit of connections or requests"},
      {kCallTimedOut, failure, kDelays | kBacklog | kLoss | kRepeats,
       "calls from {group} to {target}[ with {level}] timed out[ after {duration}]"},
      {kCallerTimedOut, failure, 0, "{group} waited for {target} so long that its callers timed out"},
      {kCallReset, failure, kBacklog | kLoss | kRepeats, "connections from {group} to {target} failed"},

      {calls::kBudgetRefused, reaction, kFailures, "{group} had no retry budget left"},
      {calls::kFellBack, reaction, kSurvival, "{group} used its fallback"},
      {calls::kHostEjected, reaction, kSurvival, "{group} stopped calling {peer} at {time}"},
      {calls::kHedged, reaction, kSurvival, "{group} hedged its calls to {target}"},
      {client::kRetried, reaction, kDelays | of(Harm::repeated_data) | kSurvival,
       "{group} retried calls[ to {target}]"},
      {database::kPromoted, recovery, kStalls | kLoss,
       "{node} became primary at {time}[ {b|by failover}][ ({timeout})]"},
      {kNodeBack, recovery, kStalls | kStale, "{node} came back at {time}"},
      {kBackLate, recovery, 0, "the harm lasted until {node} came back at {time}"}};
}

class ClueTable {
 public:
  ClueTable() {
    for (const Pattern* pattern : patterns()) std::ranges::copy(pattern->clues, std::back_inserter(all_));
    std::ranges::copy(service_clues(), std::back_inserter(all_));
    for (const DeploymentClue& clue : deployment_clues()) all_.push_back({clue.event, Clue::origin, 0, clue.told});
    for (const Clue& clue : all_) by_event_.set(static_cast<std::uint64_t>(clue.event.id()), &clue);
  }
  const Clue* find(NameId event) const {
    const Clue* const* found = by_event_.find(static_cast<std::uint64_t>(event));
    return found != nullptr ? *found : nullptr;
  }

 private:
  std::vector<Clue> all_;
  FlatTable<const Clue*> by_event_;
};

}  // namespace

const Clue* find_clue(NameId event) {
  static const ClueTable kTable;
  return kTable.find(event);
}

const Clue* clue_named(Name event) {
  const Clue* clue = find_clue(event.id());
  ORRERY_CHECK(clue != nullptr, "a clue that is declared");
  return clue;
}

bool reacts_to_failures(const Clue& clue) {
  return clue.event == calls::kBreakerRefused || clue.event == calls::kThrottleRefused ||
         clue.event == calls::kNoHost || clue.event == kRemovedByChecks;
}

void Sighting::add(const Sighting& other) {
  ORRERY_CHECK(other.clue == clue, "sightings of the same clue");
  count += other.count;
  has_several_nodes |= other.has_several_nodes || other.node != node;
  has_several_peers |= other.has_several_peers || other.peer != peer;
  amount = std::max(amount, other.amount);
}

std::span<const Sighting> ClueLog::Track::during(Instant from, Instant to) const {
  const auto first = std::ranges::lower_bound(sightings, from, {}, &Sighting::time);
  return {first, std::max(first, std::ranges::upper_bound(sightings, to, {}, &Sighting::time))};
}

ClueLog::ClueLog(const SystemGraph& system) : system_(system) {
  std::uint64_t number = 0;
  for (const GroupSpec& group : system.groups())
    group_numbers_.insert(group_numbers_.end(), group.nodes.size(), ++number);
}

void ClueLog::add(const Sighting& sighting) {
  const auto number_of = [&](NodeId node) {
    return index(node) < group_numbers_.size() ? group_numbers_[index(node)] : 0;
  };
  const std::uint64_t pair = number_of(sighting.node) * (system_.groups().size() + 1) + number_of(sighting.peer);
  const std::uint64_t key = pair << 32 | static_cast<std::uint64_t>(sighting.clue->event.id());
  if (!positions_.contains(key)) {
    positions_.set(key, tracks_.size());
    tracks_.push_back({sighting.clue, system_.group_of(sighting.node), system_.group_of(sighting.peer)});
  }
  Track& track = tracks_[*positions_.find(key)];
  std::vector<Sighting>& all = track.sightings;
  if (!all.empty() && all.back().count < track.stride) return all.back().add(sighting);
  all.push_back(sighting);
  if (all.size() < kSightingsKept) return;
  for (std::size_t i = 0; i < kSightingsKept / 2; ++i) {
    all[i] = all[2 * i];
    all[i].add(all[2 * i + 1]);
  }
  all.resize(kSightingsKept / 2);
  track.stride *= 2;
}

void ClueLog::add_expiry(const Span& expiry) {
  for (Track& track : tracks_)
    for (auto one = track.sightings.rbegin(); one != track.sightings.rend() && one->time == expiry.ended; ++one)
      if (one->node == expiry.node && one->handler == expiry.ended_by) one->expired = {expiry.reason, expiry.peer};
}

}  // namespace orrery::findings
