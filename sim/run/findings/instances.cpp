#include "run/findings/instances.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "base/core/life_cycle.h"
#include "parts/deployment/deployment_events.h"
#include "parts/deployment/resource_settings.h"
#include "run/findings/deployment_clues.h"

namespace orrery::findings {

namespace {

Interruption* open_interruption(InstanceLog::Node& node) {
  const bool is_open = !node.interruptions.empty() && node.interruptions.back().end == Instant::max();
  return is_open ? &node.interruptions.back() : nullptr;
}

void interrupt(InstanceLog::Node& node, Name clue, const Record& record) {
  if (Interruption* open = open_interruption(node)) open->end = record.time;
  const std::int64_t requests = resources::kOutOfMemory.in(record).value_or(resources::OutOfMemory()).requests;
  node.interruptions.push_back({.cause = {clue_named(clue), record.node, record.peer, record.time, requests},
                                .stopped = node.is_running ? Instant::max() : record.time});
}

// `clue` applies if no cause is known. A process that a probe kills while it starts can still come up during pre_stop.
void await_restart(InstanceLog::Node& node, Name clue, const Record& record) {
  if (open_interruption(node) != nullptr) return;
  const Name last = node.interruptions.empty() ? clue : node.interruptions.back().cause.clue->event;
  interrupt(node, last == kKilledStarting || last == kStartupKill ? last : clue, record);
}

// The requests in memory account for less than half of the growth.
bool is_leak(const Record& kill, const GroupSpec& group) {
  const ResourceSpec spec = deployment::resource_spec(group.values);
  const auto killed = resources::kOutOfMemory.of(kill);
  return spec.leak_per_request > 0 && spec.memory(2 * killed.requests, 0) < static_cast<double>(killed.used_bytes);
}

// `begun` includes the part of the latest throttling that lies after `time`.
std::int64_t throttled_before(const Level& begun, Instant time) {
  if (begun.at(time) == 0) return 0;
  const Level::Change& latest = *std::prev(begun.after(time).data());
  return std::min(latest.value, begun.at(latest.time - Duration::nanoseconds(1)) + (time - latest.time).nanoseconds());
}

}  // namespace

void Level::set(Instant time, std::int64_t value) {
  ORRERY_CHECK(changes_.empty() || changes_.back().time <= time, "a level to change in the order of time");
  if (value != (changes_.empty() ? 0 : changes_.back().value)) changes_.push_back({time, value});
}

std::span<const Level::Change> Level::after(Instant time) const {
  return {std::ranges::upper_bound(changes_, time, {}, &Change::time), changes_.end()};
}

std::int64_t Level::at(Instant time) const {
  const std::size_t past = changes_.size() - after(time).size();
  return past > 0 ? changes_[past - 1].value : 0;
}

void InstanceLog::supervise(const GroupSpec& group, const GroupSpec* application) {
  groups_[&group].application = application;
  groups_[&group].wanted.set(Instant::start(), static_cast<std::int64_t>(group.count()));
  for (const NodeId id : group.nodes) nodes_.try_emplace(id);
}

void InstanceLog::add(const Record& record) {
  const auto known = nodes_.find(record.node);
  if (known == nodes_.end()) return;
  Node& node = known->second;
  if (record.kind == RecordKind::event) return add_event(node, record);
  // A sample describes the interval before it.
  if (record.kind == RecordKind::state && record.name == resources::kCpuWait.name.id())
    node.cpu_wait.set(record.time - resources::kSampleInterval, record.as<records::State>().value);
  const bool is_start = record.kind == RecordKind::started || record.kind == RecordKind::restarted;
  if (!is_start && record.kind != RecordKind::crashed) return;
  node.is_running = is_start;
  node.is_unready.set(record.time, 0);
  Interruption* open = open_interruption(node);
  if (open == nullptr) return;
  if (!node.is_running) {
    open->stopped = std::min(open->stopped, record.time);
    open->is_forced = record.as<records::Crashed>().end == life_cycle::End::forced;
  } else if (open->cause.clue->event != kCalledRemoved) {
    open->end = record.time;
  }
}

void InstanceLog::add_event(Node& node, const Record& record) {
  const NameId name = record.name;
  if (name == deployment::kThrottled.id())
    node.throttled.add(record.time, field_words::word_of(resources::kThrottled.of(record).pause));
  else if (name == deployment::kScaledUp.id() || name == deployment::kScaledDown.id())
    groups_.at(system_.group_of(record.node)).wanted.set(record.time, deployment::kScaledUp.of(record).replicas);
  else if (name == deployment::kLivenessFailed.id())
    interrupt(node, node.is_running ? kLivenessKill : kKilledStarting, record);
  else if (name == deployment::kStartupFailed.id())
    interrupt(node, kStartupKill, record);
  else if (name == deployment::kOutOfMemory.id())
    interrupt(node, is_leak(record, *system_.group_of(record.node)) ? kMemoryLeak : kMemoryKill, record);
  else if (name == deployment::kSharedProcessEnded.id())
    interrupt(node, kSharedProcess, record);
  else
    add_phase(node, record);
}

void InstanceLog::add_phase(Node& node, const Record& record) {
  const NameId name = record.name;
  const bool is_ready = name == deployment::kReady.id(), is_unready = name == deployment::kNotReady.id();
  if (name == deployment::kPending.id()) {
    node.is_running = false;
    node.created.set(record.time, record.time.nanoseconds());
    interrupt(node, kCalledUnstarted, record);
  } else if (name == deployment::kStarting.id()) {
    await_restart(node, kCalledUnstarted, record);
  } else if (name == deployment::kBackingOff.id()) {
    await_restart(node, kCrashLoop, record);
    node.interruptions.back().cause.detail = 1;
  } else if (name == deployment::kTerminating.id()) {
    interrupt(node, kCalledRemoved, record);
  } else if (!is_ready && !is_unready) {
    return;
  }
  node.is_unready.set(record.time, is_unready && node.is_running ? 1 : 0);
  if (std::exchange(node.is_ready, is_ready) != is_ready)
    groups_.at(system_.group_of(record.node)).ready.add(record.time, is_ready ? 1 : -1);
}

const InstanceLog::Node* InstanceLog::node(NodeId id) const {
  const auto known = nodes_.find(id);
  return known != nodes_.end() ? &known->second : nullptr;
}

const InstanceLog::Group* InstanceLog::group(const GroupSpec* spec) const {
  const auto known = groups_.find(spec);
  return known != groups_.end() ? &known->second : nullptr;
}

const Interruption* InstanceLog::interruption(NodeId id, Instant from, Instant to) const {
  const Node* known = node(id);
  if (known == nullptr) return nullptr;
  const auto later =
      std::ranges::upper_bound(known->interruptions, to, {}, [](const Interruption& one) { return one.cause.time; });
  return later != known->interruptions.begin() && from < (later - 1)->end ? &*(later - 1) : nullptr;
}

Duration InstanceLog::throttled(NodeId id, Instant from, Instant to) const {
  const Node* known = node(id);
  if (known == nullptr) return {};
  return std::min(to - from, Duration::nanoseconds(throttled_before(known->throttled, to) -
                                                   throttled_before(known->throttled, from)));
}

}  // namespace orrery::findings
