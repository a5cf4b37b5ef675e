// The life cycle of a node's process, and the admin commands that reach it.
//
//   not started --> running --shut_down--> stopping --drained, or out of time--> down --restart--> running
//                      +-------------------crash, kill, error---------------------^
#include <utility>

#include <algorithm>

#include "engine/world_context.h"
#include "engine/world_impl.h"

namespace orrery {

using life_cycle::End;

void WorldImpl::hold_back(NodeId node) {
  nodes_[index(node)].starts_late = true;
  network_.hold_back(node);
}

void WorldImpl::crash(NodeId node) {
  NodeSlot& slot = nodes_[index(node)];
  cancel_restart(node);
  if (!slot.up) return network_.silence(node);
  take_down(node, End::crash);
  if (!slot.alone_on_host) return;
  slot.host_turned_off = true;
  platform_->turn_off(slot.host);
  fabric_.interrupt();
}

void WorldImpl::kill(NodeId node) {
  cancel_restart(node);
  if (is_up(node)) take_down(node, End::kill);
}

void WorldImpl::shut_down(NodeId node, Duration grace) {
  NodeSlot& slot = nodes_[index(node)];
  cancel_restart(node);
  if (!slot.up) return;
  if (grace <= end() - now())
    schedule(now() + grace, [this, node, epoch = slot.epoch] {
      if (nodes_[index(node)].epoch == epoch) take_down(node, End::forced);
    });
  if (std::exchange(extras(node).is_signalled, true)) return;
  if (slot.paused > 0) return defer(node, {EventType::control, std::nullopt});
  begin_stop(node);
  exit_if_drained(node);
}

void WorldImpl::begin_stop(NodeId node) {
  extras(node).is_stopping = true;
  ++stopping_count_;
  const RecordId fault = std::exchange(cause_, emit_event(node, life_cycle::kStopping));
  extras(node).last_signal = cause_;
  nodes_[index(node)].node->on_stop(context_->lend_to(node));
  cause_ = fault;
}

void WorldImpl::exit_if_drained(NodeId node) {
  const NodeSlot& slot = nodes_[index(node)];
  if (slot.extras == nullptr || !slot.extras->is_stopping || slot.paused > 0) return;
  if (const std::optional<Duration> restart_after = slot.extras->restart_after) return supervise(node, *restart_after);
  if (!slot.extras->lagging.empty() || !slot.extras->hung.empty() || !slot.node->has_drained()) return;
  // The causes of a supervisor's restart lead to the signal, and not to the last request.
  const RecordId before = std::exchange(cause_, slot.extras->process != nullptr ? slot.extras->last_signal : cause_);
  take_down(node, End::stop);
  cause_ = before;
}

void WorldImpl::exit_with_error(NodeId node, Duration restart_after) {
  extras(node).restart_after = restart_after;
  if (!std::exchange(extras(node).is_stopping, true)) ++stopping_count_;
}

// A process that was told to stop is not restarted. One of a deployment follows its back-off instead.
void WorldImpl::supervise(NodeId node, Duration restart_after) {
  if (extras(node).is_signalled || supervised(node) != nullptr) cancel_restart(node);
  take_down(node, End::error);
  if (restart_after > end() - now()) return;
  schedule(now() + restart_after, [this, node, epoch = nodes_[index(node)].epoch, cause = cause_] {
    if (nodes_[index(node)].epoch != epoch || !extras(node).restart_after) return;
    cause_ = cause;
    const auto configuration = std::move(extras(node).configuration);
    restart(node, true);
    for (const auto& changes : configuration) configure(node, changes);
  });
}

void WorldImpl::condemn_unsynced(NodeId node) {
  const Extras* const extras = nodes_[index(node)].extras.get();
  if (extras != nullptr && extras->disk != nullptr) extras->disk->condemn_unsynced();
}

void WorldImpl::cancel_restart(NodeId node) {
  if (Extras* const extras = nodes_[index(node)].extras.get()) extras->restart_after.reset();
}

// Everything that the process held in memory is gone; what it had sent is still on its way. Only a crash loses the
// writes that are in the page cache.
void WorldImpl::take_down(NodeId node, End end) {
  NodeSlot& slot = nodes_[index(node)];
  slot.up = false;
  ++slot.epoch;
  slot.paused = 0;
  if (slot.resources != nullptr) slot.resources->on_end(node);
  timers_.cancel_all(slot.timers);
  Disk::CrashLoss loss{};
  std::vector<Deferred> deferred;
  if (Extras* const extras = slot.extras.get(); extras != nullptr) {
    extras->exposed.clear();
    extras->is_signalled = false;
    if (std::exchange(extras->is_stopping, false)) --stopping_count_;
    deferred.swap(extras->deferred);
    for (auto& [arrived, letter] : std::exchange(extras->lagging, {}))
      deferred.push_back({EventType::message, std::move(letter)});
    for (Extras::Hung& hung : std::exchange(extras->hung, {}))
      deferred.push_back({EventType::message, std::move(hung.request)});
    if (extras->disk != nullptr) loss = end == End::crash ? extras->disk->crash() : extras->disk->flush();
  }
  const RecordId ended = emit(RecordKind::crashed, node, Name(), kNoNode, static_cast<std::int64_t>(loss.kept),
                              static_cast<std::int64_t>(loss.lost), static_cast<std::int64_t>(end));
  report_load(node, {LoadSample::Kind::crashed});
  if (calls_) calls_->on_crash(*log_.latest());
  for (const Deferred& event : deferred)
    if (event.letter) drop(*event.letter, drop_reason::node_down);
  const RecordId before = std::exchange(cause_, ended);
  network_.on_end(node, end);
  connection_table_.on_end(node, end == End::crash);
  if (SupervisedProcess* const process = supervised(node)) {
    slot.extras->last_end = ended;
    process->on_down(node, end);
  }
  cause_ = before;
  for (const HeavyWork& work : work_) {
    if (work.node != node) continue;
    platform_->cancel(work.activity);
    fabric_.interrupt();
  }
  slot.node.reset();
}

void WorldImpl::restart(NodeId node, bool keep_disk) {
  NodeSlot& slot = nodes_[index(node)];
  if (slot.extras != nullptr && slot.extras->is_signalled) take_down(node, End::forced);
  if (slot.up) return;
  cancel_restart(node);
  if (slot.extras != nullptr) slot.extras->configuration.clear();
  if (slot.host_turned_off || !platform_->is_on(slot.host)) {
    platform_->turn_on(slot.host);
    fabric_.interrupt();
  }
  slot.host_turned_off = slot.down_with_host = false;
  if (!keep_disk && slot.extras != nullptr && slot.extras->disk != nullptr) slot.extras->disk->wipe();
  if (slot.extras != nullptr) slot.extras->is_disk_condemned = false;
  const RecordId fault = cause_;
  if (slot.started) cause_ = emit(RecordKind::restarted, node, Name(), kNoNode, keep_disk ? 1 : 0);
  if (const Duration cold = config_.nodes[index(node)].cold_for; cold > Duration())
    extras(node).cold_until = now() + cold;
  network_.on_start(node);
  start_node(node, slot.started);
  if (witness_ != nullptr) witness_->on_restarted(node);
  cause_ = fault;
  give_postponed(node);
}

void WorldImpl::pause(NodeId node) {
  NodeSlot& slot = nodes_[index(node)];
  if (!slot.up) return;
  if (slot.paused++ > 0) return;
  if (slot.extras != nullptr) slot.extras->is_suspended = drift(node) == -NodeClock::kBillion;
  const RecordId paused = emit(RecordKind::paused, node);
  if (supervised(node) != nullptr) slot.extras->last_pause = paused;
  if (slot.resources != nullptr) slot.resources->on_pause_changed();
}

void WorldImpl::resume(NodeId node) {
  NodeSlot& slot = nodes_[index(node)];
  if (slot.paused == 0) return;
  --slot.paused;
  if (slot.paused > 0) return;
  if (slot.resources != nullptr) slot.resources->on_pause_changed();
  std::vector<Deferred> deferred;
  if (slot.extras != nullptr) deferred.swap(slot.extras->deferred);
  // A suspended machine does not see in which order its connections were written to. This is the worst case: it
  // serves requests before it hears from its own group.
  if (slot.extras != nullptr && slot.extras->is_suspended) {
    const std::span<const NodeId> peers = context_->lend_to(node).peers();
    std::ranges::stable_partition(deferred, [&](const Deferred& event) {
      return std::ranges::count(peers, event.letter ? event.letter->from : event.peer) == 0;
    });
  }
  emit(RecordKind::resumed, node, Name(), kNoNode, static_cast<std::int64_t>(deferred.size()));
  const RecordId fault = cause_;
  for (Deferred& event : deferred) {
    cause_ = fault;
    replay(node, std::move(event));
  }
  cause_ = fault;
  give_postponed(node);
  exit_if_drained(node);
}

void WorldImpl::on_host_state(HostIndex host, bool on) {
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) {
    NodeSlot& slot = nodes_[i];
    if (slot.host != host) continue;
    if (supervised(NodeId{i}) != nullptr) {
      on_supervised_host_state(NodeId{i}, on);
    } else if (!on && slot.up) {
      take_down(NodeId{i}, End::crash);
      slot.down_with_host = true;
    } else if (!on) {
      if (slot.extras != nullptr && slot.extras->restart_after) slot.down_with_host = true;
      cancel_restart(NodeId{i});
      network_.silence(NodeId{i});
    } else if (slot.down_with_host) {
      restart(NodeId{i}, true);
    }
  }
}

bool WorldImpl::hears(NodeId node, Name command) {
  const NodeSlot& slot = nodes_[index(node)];
  if (!is_vacant(node)) ++accepted_commands_;  // until the node rejects it
  if (slot.up && slot.paused == 0) return true;
  if (is_vacant(node)) return false;
  report_command(node, life_cycle::kCommandPostponed, command,
                 slot.up        ? "it is paused"
                 : slot.started ? "it is down"
                                : "it has not started");
  return false;
}

void WorldImpl::report_command(NodeId node, const EventOf<>& event, Name command, std::string_view reason) {
  Description description;
  description.add("command", command.text());
  description.add("reason", reason);
  log_.describe_next(std::move(description));
  emit_event(node, event);
}

bool WorldImpl::order(NodeId node, const Order& order) {
  if (offer(node, order)) return true;
  extras(node).postponed.emplace_back(order, cause_);
  return false;
}

bool WorldImpl::offer(NodeId node, const Order& order) {
  if (!hears(node, order.what)) return false;
  const RecordId fault = std::exchange(cause_, emit(RecordKind::ordered, node, order.what, order.peer, order.value));
  extras(node).command = order.what;
  nodes_[index(node)].node->on_order(context_->lend_to(node), order);
  cause_ = fault;
  return true;
}

void WorldImpl::give_postponed(NodeId node) {
  if (nodes_[index(node)].extras == nullptr) return;
  const RecordId before = cause_;
  for (const auto& [order, fault] : std::exchange(extras(node).postponed, {})) {
    cause_ = fault;
    offer(node, order);
  }
  cause_ = before;
}

bool WorldImpl::configure(NodeId node, std::span<const ConfigurationChange> changes) {
  constexpr Name kConfigure{"configure"};
  const bool is_heard = hears(node, kConfigure);
  if (!is_heard && !extras(node).restart_after) return false;
  extras(node).configuration.emplace_back(changes.begin(), changes.end());
  if (!is_heard) return true;
  const RecordId fault = std::exchange(cause_, emit(RecordKind::ordered, node, kConfigure));
  extras(node).command = kConfigure;
  nodes_[index(node)].node->on_configure(context_->lend_to(node), changes);
  cause_ = fault;
  return true;
}

}  // namespace orrery
