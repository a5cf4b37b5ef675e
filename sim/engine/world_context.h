// The Context that the World hands to its nodes: one object, lent to whichever node's handler is running.
#pragma once

#include "base/core/external_service.h"
#include "engine/world_impl.h"

namespace orrery {

class WorldContext final : public ContextWithHolds, public ExternalService {
 public:
  explicit WorldContext(WorldImpl& world) : world_(world) {}

  // The handlers called from now on are this node's.
  WorldContext& lend_to(NodeId node) {
    self_ = node;
    slot_ = &world_.nodes_[index(node)];
    return *this;
  }

  NodeId self() const override { return self_; }
  std::span<const NodeId> group(std::string_view name) const override { return world_.group(name); }
  std::span<const NodeId> peers() const override { return *slot().peers; }
  std::string_view zone(NodeId node) const override;
  const EndpointList* endpoints(std::string_view name) const override;
  Instant clock() const override { return node_clock().local(world_.now()); }
  Instant wall_clock() const override;
  TimerId set_timer(Name what, Duration after) override;
  TimerId set_work_timer(Name what, Duration time) override {
    return slot().resources == nullptr ? set_timer(what, time) : slot().resources->set_work_timer(self_, what, time);
  }
  void reset_timer(TimerId& timer, Name what, Duration after) override;
  void cancel_timer(TimerId timer) override;
  RandomStream& random(Name purpose) override;
  Storage& storage() override;
  LogHolds& holds() override { return world_; }
  std::int64_t& feed_mark(NodeId node) override { return world_.feed_marks_[node]; }
  WorkId start(Work work, double amount) override;
  double service_slowness() const override;
  double outage() const override;
  int outage_status() const override;
  ConnectReply try_connect(NodeId peer) override;
  bool limits_connections(NodeId server) const override { return world_.connection_table_.has_limit(server); }
  ConnectionGrant hold_connections(NodeId server, std::int64_t pool, std::int64_t wanted) override;
  double load() const override;
  bool is_stopping() const override { return slot().extras != nullptr && slot().extras->is_stopping; }
  ResetCause reset_cause() const override { return world_.reset_cause_; }
  void reject_order(std::string_view reason) override {
    --world_.accepted_commands_;
    world_.report_command(self_, life_cycle::kCommandRejected, world_.extras(self_).command, reason);
  }
  void exit_with_error(Duration restart_after) override { world_.exit_with_error(self_, restart_after); }
  using Context::expose;
  void expose(const Field& field, std::int64_t value) override;
  void record(Name event, NodeId peer, std::int64_t a, std::int64_t b, std::int64_t c) override;
  void report_load(const LoadSample& sample) override {
    if (slot().resources != nullptr) return slot().resources->report_load(self_, sample);
    if (world_.log_.is_following_loads()) world_.report_load(self_, sample);
  }
  void hold_events(std::int64_t count) override {
    if (slot().resources != nullptr) slot().resources->hold_events(self_, count);
  }
  std::uint64_t seed() const override { return world_.seed(); }
  void set_call_log(CallLog* log) { call_log_ = log; }
  Journal* journal() const override { return world_.journal_; }
  std::int64_t invoke(Name operation, std::int64_t key, std::int64_t value) override;
  std::int64_t invoke_on(NodeId target, Name operation, std::int64_t key, std::int64_t value) override;
  void complete(std::int64_t number, Outcome outcome, std::int64_t value, std::int64_t version) override;
  Instant external_clock() const override { return world_.now(); }
  std::any* external_state() override;

 protected:
  PayloadPool& payloads() override { return world_.payloads_; }
  void send_payload(NodeId to, Payload payload, Bytes size, Transport transport) override;
  std::int64_t intern(Name value) override { return static_cast<std::int64_t>(world_.names_.intern(value)); }

 private:
  WorldImpl::NodeSlot& slot() const { return *slot_; }
  const NodeClock& node_clock() const { return slot_->extras == nullptr ? true_clock_ : slot_->extras->clock; }
  // Counts the contact. A node without Extras has no fault.
  const WorldImpl::Extras* meet(Contact contact) const {
    if (slot_->extras != nullptr) slot_->extras->meet(contact);
    return slot_->extras.get();
  }
  Instant deadline(Duration after) const;
  // Not inlined, so that the usual path of their callers needs no stack frame.
  [[gnu::noinline]] RandomStream& add_stream(Name purpose);
  [[gnu::noinline]] void change_field(const Field& field, std::int64_t value);

  WorldImpl& world_;
  NodeId self_ = kNoNode;
  WorldImpl::NodeSlot* slot_ = nullptr;  // of self_; the World's nodes stay where they are
  const NodeClock true_clock_;
  mutable std::vector<std::string_view> zones_;  // by HostIndex; filled on first use
  std::map<NodeId, std::any> external_states_;   // by the first node of the group
};

}  // namespace orrery
