#include "scenario/system/host_settings.h"

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/calls/policies/host_values.h"

namespace orrery {

void check_host_setting(LoadContext& load, std::string_view policy, const YamlNode& value, std::string_view target,
                        std::size_t count) {
  for (const YamlEntry& inner : value.entries)
    check_host_setting(load, fmt::format("{}.{}", policy, inner.key), inner.value, target, count);
  if (policy != "weights" && policy != "backups.hosts" && policy != "host_limit.requests") return;
  if (const std::string error = unknown_host(value.text, target, count); !error.empty())
    load.reporter.error(value.place, error);
  else if (const std::size_t given = words(value.text).size(); given > count)
    load.reporter.warning(
        value.place,
        fmt::format("{} values are listed, but the count of '{}' is {}; the rest are ignored", given, target, count));
}

void check_host_settings(LoadContext& load, const YamlEntry& call, std::size_t count) {
  for (const YamlEntry& policy : call.value.entries)
    check_host_setting(load, policy.key, policy.value, call.key, count);
}

}  // namespace orrery
