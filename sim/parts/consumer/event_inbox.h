// An inbox that names an event by a number in its Records.
#pragma once

#include <cstdint>

#include "parts/consumer/inbox.h"

namespace orrery {

class EventInbox : public Inbox {
 protected:
  struct Entry {
    StoredEvent event;
    std::int64_t number = 0;  // the same at each delivery, and rising within its key
    std::int64_t behind = 0;  // newer events at the source when it was delivered
  };

  explicit EventInbox(const ParameterValues& values) : source_(event_source(values)->nodes.front()) {}

  NodeId source() const { return source_; }
  // These write the Records and the journal.
  void note_poison(Context& ctx, const Entry& entry) const;
  void note_verdict(Context& ctx, const Entry& entry, Verdict verdict) const;

 private:
  const NodeId source_;
};

}  // namespace orrery
