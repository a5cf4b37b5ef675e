#include "run/instance_story.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "parts/deployment/deployment_events.h"
#include "patterns/registry.h"

namespace orrery {

namespace {

bool is_event_of(const Record& record, std::initializer_list<Name> names) {
  return record.kind == RecordKind::event && std::ranges::count(names, record.name, &Name::id) > 0;
}

}  // namespace

bool InstanceStory::follow(const Record& event) {
  using namespace deployment;
  if (index(event.node) >= instances_.size()) return false;
  Instance& instance = instances_[index(event.node)];
  if (event.name == kPending.id()) instance = {.is_supervised = true, .is_listed = false};
  if (event.name == kReady.id()) instance.is_supervised = true;
  if (event.name == kStarting.id()) {
    instance.restarts = kStarting.of(event).restarts;
    instance.booted = event.time;
  }
  if (event.name == kTerminating.id()) instance.is_terminating = true;
  if (is_event_of(event, {kListed, kUnlisted})) instance.is_listed = event.name == kListed.id();
  return event.name == kThrottled.id() && !std::exchange(instance.was_throttled, true);
}

// The members of a pod share a host, and change their phase together.
bool InstanceStory::repeats_pod(const Record& event) {
  if (event.name == latest_phase_.name && event.time == latest_phase_.time) {
    const RunInfo::NodeInfo &own = info_.nodes[index(event.node)], &other = info_.nodes[index(latest_phase_.node)];
    if (own.host == other.host && own.group != other.group) return true;
  }
  latest_phase_ = event;
  return false;
}

void InstanceStory::revise(const Record& record, StoryLine& line) {
  using namespace deployment;
  if (index(record.node) >= instances_.size() || !instances_[index(record.node)].is_supervised) return;
  Instance& instance = instances_[index(record.node)];
  if (record.kind == RecordKind::started || record.kind == RecordKind::restarted) {
    instance.booted = Instant::max();
    if (record.time == Instant::start()) return;
    line.text = instance.restarts == 0 ? "has started" : fmt::format("runs again after restart {}", instance.restarts);
    line.is_redundant = instance.restarts == 0;
  } else if (record.kind == RecordKind::crashed) {
    const bool is_orderly = instance.is_terminating && record.as<records::Crashed>().end == life_cycle::End::stop;
    if (is_orderly) line.tone = Tone::plain;
    const NodeKind* kind = find_node_kind(info_.nodes[index(record.node)].kind);
    const bool is_early = is_orderly && instance.is_listed && kind != nullptr && kind->server;
    if (is_early) line.text += ", but is still an endpoint";
    line.is_redundant |=
        record.as<records::Crashed>().writes_lost == 0 && ((is_orderly && !is_early) || instance.ended == record.time);
    instance.ended = record.time;
  } else if (is_event_of(record, {kOutOfMemory, kSharedProcessEnded, kMachineFailed})) {
    if (record.name == kOutOfMemory.id()) line.text += ", and is killed";
    instance.ended = record.time;
  } else if (is_event_of(record, {life_cycle::kStopping})) {
    line.is_redundant = true;
  } else if (is_event_of(record, {kPending, kReady, kNotReady, kTerminating})) {
    line.is_redundant = repeats_pod(record) || (record.name == kNotReady.id() && instance.ended == record.time);
    if (record.name == kReady.id() && instance.booted == record.time)
      line.text = "begins to start, and counts as ready at once";
    if (record.name == kPending.id() && kPending.of(record).revision > 1)
      line.text += fmt::format(" with revision {}", kPending.of(record).revision);
  }
}

}  // namespace orrery
