#include "scenario/expectations/measured_operation.h"

#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/metrics/operation_metrics.h"
#include "patterns/registry.h"
#include "scenario/diagnostics.h"

namespace orrery {

std::string operation_error(const Metric& metric, const GroupSpec& group, std::string_view operation) {
  if (&family_of(metric) != &operation_metrics)
    return fmt::format("the metric '{}' cannot be measured for one operation", metric.name);
  if (!group.kind->has_operations || group.values.declared().find("mix") == nullptr)
    return fmt::format("'{}' has no mix of operations to select from", group.name);
  std::set<std::string_view> names;
  for (const Call& call : group.values.calls())
    for (const Name sent : operations_sent(group, call)) names.insert(sent.text());
  // A share of 0% is accepted, so that an experiment can vary the mix.
  if (group.values.has("mix"))
    for (const auto& [name, share] : group.values.shares("mix")) names.insert(name);
  if (names.contains(operation)) return {};
  const std::vector<std::string_view> known(names.begin(), names.end());
  return fmt::format("'{}' has no operation {}; expected {}{}", group.name, in_quotes(operation), one_of(known),
                     suggestion(operation, known));
}

}  // namespace orrery
