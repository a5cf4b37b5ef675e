// Writes a draft. A mark applies to its whole line, so values with different bases get separate lines.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/input/input_report.h"
#include "base/text/safe_text.h"
#include "bridges/trace_import/model/draft.h"
#include "bridges/trace_import/model/times.h"
#include "bridges/trace_import/model/values.h"
#include "scenario/document/yaml_writer.h"

namespace orrery::trace_import {

namespace {

using model::percent_yaml;
using model::time_yaml;

// A longer step gets a line for each key.
constexpr std::size_t kFlowWidthMax = 150;
constexpr std::size_t kLoadKnobsMax = 3;

constexpr std::string_view kDraftHeader =
    R"(# A draft by `orrery import`, from {}. Each comment says how its line is known:
#   measured  counted or timed in the traces
#   inferred  the best explanation of the traces
#   assumed   not in the traces; correct the value, and delete the comment
# A `service_time` excludes queueing and calls. A call's `delay` is its time in transit.
# A failed call is assumed to fail its request, unless it has `on_failure: ignore`.
#
# Next, correct the assumed values. Then raise the load under `arrivals`, or try `orrery weak-points`.
)";

struct MarkedLine {
  std::string text, mark = {};
};
using MarkedLines = std::vector<MarkedLine>;

std::string mark_of(Basis basis, std::string_view reason = {}) {
  const char* word = basis == Basis::measured ? "measured" : basis == Basis::inferred ? "inferred" : "assumed";
  return reason.empty() ? word : fmt::format("{}: {}", word, single_line(reason));
}

template <typename T>
std::string mark_of(const Based<T>& based) {
  return mark_of(based.basis, based.reason);
}

std::string name_yaml(std::string_view name) { return scalar_yaml(name, true); }

void add_section(MarkedLines& lines, std::string_view key, MarkedLines inner) {
  if (inner.empty()) return;
  lines.push_back({fmt::format("{}:", key)});
  for (MarkedLine& line : inner) lines.push_back({line.text.empty() ? "" : "  " + line.text, std::move(line.mark)});
}

// The entries of a map on one line, if they are short and their marks agree.
std::optional<MarkedLine> flow_line(const MarkedLines& entries) {
  MarkedLine joined;
  for (const MarkedLine& entry : entries) {
    if (entry.text.back() == ':' || (!entry.mark.empty() && !joined.mark.empty() && entry.mark != joined.mark))
      return std::nullopt;
    joined.text += (joined.text.empty() ? "{ " : ", ") + entry.text;
    if (!entry.mark.empty()) joined.mark = entry.mark;
  }
  joined.text += entries.empty() ? "{}" : " }";
  return joined.text.size() <= kFlowWidthMax ? std::optional(joined) : std::nullopt;
}

void add_map(MarkedLines& lines, std::string_view key, MarkedLines entries) {
  if (const auto flow = flow_line(entries))
    return lines.push_back({fmt::format("{}: {}", key, flow->text), flow->mark});
  add_section(lines, key, std::move(entries));
}

MarkedLines step_list(const std::vector<DraftStep>& steps);

void add_repetition(MarkedLines& lines, const DraftStep& step) {
  const std::string measured = mark_of(Basis::measured);
  if (step.chance < 1) lines.push_back({"chance: " + percent_yaml(step.chance), measured});
  if (step.times_min < step.times_max)
    lines.push_back({fmt::format("times: {}..{}", step.times_min, step.times_max), measured});
  else if (step.times_max > 1)
    lines.push_back({fmt::format("times: {}", step.times_max), measured});
  if (step.at_once > 0)
    lines.push_back({fmt::format("at_once: {}", step.at_once),
                     step.at_once == step.times_max ? measured : mark_of(Basis::inferred, "it matches their overlap")});
}

MarkedLines step_entries(const DraftStep& step) {
  const std::string measured = mark_of(Basis::measured);
  MarkedLines lines;
  if (step.weight > 0) lines.push_back({fmt::format("weight: {}", step.weight), mark_of(Basis::measured, step.note)});
  if (step.kind == DraftStep::Kind::call) {
    lines.push_back({"call: " + name_yaml(step.group)});
    lines.push_back({"operation: " + name_yaml(step.operation)});
  }
  add_repetition(lines, step);
  switch (step.kind) {
    case DraftStep::Kind::call:
      if (!step.time.points.empty()) lines.push_back({"delay: " + time_yaml(step.time), measured});
      break;
    case DraftStep::Kind::work: lines.push_back({"work: " + time_yaml(step.time), measured}); break;
    case DraftStep::Kind::error: lines.push_back({"error_rate: " + percent_yaml(step.error_rate), measured}); break;
    case DraftStep::Kind::sequence: add_section(lines, "steps", step_list(step.steps)); break;
    case DraftStep::Kind::parallel: add_section(lines, "parallel", step_list(step.steps)); break;
    case DraftStep::Kind::one_of: add_section(lines, "one_of", step_list(step.steps)); break;
  }
  if (!step.is_awaited) lines.push_back({"wait: false", mark_of(Basis::inferred, "it outlasted its requests")});
  if (step.ignores_failure)
    lines.push_back({"on_failure: ignore", mark_of(Basis::inferred, "requests succeeded although it failed")});
  return lines;
}

MarkedLines step_list(const std::vector<DraftStep>& steps) {
  MarkedLines lines;
  for (const DraftStep& step : steps) {
    MarkedLines entries = step_entries(step);
    if (const auto flow = flow_line(entries))
      entries = {{flow->text, flow->mark.empty() ? mark_of(Basis::measured) : flow->mark}};
    for (MarkedLine& entry : entries)
      lines.push_back({(&entry == entries.data() ? "- " : "  ") + entry.text, std::move(entry.mark)});
  }
  return lines;
}

MarkedLines handler_entries(const DraftHandler& handler) {
  const Based<DraftTime>& time = handler.service_time;
  MarkedLines lines = {
      {"service_time: " + time_yaml(time.value),
       mark_of(time.basis, time.reason.empty() ? counted_noun(handler.requests, "request") : time.reason)}};
  if (handler.error_rate > 0)
    lines.push_back({"error_rate: " + percent_yaml(handler.error_rate), mark_of(Basis::measured)});
  add_section(lines, "steps", step_list(handler.steps));
  return lines;
}

MarkedLines policy_entries(const CallLimits& limits) {
  MarkedLines lines;
  if (limits.timeout.value)
    lines.push_back({"timeout: " + duration_text(*limits.timeout.value), mark_of(limits.timeout)});
  if (limits.retry) {
    const InferredRetry& retry = *limits.retry;
    add_map(lines, "retry",
            {{fmt::format("max_attempts: {}", retry.max_attempts.value), mark_of(retry.max_attempts)},
             {fmt::format("backoff: {}..{}", duration_text(retry.backoff_base), duration_text(retry.backoff_cap)),
              mark_of(Basis::inferred, retry.reason)},
             {"jitter: " + retry.jitter, mark_of(Basis::inferred)}});
  }
  if (limits.bulkhead.value)
    add_map(lines, "bulkhead",
            {{fmt::format("max_concurrent: {}", *limits.bulkhead.value), mark_of(limits.bulkhead)},
             {"max_pending: 1000000", mark_of(Basis::assumed, "no call is rejected")}});
  return lines;
}

void add_calls(MarkedLines& lines, const std::vector<DraftCall>& calls) {
  MarkedLines entries;
  for (const DraftCall& call : calls) add_map(entries, name_yaml(call.group), policy_entries(call.limits));
  if (!calls.empty() && std::ranges::all_of(entries, [](const MarkedLine& entry) { return entry.mark.empty(); }))
    add_map(lines, "calls", std::move(entries));
  else
    add_section(lines, "calls", std::move(entries));
}

// The shares must add up to exactly 100%, so the largest takes the rounding errors.
MarkedLines mix_entries(const DraftGroup& client) {
  const std::int64_t whole = client.mix.size() <= 50 ? 10'000 : 10'000'000;
  std::vector<std::int64_t> parts;
  std::int64_t rest = whole;
  for (const DraftShare& share : client.mix) {
    parts.push_back(std::max<std::int64_t>(1, std::llround(share.share * whole)));
    rest -= parts.back();
  }
  *std::ranges::max_element(parts) += rest;
  MarkedLines lines;
  for (const std::size_t i : model::ascending_order(parts))
    lines.push_back({fmt::format("{}: {}%", name_yaml(client.mix[i].name), 100.0 * parts[i] / whole),
                     mark_of(client.arrivals.basis == Basis::assumed ? Basis::assumed : Basis::measured)});
  std::ranges::reverse(lines);
  return lines;
}

void add_client_settings(MarkedLines& lines, const DraftGroup& client) {
  lines.push_back({"arrivals: " + client.arrivals.value, mark_of(client.arrivals)});
  if (client.mix.size() == 1) return lines.push_back({"operation: " + name_yaml(client.mix.front().name)});
  add_section(lines, "mix", mix_entries(client));
}

void add_server_settings(MarkedLines& lines, const DraftGroup& group) {
  if (group.kind == DraftGroup::Kind::subscriber) {
    lines.push_back({"subscribes_to: " + name_yaml(group.topic)});
    lines.push_back({"create_subscription: at-start", mark_of(Basis::inferred, "the recorded system was running")});
    lines.push_back({"max_attempts: 1", mark_of(Basis::assumed, "a failed message is not delivered again")});
  }
  lines.push_back({fmt::format("count: {}", group.count.value), mark_of(group.count)});
  const std::optional<std::int64_t>& workers = group.workers.value;
  lines.push_back({workers ? fmt::format("workers: {}", *workers) : "workers: unlimited", mark_of(group.workers)});
}

MarkedLine kind_line(DraftGroup::Kind kind) {
  switch (kind) {
    case DraftGroup::Kind::client: return {"kind: client"};
    case DraftGroup::Kind::topic: return {"kind: topic"};
    case DraftGroup::Kind::subscriber: return {"kind: subscriber"};
    case DraftGroup::Kind::database: return {"kind: service", "a database; traces show its times, but not its data"};
    case DraftGroup::Kind::service: break;
  }
  return {"kind: service"};
}

MarkedLines group_entries(const DraftGroup& group) {
  MarkedLines lines = {kind_line(group.kind)}, handlers;
  if (!group.label.empty()) lines.push_back({"label: " + name_yaml(group.label)});
  if (group.kind == DraftGroup::Kind::client)
    add_client_settings(lines, group);
  else if (group.kind == DraftGroup::Kind::topic)
    lines.push_back({"disk: { sync: 0s }", mark_of(Basis::inferred, "the publishers' delays include it")});
  else
    add_server_settings(lines, group);
  add_calls(lines, group.calls);
  for (const DraftHandler& handler : group.handlers)
    add_section(handlers, name_yaml(handler.name), handler_entries(handler));
  add_section(lines, "handles", std::move(handlers));
  return lines;
}

MarkedLines load_knobs(const std::vector<DraftGroup>& groups) {
  MarkedLines lines;
  for (std::size_t i = 0; i < std::min(groups.size(), kLoadKnobsMax) && !groups[i].loads.empty(); ++i) {
    lines.push_back({fmt::format("- path: system.{}.arrivals", groups[i].name)});
    lines.push_back({"  label: Load on " + groups[i].calls.front().group});
    lines.push_back({fmt::format("  values: [{}]", fmt::join(groups[i].loads, ", "))});
  }
  return lines;
}

}  // namespace

std::string draft_yaml(const Draft& draft) {
  const DraftGroup& client = draft.groups.front();
  MarkedLines lines = {
      {"orrery: 2"},
      {"title: " + name_yaml(draft.title)},
      {fmt::format("result: Requests to {0} took {{p50 latency of {1}}} at p50, and {{p99 latency of {1}}} at p99.",
                   client.calls.front().group, client.name)},
      {"run_for: " + duration_text(draft.run_for)},
      {"network: { latency: 0s }", mark_of(Basis::inferred, "the recorded times include the network")}};
  const auto lacks_timeout = [](const DraftGroup& group) {
    return std::ranges::any_of(group.calls, [](const DraftCall& call) { return !call.limits.timeout.value; });
  };
  if (std::ranges::any_of(draft.groups, lacks_timeout))
    lines.push_back(
        {"call_defaults: { timeout: none }", mark_of(Basis::assumed, "traces show a timeout only when it expires")});
  lines.emplace_back();
  MarkedLines groups;
  for (const DraftGroup& group : draft.groups) {
    add_section(groups, name_yaml(group.name), group_entries(group));
    groups.emplace_back();
  }
  add_section(lines, "system", std::move(groups));
  add_section(lines, "knobs", load_knobs(draft.groups));
  std::string text = fmt::format(kDraftHeader, counted_noun(draft.traces, "trace"));
  for (const MarkedLine& line : lines)
    text += fmt::format("{}{}{}\n", line.text, line.mark.empty() ? "" : "  # ", line.mark);
  return text;
}

}  // namespace orrery::trace_import
