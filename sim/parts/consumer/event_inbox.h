// What the inboxes share that read an event store, or any source through an EventReader.
#pragma once

#include <cstdint>

#include "parts/consumer/inbox.h"

namespace orrery {

class EventInbox : public Inbox {
 public:
  SideEffect side_effect(const Context& ctx, const StoredEvent& event) const override;

 protected:
  explicit EventInbox(const ParameterValues& values) : source_(event_source(values)->nodes.front()) {}

  NodeId source() const { return source_; }
  void note_poison(Context& ctx, const StoredEvent& event) const;
  static void expose_reading(Context& ctx, std::int64_t behind);

 private:
  const NodeId source_;
};

}  // namespace orrery
