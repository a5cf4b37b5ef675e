#include "run/ledger/topology.h"

#include <algorithm>

#include "parts/data/machines.h"
#include "parts/kit/carried.h"
#include "parts/kit/store_operations.h"

namespace orrery::ledger {

namespace {

bool is_store(const GroupSpec& group) {
  return has_event_log(*group.kind) || (has_table(*group.kind) && executes_operations(group));
}

std::uint32_t replicas_of(const GroupSpec& group) {
  switch (replication_of(*group.kind)) {
    case StoreRole::Replication::none: return 1;
    case StoreRole::Replication::sets: return static_cast<std::uint32_t>(replica_set_size(*group.kind, group.values));
    default: return static_cast<std::uint32_t>(group.nodes.size());
  }
}

void add_readers(Readers& readers, const Readers& more) {
  readers.insert(readers.end(), more.begin(), more.end());
  std::ranges::sort(readers);
  readers.erase(std::unique(readers.begin(), readers.end()), readers.end());
}

}  // namespace

Topology::Topology(const SystemGraph& system)
    : system_(system),
      topics_(system.groups().size()),
      fed_(system.groups().size()),
      has_hops_(std::ranges::count_if(system.groups(), is_store) > 1) {
  for (const GroupSpec& group : system.groups()) {
    const auto number = static_cast<std::uint32_t>(accounts_.size());
    of_node_.insert(of_node_.end(), group.nodes.size(), number);
    Account& account = accounts_.emplace_back(Account{.group = &group, .number = number, .home = number});
    account.initial_value = initial_value_of(group.values);
    account.replicas = replicas_of(group);
    add_caller(account);
    add_client(account);
    add_consumer(account);
    for (const Link& link : group.links)
      if (!link.topic.empty()) topic_names_[name_id(link.topic)] = link.topic;
  }
  bool lacks_keys = false, sends_again = false;
  for (Account& account : accounts_) {
    const GroupSpec& group = *account.group;
    if (is_store(group)) account.readers = find_readers(group, {});
    if (group.kind->has_operations)
      for (const Reach& reach : group.reach)
        if (store_of(*reach.group) != nullptr && std::ranges::count(account.required, store_of(*reach.group)) == 0)
          accounts_[index_of(*reach.group)].is_optional_store = true;
    if (const GroupSpec* used = group.linked(LinkType::uses); used != nullptr && is_store(group))
      accounts_[index_of(*used)].is_used_by_store = true;
    if (const GroupSpec* broker = group.linked(LinkType::dead_letters))
      accounts_[index_of(*broker)].gets_dead_letters = true;
    if (splits_traffic(group) && !account.has_limited_calls) add_facade(account);
    if (is_store(group) && !(group.values.has("deduplicate") && group.values.boolean("deduplicate"))) lacks_keys = true;
    for (const Call& call : group.values.calls()) {
      lacks_keys = lacks_keys || !call.policies.boolean("idempotent");
      sends_again = sends_again || call.policies.has("retry") || account.source != nullptr;
    }
    may_repeat_ = lacks_keys && sends_again;
    has_hops_ = has_hops_ || !group.handlers.empty() || is_view(*group.kind) ||
                (account.source != nullptr && !group.values.calls().empty());
    for (const steps::Handler& handler : group.handlers)
      steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
        for (const Reach& reach : group.links[step.call].to->reach)
          accounts_[index_of(*reach.group)].gets_set_values |= step.value.has_value();
      });
    if (!group.handlers.empty()) {
      for (const Link& link : group.links)
        if (link.call != nullptr || link.type == LinkType::publishes)
          add_readers_over(link, link.call != nullptr ? account.readers_by_call.emplace_back() : account.forwards);
      continue;
    }
    const bool forwards = account.source != nullptr ? effect_of(*group.kind) != ConsumerRole::Effect::none &&
                                                          effect_of(*group.kind) != ConsumerRole::Effect::view
                                                    : routing_of(group) == Routing::each_call;
    for (const Link& link : group.links) {
      if (link.call != nullptr && account.has_limited_calls) account.readers_by_call.emplace_back();
      if (forwards && (link.call != nullptr || link.type == LinkType::publishes))
        add_readers_over(link, link.call == nullptr || carries_all_writes(*link.call) ? account.forwards
                                                                                      : account.readers_by_call.back());
    }
    for (const Link& link : group.links)
      if (link.call != nullptr && is_after_commit(*link.call) && !stores_behind(*link.to).empty() &&
          !is_query(name_id(operation_of(*link.call))))
        account.after_commit.push_back(&link);
  }
}

bool Topology::is_affected(const GroupSpec& group, Name operation) {
  if (group.values.has("effects") && group.values.boolean("effects")) return true;
  return !is_query(operation) && (is_store(group) || is_broker(*group.kind));
}

std::span<const std::uint32_t> Topology::affected_by(const GroupSpec& target, Name operation) {
  const auto [known, is_new] = affected_.try_emplace({index_of(target), operation.id()});
  std::vector<std::uint32_t>& accounts = known->second;
  if (!is_new) return accounts;
  const auto add = [&](std::uint32_t account) {
    if (std::ranges::count(accounts, account) == 0) accounts.push_back(account);
  };
  for_each_request(target, operation, [&](const GroupSpec& reached, Name sent, bool) {
    const GroupSpec& holder = store_of(reached) != nullptr ? *store_of(reached) : reached;
    if (is_affected(holder, sent)) add(index_of(holder));
    const std::vector<Name>& named = accounts_[index_of(reached)].named_operations;
    for (std::size_t call = 0; reached.handlers.empty() && call < named.size(); ++call)
      if (named[call] != Name() && takes_link(reached.links[call], sent))
        std::ranges::for_each(affected_by(*reached.links[call].to, named[call]), add);
  });
  return accounts;
}

void Topology::add_caller(Account& account) {
  const GroupSpec& group = *account.group;
  const auto may_be_affected = [](const Reach& reach) { return is_affected(*reach.group, client_history::kPut); };
  account.has_limited_calls = has_limited_calls(group.values);
  std::int64_t effects = is_affected(group, client_history::kPut) ? 1 : 0;
  for (const Link& link : group.links) {
    if (link.type != LinkType::calls) continue;
    account.named_operations.emplace_back(operation_of(*link.call));
    if (const Reach* reach = find_reach(group, *link.to);
        reach != nullptr && std::ranges::any_of(link.to->reach, may_be_affected))
      effects += reach->requests_max;
  }
  account.has_several_effects = effects > 1 && routing_of(group) != Routing::own_rule;
  has_several_effects_ |= account.has_several_effects;
}

void Topology::add_client(Account& account) const {
  const GroupSpec& group = *account.group;
  account.has_writes = group.linked(LinkType::publishes) != nullptr;
  for (const Reach& reach : group.reach) {
    const GroupSpec& reached = *reach.group;
    for (const Call& call : reached.values.calls())
      if (const std::string_view named = operation_of(call); !named.empty() && !is_query(name_id(named)))
        account.has_reads_that_write = true;
    account.has_reads_that_write = account.has_reads_that_write || (&reached != &group && !reached.handlers.empty());
    if (&reached == &group) continue;
    account.has_writes = account.has_writes || is_store(reached) || is_broker(*reached.kind);
    if (!group.kind->has_operations) continue;
    if (is_program(*reached.kind) && group.values.has("mix")) {
      account.programs.push_back(&reached);
      account.has_writes = true;
    }
    if (is_store(reached) && reach.is_written_on_success && reach.is_forwarded && reach.gets_writes)
      account.required.push_back(&reached);
  }
}

void Topology::add_consumer(Account& account) const {
  const GroupSpec& group = *account.group;
  const Link& link = group.link(LinkType::reads);
  if (!group.kind->consumer || link.to == nullptr) return;
  account.source = &link;
  account.slot = slot_of(*link.to, link.topic);
  // It is enough that one of several relays publishes a change.
  account.is_shared = shares_work(*group.kind, group.values) || effect_of(*group.kind) == ConsumerRole::Effect::relay;
  account.is_paired = is_paired(group.values, group.nodes.size());
  const SystemGraph::Groups producers = system_.producers_for(group);
  account.counts_duplicates = std::ranges::none_of(system_.groups(), [&](const GroupSpec& client) {
    std::int64_t events = 0;
    for (const Reach& reach : client.reach)
      if (std::ranges::count(producers, reach.group) > 0) events += reach.writes_max;
    return originates_requests(*client.kind) && events > 1;
  });
}

// A side with several stores, or a store that is also written past the facade, is accounted for by itself.
void Topology::add_facade(Account& facade) {
  const auto is_bypassed = [&](const GroupSpec& store) {
    return std::ranges::any_of(system_.groups(), [&](const GroupSpec& client) {
      return originates_requests(*client.kind) && routing_of(client) != Routing::own_rule &&
             std::ranges::any_of(client.links, [&](const Link& link) {
               return link.call != nullptr && find_reach(*link.to, store) != nullptr &&
                      find_reach(*link.to, *facade.group) == nullptr;
             });
    });
  };
  Account* first = nullptr;
  for (const Link& link : facade.group->links) {
    if (link.call == nullptr) continue;
    const std::vector<const GroupSpec*> behind = stores_behind(*link.to);
    const GroupSpec* store = behind.size() == 1 ? store_of(*behind.front()) : nullptr;
    Account* account = store == nullptr ? nullptr : &accounts_[index_of(*store)];
    const bool is_apart = account == nullptr || replication_of(*store->kind) == StoreRole::Replication::leaderless ||
                          (account->facade != nullptr && account->facade != facade.group) || is_bypassed(*store);
    facade.sides.push_back(is_apart ? nullptr : store);
    if (is_apart) continue;
    if (first == nullptr) first = account;
    account->home = first->home;
    account->facade = facade.group;
  }
}

bool Topology::feeds(std::uint32_t from, std::uint32_t to) const {
  std::vector<bool>& fed = fed_[from];
  if (!fed.empty()) return fed[to];
  fed.resize(size());
  std::vector<bool> visited(size());
  for (std::vector<std::uint32_t> open{from}; !open.empty();) {
    const GroupSpec& group = *accounts_[open.back()].group;
    open.pop_back();
    if (visited[index_of(group)]) continue;
    visited[index_of(group)] = true;
    fed[index_of(group)] = true;
    for (const Link& link : group.links) {
      // A call without a topic may pass on the topic of its request.
      if (link.publishes() && topics_offered(*link.to->kind) == SourceRole::Topics::declared &&
          (link.call == nullptr || !link.topic.empty())) {
        fed[index_of(*link.to)] = true;
        for (const NodeId reader : find_readers(*link.to, link.topic)) open.push_back(index_of(reader));
      } else if (link.carries_requests() || link.publishes()) {
        open.push_back(index_of(*link.to));
      }
    }
    for (const GroupSpec* consumer : system_.linked_to(group, LinkType::reads)) open.push_back(index_of(*consumer));
  }
  return fed[to];
}

std::int64_t Topology::writes_between(NodeId from, NodeId to) const {
  const Reach* reach = find_reach(*of(from).group, *of(to).group);
  return reach == nullptr ? 1
                          : std::max<std::int64_t>(1, reach->writes_max > 0 ? reach->writes_max : reach->requests_max);
}

NodeId Topology::replica_set_of(NodeId node) const {
  const Account& account = of(node);
  return NodeId{index(node) - (index(node) - index(account.group->nodes.front())) % account.replicas};
}

const GroupSpec* Topology::store_of(const GroupSpec& server) {
  return is_store(server) ? &server : server.linked(LinkType::stores_in);
}

Readers Topology::find_readers(const GroupSpec& source, std::string_view topic) const {
  Readers readers;
  for (const Account& account : accounts_) {
    if (account.source == nullptr || account.source->to != &source) continue;
    if (is_broker(*source.kind) && !is_same_topic(source, account.source->topic, topic)) continue;
    const std::vector<NodeId>& nodes = account.group->nodes;
    readers.insert(readers.end(), nodes.begin(), account.is_shared ? nodes.begin() + 1 : nodes.end());
  }
  return readers;
}

const Readers& Topology::readers_of(const GroupSpec& broker, std::string_view topic) {
  auto& topics = topics_[index_of(broker)];
  const auto known = topics.find(topic);
  return known != topics.end() ? known->second : topics[std::string(topic)] = find_readers(broker, topic);
}

Readers Topology::readers_behind(const GroupSpec& target, NameId topic) {
  if (is_broker(*target.kind)) return readers_of(target, topic_names_[topic]);
  Readers readers;
  if (leads_to_brokers(target) && routing_of(target) == Routing::each_call)
    for (const Link& link : target.links)
      add_readers(readers, readers_behind(*link.to, link.topic.empty() ? topic : name_id(link.topic)));
  return readers;
}

void Topology::add_readers_over(const Link& link, Readers& readers) {
  add_readers(readers, readers_behind(*link.to, link.topic.empty() ? kNoName : name_id(link.topic)));
}

}  // namespace orrery::ledger
