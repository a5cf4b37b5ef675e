// What became of the acknowledged writes of a run, as the ledger (sim/run/ledger) has found it.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "parts/kit/checker.h"
#include "parts/kit/measure.h"
#include "parts/kit/risk.h"

namespace orrery {

// What is wrong with data, other than a loss: why a key differs from its source, or what became of a write.
enum class Anomaly : std::uint8_t {
  ignored,       // a handler went on after its call had failed
  set_aside,     // dead-lettered or parked
  not_isolated,  // sagas have interleaved
  lost,          // a write did not arrive, or is erased
  refused,
  repeated,
  half_written,  // an operation failed between two stores
  reordered,
  half_done,    // a handler did not succeed, and left only some of its effects
  multiplied,   // several subscriptions had the same effect
  circulating,  // a write keeps causing itself
  held_up,      // a background step has taken far longer than usual, and still runs
};
inline constexpr std::string_view kAnomalyNames[] = {"ignored",   "set_aside",  "not_isolated", "lost",
                                                     "refused",   "repeated",   "half_written", "reordered",
                                                     "half_done", "multiplied", "circulating",  "held_up"};

// An anomaly that has a metric of its own.
struct Damage {
  Anomaly anomaly;
  std::string_view metric;
  Harm harm;
};
inline constexpr Damage kDamages[] = {{Anomaly::half_done, "data_half_done", Harm::wrong_data},
                                      {Anomaly::multiplied, "data_multiplied", Harm::repeated_data},
                                      {Anomaly::circulating, "data_circulating", Harm::repeated_data}};
// These return nullptr for any other anomaly or metric.
const Damage* find_damage(Anomaly anomaly);
const Damage* find_damage(std::string_view metric);

// Writes that were lost at one place in one way, or a duplicated effect.
struct DataIncident {
  std::string place;  // the group at which it happened
  std::int64_t count = 0;
  // Of the first of them.
  std::int64_t operation = 0, key = 0;
  Instant time = {};
  RecordId record = {};      // whose causes lead to it
  std::string text = {};     // "put key 7, acknowledged at 3.120 s, rolled back by db-2 at 4.512 s"
  std::string setting = {};  // "db acknowledges before its standbys have the write (commit: asynchronous)"
  bool is_chosen = false;    // the scenario's settings accept it, as at-most-once does a loss
  bool is_expected = false;  // an expectation allows it
  bool is_acknowledged = true;
  // A second group whose metric counts it. Of a loss, it is the store that lacks a write which `place` still holds.
  std::string involves = {};

  // For findings; not stored. The parts of `setting`: the group, "commit: asynchronous", and what the group does.
  std::string blamed = {}, blamed_setting = {}, risk = {};
  bool is_dated = false;  // `time` is when the damage was done, not only that of the write

  // For a DataChecker; not stored.
  LossCause cause = LossCause::erased;
  bool is_overtaken = false;   // the consumer has handled a later write of some write's key
  Instant resting_since = {};  // when the first write last moved

  void blame(const std::string& group, std::string behaviour);
};

// Keys or writes with the same anomaly.
struct DataAnomaly : DataIncident {
  Anomaly anomaly = Anomaly::reordered;
  // Of keys that differ.
  std::string source = {};
  std::int64_t value = 0, source_value = 0;
};

// One group's obligations. acknowledged = kept + pending + set_aside + lost + unknown.
struct DataAccount {
  std::string group;
  std::string role;  // store, consumer, service or program
  std::int64_t acknowledged = 0, kept = 0, pending = 0, set_aside = 0, lost = 0, unknown = 0;
  std::int64_t lost_unacknowledged =
      0;  // committed writes that never reach a consumer, and whose client saw no success
  std::int64_t duplicated = 0;
  std::int64_t effects_once = 0;  // side effects of a service that is to apply each of them once
  std::string unknown_because = {};
  std::vector<DataIncident> losses = {};      // the earliest write first
  std::optional<DataIncident> repeated = {};  // of a service that was to apply each effect once
  std::int64_t sagas_done = 0, sagas_undone = 0, sagas_pending = 0, sagas_broken = 0;
  std::optional<DataIncident> broken_saga = {};  // the first

  std::int64_t on_disk = 0;  // of the pending writes: a node that is down holds them
  // Writes whose sender saw no success, and that the group has applied or processed, or is owed.
  std::int64_t unacknowledged = 0, pending_unacknowledged = 0, set_aside_unacknowledged = 0;
  std::int64_t unconfirmed = 0;  // sent to the replicas of a leaderless store without reaching the consistency level
  std::int64_t compared = 0;     // settled keys that derive from other data
  std::vector<DataAnomaly> differences = {};  // of those keys
  std::vector<DataAnomaly> anomalies = {};    // of writes, events and sagas

  std::int64_t in_background = 0;  // of the pending writes: a background step is to make them; not stored

  // Of the duplicates, for findings; not stored.
  RecordId first_duplicate = {};
  Instant duplicates_begin = {}, duplicates_end = {};

  // Of a consumer, for a DataChecker; not stored.
  std::vector<Instant> resting_since = {};  // of each pending event: when it or an earlier one last moved
  Duration longest_delay = {};              // of an event that met no fault

  void add_duplicate(Instant time, RecordId record);
  std::int64_t sagas() const { return sagas_done + sagas_undone + sagas_pending + sagas_broken; }
  // The group that lacks the writes of one of its losses.
  const std::string& loser(const DataIncident& loss) const { return loss.involves.empty() ? group : loss.involves; }
  std::int64_t lost_by(const std::string& lacking) const;
  std::int64_t differing() const;
  std::int64_t count(Anomaly anomaly) const;  // among `anomalies`
  // `metric` is one of data_metrics.
  std::int64_t count(std::string_view metric) const;
};

struct DataReport {
  std::int64_t acknowledged = 0;  // operations of clients that have caused a write
  std::vector<DataAccount> accounts;
  std::int64_t acknowledged_by_accounts = 0;  // with the operations of services and consumers

  // The figure of one of data_metrics for these groups together.
  std::int64_t count(std::string_view metric, const std::set<std::string>& groups) const;
};

// A checker that draws its conclusions from the report, after Checker::on_finish.
class DataChecker : public Checker {
 public:
  virtual void read(const DataReport& report) = 0;
};

// Gives the counts of the report as metrics. They do not follow from Records, so a run file's replay has none.
class DataMeasure final : public Measure {
 public:
  using Measure::Measure;
  bool reads(RecordKind, NameId) const override { return false; }
  void on_record(const Record&) override {}
  void on_system(const SystemGraph& system) override;
  void read(const DataReport& report) { report_ = report; }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;

 private:
  std::set<std::string> groups_;
  std::optional<DataReport> report_;
};

extern const MetricFamily data_metrics;

}  // namespace orrery
