#include "run/bottleneck.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/metrics/load_metrics.h"
#include "patterns/registry.h"
#include "run/text_table.h"

namespace orrery {

namespace {

std::span<const std::string_view> load_metrics_of(const GroupSpec& group) {
  static constexpr std::string_view kNames[] = {"utilization", "mean_busy_workers", "queue_growth", "cpu_utilization"};
  return std::span(kNames).first(deployment::is_supervised(group.values) ? 4 : 3);
}

std::vector<const GroupSpec*> loaded_groups(const Scenario& scenario) {
  std::vector<const GroupSpec*> groups;
  for (const Group& group : scenario.groups)
    if (load_metrics.concerns(*group.kind) && group.values.group() != nullptr) groups.push_back(group.values.group());
  return groups;
}

}  // namespace

LinkWatch::LinkWatch(Duration warm_up) {
  if (warm_up > Duration()) sampled_.emplace(NodeSet(0, {}), Window{Instant::at(warm_up)});
}

void LinkWatch::on_start(const RunInfo& info) {
  links_ = info.links;
  if (sampled_) sampled_->on_start(info);
}

void LinkWatch::on_batch(const RecordBatch& batch) {
  if (!sampled_) return;
  for (const LoadSample& sample : batch.loads)
    if (sample.kind >= LoadSample::Kind::link_busy) sampled_->on_load(sample);
}

void LinkWatch::on_finish(Instant end) {
  if (sampled_) sampled_->finish(end);
  constexpr double kNotable = 0.5;
  for (std::size_t link = 0; links_ != nullptr && end > Instant() && link < links_->count(); ++link) {
    const double utilisation = sampled_
                                   ? sampled_->utilisation(link)
                                   : std::min(1.0, links_->totals(link).busy.seconds() / end.since_start().seconds());
    if (utilisation < kNotable || utilisation <= found.link_utilisation) continue;
    found.link = links_->name(link);
    found.link_utilisation = utilisation;
  }
}

std::vector<MetricQuery> load_queries(const Scenario& scenario) {
  std::vector<MetricQuery> queries;
  for (const GroupSpec* group : loaded_groups(scenario))
    for (const std::string_view metric : load_metrics_of(*group))
      queries.push_back(
          {find_metric(metric), {}, group->nodes, {Instant::at(scenario.warm_up)}, group->values.system()});
  return queries;
}

// A saturated group occupies the workers of its callers too, so of the busiest groups the innermost is the cause.
// The same goes for a saturated link or CPU.
LoadFinding load_finding(const Scenario& scenario, const Metrics& metrics, std::size_t first_query,
                         const LinkWatch& links) {
  struct Figures {
    const GroupSpec* group;
    double utilisation, growth;
    bool is_of_cpu;
  };
  std::vector<Figures> all;
  double highest = 0;
  for (const GroupSpec* group : loaded_groups(scenario)) {
    const bool has_workers = metrics.figure(first_query + 1).has_value();
    const double workers = has_workers ? metrics.figure(first_query).value_or(0) : 0;
    const double cpu = deployment::is_supervised(group->values) ? metrics.figure(first_query + 3).value_or(0) : 0;
    const bool is_of_cpu = cpu > std::min(workers, kNearlySaturated);
    all.push_back({group, is_of_cpu ? cpu : workers, metrics.figure(first_query + 2).value_or(0), is_of_cpu});
    highest = std::max(highest, all.back().utilisation);
    first_query += load_metrics_of(*group).size();
  }
  const auto calls_one = [&](const Figures& caller, const auto& is_wanted) {
    return std::ranges::any_of(
        all, [&](const Figures& other) { return is_wanted(other) && is_downstream(*caller.group, *other.group); });
  };
  const auto is_saturated = [&](const Figures& one) {
    return one.utilisation >= kNearlySaturated * highest && highest >= kNearlySaturated;
  };
  const auto is_growing = [](const Figures& one) { return one.growth > 0; };
  const auto rank = [](const auto& one) {
    return std::pair(one.is_of_cpu && one.utilisation >= kNearlySaturated, one.utilisation);
  };
  LoadFinding found = links.found.link_utilisation >= std::min(highest, kNearlySaturated) ? links.found : LoadFinding();
  for (const Figures& one : all) {
    if (rank(one) > rank(found) && !calls_one(one, is_saturated)) {
      found.busiest = one.group->name;
      found.utilisation = one.utilisation;
      found.is_of_cpu = one.is_of_cpu;
    }
    // What a proxy has in progress is waiting elsewhere.
    if (is_growing(one) && (one.utilisation > 0 || !calls_one(one, is_growing)))
      found.growing.emplace_back(one.group->name, one.growth);
  }
  return found;
}

std::string load_text(std::span<const RunResult> results, const Page& page) {
  constexpr std::size_t kLabelWidth = 11, kVariantsShown = 2;
  std::string text;
  std::size_t shown = 0;
  for (const RunResult& result : results) {
    const LoadFinding& load = result.load;
    std::vector<std::string> parts;
    for (const auto& [name, share] : {std::pair("link " + load.link, load.link_utilisation),
                                      std::pair(load.busiest + (load.is_of_cpu ? "'s CPU" : ""), load.utilisation)})
      if (share >= kNearlySaturated)
        parts.push_back(
            fmt::format("{} is {}{} utilised", name, parts.empty() ? "the bottleneck, " : "", rounded_percent(share)));
    for (const auto& [group, rate] : load.growing)
      parts.push_back(
          fmt::format("the queue of {} is still growing, by {}", group, figure_text(MetricUnit::rate, rate)));
    if (parts.empty() || ++shown > kVariantsShown) continue;
    const std::string line =
        fmt::format("{}{}", results.size() > 1 ? result.variant + ": " : "", fmt::join(parts, "; "));
    text +=
        fmt::format("{}  {}\n", padded(text.empty() ? "Load" : "", kLabelWidth), hanging(line, kLabelWidth + 2, page));
  }
  return text;
}

}  // namespace orrery
