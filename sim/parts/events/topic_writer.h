// The producer side of a broker. Each broker kind supplies an adapter for its own protocol (NodeKind::make_writer).
#pragma once

#include <string>

#include "base/core/context.h"
#include "parts/data/state_machine.h"
#include "parts/kit/system_graph.h"

namespace orrery {

struct WriterSettings {
  const GroupSpec* broker = nullptr;
  std::string topic = {};  // empty: the first topic
  // The publishing node's settings. Producer settings that it does not declare have their defaults.
  ParameterValues values = {};
};

class WriterOwner {
 public:
  // Once for each message; `ticket` is what it was published with. It must not publish before it returns.
  virtual void on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) = 0;

 protected:
  ~WriterOwner() = default;
};

class TopicWriter {
 public:
  virtual ~TopicWriter() = default;

  virtual void start(Context& ctx) = 0;  // at the node's start and restart
  virtual void publish(Context& ctx, const StoredEvent& message, std::uint64_t ticket) = 0;
  // These return false if the message or timer is not this writer's.
  virtual bool on_message(Context& ctx, const Envelope& envelope) = 0;
  virtual bool on_timer(Context& ctx, TimerId timer) = 0;
  virtual void on_reset(Context& ctx, NodeId peer) = 0;
};

}  // namespace orrery
