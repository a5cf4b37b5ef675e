// One run, reduced to its outcome, its findings and a tally for each operation of each client.
#pragma once

#include <map>

#include "study/trials/runner.h"
#include "study/weak_points/report.h"

namespace orrery::weak_points {

// A request has also failed if it is unanswered at the end, after waiting for half of the aftermath.
struct Tally {
  std::int64_t total = 0, total_failed = 0;  // of the requests that had not ended before the fault
  std::int64_t sent = 0, failed = 0;         // of those that were open during it
  double wait_seconds = 0, longest_seconds = 0;
  std::int64_t open_midway = 0, open_at_end = 0;  // of the fault
  double first_success_seconds = 0;               // 0 if there was none
};

using Tallies = std::map<std::pair<std::string, std::string>, Tally>;  // by client and operation

// What a child process returns.
struct ObservedRun {
  RunResult run;
  Tallies tallies;
  std::vector<std::int64_t> calls;  // that each node received during the fault
};
void to_json(nlohmann::ordered_json& json, const ObservedRun& observed);
void from_json(const nlohmann::ordered_json& json, ObservedRun& observed);

struct Observation {
  RunOutcome outcome;
  std::vector<RunFinding> findings;
  Tallies tallies;
  Duration length;
  std::uint64_t records = 0;
  std::string fingerprint;
  std::vector<std::int64_t> calls = {};   // that each node received during the fault
  std::vector<HarmName> damage = {};      // as in Effect
  std::vector<HarmName> unaccepted = {};  // outages too

  std::vector<HarmName> unaccepted_damage() const;
};

// Its answer is an ObservedRun. A pilot run ends early, once it has seen enough requests.
trials::Question observation_question(const Timing& timing, bool is_pilot);
Observation observation_of(const Scenario& scenario, ObservedRun observed);

}  // namespace orrery::weak_points
