#include "study/builder/new_fault.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/language/settings.h"
#include "view/actions/branch_scenario.h"
#include "view/charts/ticks.h"

namespace orrery::builder {

Instant roundedTime(Instant time, Duration span) {
  const auto step = std::max(1LL, std::llround(charts::round_step(static_cast<double>(span.nanoseconds()) / 100)));
  return Instant::nanoseconds((time.nanoseconds() + step / 2) / step * step);
}

EditedText withNewFault(const SystemBuilder& system, const std::string& fault, Instant at) {
  const std::string verb = fault.substr(0, fault.find(':'));
  std::string id;
  for (int number = 1; id.empty() || node_at_keys(system.root(), {"faults", id}) != nullptr; ++number)
    id = fmt::format("{}-{}", verb, number);
  return view::withFault(system.text(), id, fmt::format("{{ at: {}, {} }}", duration_text(at.since_start()), fault));
}

}  // namespace orrery::builder
