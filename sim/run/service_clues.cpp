#include "run/service_clues.h"

#include "core/life_cycle.h"
#include "services/calls/call_events.h"
#include "services/clients/client_events.h"
#include "services/data/log_capture.h"
#include "services/database/database_events.h"
#include "services/protocol/service_events.h"
#include "services/server/shared_cache.h"

namespace orrery {

std::vector<Clue> service_clues() {
  using namespace harms;
  using enum Clue::Stage;
  return {
      {life_cycle::kLinkSaturated, origin, kStalls | kStale, "the link {link} was saturated"},
      {kLogPositionGone, origin, kLoss | kStale | kBacklog, "{group} lost its position in the log of {target}"},
      {database::kRewound, origin, kLoss, "{node} discarded changes that the new primary never received", has_amount},
      {database::kLogDiskChanged, origin, kStalls, "the log filled the disk of {node}", has_amount},
      {kNoMajority, origin, kStalls, "from {time}, no majority of the {b} nodes of {group} was running"},
      {kCalledDown, origin, kStalls,
       "{group} got no answer[ within {timeout}] from {peers}{several|, which was| that were} down[ "
       "({>replication_factor=1})]"},
      {kCalledPaused, origin, kStalls,
       "{group} waited for {peers}{several|, which was| that were} paused[, with a timeout of {timeout}]"},
      {kSlowWork, origin, kDelays, "most of the wait was for processing at {nodes}"},
      {kEntryMissing, origin, kRequests,
       "[cache misses at {group} fell through to {overloaded}][ after {crashed} had been emptied]"},
      {kEntryFound, overload, kStale, "[{group} served cached entries, which it keeps for up to its {=ttl}]"},
      {kSlowSync, origin, kStalls | kStale, "{node} waited {duration} for a write to its disk"},
      {kSlowMessage, origin, kStalls | kStale | kRepeats,
       "messages from {peers} to {nodes} were held up, at worst for {duration} or more"},
      {kLostMessage, origin, kStalls | kStale | kRepeats | kLoss,
       "the network dropped messages from {peers} to {nodes}"},
      {service::kQueueLength.name, overload, kStalls, "the queue for workers at {node} grew to {a}"},
      {database::kLagMeasured, overload, kStale, "the standby {peer} lagged by {duration}",
       [](const Record& lag) { return Duration::nanoseconds(lag.a) >= Duration::milliseconds(300); }},
      {service::kErrorAnswered, failure, kStalls | kLoss, "{nodes} returned errors"},
      {service::kQueueFull, failure, kStalls | kLoss, "{nodes} rejected requests with a full queue"},
      {service::kCodelDropped, failure, kStalls, "{nodes} shed requests that had queued too long"},
      {kCallTimedOut, failure, kStalls | kLoss | kRepeats,
       "calls from {group} to {target}[ (which runs only in {zone})][ with {level}] timed out[ after {timeout}]"},
      {kCallRefused, failure, kRequests, "{target} could not serve calls from {group}[ with {level}]"},
      {kCallReset, failure, kStalls | kLoss | kRepeats, "connections from {group} to {target} failed"},
      {calls::kBreakerRefused, reaction, kFailures | kBacklog | kLoss,
       "the breaker of {group} rejected calls[ to {target}]"},
      {calls::kNoHost, reaction, kFailures, "{group} considered none of its hosts healthy and rejected calls"},
      {calls::kBulkheadRefused, reaction, kFailures, "the bulkhead of {group} was full"},
      {calls::kRateLimitRefused, reaction, kFailures, "the rate limit of {group} rejected calls"},
      {calls::kLimitRefused, reaction, kFailures, "{group} reached its limit of connections or requests"},
      {calls::kBudgetRefused, reaction, kFailures, "the retry limit or budget of {group} denied another attempt"},
      {calls::kHostEjected, reaction, of(Harm::mechanism), "{nodes} ejected {peers}"},
      {calls::kHedged, reaction, of(Harm::mechanism), "{group} hedged its calls to {target}"},
      {calls::kPartAnswered, reaction, of(Harm::mechanism), "{group} got fallback answers"},
      {client::kRetried, reaction, kStalls | kRepeats,
       "[{group} retried its calls to {repeater}][retries by {group} added load on {loaded}]"
       "[ even after the fault ({storm})]"},
      {database::kPromoted, recovery, kStalls | kLoss,
       "{node} became primary {when}[ {b|by failover} ({=failover.after})]"},
      {kNodeBack, recovery, kStalls | kStale | kRepeats, "{node} was unavailable until {time}"}};
}

}  // namespace orrery
