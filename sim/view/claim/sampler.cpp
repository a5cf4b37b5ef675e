#include "view/claim/sampler.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "base/core/statistic.h"
#include "parts/kit/captions.h"
#include "parts/metrics/open_requests.h"
#include "parts/metrics/operation_metrics.h"
#include "patterns/registry.h"
#include "view/cards/activity.h"
#include "view/charts/ticks.h"

namespace orrery::scene {

namespace {

Duration round_share(Instant end, double share) {
  return Duration::from_seconds(charts::round_step(std::max(end.seconds() * share, 1e-9)));
}

void divide_run(Claim& claim, Duration step) {
  claim.step = step;
  const auto steps = (claim.end.since_start() + claim.step - Duration::nanoseconds(1)) / claim.step;
  claim.values.assign(static_cast<std::size_t>(steps) + 1, std::nullopt);
  claim.left_out.assign(claim.values.size(), 0);
  claim.overdue.assign(claim.values.size(), 0);
  claim.missing = claim.overdue;
  claim.is_stalled.assign(claim.values.size(), false);
}

std::size_t count_before(std::span<const Record> records, Instant time) {
  return static_cast<std::size_t>(std::ranges::lower_bound(records, time, {}, &Record::time) - records.begin());
}

// Reads one Measure at each step.
class RunningSampler final : public Sink {
 public:
  RunningSampler(Claim& claim, const MetricQuery& query, std::size_t node_count)
      : claim_(claim), metrics_(node_count, {query}) {
    divide_run(claim,
               round_share(claim.end, 1.0 / (claim.metric->is_final ? 400 : 2000)));  // a final figure scans all data
  }

  void on_start(const RunInfo& info) override { metrics_.on_start(info); }
  void on_batch(const RecordBatch& batch) override {
    for (std::span<const Record> rest = batch.records; !rest.empty();) {
      const std::size_t count =
          next_ + 1 < claim_.values.size() ? count_before(rest, claim_.time_of(next_)) : rest.size();
      metrics_.on_batch({rest.first(count), batch.descriptions});
      rest = rest.subspan(count);
      if (!rest.empty()) sample();
    }
  }
  void on_finish(Instant /*end*/) override {
    while (next_ < claim_.values.size()) sample();
  }

 private:
  void sample() {
    metrics_.on_finish(claim_.time_of(next_));
    claim_.values[next_++] = metrics_.figure(0);
  }

  Claim& claim_;
  Metrics metrics_;
  std::size_t next_ = 0;
};

// Keeps the Records that the metric reads until it can choose the length of the window, and then slides that window.
class TrailingSampler final : public Sink {
 public:
  TrailingSampler(Claim& claim, const MetricQuery& query, std::size_t node_count, const Claim* like,
                  const std::function<bool()>& goes_on)
      : claim_(claim),
        query_(query),
        nodes_(node_count, query.nodes),
        family_(family_of(*query.metric)),
        like_(like),
        goes_on_(goes_on) {
    if (family_.make == nullptr) return;
    const auto measure = family_.make(nodes_, {}, family_.metrics);
    reads_all_nodes_ = measure->reads_all_nodes();
    reads_traffic_ = measure->reads_traffic();
  }

  bool reads_traffic() const override { return reads_traffic_; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) {
      if (is_of_other_operation(record)) continue;
      const bool is_own = nodes_.contains(record.node);
      if (is_own || reads_all_nodes_) records_.push_back(record);
      if (record.kind == RecordKind::fault_began) ++faults_;
      if (record.kind == RecordKind::invoked) ++(is_own ? own_requests_ : other_requests_);
    }
  }
  void on_finish(Instant /*end*/) override {
    constexpr double kRecordsFed = 2e6;
    const Duration window = shares_window() ? activity_window(info_.end) : suitable_window();
    // Under a recurring fault, a short window would compare the variants at one arbitrary phase.
    const bool is_recurring = faults_ >= 6 && !claim_.foil.empty() && claim_.metric->unit == MetricUnit::percent;
    // Without faults, a mean is an estimate of one constant.
    const bool is_stationary = faults_ == 0 && query_.statistic == "mean";
    if (like_ != nullptr)
      claim_.trailing = like_->trailing;
    else if (is_recurring || is_stationary)
      claim_.trailing.reset();
    else if (is_of_operations() || own_requests_ + other_requests_ >= 40)
      claim_.trailing = window;  // most windows of a few requests would be empty
    if (!claim_.trailing) claim_.begin = Instant::at(claim_.figure.warm_up);
    // A step can cost as much as the Records that it covers, so a long run gets fewer steps.
    const double share_fed = claim_.trailing ? window.seconds() / std::max(claim_.end.seconds(), 1e-9) : 0.5;
    const double steps = std::clamp(kRecordsFed / (share_fed * static_cast<double>(records_.size() + 1)), 120.0, 500.0);
    // The large figure of failures must end at the playhead, because an outage changes it within one window.
    constexpr std::int64_t kFineSteps = 10 * kWindowSteps;
    divide_run(claim_, shares_window() ? window / kFineSteps : round_share(claim_.end, 1 / steps));
    sample_all();
  }

 private:
  struct LateEnd {
    Instant due, time;
    bool is_success;
  };

  bool is_of_operations() const { return &family_ == &operation_metrics; }

  bool is_of_other_operation(const Record& record) {
    if (query_.operation == kNoName || !is_of_operation(record.kind)) return false;
    if (record.kind != RecordKind::invoked)
      return other_operations_.erase(record.as<records::OfOperation>().operation) > 0;
    return record.name != query_.operation &&
           other_operations_.insert(record.as<records::OfOperation>().operation).second;
  }

  // The headline and the lines tell of the same requests, so they must be counted alike.
  bool shares_window() const {
    const double seconds = claim_.end.seconds();
    return claim_.is_found && claim_.metric->name == "success_rate" && info_.end.seconds() >= 10 &&
           own_requests_ >= 2 * seconds && own_requests_ + other_requests_ > kSparseRate * seconds;
  }

  static constexpr double kFewestSamples = 40, kMostSamples = 500;

  // A percentile outside p10..p90 needs about five samples beyond it.
  double samples_for_statistic() const {
    const Statistic statistic = read_statistic(query_.statistic).value_or(Statistic());
    const double share = statistic.share().value_or(0);
    if (statistic.kind != Statistic::Kind::percentile || (share >= 0.1 && share <= 0.9)) return kFewestSamples;
    return std::min(kMostSamples, std::round(5 / std::min(share, 1 - share)));
  }

  // Long enough for a steady figure, and short enough to follow a fault.
  Duration suitable_window() const {
    const double wanted = claim_.is_found ? kFewestSamples : samples_for_statistic();
    const double requests = std::max(1.0, own_requests_ > 0 ? own_requests_ : other_requests_);
    const Duration window =
        round_share(claim_.end, std::clamp(wanted / requests, 1.0 / 60, std::clamp(1 / requests, 1.0 / 12, 0.25)));
    // The cards measure their shares over a second.
    const bool is_share = claim_.metric->unit == MetricUnit::percent && claim_.end.seconds() >= 10;
    return is_share ? std::max(window, Duration::seconds(1)) : window;
  }

  void sample_all() {
    query_.window.is_sliding = true;
    std::vector<MetricQuery> queries{query_};
    if (is_of_operations())
      queries.push_back({find_metric("operations"), {}, query_.nodes, query_.window, query_.system});
    Metrics metrics(info_.nodes.size(), queries);
    metrics.on_start(info_);
    std::size_t first = 0, fed = 0;
    for (std::size_t i = 0; i < claim_.values.size() && goes_on_(); ++i) {
      const Instant now = claim_.time_of(i);
      const Instant begin = std::max(claim_.begin, now - claim_.trailing.value_or(now.since_start()));
      const std::size_t last = now == claim_.end ? records_.size() : count_before(records_, now);
      metrics.on_batch({std::span(records_).subspan(fed, last - fed), {}});
      const double overdue = is_of_operations() ? count_overdue(std::span(records_).subspan(fed, last - fed), now) : 0;
      fed = last;
      metrics.slide_to(begin);
      metrics.on_finish(now);
      claim_.values[i] = metrics.figure(0);
      claim_.left_out[i] = metrics.left_out(0);
      if (now < begin) continue;
      if (is_of_operations()) weigh_overdue(i, begin, overdue, metrics.figure(1).value_or(0));
      if (!is_of_operations() || claim_.values[i]) continue;
      for (; first < last && records_[first].time < begin; ++first) count_open(records_[first]);
      claim_.is_stalled[i] = claim_.overdue[i] == 1 || is_stalled(std::span(records_).subspan(first, last - first));
    }
  }

  // A request counts once: in the window in which it ends, or in an earlier one in which it became overdue.
  void weigh_overdue(std::size_t step, Instant begin, double overdue, double ended) {
    std::erase_if(late_ends_, [&](const LateEnd& one) { return one.time < begin; });
    if (overdue == 0 && late_ends_.empty()) {
      usual_count_ = ended;
      return;
    }
    if (overdue > 0) claim_.overdue[step] = overdue / (overdue + ended);
    const double older = count_overdue({}, begin), rate = claim_.values[step].value_or(0);
    double count = ended + overdue - older, successes = rate * ended;
    for (const LateEnd& one : late_ends_) {
      if (one.due < begin) --count;
      successes -= claim_.metric->name != "success_rate" ? rate : one.is_success ? 1 : 0;
    }
    // A client that waits sends nothing, so its request stands for those that are absent.
    if (older == overdue) count += std::clamp(usual_count_ - count, 0.0, older);
    if (rate > 0) claim_.missing[step] = std::clamp(1 - successes / std::max(count, 1.0) / rate, 0.0, 1.0);
    if (claim_.missing[step] < 1e-9) claim_.missing[step] = 0;
  }

  // The findings decide which requests are overdue. Those of earlier releases have no limit for each operation.
  std::optional<Instant> due_of(const Record& invoked) const {
    for (const RunFinding& one : claim_.findings) {
      if (one.kind != Harm::overdue_requests || one.subject != info_.nodes[index(invoked.node)].group) continue;
      const auto known = one.overdue_after.find(std::string(info_.names->text(invoked.name)));
      const Duration limit =
          known != one.overdue_after.end() ? known->second : std::max(kOverdueMin, one.usual * kOverdueFactor);
      if (one.episode_at(invoked.time + limit) != nullptr) return invoked.time + limit;
    }
    return std::nullopt;
  }

  double count_overdue(std::span<const Record> records, Instant now) {
    for (const Record& record : records) {
      if (record.kind == RecordKind::invoked) {
        if (const auto due = due_of(record)) dues_[{record.node, record.as<records::OfOperation>().operation}] = *due;
      } else if (record.kind == RecordKind::crashed) {
        std::erase_if(dues_, [&](const auto& one) { return one.first.first == record.node; });
      } else if (ends_operation(record.kind)) {
        if (const auto open = dues_.extract({record.node, record.as<records::OfOperation>().operation});
            open && open.mapped() < record.time)
          late_ends_.push_back({open.mapped(), record.time, record.kind == RecordKind::ok});
      }
    }
    return static_cast<double>(std::ranges::count_if(dues_, [&](const auto& one) { return one.second < now; }));
  }

  void count_open(const Record& record) {
    if (record.kind == RecordKind::invoked) ++open_[record.node];
    if (record.kind == RecordKind::crashed || (ends_operation(record.kind) && --open_[record.node] <= 0))
      open_.erase(record.node);
  }

  bool is_stalled(std::span<const Record> window) const {
    const auto has = [&](RecordKind kind) { return std::ranges::find(window, kind, &Record::kind) != window.end(); };
    return !has(RecordKind::ok) && (!open_.empty() || has(RecordKind::failed) || has(RecordKind::info));
  }

  Claim& claim_;
  MetricQuery query_;
  NodeSet nodes_;
  const MetricFamily& family_;
  const Claim* like_;
  const std::function<bool()>& goes_on_;
  bool reads_all_nodes_ = false, reads_traffic_ = false;
  RunInfo info_;
  std::vector<Record> records_;
  std::map<std::pair<NodeId, std::int64_t>, Instant> dues_;  // of the open requests that can become overdue
  std::vector<LateEnd> late_ends_;                           // in the window
  double usual_count_ = 0;                                   // of the last window without overdue requests
  std::set<std::int64_t> other_operations_;                  // those in progress, by number
  std::int64_t faults_ = 0;
  double own_requests_ = 0, other_requests_ = 0;
  std::map<NodeId, std::int64_t> open_;  // by client: its open operations when the window begins
};

}  // namespace

std::unique_ptr<Sink> make_sampler(Claim& claim, const MetricQuery& query, std::size_t node_count, const Claim* like,
                                   const std::function<bool()>& goes_on) {
  if (caption_of(*query.metric).aggregation == Aggregation::trailing && (query.statistic != "max" || claim.is_found) &&
      claim.begin == Instant::start())
    return std::make_unique<TrailingSampler>(claim, query, node_count, like, goes_on);
  MetricQuery running = query;
  if (claim.begin == Instant::start()) running.window.begin = claim.begin = Instant::at(claim.figure.warm_up);
  return std::make_unique<RunningSampler>(claim, running, node_count);
}

}  // namespace orrery::scene
