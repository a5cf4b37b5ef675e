// ZooKeeper 3.8's sessions, znodes and one-shot watches on one server.
#pragma once

#include "parts/protocol/digest.h"
#include "patterns/leader_election/coordination/backend.h"
#include "patterns/leader_election/coordination/watch_index.h"
#include "patterns/leader_election/coordination/znode_tree.h"

namespace orrery::coordination {

class ZooKeeperBackend : public Backend {
 public:
  // Sessions expire at multiples of `tick_time`, and their timeouts are 2 to 20 ticks.
  explicit ZooKeeperBackend(Duration tick_time) : Backend(tick_time), tick_time_(tick_time) {}

  bool is_read(const Request& request) const override;
  ResponseBody handle(ClientId client, const Request& request, Instant now) override;
  void expire(std::int64_t lease) override;
  void put_plain(std::int64_t key, std::int64_t value) override;
  void disconnect(ClientId client) override;
  StateMachine::Part snapshot(Bytes bytes_per_key) const override;
  void restore(const StoredValue& snapshot) override { state_ = *snapshot.as<State>(); }
  std::int64_t digest() const override { return Digest(state_.digest).add(state_.tree.zxid()).value(); }
  void draw_phases(RandomStream& random, std::size_t servers) override;

 private:
  struct State {
    zookeeper::ZnodeTree tree;
    Digest digest;  // of all changes
  };
  struct Requester {
    ClientId client;
    zookeeper::SessionId session;
    Instant now;
  };

  void extend_all(Instant now) override;

  zookeeper::Response serve(const Requester& from, const zookeeper::OpenSession& open);
  zookeeper::Response serve(const Requester& from, const zookeeper::CloseSession&);
  zookeeper::Response serve(const Requester& from, const zookeeper::Ping&);
  zookeeper::Response serve(const Requester& from, const zookeeper::Create& create);
  zookeeper::Response serve(const Requester&, const zookeeper::Delete& deletion);
  zookeeper::Response serve(const Requester&, const zookeeper::SetData& set);
  zookeeper::Response serve(const Requester& from, const zookeeper::Exists& exists);
  zookeeper::Response serve(const Requester& from, const zookeeper::GetData& get);
  zookeeper::Response serve(const Requester& from, const zookeeper::GetChildren& list);
  zookeeper::Response serve(const Requester& from, const zookeeper::SetWatches& watches);

  void close(zookeeper::SessionId session, Output::LeaseChange::Kind how);
  void fire_watches();

  Duration tick_time_;
  // A client connects to a random server. A follower reports its sessions' renewals when the leader pings it.
  struct Followers {
    Ticks pings;
    std::uint64_t seed, servers;
    bool have(zookeeper::SessionId session) const {
      return RandomStream(seed, static_cast<std::uint64_t>(session)).below(servers) > 0;
    }
  };
  std::optional<Followers> followers_;
  State state_;
  zookeeper::ZnodeTree::Changes changes_;  // of the write at hand
  WatchIndex<std::string, ClientId> data_watches_;
  WatchIndex<std::string, ClientId> child_watches_;
  WatchIndex<zookeeper::SessionId, ClientId> connections_;
};

}  // namespace orrery::coordination
