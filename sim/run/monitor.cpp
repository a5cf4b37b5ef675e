#include "run/monitor.h"

#include <algorithm>

namespace orrery {

namespace {

std::vector<MetricQuery> queries_of_guards(const std::vector<MetricGuard>& guards, const SystemGraph& system) {
  std::vector<MetricQuery> queries;
  const Window sliding{.begin = {}, .is_sliding = true};
  queries.reserve(guards.size());
  for (const MetricGuard& guard : guards)
    queries.push_back({guard.metric, guard.statistic, guard.nodes, sliding, &system, {}, guard.operation});
  return queries;
}

}  // namespace

Monitor::Monitor(const SystemGraph& system) {
  for (const GroupSpec& group : system.groups())
    if (std::vector<MetricGuard> guards = metric_guards_of(group).value(); !guards.empty())
      groups_.try_emplace(group.name, *this, system, std::move(guards));
}

MetricGuards* Monitor::guards_of(const std::string& group) {
  const auto found = groups_.find(group);
  return found == groups_.end() ? nullptr : &found->second;
}

void Monitor::on_start(const RunInfo& info) {
  info_ = &info;
  for (auto& [name, group] : groups_) group.metrics.on_start(info);
}

// The windows slide between checks too, or the metrics would keep all samples after the last one.
void Monitor::on_batch(const RecordBatch& batch) {
  if (!batch.records.empty()) now_ = batch.records.back().time;
  for (auto& [name, group] : groups_) {
    group.metrics.on_batch(batch);
    group.slide();
  }
}

Monitor::GroupGuards::GroupGuards(const Monitor& owner, const SystemGraph& system, std::vector<MetricGuard> all)
    : monitor(owner),
      guards(std::move(all)),
      metrics(index(system.groups().back().nodes.back()) + 1, queries_of_guards(guards, system)) {}

void Monitor::GroupGuards::slide() { metrics.slide_to(monitor.now_ - std::min(window, monitor.now_.since_start())); }

// The latest Record is the one that the asking node is handling. It and those before it may not be in a batch yet.
std::vector<MetricGuards::State> Monitor::GroupGuards::check(Duration length) {
  window = length;
  monitor.info_->flush();
  slide();
  metrics.on_finish(monitor.now_);
  std::vector<State> states;
  for (std::size_t i = 0; i < guards.size(); ++i) {
    const std::optional<double> figure = metrics.figure(i);
    states.push_back(!figure ? State::no_data : guards[i].holds(*figure) ? State::held : State::breached);
  }
  return states;
}

}  // namespace orrery
