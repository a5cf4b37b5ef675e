#include "run/ledger/tracer.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/data/machines.h"
#include "parts/kit/store_operations.h"
#include "parts/kit/story_clock.h"
#include "run/ledger/differences.h"

namespace orrery::ledger {

namespace {

// The larger window is for systems in which a retry or a redelivery can reach a store without idempotency keys.
constexpr std::size_t kEffectsOfRetries = 4096, kEffectsOfReplays = 262'144;

Change::Form form_of(Name event, bool is_in_view) {
  const auto has_name = [&](const DomainEvent& one) { return one.id() == event.id(); };
  if (std::ranges::any_of(accounts::kEvents, has_name) || std::ranges::any_of(orders::kEvents, has_name))
    return Change::Form::transition;
  return event == client_history::kAdd && !is_in_view ? Change::Form::increment : Change::Form::overwrite;
}

// A refusal decides nothing if the store applies another attempt of the same write, earlier or later.
bool is_final(const Topology& topology, const Flow& flow, const Flow::Refusal& refusal) {
  return std::ranges::none_of(flow.changes, [&](const Change& change) {
    return flow.hops[change.hop].identity == refusal.identity &&
           find_reach(*refusal.target, *topology[change.account].group) != nullptr;
  });
}

// Equal for all attempts of a write.
std::int64_t identity_of(Flows::Position at, const Origin& origin) {
  return at.flow != nullptr ? at->identity : idempotency_key(origin);
}

// How often the write reaches the store if nothing is repeated.
std::int64_t writes_meant(const Topology& topology, Flows::Position at, const Origin& origin, NodeId store) {
  return at.flow != nullptr ? at->times * topology.writes_between(at->target, store)
                            : topology.writes_between(origin.client, store);
}

// Nothing unless exactly one store is behind the server.
std::optional<std::uint32_t> account_behind(const Topology& topology, NodeId server) {
  const std::vector<const GroupSpec*> behind = stores_behind(*topology.of(server).group);
  const GroupSpec* store = behind.size() == 1 ? Topology::store_of(*behind.front()) : nullptr;
  return store != nullptr ? std::optional(topology.index_of(*store)) : std::nullopt;
}

}  // namespace

Tracer::Tracer(Book& book, const World& world)
    : book_(book),
      world_(world),
      effects_(book.topology.may_repeat() ? kEffectsOfReplays : kEffectsOfRetries),
      last_stamped_(kEffectsOfReplays) {}

void Tracer::began(const Record& invoked) {
  // An unsettled flow goes to the back of the queue, so one attempt for each new flow would not keep up.
  for (int attempt = 0; attempt < 2; ++attempt)
    while (Flow* old = flows_.take_old()) conclude(*old);
  flows_.begin(invoked);
}

void Tracer::acknowledged(const Origin& origin) {
  const Flows::Position at = flows_.find(origin);
  if (at.flow == nullptr) return;
  at->write.acknowledged = world_.now();
  if (at.hop == 0 && !at.flow->is_acknowledged()) at.flow->acknowledged = flows_.next();
}

bool Tracer::is_superseded(const Origin& origin, const Obligation& obligation) {
  const Flows::Position at = flows_.find(origin);
  if (at.flow == nullptr || obligation.application != Obligation::kByBroker) return false;
  return std::ranges::any_of(at.flow->hops, [&](const Hop& other) {
    if (other.identity != at->identity || other.write.operation == origin.operation || !other.has_message) return false;
    const Entry* entry = book_.find({other.caller, other.write.operation});
    if (entry == nullptr) return true;
    const auto owed = std::ranges::find(entry->obligations, obligation.reader, &Obligation::reader);
    if (owed == entry->obligations.end()) return false;
    return owed->handling.has_value() ||
           (owed->is_published && (!obligation.is_published || other.write.operation < origin.operation));
  });
}

std::optional<Origin> Tracer::earlier_attempt(const Origin& origin) {
  const Flows::Position own = flows_.find(origin);
  if (own.flow == nullptr) return std::nullopt;
  const Hop* latest = nullptr;
  for (const Change& change : own.flow->changes)
    if (own.flow->hops[change.hop].identity == own->identity && change.lineage != 0)
      latest = &own.flow->hops[change.hop];
  return latest == nullptr ? std::nullopt : std::optional(Origin{latest->caller, latest->write.operation});
}

void Tracer::add_change(NodeId node, const StoredEvent& event, Change change, bool is_effective) {
  if (!book_.topology.has_hops()) return;
  const auto [flow, hop] = flows_.at(event.origin);
  change.account = book_.topology.index_of(node);
  change.node = node;
  change.what = event.what.id();
  change.form = form_of(event.what, is_view(*book_.topology.of(node).group->kind));
  change.key = event.key;
  change.version = event.version;
  change.value = event.value;
  change.operation = event.origin.operation;
  change.effect = event.effect;
  change.time = world_.now();
  change.record = world_.current_event();
  change.hop = hop;
  change.sequence = flows_.next();
  if (change.is_certain) flow->arrive(hop, change.account);
  copies_.add(*flow, change, is_effective);
}

// An attempt that follows a rollback repeats nothing.
std::int64_t Tracer::applied(NodeId store, const StoredEvent& event, std::uint32_t history,
                             std::optional<KeyHistory::Place> place) {
  const Topology& topology = book_.topology;
  const std::uint32_t account = topology.index_of(store);
  if (!topology.has(event.origin.client) || (!place && topology[account].facade == nullptr)) return 1;
  const Flows::Position at = flows_.find(event.origin);
  std::int64_t times = 1;
  bool follows_itself = false;
  if (place) {
    Places& places = effects_[Digest().add(identity_of(at, event.origin)).add(account).add(history).value()];
    if (const auto earlier = std::ranges::count_if(
            places, [&](KeyHistory::Place one) { return book_.keys.all[history].precedes(one, *place); }))
      times += earlier / writes_meant(topology, at, event.origin, store);
    follows_itself = !places.empty() && places.back().depth + 1 == place->depth &&
                     book_.keys.all[history].precedes(places.back(), *place);
    places.push_back(*place);
  } else if (at.flow != nullptr && std::ranges::any_of(at.flow->changes, [&](const Change& known) {
               return known.account == account && known.lineage == event.lineage;
             })) {
    return 1;  // the sides of a facade have one history, which cannot tell a replay from a copy
  }
  if (times > 1)
    count_repetition(store, {.operation = event.origin.operation, .key = event.key},
                     follows_itself && form_of(event.what, false) == Change::Form::overwrite);
  // A row that an operation creates has a history of its own.
  const KeyHistory* shared = at.flow != nullptr && at->write.key == event.key ? &book_.keys.all[history] : nullptr;
  if (place && times == 1)
    count_multiplied(store, at, index(topology.replica_set_of(store)), shared,
                     shared != nullptr ? place : std::nullopt);
  add_change(store, event, {.is_repeated = times > 1, .lineage = event.lineage}, true);
  return times;
}

void Tracer::count_repetition(NodeId store, const Write& write, bool is_harmless) {
  const std::uint32_t account = book_.topology.index_of(store);
  book_.accounts[account].add_duplicate(world_.now(), world_.current_event());
  if (!is_harmless) book_.add_anomaly(account, Anomaly::repeated, write, act(store), *info_);
}

void Tracer::stamped(NodeId store, const Origin& origin, const Operation& operation, bool is_confirmed) {
  if (!book_.topology.has(origin.client)) return;
  if (is_confirmed) {
    const Topology& topology = book_.topology;
    const Flows::Position at = flows_.find(origin);
    const std::int64_t identity = identity_of(at, origin);
    const std::int64_t row = Digest().add(topology.index_of(store)).add(operation.key).value();
    const bool follows_itself = std::exchange(last_stamped_[row], identity) == identity;
    Places& places = effects_[Digest().add(identity).add(row).value()];
    places.emplace_back();
    if (std::ssize(places) > writes_meant(topology, at, origin, store))
      count_repetition(store, {.operation = origin.operation, .key = operation.key}, follows_itself);
    else
      count_multiplied(store, at, 0);
  }
  const std::int64_t value = operation.what == store_operations::kDelete ? 0 : operation.value;
  add_change(store, {operation.what, operation.key, 0, value, origin}, {.is_certain = is_confirmed}, is_confirmed);
}

// Two groups can ask a service for different things under one name, so only the instances of a group are compared.
void Tracer::had_effect(NodeId service, const Origin& origin) {
  const Flows::Position at = flows_.find(origin);
  if (at.flow == nullptr || Topology::store_of(*book_.topology.of(service).group) != nullptr) return;
  if (const std::optional<Trigger>& event = at->event) count_multiplied(service, at, event->consumer);
}

void Tracer::count_multiplied(NodeId node, Flows::Position at, std::int64_t scope, const KeyHistory* history,
                              std::optional<KeyHistory::Place> place) {
  if (at.flow == nullptr) return;
  const Hop& hop = at.flow->hops[at.hop];
  if (!hop.event) return;
  const std::uint32_t account = book_.topology.index_of(node);
  const std::int64_t effect = Digest()
                                  .add(hop.events)
                                  .add(account)
                                  .add(scope)
                                  .add(static_cast<std::int64_t>(hop.write.name))
                                  .add(hop.write.key)
                                  .add(hop.value)
                                  .value();
  Flow::Delivery* own = nullptr;
  std::int64_t by_another = 0;
  for (Flow::Delivery& one : at.flow->deliveries) {
    if (one.effect != effect) continue;
    if (one.place && place && !history->precedes(*one.place, *place)) one.count = 0;  // it was rolled back
    if (one.subscriptions == hop.subscriptions)
      own = &one;
    else
      by_another = std::max(by_another, one.count);
  }
  if (own == nullptr) own = &at.flow->deliveries.emplace_back(Flow::Delivery{effect, hop.subscriptions});
  own->place = place;
  if (++own->count > by_another) return;
  const std::string& consumer = book_.accounts[hop.event->consumer].group;
  DataAnomaly* first = book_.add_damage(account, Anomaly::multiplied, consumer, hop.write, act(node));
  if (first == nullptr) return;
  first->text =
      fmt::format("{} key {}, applied again by {} at {} for another subscription", info_->names->text(hop.write.name),
                  hop.write.key, world_.node_name(node), kTurnClock.text(first->time));
  first->blame(consumer, "handles events that another subscription also gets");
}

void Tracer::handled(NodeId reader, const StoredEvent& event, Handling handling, bool is_repeated) {
  if (is_view(*book_.topology.of(reader).group->kind) &&
      (handling == Handling::processed || handling == Handling::recognised))
    return add_change(reader, event, {.is_repeated = is_repeated}, handling == Handling::processed);
  arrived(reader, event.origin);
}

void Tracer::arrived(NodeId node, const Origin& origin) {
  if (book_.topology.of(node).source == nullptr) reached_.insert(book_.topology.index_of(node));
  const Flows::Position at = flows_.find(origin);
  if (at.flow == nullptr) return;
  at.flow->arrive(at.hop, book_.topology.index_of(node));
  at->has_message |= book_.topology.of(node).source != nullptr;
}

void Tracer::intended(NodeId target, const Origin& origin) {
  Flow* flow = flows_.find(origin).flow;
  const std::optional<std::uint32_t> store = account_behind(book_.topology, target);
  if (flow != nullptr && store && std::ranges::count(flow->intended, *store) == 0) flow->intended.push_back(*store);
}

void Tracer::mirrored(NodeId node, const Mirroring& mirroring) {
  const std::optional<std::uint32_t> first = account_behind(book_.topology, mirroring.first),
                                     second = account_behind(book_.topology, mirroring.second);
  if (first && second && first != second) mirrors_.declare(node, *first, *second, mirroring, flows_.next());
}

void Tracer::hindered(const Origin& origin, const Obstacle& obstacle) {
  if (Flow* flow = flows_.find(origin).flow) flow->add(obstacle);
}

void Tracer::failed(const FailedStep& step) {
  const Flows::Position at = flows_.find(step.origin);
  if (at.flow == nullptr) return;
  Topology& topology = book_.topology;
  const GroupSpec& caller = *topology.of(step.caller).group;
  const Link& link = caller.links[step.call];
  if (!step.is_ignored) {
    const Flow::Refusal refusal{link.to, at->identity};
    if (step.is_refused && is_final(topology, *at.flow, refusal))
      at.flow->refusals.push_back(refusal);
    else if (!caller.kind->server && !at->event)
      at.flow->acknowledged = Flow::kNever;
    return;
  }
  // The rest of an ignored list of steps is not made either.
  at.flow->add({topology.index_of(caller), Anomaly::ignored});
  if (is_query(step.operation) || at.flow->is_partial()) return;
  const auto omit = [&](std::uint32_t account) {
    at.flow->omissions.push_back({{account, Anomaly::ignored},
                                  at.flow->arrival_id(at.hop, account),
                                  {.operation = step.origin.operation, .key = step.key},
                                  act(step.caller),
                                  step.is_in_background});
  };
  // The message of a dual write is owed to its readers, and so lost.
  const Entry* entry = book_.find(step.origin);
  for (const NodeId reader : topology.readers_behind(*link.to, link.topic.empty() ? kNoName : name_id(link.topic)))
    if (entry == nullptr || std::ranges::count(entry->obligations, reader, &Obligation::reader) == 0)
      omit(topology.index_of(reader));
  if (leads_to_brokers(*link.to)) return;
  for_each_request(*link.to, step.operation, [&](const GroupSpec& target, Name sent, bool is_certain) {
    const GroupSpec* store = Topology::store_of(target);
    if (is_certain && !is_query(sent)) omit(topology.index_of(store != nullptr ? *store : target));
  });
}

void Tracer::refused(NodeId reader, const StoredEvent& event) {
  Flow* flow = flows_.find(event.origin).flow;
  if (flow == nullptr || flow->is_partial()) return;
  const std::uint32_t account = book_.topology.index_of(reader);
  flow->omissions.push_back({{account, Anomaly::refused},
                             Digest().add(account).add(event.effect).add(event.key).value(),
                             {.operation = event.origin.operation, .key = event.key},
                             act(reader)});
}

void Tracer::conclude(Flow& flow) {
  for (const Flow::Refusal& refusal : flow.refusals)
    if (is_final(book_.topology, flow, refusal)) flow.add({book_.topology.index_of(*refusal.target), Anomaly::refused});
  copies_.conclude(flow);
  if (flow.omissions.empty()) return;
  std::set<std::int64_t> settled(flow.arrivals.begin(), flow.arrivals.end());
  for (const auto& [obstacle, id, write, act, is_in_background] : flow.omissions) {
    // A call that has timed out can still commit a dual write, whose message then counts as lost.
    const bool is_lost = std::ranges::binary_search(flow.obstacles, Obstacle{obstacle.account, Anomaly::lost});
    if (!settled.insert(id).second || (is_in_background && is_lost)) continue;
    DataAnomaly* first = book_.add_anomaly(obstacle.account, obstacle.anomaly, write, act, *info_);
    if (first == nullptr) continue;
    const std::string& caller = book_.topology.of(act.node).group->name;
    if (is_in_background)
      first->blame(caller, kDoesNotWait);
    else if (obstacle.anomaly == Anomaly::ignored)
      first->setting = caller + " goes on after the call has failed (on_failure or on_refusal: ignore)";
  }
}

// It is no example of a flow without an obstacle either.
void Tracer::pending(const Origin& origin, std::uint32_t account, Findings& findings) {
  const auto [flow, own] = flows_.find(origin);
  if (flow == nullptr) return;
  flow->add({account, Anomaly::lost});
  for (const Change& change : flow->changes) findings.unsettled.emplace(change.key, account);
  if (own != 0 || !flow->is_partial()) findings.unsettled.emplace(flow->hops[own].write.key, account);
}

void Tracer::close(Findings& findings) {
  flows_.for_each([&](Flow& flow) {
    for (const Hop& hop : flow.hops) {
      // An operation that has changed nothing yet leaves its key as settled as it was.
      if (flow.changes.empty() && !hop.event) continue;
      const Origin origin{hop.caller, hop.write.operation};
      const Entry* entry = book_.find(origin);
      if (findings.is_carried(origin.operation) || (entry != nullptr && book_.is_open(*entry)))
        pending(origin, book_.topology.index_of(hop.caller), findings);
    }
    conclude(flow);
  });
  // A call to a service without side effects is no write.
  for (std::uint32_t number = 0; number < book_.accounts.size(); ++number)
    if (book_.accounts[number].role == "service" && !reached_.contains(number) &&
        !Topology::is_affected(*book_.topology[number].group, client_history::kGet))
      std::erase_if(book_.accounts[number].anomalies,
                    [](const DataAnomaly& one) { return one.anomaly == Anomaly::ignored; });
  find_differences(book_, findings, copies_, mirrors_, *info_);
}

}  // namespace orrery::ledger
