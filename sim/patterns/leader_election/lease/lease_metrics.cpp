#include "patterns/leader_election/lease/lease_metrics.h"

#include <algorithm>
#include <map>
#include <set>

#include "parts/election/candidate_events.h"
#include "parts/kit/measure_events.h"
#include "patterns/leader_election/lease/scheduled_job.h"
#include "patterns/leader_election/lease/stale_writes.h"

namespace orrery {

using namespace election;

namespace {

class StaleWriteMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;

  void on_system(const SystemGraph& system) override { system_ = &system; }
  bool reads_event(NameId name) const override { return name == kLeaderWrote.id(); }
  void on_event(const Record& record) override {
    if (record.name != kLeaderWrote.id()) return;
    const GroupSpec* group = system_ == nullptr ? nullptr : system_->group_of(record.node);
    if (writes_[group == nullptr ? kNoNode : group->nodes.front()].take(record)) stale_.add(record.time);
  }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    return metric == "stale_writes" ? stale_.total() : EventMeasure::figure(metric, statistic);
  }

 private:
  const SystemGraph* system_ = nullptr;
  std::map<NodeId, StaleWrites> writes_;  // by election
  Count stale_{window()};
};

class JobMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;

  void on_system(const SystemGraph& system) override { system_ = &system; }
  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::crashed || EventMeasure::reads(kind, name);
  }
  void on_record(const Record& record) override {
    if (record.kind != RecordKind::crashed) return EventMeasure::on_record(record);
    if (busy_.erase(record.node) > 0) interrupted_.add(record.time);
  }
  bool reads_event(NameId name) const override {
    return name == kJobStarted.id() || name == kJobCompleted.id() || name == kJobFailed.id();
  }
  void on_event(const Record& record) override {
    busy_.erase(record.node);
    if (record.name != kJobStarted.id() || system_ == nullptr) return;
    busy_.insert(record.node);
    const bool is_first = started_[system_->group_of(record.node)->name].insert(kJobStarted.of(record).run).second;
    if (!is_first) duplicates_.add(record.time);
  }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "duplicate_job_runs") return duplicates_.total();
    if (metric == "interrupted_job_runs") return interrupted_.total();
    if (metric != "missed_job_runs") return EventMeasure::figure(metric, statistic);
    if (system_ == nullptr) return std::nullopt;
    std::int64_t missed = 0;
    for (const GroupSpec& group : system_->groups())
      if (group.kind->runs_jobs &&
          std::ranges::any_of(group.nodes, [&](NodeId node) { return nodes().contains(node); }))
        missed += missed_by(group);
    return static_cast<double>(missed);
  }

 private:
  std::int64_t missed_by(const GroupSpec& group) const {
    const Duration every = group.values.duration("every");
    const auto first_from = [&](Instant time) {
      return std::max<std::int64_t>(1, (time.since_start() + every - Duration::nanoseconds(1)) / every);
    };
    const std::int64_t first = first_from(std::min(window().begin, this->end()));
    const std::int64_t end = std::max(first, first_from(std::min(window().end, this->end())));
    const auto runs = started_.find(group.name);
    if (runs == started_.end()) return end - first;
    return end - first - std::distance(runs->second.lower_bound(first), runs->second.lower_bound(end));
  }

  const SystemGraph* system_ = nullptr;
  std::map<std::string, std::set<std::int64_t>> started_;  // by group
  std::set<NodeId> busy_;                                  // with a run
  Count duplicates_{window()}, interrupted_{window()};
};

constexpr Metric kOfCandidates[] = {
    {.name = "candidate_wakeups",
     .unit = MetricUnit::count,
     .help = "Number of times that a watch notification made a waiting candidate check whether it leads",
     .counts = {kCandidateWoken},
     .summary = "figure",
     .caption = {"candidate wake-up~[ in ]", Aggregation::total, Better::lower}},
    {.name = "stale_writes",
     .unit = MetricUnit::count,
     .help = "Number of acknowledged writes of a deposed leader that overwrote a later leader's write of the same key. "
             "Both leaders must be among the selected nodes",
     .summary = "figure",
     .caption = {"stale write~ by a deposed leader[ of ]", Aggregation::total, Better::zero},
     .harm = Harm::wrong_data,
     .finding = "the deposed leader of {group} made {amount} stale write{s}"},
    {.name = "fenced_writes",
     .unit = MetricUnit::count,
     .help = "Number of writes that a store rejected because it had seen a higher fencing token",
     .counts = {kWriteFenced},
     .summary = "figure",
     .caption = {"write~[ by ] rejected by fencing"}}};

constexpr Metric kOfJobs[] = {
    {.name = "job_runs",
     .unit = MetricUnit::count,
     .help = "Number of runs of a scheduled job that were completed, including their calls",
     .counts = {kJobCompleted},
     .summary = "figure",
     .caption = {"job run~ completed[ by ]", Aggregation::total, Better::higher}},
    {.name = "failed_job_runs",
     .unit = MetricUnit::count,
     .help = "Number of runs of a scheduled job that were abandoned because a call failed or the worker stepped down",
     .counts = {kJobFailed},
     .summary = "figure",
     .caption = {"job run~[ of ] failed", Aggregation::total, Better::zero},
     .harm = Harm::failed_requests,
     .finding = "{amount} job run{s} of {group} failed"},
    {.name = "interrupted_job_runs",
     .unit = MetricUnit::count,
     .help = "Number of runs of a scheduled job that were cut off because the process of their worker ended",
     .caption = {"job run~[ of ] cut off", Aggregation::total, Better::zero},
     .harm = Harm::failed_requests,
     .finding = "{group} left {amount} job run{s} unfinished"},
    {.name = "missed_job_runs",
     .unit = MetricUnit::count,
     .help = "Number of scheduled times for which none of the selected workers of a group started a run",
     .summary = "figure",
     .caption = {"job run~ missed[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::failed_requests,
     .finding = "{group} missed {amount} job run{s}"},
    {.name = "duplicate_job_runs",
     .unit = MetricUnit::count,
     .help =
         "Number of runs that a worker started although another selected worker of its group had started the same run",
     .summary = "figure",
     .caption = {"duplicate job run~[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::failed_requests,
     .finding = "{group} repeated {amount} job run{s}",
     .is_safety = true}};

bool is_candidate_kind(const NodeKind& kind) {
  return std::ranges::count(kind.fields, kFencingToken.id(), &Field::id) > 0;
}

bool is_job_kind(const NodeKind& kind) { return kind.runs_jobs; }

}  // namespace

constinit const MetricFamily candidate_metrics{"an `election`", is_candidate_kind, kOfCandidates,
                                               make_measure<StaleWriteMeasure>};
constinit const MetricFamily job_metrics{"a scheduled job", is_job_kind, kOfJobs, make_measure<JobMeasure>};

}  // namespace orrery
