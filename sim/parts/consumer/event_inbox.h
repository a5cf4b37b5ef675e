// What the inboxes share that read an event store, or any source through an EventReader.
#pragma once

#include <cstdint>

#include "parts/consumer/inbox.h"

namespace orrery {

class EventInbox : public Inbox {
 protected:
  explicit EventInbox(const ParameterValues& values) : source_(event_source(values)->nodes.front()) {}

  NodeId source() const { return source_; }
  // These write the Records and the journal.
  void note_poison(Context& ctx, const StoredEvent& event) const;
  void note_verdict(Context& ctx, const StoredEvent& event, Verdict verdict, std::int64_t behind) const;

 private:
  const NodeId source_;
};

}  // namespace orrery
