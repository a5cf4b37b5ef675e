// How the window and the page offer an exported policy.
#pragma once

#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "bridges/export/changed_policies.h"

namespace orrery {

// "eta → maps for envoy (without fallback)"
inline std::string policy_export_label(const PolicyExport& policy) {
  std::string label = fmt::format("{} for {}", policy.call, policy.format);
  if (const std::size_t dot = label.find('.'); dot != std::string::npos) label.replace(dot, 1, " → ");
  return policy.omitted.empty() ? label : fmt::format("{} (without {})", label, fmt::join(policy.omitted, ", "));
}

// "eta.maps.envoy.yaml"
inline std::string policy_file_name(const PolicyExport& policy) {
  return fmt::format("{}.{}.{}", policy.call, policy.format, policy.format == "nginx" ? "conf" : "yaml");
}

}  // namespace orrery
