// A server of a coordination service: etcd's or ZooKeeper's state machine on Raft.
//
// Deviations from the real systems:
// - ZooKeeper's own replication protocol, ZAB, is not modelled.
// - Clients connect to the leader, which serves all reads and watches. Real followers serve watches, and in ZooKeeper
//   also reads, which can be stale.
// - A retried write takes effect once. A real client must find out whether a write without a response took effect.
//
// A lease expires through the log. A renewal counts as a read, so a leader that was deposed cannot renew a lease.
#pragma once

#include <map>
#include <memory>

#include "parts/raft/raft.h"
#include "patterns/leader_election/config/config_publisher.h"
#include "patterns/leader_election/coordination/coordination_machine.h"

namespace orrery::coordination {

class Coordinator : public Raft {
 public:
  Coordinator(const ParameterValues& values, std::unique_ptr<Backend> backend);

  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId done) override;
  void on_reset(Context& ctx, NodeId peer) override;
  // The admin command publish-config.
  void on_configure(Context& ctx, std::span<const ConfigurationChange> command) override;

 private:
  // A client's request, in a log entry or waiting for the confirmation of a read.
  struct Command {
    ClientId client;
    Request request;
  };
  struct Expiry {
    std::int64_t lease = 0;
  };
  struct OpenConnection {
    std::int64_t number = 0;
    std::int64_t next_sequence = 0;
    std::int64_t awaited = 0;  // the request that has no response yet
  };

  Coordinator(const ParameterValues& values, Machine* machine);

  void on_request(Context& ctx, NodeId from, const Request& request);
  void on_read_confirmed(Context& ctx, const Operation& operation) override;
  void apply_internal(Context& ctx, const raft::Entry& entry) override;
  void on_leadership_ended(Context& ctx) override;
  bool is_awaited(const Command& command) const;
  void respond(Context& ctx, ClientId client, ResponseBody body);
  void disconnect(Context& ctx, ClientId client, std::int64_t connection);
  void propose_expiries(Context& ctx);
  void flush(Context& ctx);
  void notify(Context& ctx, Output::Notification& notification);

  const SystemGraph& groups_;
  Machine& machine_;
  Backend& backend_;
  std::map<ClientId, OpenConnection> connections_;  // of a leader
  // False while a restarted server replays its log, whose leases ended long ago.
  bool is_caught_up_ = false;
  std::unique_ptr<config::Publisher> publisher_;  // from the first admin command on
  TimerId expiry_timer_;
  Instant next_check_ = Instant::max();
};

}  // namespace orrery::coordination
