// Saves an MQTT broker's in-memory state as a whole, like Mosquitto's persistence: when the broker stops, and either at
// an interval or after a number of changes. Acknowledgements do not wait for a save.
//
// Deviation: the broker continues to serve while a save is synced.
#pragma once

#include <cstdint>
#include <map>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/pubsub/mqtt/mqtt_sessions.h"

namespace orrery::pubsub {

class MqttPersistence {
 public:
  using Nodes = std::map<ClientId, NodeId>;  // where each client connected last
  struct Database {
    MqttSessions sessions;
    Nodes nodes;
  };

  // `values` are those of an mqtt-broker.
  explicit MqttPersistence(const ParameterValues& values);

  // The latest save that is on disk, or nullptr.
  static const Database* load(Context& ctx);
  // `changes`: MqttSessions::changes() of the state that the broker starts with.
  void start(Context& ctx, std::int64_t changes);
  void save(Context& ctx, const MqttSessions& sessions, const Nodes& nodes);
  void save_if_changed(Context& ctx, const MqttSessions& sessions, const Nodes& nodes) {
    if (changes_max_ > 0 && sessions.changes() - saved_changes_ >= changes_max_) save(ctx, sessions, nodes);
  }
  void on_synced(Context& ctx);

  bool is_enabled() const { return is_enabled_; }
  bool is_autosave(TimerId timer) const { return timer == timer_; }
  bool is_saving() const { return is_syncing_; }

 private:
  void await_autosave(Context& ctx);
  void sync(Context& ctx);

  const bool is_enabled_;
  const std::int64_t changes_max_;  // 0: the number of changes triggers no save
  const Duration interval_;         // 0: time triggers no save
  std::int64_t saved_changes_ = 0;
  std::int64_t written_sessions_ = 0, syncing_sessions_ = 0;
  bool is_syncing_ = false;
  bool has_newer_save_ = false;  // than the one that is being synced
  TimerId timer_;
};

}  // namespace orrery::pubsub
