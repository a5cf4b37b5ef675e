#include <algorithm>
#include <map>

#include "parts/database/database_events.h"
#include "parts/database/database_kind.h"
#include "parts/kit/measure_events.h"

namespace orrery::database {

namespace {

constexpr Metric kOfReplication[] = {
    {.name = "replication_lag",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from a write on the primary until the primary hears that a standby has replayed it. At each "
             "heartbeat, each standby adds its highest lag since the previous one, even while it is down",
     .samples = sampled<&StandbyLag::lag>(kLagMeasured),
     .summary = "p50 max",
     .by_phase = "max",
     .caption = {"replication lag[ of ]", Aggregation::trailing, Better::lower}}};

constexpr Metric kOfDatabases[] = {
    {.name = "retained_log",
     .unit = MetricUnit::bytes,
     .form = MetricForm::histogram,
     .help = "Size of the log that a primary retains, sampled at each heartbeat",
     .samples = sampled<&LogMeasured::bytes>(kLogMeasured),
     .summary = "max",
     .caption = {"size of the retained log[ of ]", Aggregation::trailing, Better::lower}},
    {.name = "backfill_lag",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Replication lag of the standbys whose backlog consists mostly of a backfill, sampled at each heartbeat",
     .samples = sampled<&BackfillLag::lag>(kBackfillLagMeasured),
     .caption = {"lag from a backfill[ in ]", Aggregation::trailing, Better::lower},
     .harm = Harm::backlog,
     .finding = "the backfill left a standby of {group} up to {amount} behind",
     .harmless = 2e9},
    {.name = "standby_promotions",
     .unit = MetricUnit::count,
     .help = "Times a standby became the primary, in a failover, in a switchover or by admin command",
     .counts = {kPromoted},
     .summary = "figure",
     .caption = {"standby promotion~[ in ]"},
     .harm = Harm::mechanism,
     .finding = "{group} promoted {amount} standby{s}"},
    {.name = "commits_lost",
     .unit = MetricUnit::count,
     .help = "Committed changes that a new primary lacks, plus those that a replaced primary commits afterwards",
     .summary = "figure",
     .caption = {"commit~ lost[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::lost_data,
     .finding = "{group} lost {amount} commit{s}"},
    {.name = "base_backups",
     .unit = MetricUnit::count,
     .help = "Full copies of the data that a primary sent to a standby that had an empty disk or needed deleted log",
     .counts = {kBaseBackupSent},
     .caption = {"base backup~ sent[ by ]"}},
    {.name = "slots_invalidated",
     .unit = MetricUnit::count,
     .help = "Replication slots of change captures that a primary gave up because they exceeded slots.limit",
     .counts = {kSlotInvalidated},
     .caption = {"replication slot~ invalidated[ by ]", Aggregation::total, Better::zero}}};

// The primary records the samples, but each belongs to a standby.
class ReplicationLagMeasure final : public Measure {
 public:
  using Measure::Measure;
  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::event && name == kLagMeasured.id();
  }
  bool reads_all_nodes() const override { return true; }
  void on_record(const Record& record) override {
    const StandbyLag measured = kLagMeasured.of(record);
    if (nodes().contains(measured.standby)) lag_.add(record.time, measured.lag.nanoseconds());
  }
  std::optional<double> figure(std::string_view, std::string_view statistic) const override {
    return lag_.statistic(statistic);
  }
  Histogram histogram(std::string_view) const override { return lag_.summary(); }

 private:
  Samples lag_{window()};
};

class DatabaseMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    return metric == "commits_lost" ? lost_.total() : EventMeasure::figure(metric, statistic);
  }

 private:
  struct Latest {
    NodeId primary = kNoNode;    // kNoNode before the first promotion
    std::int64_t changes = 0;    // that are committed
    std::int64_t inherited = 0;  // the changes that it had at its promotion
  };

  bool reads_event(NameId name) const override { return name == kPromoted.id() || name == kLogCommitted.id(); }
  void on_event(const Record& event) override {
    std::int64_t lost = 0;
    if (const auto promoted = kPromoted.in(event)) {
      Latest& latest = groups_[promoted->group];
      lost = std::max<std::int64_t>(0, latest.changes - promoted->changes);
      counted_[event.node] = 0;
      latest = {event.node, latest.changes - lost, promoted->changes};
    } else if (const auto committed = kLogCommitted.in(event)) {
      Latest& latest = groups_[committed->group];
      if (latest.primary == kNoNode || latest.primary == event.node)
        latest.changes = committed->total_changes;
      else
        lost = std::clamp<std::int64_t>(committed->total_changes - std::max(latest.inherited, counted_[event.node]), 0,
                                        committed->new_changes);
      counted_[event.node] = committed->total_changes;
    }
    lost_.add(event.time, lost);
  }

  std::map<NodeId, Latest> groups_;
  std::map<NodeId, std::int64_t> counted_;  // by primary: a restart makes it report its last commits again
  Count lost_{window()};
};

bool is_database(const NodeKind& kind) { return kind.name == "database"; }

}  // namespace

constinit const MetricFamily replication_metrics{"standbys", is_database, kOfReplication,
                                                 make_measure<ReplicationLagMeasure>};
constinit const MetricFamily database_metrics{"a write-ahead log for standbys", is_database, kOfDatabases,
                                              make_measure<DatabaseMeasure>};

}  // namespace orrery::database
