// What etcd or ZooKeeper does with requests on one server, without a Context: the replicated data, and the watches and
// lease deadlines that only the leader has. Traces of the real systems replay against the two subclasses.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "parts/coordination/coordination_messages.h"
#include "parts/data/state_machine.h"
#include "patterns/leader_election/coordination/lease_deadlines.h"

namespace orrery::coordination {

using ClientId = std::pair<NodeId, Channel>;
using ResponseBody = decltype(Response::body);

// What requests and expiries cause besides their responses. It is sent before the response.
struct Output {
  struct Notification {
    template <class Body>
    Notification(ClientId to, Body content) : client(to), body(std::move(content)) {}
    ClientId client;
    std::variant<etcd::WatchEvents, etcd::Elected, zookeeper::WatchEvent> body;
  };
  struct LeaseChange {
    enum class Kind : std::uint8_t { extended, released, expired };
    Kind kind = Kind::extended;
    std::int64_t lease = 0;
    NodeId owner = kNoNode;
    Instant until = {};  // of an extension
  };
  std::vector<Notification> notifications;
  std::vector<LeaseChange> leases;
};

class Backend {
 public:
  explicit Backend(Duration expiry_period) : deadlines_(expiry_period) {}
  virtual ~Backend() = default;

  // A read changes no replicated data, so only the leader handles it. Every server handles a write, in log order.
  virtual bool is_read(const Request& request) const = 0;
  virtual ResponseBody handle(ClientId client, const Request& request, Instant now) = 0;
  // A write: ends the lease or session, if it still exists.
  virtual void expire(std::int64_t lease) = 0;
  // A write: sets the key or znode "kv/KEY", for callers that use the service as a plain key-value store.
  virtual void put_plain(std::int64_t key, std::int64_t value) = 0;
  // Drops the client's watches.
  virtual void disconnect(ClientId client) = 0;

  // The replicated data.
  virtual StateMachine::Part snapshot(Bytes bytes_per_key) const = 0;
  virtual void restore(const StoredValue& snapshot) = 0;
  virtual std::int64_t digest() const = 0;

  // Before start_leading, in a group of so many servers.
  virtual void draw_phases(RandomStream& random, std::size_t /*servers*/) { deadlines_.draw_phase(random); }
  // A new leader does not know when leases were last renewed, so each gets its full TTL again.
  void start_leading(Instant now) {
    is_leading_ = true;
    extend_all(now);
  }
  void stop_leading() {
    is_leading_ = false;
    deadlines_.clear();
  }
  bool is_leading() const { return is_leading_; }
  // The leader erases a deadline when it proposes the expiry. From then on, the lease cannot be renewed.
  LeaseDeadlines& deadlines() { return deadlines_; }

  Output take_output() { return std::exchange(output_, {}); }

 protected:
  virtual void extend_all(Instant now) = 0;

  void extend(std::int64_t lease, NodeId owner, Instant deadline) {
    if (is_leading_)
      output_.leases.push_back({Output::LeaseChange::Kind::extended, lease, owner, deadlines_.set(lease, deadline)});
  }
  void end_lease(std::int64_t lease, NodeId owner, Output::LeaseChange::Kind how) {
    deadlines_.erase(lease);
    output_.leases.push_back({how, lease, owner});
  }
  std::vector<Output::Notification>& notifications() { return output_.notifications; }

 private:
  LeaseDeadlines deadlines_;
  Output output_;
  bool is_leading_ = false;
};

}  // namespace orrery::coordination
