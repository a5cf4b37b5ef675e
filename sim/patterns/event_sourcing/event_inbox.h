// The events that wait for one event handler. The inbox speaks the protocol of their source, and is told what became
// of each event.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/context.h"
#include "parts/data/journal.h"
#include "patterns/event_sourcing/event_messages.h"

namespace orrery::event_sourcing {

class EventInbox {
 public:
  using Verdict = EventAnswered::Verdict;
  struct Entry {
    StoredEvent event;
    std::int64_t number = 0;  // names it in Records: the same at each delivery, and rising within its key
    std::int64_t behind = 0;  // newer events at the source when it was delivered
  };

  virtual ~EventInbox() = default;

  // At the handler's deployment, and at each restart after that.
  virtual void start(Context& ctx) = 0;
  // For an elected handler. Positions are by partition, and empty where the source tracks the progress itself.
  virtual void skip_to(const std::vector<std::int64_t>& /*positions*/) {}  // before start()
  virtual std::vector<std::int64_t> finished_positions() const { return {}; }
  virtual void stop(Context&) {}  // it is not used afterwards

  // These return false if the message or timer is not this inbox's.
  virtual bool on_message(Context& ctx, const Envelope& envelope) = 0;
  virtual bool on_timer(Context& ctx, TimerId timer) = 0;
  virtual void on_reset(Context& ctx, NodeId peer) = 0;
  virtual void on_synced(Context&, SyncId) {}
  virtual void replay_parked(Context& ctx) = 0;

  // The event to process now, or nullptr. It stays valid until finish(), which precedes the next take().
  virtual const Entry* take(Context& ctx) = 0;
  virtual void finish(Context& ctx, Verdict verdict) = 0;
  // Reports its positions and the events that wait in it.
  virtual void audit(Context& ctx, Audit& audit) const = 0;
  // The events in memory, including the one that was taken and is not finished.
  virtual std::int64_t held() const = 0;
  // No progress would be lost if the process exited now.
  virtual bool has_drained() const = 0;
};

}  // namespace orrery::event_sourcing
