#include "run/ledger/flows.h"

#include <algorithm>

namespace orrery::ledger {

namespace {

std::uint64_t origin_id(const Origin& origin) { return static_cast<std::uint64_t>(idempotency_key(origin)); }

}  // namespace

std::int64_t step_identity(const GroupSpec& caller, std::int64_t request, IdempotencyKey key, std::int64_t position) {
  return caller.kind->server ? Digest().add(request).add(index(caller.nodes.front())).add(position).value()
                             : idempotency_key(key, position);
}

void Flow::add(const Obstacle& obstacle) {
  const auto place = std::ranges::lower_bound(obstacles, obstacle);
  if (place == obstacles.end() || *place != obstacle) obstacles.insert(place, obstacle);
}

std::int64_t Flow::arrival_id(std::size_t hop, std::uint32_t account) const {
  return idempotency_key(hops[hop].identity, account);
}

void Flow::arrive(std::size_t hop, std::uint32_t account) {
  for (std::optional<std::size_t> at = hop; at; at = hops[*at].request)
    if (const std::int64_t id = arrival_id(*at, account); arrivals.empty() || arrivals.back() != id)
      arrivals.push_back(id);
}

// The vectors of a slot keep their memory.
Flows::Position Flows::add(const Hop& first) {
  queue_.push_back(flows_.acquire());
  Flow& flow = flows_[queue_.back()];
  flow.begun = flow.acknowledged = 0;
  flow.has_undo = false;
  flow.hops.assign(1, first);
  flow.changes.clear();
  flow.obstacles.clear();
  flow.intended.clear();
  flow.omissions.clear();
  flow.refusals.clear();
  flow.arrivals.clear();
  flow.deliveries.clear();
  const Origin origin{first.caller, first.write.operation};
  flow.hops.front().identity = idempotency_key(origin);
  positions_.set(origin_id(origin), {&flow, 0});
  return {&flow, 0};
}

void Flows::begin(const Record& invoked) {
  Flow& flow = *add({write_of(invoked), invoked.node, invoked.node, invoked.as<records::Invoked>().value}).flow;
  flow.begun = next();
  flow.acknowledged = Flow::kNever;
}

Flows::Position Flows::find(const Origin& origin) {
  const Position* known = positions_.find(origin_id(origin));
  return known != nullptr ? *known : Position();
}

Flows::Position Flows::at(const Origin& origin) {
  const Position known = find(origin);
  return known.flow != nullptr ? known : add({{.operation = origin.operation}, origin.client, origin.client});
}

void Flows::trace_way(const Position& cause, const StepOperation& step, Hop& hop) const {
  const Topology& topology = book_.topology;
  const std::vector<Hop>& hops = cause.flow->hops;
  hop.effect = step.effect;
  hop.events = cause->events;
  hop.subscriptions = cause->subscriptions;
  const Link* source = topology.of(step.caller).source;
  if (source == nullptr) return;
  // A message that a consumer passes on keeps its origin, but has the key of that consumer's call.
  std::size_t sender = hops.size() - 1;
  while (sender > cause.hop && hops[sender].effect != step.cause_effect) --sender;
  const Hop& parent = hops[sender];
  hop.events = Digest()
                   .add(parent.events)
                   .add(parent.position)
                   .add(topology.index_of(*source->to))
                   .add(static_cast<std::int64_t>(name_id(source->topic)))
                   .add(step.cause_key)
                   .add(step.cause_version)
                   .value();
  hop.subscriptions = idempotency_key(parent.subscriptions, index(topology.reader_of(step.caller)));
}

void Flows::join(const StepOperation& step) {
  const Origin origin{step.caller, step.operation};
  const Position own = find(origin);
  if (own.flow == nullptr) return;
  Hop hop = own.flow->hops.front();
  hop.target = step.target;
  hop.position = step.position;
  flows_.release(queue_.back());
  queue_.pop_back();

  // The run of a scheduled job has no cause, and stands for a client's operation.
  const bool is_job = step.cause.client == kNoNode;
  const Position cause = at(is_job ? Origin{step.caller, step.saga} : step.cause);
  if (is_job && cause.flow->is_partial()) cause.flow->begun = cause.flow->acknowledged = next();
  const GroupSpec& caller = *book_.topology.of(step.caller).group;
  hop.identity = step_identity(caller, cause->identity, step.saga, step.position);
  hop.is_in_background = step.is_in_background;
  if (caller.kind->server) {
    hop.is_in_background |= cause->is_in_background;
    hop.times = cause->times * book_.topology.writes_between(cause->target, step.caller);
    hop.request = cause.hop;
    hop.event = cause->event;
  } else {
    if (!is_job) hop.event = Trigger{book_.topology.index_of(caller), step.cause_key, step.cause_version};
    // Whoever reads a dead letter continues the work of the consumer that gave it up.
    const Link& source = caller.link(LinkType::reads);
    if (source.to != nullptr && book_.topology.of(source.to->nodes.front()).gets_dead_letters)
      for (const Hop& earlier : cause.flow->hops) {
        const Link& letters = book_.topology.of(earlier.caller).group->link(LinkType::dead_letters);
        if (letters.to == source.to && is_same_topic(*source.to, letters.topic, source.topic) && earlier.event &&
            earlier.event->version == step.cause_version && earlier.position == hop.position &&
            earlier.target == hop.target && earlier.write.name == hop.write.name && earlier.write.key == hop.write.key)
          hop.identity = earlier.identity;
      }
  }
  trace_way(cause, step, hop);
  cause.flow->has_undo = cause.flow->has_undo || step.is_undo;
  positions_.set(origin_id(origin), {cause.flow, cause.flow->hops.size()});
  cause.flow->hops.push_back(hop);
}

Flow* Flows::take_old() {
  if (queue_.size() <= kRecent) return nullptr;
  const std::uint32_t slot = queue_.front();
  queue_.pop_front();
  Flow& flow = flows_[slot];
  const auto is_unsettled = [&](const Hop& hop) {
    const Entry* entry = book_.find({hop.caller, hop.write.operation});
    return entry != nullptr && (entry->state != Entry::State::unknown || entry->unsettled > 0);
  };
  if (flow.holds > 0 || std::any_of(flow.hops.rbegin(), flow.hops.rend(), is_unsettled)) {
    queue_.push_back(slot);
    return nullptr;
  }
  for (const Hop& hop : flow.hops) positions_.take(origin_id({hop.caller, hop.write.operation}));
  flows_.release(slot);
  return &flow;
}

}  // namespace orrery::ledger
