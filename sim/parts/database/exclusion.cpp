#include "parts/database/exclusion.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/kit/system_graph.h"

namespace orrery::database {

namespace {

std::vector<std::string_view> excluded_names(const ParameterValues& values) {
  const std::string& text = values.word("failover.exclude");
  return text == "none" ? std::vector<std::string_view>() : words(text);
}

bool names_server(std::string_view name, const ParameterValues& values, std::size_t position, std::string_view zone) {
  return name == zone || name == fmt::format("{}-{}", spec_of(values).name, position + 1);
}

std::string valid_exclusions(const ParameterValues& values, std::span<const std::string_view> zones) {
  const std::string& group = spec_of(values).name;
  std::string text = group + "-2" + (zones.size() > 2 ? fmt::format(" to {}-{}", group, zones.size()) : "");
  for (auto zone = zones.begin() + 1; zone != zones.end(); ++zone)
    if (std::ranges::find(zones, *zone) == zone) text += fmt::format(", {}", *zone);
  return text;
}

}  // namespace

std::vector<NodeId> excluded_servers(const Context& ctx, const ParameterValues& values) {
  const std::vector<std::string_view> names = excluded_names(values);
  std::vector<NodeId> servers;
  for (std::size_t position = 0; !names.empty() && position < ctx.peers().size(); ++position) {
    const NodeId server = ctx.peers()[position];
    const auto matches = [&](std::string_view name) { return names_server(name, values, position, ctx.zone(server)); };
    if (std::ranges::any_of(names, matches)) servers.push_back(server);
  }
  return servers;
}

std::string exclusion_misfit(const ParameterValues& values, std::span<const std::string_view> zones) {
  for (const std::string_view name : excluded_names(values)) {
    std::size_t first = 0;
    while (first < zones.size() && !names_server(name, values, first, zones[first])) ++first;
    if (first > 0 && first < zones.size()) continue;
    return fmt::format("failover.exclude: {} {}; expected {}", in_quotes(name),
                       first == 0 ? "would exclude the first primary" : "is neither a standby nor the zone of one",
                       valid_exclusions(values, zones));
  }
  return {};
}

}  // namespace orrery::database
