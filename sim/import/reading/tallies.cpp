#include "import/reading/tallies.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::tracing {

namespace {

struct TallyWording {
  Mess mess;
  const char *key, *noun, *rest;
};

constexpr TallyWording kTallyWordings[] = {
    {Mess::cut_files, "cut_files", "cut last line", ""},
    {Mess::empty_files, "empty_files", "file", " without spans"},
    {Mess::other_values, "other_values", "line", " without spans"},
    {Mess::cut_spans, "cut_spans", "span", " whose service was cut off"},
    {Mess::invalid_spans, "invalid_spans", "invalid span", ""},
    {Mess::duplicates, "duplicates", "duplicate span", ""},
    {Mess::unfinished, "unfinished", "span", " without a start or an end"},
    {Mess::parent_loops, "parent_loops", "span", " whose parents form a loop"},
    {Mess::too_deep, "too_deep", "span", " nested too deeply"},
    {Mess::orphans, "orphans", "orphaned span", ""},
    {Mess::health_checks, "health_checks", "span", " of health checks"},
    {Mess::telemetry, "telemetry", "span", " of telemetry"},
    {Mess::streams, "streams", "span", " of long-lived streams"},
    {Mess::polls, "polls", "span", " of polling for messages"},
    {Mess::sampled, "sampled", "sampled trace", " weighted to undo the sampling"},
    {Mess::rate_limited, "rate_limited", "trace", " sampled at an unknown rate (the real load can be higher)"},
    {Mess::reattached, "reattached", "orphan", " reattached by time"},
    {Mess::orphan_entries, "orphan_entries", "orphan", " kept as outside traffic"},
    {Mess::lost_context, "lost_context", "call", " with lost context joined by time"},
    {Mess::inner_entries, "inner_entries", "trace", " starting at an inner service (context may be lost)"},
    {Mess::skewed, "skewed", "call", " shifted for clock skew"},
    {Mess::doubled, "doubled", "doubled span", " merged"},
    {Mess::internal, "internal", "internal span", " merged"},
    {Mess::missing_kinds, "missing_kinds", "missing span kind", " inferred"},
    {Mess::named_queries, "named_queries", "span", " recognised as database queries only by name"},
    {Mess::unanswered, "unanswered", "call", " seen only by the caller"},
    {Mess::placeholders, "placeholders", "name", " with ids or unknown words replaced"},
};

std::string most_common(std::map<std::string, std::int64_t> names) {
  constexpr std::int64_t kListedMax = 3, kListedCountMin = 10;
  std::string text;
  for (int listed = 0; listed < kListedMax && !names.empty(); ++listed) {
    const auto most = std::ranges::max_element(names, {}, [](const auto& entry) { return entry.second; });
    if (most->second < kListedCountMin) break;
    text += fmt::format("{} {} of {}", listed == 0 ? ", including" : ",", most->second, most->first);
    names.erase(most);
  }
  return text;
}

}  // namespace

void Tallies::name(Mess mess, const std::string& service, const std::string& operation, std::int64_t count) {
  names_[static_cast<std::size_t>(mess)][fmt::format("{} ({})", operation, service)] += count;
}

std::int64_t Tallies::spans_left_out() const {
  std::int64_t sum = 0;
  for (const TallyWording& row : kTallyWordings)
    if (row.mess >= Mess::cut_spans && row.mess < Mess::sampled) sum += (*this)[row.mess];
  return sum;
}

void Tallies::append_to(std::vector<Tally>& list) const {
  for (const auto& [mess, key, noun, rest] : kTallyWordings)
    if (const std::int64_t count = (*this)[mess]; count > 0)
      list.push_back({key,
                      fmt::format("{} {}{}{}", count, noun, count == 1 ? "" : "s", rest) +
                          most_common(names_[static_cast<std::size_t>(mess)]),
                      count, mess < Mess::sampled});
}

}  // namespace orrery::tracing
