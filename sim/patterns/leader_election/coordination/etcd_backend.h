// etcd 3.4's key-value, lease, watch and election services on one server.
#pragma once

#include "parts/protocol/digest.h"
#include "patterns/leader_election/coordination/backend.h"
#include "patterns/leader_election/coordination/etcd_store.h"
#include "patterns/leader_election/coordination/etcd_watchers.h"

namespace orrery::coordination {

class EtcdBackend : public Backend {
 public:
  struct Settings {
    Duration min_ttl = Duration::seconds(2);
    Duration expiry_period = Duration::milliseconds(500);
    Duration failover_extension = {};  // that a new leader adds to each TTL
    std::int64_t history = 0;          // revisions that automatic compaction keeps; 0: all
  };
  explicit EtcdBackend(const Settings& settings) : Backend(settings.expiry_period), settings_(settings) {}

  bool is_read(const Request& request) const override;
  ResponseBody handle(ClientId client, const Request& request, Instant now) override;
  void expire(std::int64_t lease) override;
  void put_plain(std::int64_t key, std::int64_t value) override;
  void disconnect(ClientId client) override { watchers_.disconnect(client); }
  StateMachine::Part snapshot(Bytes bytes_per_key) const override;
  void restore(const StoredValue& snapshot) override { state_ = *snapshot.as<State>(); }
  std::int64_t digest() const override { return state_.digest.value(); }

 private:
  struct State {
    etcd::Store store;
    Digest digest;  // of all changes
  };
  struct Requester {
    ClientId client;
    Instant now;
  };

  void extend_all(Instant now) override;

  etcd::Response serve(const Requester&, const etcd::Put& put) { return execute_one(put); }
  etcd::Response serve(const Requester&, const etcd::Get& get) { return execute_one(get); }
  etcd::Response serve(const Requester&, const etcd::Delete& deletion) { return execute_one(deletion); }
  etcd::Response serve(const Requester&, const etcd::Txn& txn) { return execute(txn); }
  etcd::Response serve(const Requester&, const etcd::Compact& compact);
  etcd::Response serve(const Requester& from, const etcd::Grant& grant);
  etcd::Response serve(const Requester&, const etcd::Revoke& revoke);
  etcd::Response serve(const Requester& from, const etcd::KeepAlive& keep_alive);
  etcd::Response serve(const Requester&, const etcd::DescribeLease& describe) const;
  etcd::Response serve(const Requester&, const etcd::ListLeases&) const;
  etcd::Response serve(const Requester& from, const etcd::Watch& watch);
  etcd::Response serve(const Requester& from, const etcd::Unwatch& unwatch);
  etcd::Response serve(const Requester&, const etcd::Campaign& campaign);
  etcd::Response serve(const Requester& from, const etcd::AwaitElection& campaign);
  etcd::Response serve(const Requester&, const etcd::Proclaim& proclaim);
  etcd::Response serve(const Requester&, const etcd::Resign& resign);
  etcd::Response serve(const Requester& from, const etcd::Abandon& abandon);
  etcd::Response serve(const Requester&, const etcd::GetLeader& get) const;

  etcd::Response execute(const etcd::Txn& txn);
  etcd::Response execute_one(etcd::TxnOperation operation);
  bool revoke(etcd::LeaseId lease, Output::LeaseChange::Kind how);
  void publish_changes(etcd::Revision before);
  const etcd::KeySpace& keys() const { return state_.store.keys(); }

  Settings settings_;
  State state_;
  etcd::Watchers watchers_;
};

}  // namespace orrery::coordination
