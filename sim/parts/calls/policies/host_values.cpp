#include "parts/calls/policies/host_values.h"

#include <algorithm>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"

namespace orrery {

namespace {

struct NamedHost {
  std::string_view name, group;
  std::size_t position;
  std::optional<std::string_view> value;
};

// Reads "backend-2" or "backend-2=4".
std::optional<NamedHost> named_host(std::string_view word) {
  constexpr std::int64_t kInstancesMax = 1'000'000;
  const std::string_view name = word.substr(0, word.find('='));
  const std::size_t dash = name.rfind('-');
  if (dash == std::string_view::npos || dash == 0) return {};
  const auto number = read_integer(name.substr(dash + 1));
  if (!number || *number < 1 || *number > kInstancesMax) return {};
  return NamedHost{name, name.substr(0, dash), static_cast<std::size_t>(*number - 1),
                   name == word ? std::nullopt : std::optional(word.substr(name.size() + 1))};
}

bool names_hosts(std::string_view text, const HostValueSyntax& syntax) {
  return syntax.is_flag || text.find('=') != std::string_view::npos;
}

}  // namespace

std::string host_values_error(std::string_view text, const HostValueSyntax& syntax) {
  const std::string_view names =
      syntax.is_flag ? "names of instances, such as backend-3" : "instances with their values, such as backend-2=4";
  if (words(text).empty())
    return fmt::format("expected {}, found nothing", syntax.is_flag ? names : "whole numbers such as 3 1 1");
  std::set<std::string_view> seen;
  for (std::string_view word : words(text)) {
    if (names_hosts(text, syntax)) {
      const auto host = named_host(word);
      if (!host || host->value.has_value() == syntax.is_flag)
        return fmt::format("expected {}, found {}", names, in_quotes(word));
      if (!seen.insert(host->name).second) return fmt::format("{} is listed twice", in_quotes(host->name));
      word = host->value.value_or("1");
    }
    if (const auto value = read_integer(word); !value || *value < syntax.low || *value > syntax.high)
      return fmt::format("expected whole numbers from {} to {}, found {}", syntax.low, syntax.high, in_quotes(word));
  }
  return {};
}

std::vector<std::int64_t> host_values(std::string_view text, const HostValueSyntax& syntax) {
  std::vector<std::int64_t> values;
  for (const std::string_view word : words(text)) {
    if (const auto host = names_hosts(text, syntax) ? named_host(word) : std::nullopt) {
      values.resize(std::max(values.size(), host->position + 2), syntax.unnamed);
      values[host->position] = *read_integer(host->value.value_or("1"));
    } else {
      values.push_back(*read_integer(word));
    }
  }
  return values;
}

std::int64_t host_value_at(const std::vector<std::int64_t>& values, std::size_t position) {
  return values.empty() ? 0 : values[std::min(position, values.size() - 1)];
}

std::string unknown_host(std::string_view text, std::string_view group, std::size_t count) {
  for (const std::string_view word : words(text))
    if (const auto host = named_host(word); host && (host->group != group || host->position >= count))
      return fmt::format("{0} is not an instance of the target; expected {1}-1{2}", in_quotes(host->name), group,
                         count > 1 ? fmt::format(" to {}-{}", group, count) : "");
  return {};
}

}  // namespace orrery
