// From a warm fork to a result: what a run of a batch costs, its set-up included, with fingerprint, metrics, story and
// all checkers.
#pragma once

#include <cstddef>
#include <string>

#include "base/core/time.h"

namespace orrery::bench {

// How many events (Records) a run of this scenario of tests/bench makes.
double events_of_warm_run(const std::string& scenario);
// Seconds from the fork to the result in the parent, per event.
double warm_run(const std::string& scenario, double events);
// The share of a run's time that goes into the ledger: a bare run with it, less one without, over a whole run.
double ledger_share(const std::string& scenario);

// Bytes of resident memory at most in a run of the scenario that takes so long. In a process of its own.
double peak_memory_of_run(const std::string& scenario, Duration run_for);

// The same as warm_run per message that was delivered.
double warm_run_per_message(const std::string& scenario);
// The same of `groups` groups of five servers, each with a client of its own that sends a hundred commands a second, in
// the second half of the run: what setting the groups up and their first elections cost is in both runs that are
// compared.
double many_groups_per_message(std::size_t groups, Duration run_for);
// The same of one topic with so many subscribers, each of which gets every message and acknowledges it: of an MQTT
// broker, or of a topic that hands messages out.
double fan_out_per_message(std::size_t subscribers, Duration run_for, bool is_mqtt);
// Seconds per Record of a run in which so many candidates start, queue, renew their leases, and replace crashed
// leaders. Runs of any size have about the same number of renewals.
double candidates_per_record(std::size_t candidates, const std::string& recipe);

// A million keys on a thousand shards, of which so many are added while clients read and write.
struct Resharding {
  double moves = 0;    // of a 16,384th of the data
  double seconds = 0;  // of the whole run
  double bytes = 0;    // of resident memory at most
};
Resharding reshard(std::size_t added);

}  // namespace orrery::bench
