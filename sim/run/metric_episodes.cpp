#include "run/metric_episodes.h"

#include <algorithm>
#include <cmath>

#include "kit/system_graph.h"

namespace orrery {

MetricEpisodes::MetricEpisodes(std::size_t node_count, std::vector<MetricQuery> queries, Duration run_for)
    : queries_(std::move(queries)),
      metrics_(node_count, queries_),
      step_(Duration::milliseconds(100) * std::max<std::int64_t>(1, run_for / Duration::seconds(10))),
      extents_(queries_.size(), {.resolution = step_}),
      harmed_at_(queries_.size(), Instant::max()) {}

void MetricEpisodes::on_batch(const RecordBatch& batch) {
  for (std::span<const Record> rest = batch.records; !rest.empty() && !queries_.empty();) {
    const auto later =
        std::ranges::partition_point(rest, [&](const Record& one) { return one.time - polled_ < step_; });
    metrics_.on_batch({{rest.begin(), later}, batch.descriptions});
    rest = {later, rest.end()};
    if (!rest.empty()) poll(polled_ + step_);
  }
}

void MetricEpisodes::on_finish(Instant end) {
  while (end - polled_ > step_) poll(polled_ + step_);
  poll(end);
}

void MetricEpisodes::poll(Instant now) {
  metrics_.slide_to(polled_);
  metrics_.on_finish(now);
  polled_ = now;
  for (std::size_t i = 0; i < queries_.size(); ++i) {
    const std::optional<double> figure = metrics_.figure(i);
    const bool is_lag = queries_[i].metric->harm == Harm::backlog;
    // A share without samples does not end an episode.
    if (!figure && !is_lag) continue;
    const bool is_harmed = figure > queries_[i].metric->harmless;
    const Instant begin = std::exchange(harmed_at_[i], is_harmed ? now : Instant::max());
    if (!is_harmed) continue;
    const std::int64_t amount = std::llround(figure.value_or(0));
    const bool is_failure = queries_[i].metric->harm == Harm::failed_requests;
    if (is_failure) extents_[i].profile[now.since_start() / Duration::seconds(1)] += amount;
    extents_[i].add(
        {std::min(begin, now), now, is_failure ? amount : 0, {}, {}, Duration::nanoseconds(is_lag ? amount : 0)});
  }
}

void MetricEpisodes::date(RunFinding& finding, Instant started) const {
  for (std::size_t i = 0; i < queries_.size(); ++i) {
    const MetricQuery& query = queries_[i];
    if (query.metric->name != finding.series || !finding.episodes.empty() ||
        query.system->group_of(query.nodes.front())->name != finding.subject)
      continue;
    finding.episodes = extents_[i].episodes;
    finding.resolution = step_;
    // Parts must add up to the metric.
    if (extents_[i].amount == finding.amount) finding.profile = extents_[i].profile;
    finding.is_ongoing = !finding.episodes.empty() && finding.episodes.back().last == polled_;
    if (finding.kind != Harm::backlog || finding.episodes.empty()) continue;
    std::erase_if(finding.episodes, [&](const Episode& one) { return one.last < started; });
    const Episode* peak = finding.largest_episode();
    if (peak != nullptr) finding.from = std::clamp(finding.episodes.front().begin - step_, Instant::start(), started);
    if (peak != nullptr && peak->longest == extents_[i].longest) continue;
    finding.usual = extents_[i].longest;
    finding.amount = peak != nullptr ? static_cast<double>(peak->longest.nanoseconds()) : 0;
  }
}

}  // namespace orrery
