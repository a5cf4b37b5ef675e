// Configuration watching as an option of every kind that has call policies. The watcher wraps the node, and passes each
// version of the key to Node::on_configure, as the admin command `configure` does.
#pragma once

#include <memory>
#include <string>

#include "parts/coordination/coordination_client.h"
#include "parts/kit/node_kind.h"

namespace orrery::config {

// Adds the section `config` to the kind.
void add_config_watching(NodeKind& kind);

class Watcher : public Node, protected coordination::ClientOwner {
 public:
  Watcher(const ParameterValues& values, std::unique_ptr<Node> node);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override;
  void on_synced(Context& ctx, SyncId sync) override { node_->on_synced(ctx, sync); }
  void on_work_done(Context& ctx, WorkId work, bool is_done) override { node_->on_work_done(ctx, work, is_done); }
  void on_order(Context& ctx, const Order& order) override { node_->on_order(ctx, order); }
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    node_->on_configure(ctx, changes);
  }
  void on_load_changed(Context& ctx, double before) override { node_->on_load_changed(ctx, before); }
  bool has_drained() const override { return node_->has_drained(); }

 protected:
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override;
  void on_etcd_events(Context& ctx, const etcd::WatchEvents& batch) override;
  void on_watch_compacted(Context& ctx, etcd::WatchId) override { read(ctx); }
  void on_zookeeper_response(Context& ctx, std::uint64_t ticket, const zookeeper::Response& response) override;
  void on_zookeeper_event(Context& ctx, const zookeeper::WatchEvent&) override { read(ctx); }
  void on_session_expired(Context& ctx) override;

 private:
  void start_watching(Context& ctx);
  void connect(Context& ctx);
  void read(Context& ctx);
  void apply(Context& ctx, std::int64_t version, const std::string& document);

  const ParameterValues values_;
  const std::unique_ptr<Node> node_;
  const coordination::Api api_;
  coordination::Client client_;
  std::string key_;
  std::int64_t version_ = 0;
};

}  // namespace orrery::config
