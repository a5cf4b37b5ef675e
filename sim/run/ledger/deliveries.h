// The events that each reader is owed, and what it has done with them. It keeps the obligations of the book's entries
// and the state of its readers, and reports their backlogs as load samples.
#pragma once

#include <cstdint>

#include "base/core/packed_rows.h"
#include "engine/world.h"
#include "run/ledger/book.h"
#include "run/ledger/tracer.h"

namespace orrery::ledger {

// Tells the events of one operation apart.
inline std::int64_t event_id(const StoredEvent& event) { return Digest().add(event.effect).add(event.key).value(); }
inline bool gives_up(Handling handling) { return handling == Handling::set_aside || handling == Handling::discarded; }

class Deliveries {
 public:
  // All three outlive it.
  Deliveries(Book& book, Tracer& tracer, World& world) : book_(book), tracer_(tracer), world_(world) {}

  // Finds or adds the entry's obligation to the reader.
  Obligation& owe(Entry& entry, NodeId reader);
  // The same for an event that the reader can now get.
  Obligation& owe_event(Entry& entry, NodeId reader, std::int64_t id);
  void owe_published(Entry& entry, NodeId producer, const Readers& readers, std::int64_t id);
  // The entry leaves the book, so its unhandled events leave the backlogs.
  void cancel(const Entry& entry);

  // These four follow the Journal's functions of the same names.
  void subscribed(NodeId reader, std::int32_t partition);
  void subscription_saved(NodeId reader, bool is_saved);
  void rebuilds(NodeId view, bool is_done);
  // Returns the entry if this has settled one of its obligations, or else nullptr.
  Entry* handled(NodeId node, const StoredEvent& event, Handling handling);

  void begin_rereading(NodeId view, bool is_served);
  // A fault has begun or ended.
  void on_fault(Instant time) { last_fault_ = time; }

 private:
  // Whether the reader has now handled as many events of the operation as it is owed.
  bool completes(Entry& entry, NodeId reader, std::int64_t id) const;
  // Remembers the event, which is one of several of its operation.
  bool was_processed(NodeId reader, const StoredEvent& event);
  // `node`, an instance of the reader, has handled the last event of the obligation.
  void discharge(Entry& entry, Obligation& obligation, NodeId node, NodeId reader, Handling handling);
  void add_backlog(NodeId reader, std::int64_t events);

  Book& book_;
  Tracer& tracer_;
  World& world_;
  PackedMap<1> processed_;                 // only of readers whose entries cannot tell their events apart
  Instant last_fault_ = Instant::start();  // never after the present
};

}  // namespace orrery::ledger
