#include "patterns/leader_election/coordination/zookeeper_backend.h"

#include <algorithm>

#include "base/core/hash.h"

namespace orrery::coordination {

namespace zk = zookeeper;

bool ZooKeeperBackend::is_read(const Request& request) const {
  const auto& body = std::get<zk::Request>(request.body);
  return std::holds_alternative<zk::Ping>(body) || std::holds_alternative<zk::Exists>(body) ||
         std::holds_alternative<zk::GetData>(body) || std::holds_alternative<zk::GetChildren>(body) ||
         std::holds_alternative<zk::SetWatches>(body);
}

// Every request of a session renews it.
ResponseBody ZooKeeperBackend::handle(ClientId client, const Request& request, Instant now) {
  const auto& body = std::get<zk::Request>(request.body);
  const auto session = state_.tree.sessions().find(request.session);
  const bool has_session = session != state_.tree.sessions().end();
  zk::Response response{zk::Error::session_expired};
  const Instant reported = followers_ && followers_->have(request.session) ? followers_->pings.after(now) : now;
  if (has_session && deadlines().contains(request.session) && !std::holds_alternative<zk::CloseSession>(body))
    extend(request.session, session->second.owner, reported + session->second.timeout);
  if (has_session && is_read(request)) connections_.add(request.session, client);
  if (has_session || std::holds_alternative<zk::OpenSession>(body)) {
    const Requester from{client, request.session, now};
    response = std::visit([&](const auto& one) { return serve(from, one); }, body);
  }
  fire_watches();
  response.zxid = state_.tree.zxid();
  return response;
}

void ZooKeeperBackend::expire(std::int64_t lease) {
  if (state_.tree.sessions().contains(lease)) close(lease, Output::LeaseChange::Kind::expired);
  fire_watches();
}

void ZooKeeperBackend::put_plain(std::int64_t key, std::int64_t value) {
  zk::ZnodeTree& tree = state_.tree;
  const std::string path = "/kv/" + std::to_string(key);
  if (tree.find("/kv") == nullptr) tree.create(0, {"/kv"}, changes_);
  if (tree.find(path) == nullptr)
    tree.create(0, {path, std::to_string(value)}, changes_);
  else
    tree.set({path, std::to_string(value)}, changes_);
  fire_watches();
}

void ZooKeeperBackend::disconnect(ClientId client) {
  data_watches_.remove(client);
  child_watches_.remove(client);
  connections_.remove(client);
}

StateMachine::Part ZooKeeperBackend::snapshot(Bytes bytes_per_key) const {
  const std::size_t entries = state_.tree.size() + state_.tree.sessions().size();
  return {StoredValue::of(state_), bytes_per_key * static_cast<Bytes>(entries)};
}

void ZooKeeperBackend::draw_phases(RandomStream& random, std::size_t servers) {
  Backend::draw_phases(random, servers);
  followers_ = {Ticks(tick_time_ / 2, random), random.next(), servers};
}

void ZooKeeperBackend::extend_all(Instant now) {
  for (const auto& [id, session] : state_.tree.sessions()) extend(id, session.owner, now + session.timeout);
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::OpenSession& open) {
  const Duration timeout = std::clamp(open.timeout, tick_time_ * 2, tick_time_ * 20);
  const zk::SessionId id = state_.tree.open_session(open.session, timeout, from.client.first);
  extend(id, from.client.first, from.now + timeout);
  return {.session = id, .timeout = timeout};
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::CloseSession&) {
  close(from.session, Output::LeaseChange::Kind::released);
  return {};
}

// A session is not told about the deletion of its own ephemeral nodes.
void ZooKeeperBackend::close(zk::SessionId session, Output::LeaseChange::Kind how) {
  for (const ClientId& client : connections_.take(session)) disconnect(client);
  end_lease(session, state_.tree.sessions().at(session).owner, how);
  state_.tree.close_session(session, changes_);
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::Ping&) {
  if (!deadlines().contains(from.session)) return {zk::Error::session_expired};
  return {.timeout = state_.tree.sessions().at(from.session).timeout};
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::Create& create) {
  return state_.tree.create(from.session, create, changes_);
}

zk::Response ZooKeeperBackend::serve(const Requester&, const zk::Delete& deletion) {
  return state_.tree.erase(deletion, changes_);
}

zk::Response ZooKeeperBackend::serve(const Requester&, const zk::SetData& set) {
  return state_.tree.set(set, changes_);
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::Exists& exists) {
  if (exists.watches) data_watches_.add(exists.path, from.client);
  const auto* znode = state_.tree.find(exists.path);
  if (znode == nullptr) return {zk::Error::no_node};
  return {.stat = znode->stat};
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::GetData& get) {
  const auto* znode = state_.tree.find(get.path);
  if (znode == nullptr) return {zk::Error::no_node};
  if (get.watches) data_watches_.add(get.path, from.client);
  return {.data = znode->data, .stat = znode->stat};
}

zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::GetChildren& list) {
  const auto* znode = state_.tree.find(list.path);
  if (znode == nullptr) return {zk::Error::no_node};
  if (list.watches) child_watches_.add(list.path, from.client);
  return {.stat = znode->stat, .children = zk::ZnodeTree::children_of(*znode)};
}

// The server keeps no history, so it compares states: a node that was created and deleted again fires nothing.
zk::Response ZooKeeperBackend::serve(const Requester& from, const zk::SetWatches& watches) {
  const auto fire = [&](zk::EventType type, const std::string& path) {
    notifications().push_back({from.client, zk::WatchEvent{type, path}});
  };
  const auto restore = [&](const std::string& path, zk::Zxid zk::Stat::* changed, zk::EventType type, auto& index) {
    const auto* znode = state_.tree.find(path);
    if (znode == nullptr) return fire(zk::EventType::deleted, path);
    if (znode->stat.*changed > watches.seen) return fire(type, path);
    index.add(path, from.client);
  };
  for (const std::string& path : watches.data)
    restore(path, &zk::Stat::mzxid, zk::EventType::data_changed, data_watches_);
  for (const std::string& path : watches.missing) {
    if (state_.tree.find(path) != nullptr)
      fire(zk::EventType::created, path);
    else
      data_watches_.add(path, from.client);
  }
  // The server reports a deletion for each kind of watch, but the first event removes both in the client library.
  for (const std::string& path : watches.children)
    if (state_.tree.find(path) != nullptr || std::ranges::count(watches.data, path) == 0)
      restore(path, &zk::Stat::pzxid, zk::EventType::children_changed, child_watches_);
  return {};
}

// A deletion fires both kinds of watch, but a client that has both gets one event.
void ZooKeeperBackend::fire_watches() {
  for (const zk::WatchEvent& change : changes_) {
    const auto* znode = state_.tree.find(change.path);
    state_.digest.add(hash32(change.path)).add(znode == nullptr ? -1 : std::int64_t{hash32(znode->data)});
    std::set<ClientId> watchers;
    if (change.type != zk::EventType::children_changed) watchers = data_watches_.take(change.path);
    if (change.type == zk::EventType::children_changed || change.type == zk::EventType::deleted)
      watchers.merge(child_watches_.take(change.path));
    for (const ClientId& client : watchers) notifications().push_back({client, change});
  }
  changes_.clear();
}

}  // namespace orrery::coordination
