#include "bridges/trace_import/fit/notes.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "base/text/safe_text.h"
#include "run/name_list.h"

namespace orrery::trace_import {

namespace {

using NoteItems = std::vector<std::string>;

// A subscriber counts unless it only passes messages on to its service.
bool serves_requests(const DraftGroup& group) {
  return group.kind != DraftGroup::Kind::topic &&
         std::ranges::any_of(group.handlers, [](const DraftHandler& one) { return one.operation.has_value(); });
}

std::string with_reason(const std::string& text, const std::string& reason) {
  return reason.empty() ? text : fmt::format("{} ({})", text, reason);
}

void add_found_policies(const std::string& caller, const DraftCall& call, NoteItems& items) {
  const CallLimits& limits = call.limits;
  const auto add = [&](const std::string& policy, const std::string& reason) {
    items.push_back(with_reason(fmt::format("calls from {} to {} {}", caller, call.group, policy), reason));
  };
  if (const auto& timeout = limits.timeout.value) add("time out after " + to_text(*timeout), limits.timeout.reason);
  if (limits.retry) add("are retried", "");
  if (const auto& pool = limits.bulkhead.value) add(fmt::format("share a pool of {}", *pool), limits.bulkhead.reason);
  if (limits.is_optional.value) add("are optional", limits.is_optional.reason);
}

NoteItems found_items(const Recording& recording, const Limits& limits, const Draft& draft) {
  NoteItems items;
  for (const DraftGroup& group : draft.groups)
    if (const auto& workers = group.workers.value; workers && group.workers.basis != Basis::assumed)
      items.push_back(
          with_reason(fmt::format("{}{} serves {} at a time", group.count.value > 1 ? "each instance of " : "",
                                  group.name, counted_noun(*workers, "request")),
                      group.workers.reason));
  for (const RecordedIncident& incident : limits.incidents)
    items.push_back(fmt::format("an incident, not in the draft: {} to {} failed or hung within {}",
                                counted_noun(incident.calls, "call"), single_line(recording.texts[incident.service]),
                                to_text(Duration::nanoseconds(incident.time.length()))));
  for (const DraftGroup& group : draft.groups)
    for (const DraftCall& call : group.calls) add_found_policies(group.name, call, items);
  return items;
}

// What the traces do not show.
struct DraftGaps {
  std::size_t calls = 0, without_timeout = 0, required = 0;
  std::vector<std::string> unlimited;  // groups
  NoteItems others;

  explicit DraftGaps(const Draft& draft) {
    std::vector<std::string> loads, counts, times, attempts;
    const auto has_assumed_time = [](const DraftHandler& handler) {
      return handler.service_time.basis == Basis::assumed && !handler.service_time.reason.empty();
    };
    for (const DraftGroup& group : draft.groups) {
      if (group.kind == DraftGroup::Kind::client && group.arrivals.basis == Basis::assumed) loads.push_back(group.name);
      if (!serves_requests(group)) continue;
      if (group.workers.basis == Basis::assumed) unlimited.push_back(group.name);
      if (group.count.basis == Basis::assumed) counts.push_back(group.name);
      if (std::ranges::any_of(group.handlers, has_assumed_time)) times.push_back(group.name);
      for (const DraftCall& call : group.calls) {
        ++calls;
        if (call.limits.timeout.basis == Basis::assumed) ++without_timeout;
        if (call.limits.is_optional.basis == Basis::assumed) ++required;
        if (call.limits.retry && call.limits.retry->max_attempts.basis == Basis::assumed)
          attempts.push_back(fmt::format("{} to {}", group.name, call.group));
      }
    }
    if (!loads.empty()) others.push_back("the request rate of " + name_list(loads));
    if (!counts.empty()) others.push_back("one instance of " + name_list(counts));
    if (!times.empty()) others.push_back("service times of " + name_list(times));
    if (!attempts.empty()) others.push_back("the maximum number of attempts from " + name_list(attempts));
  }
};

NoteItems assumed_items(const DraftGaps& gaps) {
  NoteItems items;
  const std::string calls = counted_noun(gaps.calls, "call");
  if (!gaps.unlimited.empty()) items.push_back("enough workers in " + name_list(gaps.unlimited));
  if (gaps.without_timeout > 0) items.push_back(fmt::format("no timeout on {} of {}", gaps.without_timeout, calls));
  if (gaps.required > 0) items.push_back(fmt::format("no fallback for {} of {}", gaps.required, calls));
  items.insert(items.end(), gaps.others.begin(), gaps.others.end());
  return items;
}

// Sampling hides the requests for which a recorded one has waited.
std::string capacity_advice(const Recording& recording, const Draft& draft, const std::vector<LoadFit>& loads) {
  if (loads.empty()) {
    const bool is_sampled = std::ranges::count(recording.tallies, std::string_view("sampled"), &Tally::key) > 0;
    return fmt::format("add {}traces of a load test", is_sampled ? "unsampled " : "");
  }
  const LoadFit& heaviest = loads.front();
  if (heaviest.draft.rate() < draft.rate()) return "no limit was found up to " + load_text(draft);
  const bool is_too_fast = std::ranges::any_of(heaviest.entries, [](const OperationFit& fit) {
    return (fit.p50_differs() && fit.simulated.p50 < fit.recorded.p50) ||
           (fit.p99_differs() && fit.simulated.p99 < fit.recorded.p99);
  });
  if (!is_too_fast) return "no limit was found up to " + load_text(heaviest.draft);
  return fmt::format(
      "nothing in the draft explains the latency at {}; {}set `workers`, or import those traces alone to study that "
      "load",
      load_text(heaviest.draft), heaviest.is_sampled ? "record without sampling, " : "");
}

NoteItems unknown_items(const DraftGaps& gaps, const std::string& advice) {
  NoteItems items;
  if (!gaps.unlimited.empty())
    items.push_back(fmt::format("the capacity of {}: {}", counted_noun(gaps.unlimited.size(), "service"), advice));
  if (gaps.without_timeout + gaps.required > 0)
    items.emplace_back("how calls handle failures: add traces of an incident");
  return items;
}

std::string tally_text(const Tally& tally) {
  constexpr std::size_t kListedMax = 10;
  std::string text = tally.text;
  const char* introduction = tally.named() == tally.count ? ":" : ", including";
  for (std::size_t i = 0; i < std::min(tally.parts.size(), kListedMax); ++i)
    text += fmt::format("{} {} ({})", i == 0 ? introduction : ";", tally.parts[i].name, tally.parts[i].count);
  if (tally.parts.size() > kListedMax)
    text += fmt::format("; and {} more, which --json lists", tally.parts.size() - kListedMax);
  return single_line(text);
}

NoteItems tally_items(const std::vector<Tally>& tallies, bool is_left_out, bool is_guess) {
  NoteItems items;
  for (const Tally& tally : tallies)
    if (tally.is_left_out == is_left_out && tally.is_guess == is_guess) items.push_back(tally_text(tally));
  return items;
}

}  // namespace

std::string recording_summary(const Recording& recording, const Draft& draft) {
  const auto topics = std::ranges::count(draft.groups, DraftGroup::Kind::topic, &DraftGroup::kind);
  std::string text = fmt::format("Read {} with {}. The draft has {}{}, at a load of {}.",
                                 counted_noun(recording.traces, "trace"), counted_noun(recording.spans, "span"),
                                 counted_noun(std::ranges::count_if(draft.groups, serves_requests), "service"),
                                 topics > 0 ? " and " + counted_noun(topics, "topic") : "", load_text(draft));
  std::int64_t roots = 0;
  for (const RecordedPeriod& period : recording.periods) roots += std::ssize(period.traces);
  if (roots > recording.traces)
    text += fmt::format(" The traces have {} separate roots, and each counts as a trace from here on.", roots);
  if (recording.periods.size() == 1) return text;
  return text + fmt::format(
                    " The traces cover {} separate periods. The load and the table are those of the first ({}); the "
                    "others add traces of rare operations.",
                    recording.periods.size(), recording.periods.front().source);
}

std::vector<ImportNote> import_notes(const Recording& recording, const Limits& limits, const Draft& draft,
                                     const std::vector<Tally>& tallies, const std::vector<LoadFit>& loads) {
  const DraftGaps gaps(draft);
  std::vector<ImportNote> notes{{"Found", found_items(recording, limits, draft)},
                                {"Assumed", assumed_items(gaps)},
                                {"Unknown", unknown_items(gaps, capacity_advice(recording, draft, loads))},
                                {"Guessed", tally_items(tallies, false, true)},
                                {"Left out", tally_items(tallies, true, false)},
                                {"Corrected", tally_items(tallies, false, false)}};
  std::erase_if(notes, [](const ImportNote& note) { return note.items.empty(); });
  return notes;
}

}  // namespace orrery::trace_import
