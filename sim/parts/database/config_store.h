// A server's client of the configuration store that holds the leader key, after Patroni 3.0.2 (dcs/etcd3.py). The store
// is an `etcd` group, or else an ExternalService. Patroni's keys `status` and `sync` are one record here.
#pragma once

#include "parts/coordination/coordination_client.h"
#include "parts/database/database_settings.h"

namespace orrery::database {

struct ClusterState {
  NodeId primary = kNoNode;                 // the latest holder of the leader key
  std::int64_t timeline = 1, position = 0;  // the rows in its log at the latest renewal
  std::vector<NodeId> synchronous = {};     // standbys that have every commit
  std::int64_t revision = 0;
  bool is_locked = true;  // the leader key has not expired
};

// A request replaces the previous one, which may still take effect, and is retried until it has a reply.
class ConfigStore final : coordination::ClientOwner {
 public:
  enum class Reply : std::uint8_t { none, read, written };

  ConfigStore(Context& ctx, const Settings& settings);

  // Reads the state. If nobody has changed it since the last reply, `update` replaces it and renews the leader key.
  void request(Context& ctx, std::optional<ClusterState> update = {});
  void cancel(Context& ctx);
  Reply take_reply() { return std::exchange(reply_, Reply::none); }
  const ClusterState& state() const { return state_; }
  std::optional<Instant> waits_since() const { return asked_; }
  Instant renewed() const { return renewed_; }  // when its latest successful update was sent

  bool on_message(Context& ctx, const Envelope& envelope) { return client_.on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer) { client_.on_reset(ctx, peer); }

 private:
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override;
  void finish(Context& ctx, bool is_written);

  const Settings& settings_;
  coordination::Client client_;
  ClusterState state_;
  std::optional<ClusterState> update_;
  std::optional<Instant> asked_;
  Instant renewed_ = Instant::start();
  Reply reply_ = Reply::none;
  TimerId timer_;
};

}  // namespace orrery::database
