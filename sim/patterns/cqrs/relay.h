// A relay is the Consumer that publishes the changes of a source unchanged, so that the source need not know its
// consumers.
//
// Delivery is at least once: a crash causes duplicates, and a loss only where the log is gone. Changes of one key stay
// in order, unless several relays share the work by message.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "parts/consumer/consumer.h"

namespace orrery {

class Relay : public Consumer {
 public:
  static const Parameters& parameters();
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<Relay>(values); }
  // As in NodeKind.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit Relay(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;

 private:
  IdempotencyKey result_key(const StoredEvent& event) const override { return event.effect; }

  bool has_restarted_ = false;
};

}  // namespace orrery
