#include "study/fuzz/recovery.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/percent.h"
#include "patterns/registry.h"

namespace orrery::fuzz {

namespace {

constexpr std::uint64_t kLeastBeats = 5;  // fewer in a period say nothing about a rate

// Longer durations are retention periods and lifetimes, which no recovery waits for.
Duration longest_timeout(const ParameterValues& values) {
  Duration longest;
  for (const Parameter& parameter : values.declared()) {
    if (!values.has(parameter.path)) continue;
    Duration value;
    if (parameter.type == ParameterType::duration) value = values.duration(parameter.path);
    if (parameter.type == ParameterType::duration_range) value = values.duration_range(parameter.path).high;
    if (value <= Duration::seconds(300)) longest = std::max(longest, value);
  }
  for (const Call& call : values.calls()) longest = std::max(longest, longest_timeout(call.policies));
  return longest;
}

}  // namespace

Activity::Activity(const Scenario& scenario)
    : scenario_(scenario), kinds_(scenario), operations_(scenario.placements.size()) {
  for (const Group& group : scenario.groups) {
    const bool consumes = !group.kind->has_operations && event_source(group.values) != nullptr;
    is_consumer_.insert(is_consumer_.end(), static_cast<std::size_t>(group.node_count()), consumes);
  }
}

void Activity::begin(Instant from) {
  from_ = from;
  std::ranges::fill(operations_, Operations());
  events_.clear();
}

void Activity::on_record(const Record& record) {
  if (record.time < from_ || index(record.node) >= operations_.size()) return;
  if (record.kind == RecordKind::ok || record.kind == RecordKind::failed || record.kind == RecordKind::info) {
    ++operations_[index(record.node)].ended;
    if (record.kind == RecordKind::ok) ++operations_[index(record.node)].succeeded;
  } else if (record.kind == RecordKind::event && is_consumer_[index(record.node)]) {
    ++events_[kinds_.of(record)];
  }
}

Activity::Operations Activity::operations_of(std::size_t group) const {
  Operations sum;
  for (const NodeId node : spec_of(scenario_.groups[group].values).nodes) {
    sum.succeeded += operations_[index(node)].succeeded;
    sum.ended += operations_[index(node)].ended;
  }
  return sum;
}

std::vector<Pulse> Activity::pulses(Instant end) const {
  const auto rate = [&](std::uint64_t count) { return static_cast<double>(count) / (end - from_).seconds(); };
  std::vector<Pulse> found;
  for (std::size_t group = 0; group < scenario_.groups.size(); ++group) {
    const auto [succeeded, ended] = operations_of(group);
    if (scenario_.groups[group].kind->has_operations && succeeded >= kLeastBeats) {
      found.push_back({group, kNoName, rate(succeeded), succeeded * 100 >= ended * 99});
      continue;
    }
    Pulse busiest{group};
    for (const auto& [kind, count] : events_) {
      const DomainEvent* event = find_event(EventKinds::name_of(kind));
      if (EventKinds::group_of(kind) == group && event != nullptr && event->tone != Tone::failing &&
          event->tone != Tone::undecided && count >= kLeastBeats && rate(count) > busiest.rate)
        busiest = {group, event->id(), rate(count)};
    }
    if (busiest.event != kNoName) found.push_back(busiest);
  }
  return found;
}

std::optional<Shortfall> Activity::shortfall(const Pulse& pulse, Instant end, bool is_strict) const {
  const std::string& group = scenario_.groups[pulse.group].name;
  const double seconds = (end - from_).seconds();
  const auto found = [&](const std::string& text, const std::string& what, const std::string& bound) {
    return Shortfall{
        group, fmt::format("from {} to {}, {}", exact_text(from_.since_start()), exact_text(end.since_start()), text),
        fmt::format("{{ {}, of: {}, during: {}..{}, at_least: {} }}", what, group, time_text(from_.since_start()),
                    time_text(end.since_start()), bound)};
  };
  if (pulse.event != kNoName) {
    std::uint64_t count = 0;
    for (const auto& [kind, times] : events_)
      if (EventKinds::group_of(kind) == pulse.group && EventKinds::name_of(kind) == pulse.event) count = times;
    if (static_cast<double>(count) > (is_strict ? pulse.rate * seconds / 2 : 0)) return std::nullopt;
    const std::string_view event = find_event(pulse.event)->text();
    return found(
        fmt::format("{} records no {}, against {:.1f} per second without the faults", group, event, pulse.rate),
        fmt::format("event: {}", event), "1");
  }
  const auto [succeeded, ended] = operations_of(pulse.group);
  const double rate = static_cast<double>(succeeded) / seconds;
  if (rate < pulse.rate * (is_strict ? 0.75 : 0.4))
    return found(fmt::format("{} completes {:.1f} operations per second, against {:.1f} without the faults", group,
                             rate, pulse.rate),
                 "metric: goodput", fmt::format("{:.{}f}/s", pulse.rate / 2, pulse.rate < 20 ? 3 : 0));
  if (pulse.is_reliable && succeeded * 100 < ended * (is_strict ? 98 : 89))
    return found(fmt::format("{} of the operations of {} succeed, against nearly all without the faults",
                             rounded_percent(static_cast<double>(succeeded) / static_cast<double>(ended)), group),
                 "metric: success_rate", "90%");
  return std::nullopt;
}

Duration recovery_limit(const Scenario& scenario) {
  // After a partition, a stream stays silent for at most as long again.
  Duration longest = std::min({scenario.stream.reset_after, scenario.stream.retransmit_limit, scenario.run_for});
  for (const Group& group : scenario.groups) longest = std::max(longest, longest_timeout(group.values));
  // The last quarter is judged.
  return std::max(Duration::seconds(120), rounded_up(longest * 2, Duration::seconds(20)));
}

}  // namespace orrery::fuzz
