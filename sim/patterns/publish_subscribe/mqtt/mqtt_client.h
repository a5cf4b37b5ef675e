// A client of an MQTT broker, such as a device or a dashboard: it publishes, subscribes, or both, and connects anew by
// itself where its connection ends.
//
// With `announces` it says `online` on its topic when it connects, and leaves a will that says `offline`; both are
// retained, so that whoever subscribes later knows it too. On a graceful stop it says `offline` itself, waits until the
// broker has acknowledged all its messages, and disconnects.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/clients/pacer.h"
#include "parts/pubsub/mqtt/mqtt_connection.h"

namespace orrery {

class MqttClient : public Node, private pubsub::MqttConnection::Owner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  explicit MqttClient(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  bool audit(Context& ctx, Audit& audit) override;
  void on_reset(Context& ctx, NodeId peer) override { connection_.on_reset(ctx, peer); }
  void on_stop(Context& ctx) override;
  void on_load_changed(Context& ctx, double before) override {
    if (pacer_) pacer_->on_load_changed(ctx, before);
  }
  bool has_drained() const override { return connection_.is_closed(); }

 protected:
  // Of QoS 2 a message counts once for each packet id, until that is released.
  virtual bool is_new(pubsub::PacketId id) { return received_.insert(id).second; }

 private:
  void on_state(Context& ctx, const Word& state) override;
  void on_connected(Context& ctx) override;
  void on_session_lost() override { received_.clear(); }
  void on_delivery(Context& ctx, const pubsub::MqttPublish& publish) override;
  void on_released(pubsub::PacketId id) override { received_.erase(id); }
  void on_published(Context& ctx, std::uint64_t ticket, Outcome outcome) override;

  void publish_next(Context& ctx);
  void disconnect_if_drained(Context& ctx);
  pubsub::Publication announcement(bool is_online) const;

  const ParameterValues values_;
  const std::int32_t qos_;
  const bool announces_;
  std::string topic_;
  std::optional<Pacer> pacer_;  // unless it only subscribes or announces

  pubsub::MqttConnection connection_{*this};
  pubsub::ClientId client_ = 0;
  std::set<pubsub::PacketId> received_;  // of QoS 2, until they are released
  std::int64_t serial_ = 0;
};

}  // namespace orrery
