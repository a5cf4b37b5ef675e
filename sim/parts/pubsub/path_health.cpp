#include "parts/pubsub/path_health.h"

#include <algorithm>

#include "engine/faults/fault.h"
#include "parts/data/log_capture.h"
#include "parts/deployment/deployment_events.h"
#include "parts/events/failure_policy.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"

namespace orrery {

namespace {

constexpr Duration kFailover = Duration::seconds(5);
constexpr Duration kAdapterTimeout = Duration::seconds(30);  // the longest that a broker's client uses by default
constexpr Duration kUntilRestart = Duration::seconds(1'000'000'000);

// A duration, the upper end of a range, or the mean of a distribution; zero for another type or an unset value.
Duration length_of(const ParameterValues& values, std::string_view path) {
  if (!values.has(path)) return {};
  switch (values.declared().find(path)->type) {
    case ParameterType::duration: return values.duration(path);
    case ParameterType::duration_range: return values.duration_range(path).high;
    case ParameterType::distribution: return Duration::from_seconds(values.distribution(path).mean());
    default: return {};
  }
}

}  // namespace

PathHealth::PathHealth(const EventPath& path, const ParameterValues& consumer, const std::vector<NodeId>& nodes)
    : nodes_(nodes.begin(), nodes.end()) {
  SystemGraph::Groups groups = path.stores;
  groups.insert(groups.end(), path.carriers.begin(), path.carriers.end());
  for (const EventPath::Topic& topic : path.topics) groups.push_back(topic.broker);
  add_delays(consumer);
  add_timeouts(consumer);
  for (const GroupSpec* group : groups) add_delays(group->values);

  const auto add = [&](const GroupSpec* group) {
    if (std::ranges::count(groups, group) == 0) groups.push_back(group);
  };
  for (std::size_t next = 0; next < groups.size();) {
    const GroupSpec& group = *groups[next++];
    nodes_.insert(group.nodes.begin(), group.nodes.end());
    add_timeouts(group.values);
    if (!group.kind->source || !has_outbox_table(group) || has_replication_slots(group)) failover_ = kFailover;
    for (const Link& link : group.links) add(link.to);
  }
  if (!path.topics.empty() || consumer.has("publishes_to")) {
    failover_ = kFailover;
    timeout_ = std::max(timeout_, kAdapterTimeout);
  }
  if (const GroupSpec* coordinator = path.system->linked(consumer, "election.coordinator"))
    nodes_.insert(coordinator->nodes.begin(), coordinator->nodes.end());
  // The broker at the end of a relay's path, and its controller.
  if (const GroupSpec* broker = spec_of(consumer).linked(LinkType::publishes)) {
    nodes_.insert(broker->nodes.begin(), broker->nodes.end());
    for (const Link& link : broker->links) nodes_.insert(link.to->nodes.begin(), link.to->nodes.end());
  }
  down_ = nodes_;
  timeout_ += backoff_;
  if (consumer.has(FailurePolicy::kOnFailure.path) &&
      FailurePolicy::of(consumer).exhausted == FailurePolicy::Action::block)
    backoff_ = kUntilRestart;
}

void PathHealth::add_delays(const ParameterValues& values) {
  for (const std::string_view path : {"poll", "linger", "feed.delay", "initial_delay", "service_time", "disk.sync",
                                      "election_timeout", "projection.service_time", "failover.after", "poison_time"})
    delay_ += length_of(values, path);
  if (values.has("election")) delay_ += values.duration("election.lease_duration");
}

void PathHealth::add_timeouts(const ParameterValues& values) {
  for (const Parameter& parameter : values.declared().own()) {
    const std::string_view path = parameter.path;
    // A producer retries throughout its delivery timeout.
    if (path == "delivery_timeout") continue;
    if (path.ends_with("timeout") || path.ends_with("deadline") || path == "session" || path == "lock" ||
        path == "extension_min")
      timeout_ = std::max(timeout_, length_of(values, path));
    // A view retries only a poison event, and no backoff releases that.
    if (path.ends_with("retry_backoff") && !path.starts_with("projection."))
      backoff_ = std::max(backoff_, length_of(values, path));
  }
}

void PathHealth::follow(const Record& record) {
  switch (record.kind) {
    case RecordKind::event: return follow_event(record);
    case RecordKind::fault_began:
    case RecordKind::fault_ended: return follow_fault(record);
    case RecordKind::crashed: blocking_.erase(record.node); [[fallthrough]];
    case RecordKind::paused:
      if (nodes_.contains(record.node)) down_.insert(record.node);
      return;
    case RecordKind::started:
      if (down_.erase(record.node) > 0 && record.time > Instant::start()) disturb_until(record.time);
      return;
    case RecordKind::restarted:
    case RecordKind::resumed:
      if (down_.erase(record.node) > 0) disturb_until(record.time);
      return;
    default: return;
  }
}

void PathHealth::follow_event(const Record& event) {
  if (deployment::kVacant.is(event)) {
    if (down_.erase(event.node) > 0 && event.time > Instant::start()) disturb_until(event.time);
  } else if (deployment::kPending.is(event)) {
    if (nodes_.contains(event.node)) down_.insert(event.node);
  } else if (pubsub::kAlarmBegan.is(event)) {
    if (nodes_.contains(event.node)) blocking_.insert(event.node);
  } else if (pubsub::kAlarmEnded.is(event)) {
    if (blocking_.erase(event.node) > 0) disturb_until(event.time);
  } else if (const auto paused = pubsub::kPushPaused.in(event)) {
    if (nodes_.contains(paused->subscriber)) disturb_until(event.time + Duration::milliseconds(paused->pause_ms));
  } else if (const auto reached = pubsub::kTransactionReached.in(event)) {
    if (nodes_.contains(event.node)) open_.try_emplace({reached->producer, reached->partition}, event.time);
  } else if (const auto marked = pubsub::kTransactionMarked.in(event)) {
    if (const auto began = open_.extract({marked->producer, marked->partition}))
      ended_.emplace_back(began.mapped(), event.time);
    while (!ended_.empty() && event.time - ended_.front().second > patience()) ended_.pop_front();
  }
}

Instant PathHealth::held_back_since(Instant now) const {
  Instant since = Instant::max();
  for (const auto& [transaction, began] : open_) since = std::min(since, began);
  for (const auto& [began, ended] : ended_)
    if (now - ended <= patience()) since = std::min(since, began);
  return since;
}

void PathHealth::follow_fault(const Record& record) {
  const auto hit = record.as<records::Fault>();
  const FaultVerb* verb = find_general_verb(hit.verb);
  const bool is_lasting = verb != nullptr && verb->lasting;
  const bool hits_one_node =
      hit.nodes_hit == 1 && verb != nullptr && verb->target == FaultTarget::nodes && !verb->disturbs;
  if (verb != nullptr && verb->needs_load) return;
  if (hits_one_node && !nodes_.contains(hit.first_hit)) return;
  disturb_until(record.time);
  if (record.kind == RecordKind::fault_began) {
    if (is_lasting) faults_.emplace(record.name, record.time);
  } else if (const auto fault = faults_.lower_bound(record.name);
             fault != faults_.end() && fault->first == record.name) {
    // Retransmission backs off, so a connection can stay silent for as long again as the fault lasted.
    if (verb != nullptr && verb->disturbs) disturb_until(record.time + (record.time - fault->second));
    faults_.erase(fault);
  }
}

void PathHealth::disturb_until(Instant time) {
  was_disturbed_ = true;
  calm_since_ = std::max(calm_since_, time);
}

PathHealth::State PathHealth::state(Instant now) const {
  if (!down_.empty() || !faults_.empty() || !blocking_.empty()) return State::disturbed;
  if (!was_disturbed_) return State::healthy;
  const Duration calm = now - calm_since_;
  if (calm < patience() + failover_) return State::disturbed;
  return calm < patience() + failover_ + timeout_ ? State::recovering : State::healthy;
}

}  // namespace orrery
