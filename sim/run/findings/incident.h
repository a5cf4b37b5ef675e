// An incident is a finding that has no words yet. These stages make, rank and explain incidents, in this order.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "parts/metrics/data_report.h"
#include "run/findings/attribution.h"
#include "run/findings/availability.h"
#include "run/findings/backlogs.h"
#include "run/findings/finding.h"
#include "run/findings/instances.h"

namespace orrery::findings {

struct Incident {
  RunFinding finding;
  const GroupSpec* place = nullptr;          // the subject, or where an invariant was violated
  std::vector<const Strike*> strikes = {};   // that it is attributed to, in order
  std::vector<Sighting> reasons = {};        // what its requests met, the most frequent first
  std::vector<Sighting> circumstances = {};  // the most telling first
  std::vector<Sighting> diagnoses = {};      // see run/findings/diagnosis.h
  std::optional<Instant> written = {};       // of damage without a date: when the first of its writes was made
  std::int64_t failed = 0;                   // of overdue requests
  bool is_stall = false;                     // see kStallFactor
  bool is_by_product = false;                // it only follows from another harm, or the design accepts it

  // Keeps the finding's `faults` and `basis` in step.
  void attribute_to(const Strike* strike);
  // Whether it names that fault, or names none if `strike` is nullptr.
  bool is_attributed_to(const Strike* strike) const;
};

// What the stages know of a run.
struct RunFacts {
  const SystemGraph& system;
  const FaultLog& faults;
  const ClueLog& clues;
  const BacklogLog& backlogs;
  const InstanceLog& instances;
  const AvailabilityLog& availability;
  const NameTable& names;
  Instant end;
  Duration step;  // of profiles
  Attribution attribution{system, faults};

  Instant step_of(Instant time) const { return time - time.since_start() % step; }
};

// A metric that declares a harm, for one group.
struct Series {
  struct Sample {
    Instant time;  // the end of its step
    double value = 0;
    Duration step = {};
  };
  const Metric* metric = nullptr;
  const GroupSpec* group = nullptr;
  double figure = 0;                 // of the whole run
  bool can_be_drawn = false;         // over time
  std::vector<Sample> samples = {};  // of the steps that have a figure
  std::int64_t events = 0;           // of a lag: how many were measured
};

// Its failed, overdue and slow requests. Each cause has an incident of its own.
std::vector<Incident> request_incidents(const GroupSpec& client, const ClientLog& log, const RunFacts& run);
// Gives the incident of the client's fallbacks the cause of most of them.
void attribute_fallbacks(Incident& fallbacks, const ClientLog& log, const RunFacts& run);

// Of the groups that lack a leader or a quorum, have two leaders, or cannot work when the run ends.
std::vector<Incident> availability_incidents(const RunFacts& run);

// They are not yet attributed.
std::vector<Incident> data_incidents(const DataReport& data, const SystemGraph& system);
// For the incidents of the ledger, the checkers and metrics without samples.
void attribute_by_timing(Incident& incident, std::span<const Incident> attributed, const RunFacts& run);
// For a loss whose first case has no fault, since a fault can multiply a loss that the design has begun. `writes`
// counts the lost writes by the time of their acknowledgement.
void attribute_later_losses(Incident& loss, const std::map<Instant, std::int64_t>& writes, Polls polls,
                            const RunFacts& run);

// Whether the ledger counts the same harm. The metric then only shows it over time.
bool is_in_ledger(const Metric& metric, const GroupSpec& group);
// A consumer's lag has no fixed limit, so it is judged against its usual level.
bool is_lag(const Metric& metric);
// `incidents` must have those of the ledger and of growing queues.
void add_metric_incidents(const Series& series, const RunFacts& run, std::vector<Incident>& incidents);

// Numbers the parts of one harm by size, and gives each its period for reruns.
void number_parts(std::vector<Incident>& parts, const RunFacts& run);

// Decides which are minor, and puts the most severe first.
void rank(std::vector<Incident>& incidents, Instant end);
// The faults that no ranked incident is attributed to, and during which no request failed.
std::optional<Incident> survived_faults(std::span<const Incident> incidents, const RunFacts& run);

void add_circumstances(Incident& incident, std::span<const Incident> all, const RunFacts& run);

}  // namespace orrery::findings
