#include "scenario/expectations/metric_guard_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/statistic.h"
#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "parts/kit/metric_guards.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/fault_delays.h"
#include "parts/metrics/link_metrics.h"
#include "parts/metrics/load_metrics.h"
#include "patterns/registry.h"
#include "scenario/diagnostics.h"
#include "scenario/expectations/measure_words.h"
#include "scenario/expectations/measured_operation.h"
#include "scenario/expectations/read_expectations.h"
#include "scenario/language/everyday_names.h"

namespace orrery {

namespace {

using GuardError = tl::unexpected<std::string>;

tl::expected<const Metric*, std::string> guarded_metric(std::string_view name, std::string_view statistic) {
  const Metric* metric = find_metric(name);
  if (metric == nullptr) {
    const std::string nearest = metric_hint(name);
    return GuardError(fmt::format("unknown metric {}; {}", in_quotes(name),
                                  nearest.empty() ? "`orrery list metrics` shows them all" : nearest));
  }
  if (&family_of(*metric) == &data_metrics || &family_of(*metric) == &load_metrics ||
      &family_of(*metric) == &event_delay_metrics || &family_of(*metric) == &link_metrics)
    return GuardError(
        fmt::format("the metric '{}' is known only when the run has ended, so it cannot guard a step", name));
  if (metric->form == MetricForm::figure && !statistic.empty())
    return GuardError(fmt::format("the metric '{}' is a single value: remove {}", name, in_quotes(statistic)));
  if (metric->form == MetricForm::histogram && statistic.empty())
    return GuardError(fmt::format("the metric '{}' has many samples: put {} before it", name, kStatisticChoices));
  if (const auto read = read_statistic(statistic); !read && !statistic.empty()) return GuardError(read.error().text);
  return metric;
}

// `name` is a group or one of its instances.
tl::expected<std::vector<NodeId>, std::string> guarded_nodes(const SystemGraph& system, std::string_view name,
                                                             const Metric& metric) {
  std::vector<std::string_view> groups;
  for (const GroupSpec& group : system.groups()) {
    groups.push_back(group.name);
    std::vector<NodeId> nodes;
    for (std::size_t i = 0; i < group.nodes.size(); ++i)
      if (name == group.name || name == fmt::format("{}-{}", group.name, i + 1)) nodes.push_back(group.nodes[i]);
    if (nodes.empty()) continue;
    if (family_of(metric).concerns(*group.kind)) return nodes;
    return GuardError(fmt::format("the metric '{}' needs nodes with {}: {} has none", metric.name, family_of(metric).of,
                                  in_quotes(name)));
  }
  return GuardError(fmt::format("there is no group or node {}; groups are: {}", in_quotes(name), one_of(groups)));
}

tl::expected<MetricGuard, std::string> read_metric_guard(const SystemGraph& system, std::string_view text) {
  const std::size_t sign = std::min({find_unquoted(text, "<"), find_unquoted(text, ">"), text.size()});
  const bool is_strict = !text.substr(std::min(sign + 1, text.size())).starts_with('=');
  const MeasureWords measure = split_measure(text.substr(0, sign));
  const std::vector<std::string_view> limit = words(text.substr(std::min(sign + (is_strict ? 1 : 2), text.size())));
  if (limit.size() != 1 || measure.metric.empty() || measure.of.value_or("").empty() || measure.variant ||
      measure.during)
    return GuardError(
        fmt::format("expected a bound such as 'max replication_lag of db <= 500ms', found {}", in_quotes(text)));
  constexpr std::string_view kOf = " of ";
  const std::size_t of = measure.of->rfind(kOf);
  const bool has_operation = of != std::string_view::npos;
  const std::string operation = has_operation ? without_double_quotes(ascii::trimmed(measure.of->substr(0, of))) : "";
  const std::string_view statistic = measure.statistic.value_or("");
  const auto metric = guarded_metric(measure.metric_name(), statistic);
  if (!metric) return GuardError(metric.error());
  auto nodes = guarded_nodes(system, ascii::trimmed(measure.of->substr(has_operation ? of + kOf.size() : 0)), **metric);
  if (!nodes) return GuardError(nodes.error());
  const std::string error =
      operation.empty() ? "" : operation_error(**metric, *system.group_of(nodes->front()), operation);
  if (!error.empty()) return GuardError(error);
  const auto bound = read_metric_bound((*metric)->unit, limit.front());
  if (!bound) return GuardError(bound.error().text);
  MetricGuard guard{*metric, std::string(statistic), *std::move(nodes), text[sign] == '<', is_strict, *bound};
  if (!operation.empty()) guard.operation = name_id(operation);
  return guard;
}

}  // namespace

tl::expected<std::vector<MetricGuard>, std::string> metric_guards_of(const GroupSpec& group) {
  std::vector<MetricGuard> guards;
  if (!group.values.has(kMetricGuardsSetting) || group.values.word(kMetricGuardsSetting) == "none") return guards;
  const std::string_view text = group.values.word(kMetricGuardsSetting);
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(find_unquoted(text, ",", begin), text.size());
    auto guard = read_metric_guard(system_of(group.values), text.substr(begin, end - begin));
    if (!guard) return GuardError(fmt::format("{}: {}", kMetricGuardsSetting, guard.error()));
    guards.push_back(*std::move(guard));
    begin = end + 1;
  }
  return guards;
}

}  // namespace orrery
