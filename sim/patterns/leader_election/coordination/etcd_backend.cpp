#include "patterns/leader_election/coordination/etcd_backend.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/hash.h"

namespace orrery::coordination {

namespace {

std::string candidate_key(const std::string& election, etcd::LeaseId lease) {
  return fmt::format("{}/{:x}", election, lease);
}

etcd::Txn if_created_at(const std::string& key, etcd::Revision revision, etcd::TxnOperation operation) {
  return {{{etcd::Target::create, etcd::Compare::Operator::equal, {key}, revision}}, {std::move(operation)}, {}};
}

template <class... Wanted>
bool is_one_of(const etcd::Request& request) {
  return (std::holds_alternative<Wanted>(request) || ...);
}

}  // namespace

bool EtcdBackend::is_read(const Request& request) const {
  return is_one_of<etcd::Get, etcd::KeepAlive, etcd::DescribeLease, etcd::ListLeases, etcd::Watch, etcd::Unwatch,
                   etcd::AwaitElection, etcd::GetLeader>(std::get<etcd::Request>(request.body));
}

ResponseBody EtcdBackend::handle(ClientId client, const Request& request, Instant now) {
  const Requester from{client, now};
  etcd::Response response =
      std::visit([&](const auto& body) { return serve(from, body); }, std::get<etcd::Request>(request.body));
  response.revision = keys().revision();
  return response;
}

void EtcdBackend::expire(std::int64_t lease) { revoke(lease, Output::LeaseChange::Kind::expired); }

void EtcdBackend::put_plain(std::int64_t key, std::int64_t value) {
  execute_one(etcd::Put{"kv/" + std::to_string(key), std::to_string(value)});
}

StateMachine::Part EtcdBackend::snapshot(Bytes bytes_per_key) const {
  const std::size_t entries = keys().size() + keys().history().size() + state_.store.leases().size();
  return {StoredValue::of(state_), bytes_per_key * static_cast<Bytes>(entries)};
}

void EtcdBackend::extend_all(Instant now) {
  for (const auto& [id, lease] : state_.store.leases())
    extend(id, lease.owner, now + lease.ttl + settings_.failover_extension);
}

etcd::Response EtcdBackend::execute(const etcd::Txn& txn) {
  const etcd::Revision before = keys().revision();
  etcd::Response response = state_.store.execute(txn);
  publish_changes(before);
  return response;
}

etcd::Response EtcdBackend::execute_one(etcd::TxnOperation operation) {
  etcd::Response response = execute({{}, {std::move(operation)}, {}});
  return response.error == etcd::Error::none ? std::move(response.results.front()) : std::move(response);
}

// Automatic compaction depends only on the revision, so every server compacts at the same point of the log.
void EtcdBackend::publish_changes(etcd::Revision before) {
  if (keys().revision() == before) return;
  for (auto event = keys().history_from(before + 1); event != keys().history().end(); ++event)
    state_.digest.add(hash32(event->current.key)).add(hash32(event->current.value)).add(event->current.version);
  watchers_.on_revision(keys(), notifications());
  if (settings_.history > 0 && keys().revision() > settings_.history)
    state_.store.compact(keys().revision() - settings_.history);
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::Compact& compact) {
  return {.error = state_.store.compact(compact.revision)};
}

etcd::Response EtcdBackend::serve(const Requester& from, const etcd::Grant& grant) {
  const Duration ttl = std::max(grant.ttl, settings_.min_ttl);
  const etcd::LeaseId id = state_.store.grant(grant.lease, ttl, from.client.first);
  if (id == 0) return {.error = etcd::Error::lease_exists};
  state_.digest.add(id);
  extend(id, from.client.first, from.now + ttl);
  return {.leases = {id}, .ttl = ttl};
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::Revoke& request) {
  if (revoke(request.lease, Output::LeaseChange::Kind::released)) return {};
  return {.error = etcd::Error::lease_not_found};
}

bool EtcdBackend::revoke(etcd::LeaseId lease, Output::LeaseChange::Kind how) {
  const auto found = state_.store.leases().find(lease);
  if (found == state_.store.leases().end()) return false;
  end_lease(lease, found->second.owner, how);
  const etcd::Revision before = keys().revision();
  state_.store.revoke(lease);
  state_.digest.add(-lease);
  publish_changes(before);
  return true;
}

etcd::Response EtcdBackend::serve(const Requester& from, const etcd::KeepAlive& keep_alive) {
  if (!deadlines().contains(keep_alive.lease)) return {};
  const etcd::Store::Lease& lease = state_.store.leases().at(keep_alive.lease);
  extend(keep_alive.lease, lease.owner, from.now + lease.ttl);
  return {.ttl = lease.ttl};
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::DescribeLease& describe) const {
  const auto lease = state_.store.leases().find(describe.lease);
  if (lease == state_.store.leases().end()) return {};
  etcd::Response response{.ttl = lease->second.ttl};
  response.keys.reserve(lease->second.keys.size());
  for (const std::string& key : lease->second.keys) response.keys.push_back(*keys().find(key));
  return response;
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::ListLeases&) const {
  etcd::Response response;
  response.leases.reserve(state_.store.leases().size());
  for (const auto& [id, lease] : state_.store.leases()) response.leases.push_back(id);
  return response;
}

etcd::Response EtcdBackend::serve(const Requester& from, const etcd::Watch& watch) {
  if (watch.from > 0 && watch.from < keys().compacted())
    return {.error = etcd::Error::compacted, .compacted = keys().compacted()};
  watchers_.watch(from.client, watch, keys(), notifications());
  return {};
}

etcd::Response EtcdBackend::serve(const Requester& from, const etcd::Unwatch& unwatch) {
  watchers_.unwatch(from.client, unwatch.id);
  return {};
}

// A repeated campaign keeps its place in the queue. One that is not elected at once continues with AwaitElection.
etcd::Response EtcdBackend::serve(const Requester&, const etcd::Campaign& campaign) {
  const std::string key = candidate_key(campaign.election, campaign.lease);
  if (const etcd::KeyValue* existing = keys().find(key); existing == nullptr || existing->value != campaign.value) {
    etcd::Response written = execute_one(etcd::Put{key, campaign.value, campaign.lease});
    if (written.error != etcd::Error::none) return written;
  }
  const etcd::KeyValue& own = *keys().find(key);
  return {.keys = {own}, .succeeded = keys().last_created_before(campaign.election, own.create_revision) == nullptr};
}

etcd::Response EtcdBackend::serve(const Requester& from, const etcd::AwaitElection& campaign) {
  return {.succeeded = watchers_.await(from.client, campaign, keys())};
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::Proclaim& proclaim) {
  const std::string key = candidate_key(proclaim.election, proclaim.lease);
  const etcd::Response written =
      execute(if_created_at(key, proclaim.create_revision, etcd::Put{key, proclaim.value, proclaim.lease}));
  return {.error = written.error == etcd::Error::none && !written.succeeded ? etcd::Error::not_leader : written.error};
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::Resign& resign) {
  const std::string key = candidate_key(resign.election, resign.lease);
  return {.error = execute(if_created_at(key, resign.create_revision, etcd::Delete{{key}})).error};
}

etcd::Response EtcdBackend::serve(const Requester& from, const etcd::Abandon& abandon) {
  watchers_.abandon(from.client, abandon.create_revision);
  return serve(from, etcd::Resign{abandon.election, abandon.lease, abandon.create_revision});
}

etcd::Response EtcdBackend::serve(const Requester&, const etcd::GetLeader& get) const {
  const etcd::KeyValue* leader = keys().first_created(get.election);
  if (leader == nullptr) return {.error = etcd::Error::no_leader};
  return {.keys = {*leader}};
}

}  // namespace orrery::coordination
