#include "bridges/trace_import/reading/tallies.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::trace_import {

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
    {Mess::settlements, "settlements", "span", " of acknowledging messages"},
    {Mess::missing_kinds, "missing_kinds", "missing span kind", " inferred"},
    {Mess::named_queries, "named_queries", "span", " recognised as database queries only by name"},
    {Mess::merged_requests, "merged_requests", "request", " merged from spans that could be separate calls"},
    {Mess::shared_clients, "shared_clients", "request", " counted separately within a shared client span"},
    {Mess::implied_messages, "implied_messages", "message", " seen only by a consumer"},
    {Mess::continued_traces, "continued_traces", "request", " taken as new traffic after the end of the parent span"},
    {Mess::batches, "batches", "span", " of several messages, each counted as one message"},
    {Mess::reattached, "reattached", "orphan", " reattached by time"},
    {Mess::orphan_entries, "orphan_entries", "orphan", " kept as outside traffic"},
    {Mess::lost_context, "lost_context", "call", " with lost context joined by time"},
    {Mess::inner_entries, "inner_entries", "trace", " starting at an inner service (context may be lost)"},
    {Mess::foreign_clients, "foreign_clients", "call", " recorded by another service than the assumed caller"},
    {Mess::unanswered, "unanswered", "call", " seen only by the caller, so the callee is assumed"},
    {Mess::split_addresses, "split_addresses", "call", " given to a separate server because of the address"},
    {Mess::merged_addresses, "merged_addresses", "call", " to different addresses or names taken for one callee"},
    {Mess::client_errors, "client_errors", "call", " with an answer such as 404 counted as successful"},
    {Mess::sampled, "sampled", "sampled trace", " weighted to undo the sampling"},
    {Mess::rate_limited, "rate_limited", "trace", " sampled at an unknown rate (the real load can be higher)"},
    {Mess::skewed, "skewed", "call", " shifted for clock skew"},
    {Mess::doubled, "doubled", "doubled span", " merged"},
    {Mess::internal, "internal", "internal span", " merged"},
    {Mess::placeholders, "placeholders", "name", " with ids replaced"},
};
static_assert(std::size(kTallyWordings) == static_cast<std::size_t>(Mess::placeholders) + 1);

bool is_left_out(Mess mess) { return mess < Mess::missing_kinds; }

std::vector<TallyPart> largest_first(const std::map<std::string, std::int64_t>& names) {
  std::vector<TallyPart> parts;
  parts.reserve(names.size());
  for (const auto& [name, count] : names) parts.push_back({name, count});
  std::ranges::stable_sort(parts, std::greater(), &TallyPart::count);
  return parts;
}

}  // namespace

std::vector<Mess> Guesses::all() const {
  std::vector<Mess> guesses;
  if (bits_ == 0) return guesses;
  for (const TallyWording& row : kTallyWordings)
    if (is_guess(row.mess) && (bits_ & bit(row.mess)) != 0) guesses.push_back(row.mess);
  return guesses;
}

void Tallies::name(Mess mess, const std::string& name, std::int64_t count) {
  names_[static_cast<std::size_t>(mess)][name] += count;
}

std::int64_t Tallies::spans_left_out() const {
  std::int64_t sum = 0;
  for (const TallyWording& row : kTallyWordings)
    if (row.mess >= Mess::cut_spans && is_left_out(row.mess)) sum += (*this)[row.mess];
  return sum;
}

void Tallies::append_to(std::vector<Tally>& list) const {
  for (const auto& [mess, key, noun, rest] : kTallyWordings) {
    const std::int64_t count = (*this)[mess];
    if (count == 0) continue;
    const auto& names = names_[static_cast<std::size_t>(mess)];
    // An inferred kind on which no call rests is only a correction.
    list.push_back({key, fmt::format("{} {}{}{}", count, noun, count == 1 ? "" : "s", rest), count, is_left_out(mess),
                    is_guess(mess) && !names.empty(), largest_first(names)});
  }
}

std::string call_name(std::string_view caller, std::string_view service, std::string_view operation) {
  return fmt::format("{}{}{}{}{}", caller, caller.empty() ? "" : " → ", service, operation.empty() ? "" : ": ",
                     operation);
}

}  // namespace orrery::trace_import
