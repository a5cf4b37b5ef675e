// The call log: what each node did for each request, as spans (base/core/span.h). Nodes report to it through
// parts/calls/spans.h, and sinks read it. It makes no Record, so it changes no fingerprint.
//
// It keeps a tree of spans only until all of them have ended and the sinks have seen them.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/name.h"
#include "base/core/record.h"
#include "base/core/slab.h"
#include "base/core/span.h"
#include "base/core/trace_context.h"

namespace orrery {

class CallLog {
 public:
  // The arguments must outlive the log. It reads the time in nanoseconds and the event whose handler runs from them.
  CallLog(NameTable& names, const std::int64_t& now, const RecordId& handler)
      : names_(names), now_(now), handler_(handler) {}

  // What is known of a span when it begins. The fields are those of Span.
  struct Beginning {
    Span::Role role = Span::Role::attempt;
    NodeId node = kNoNode, peer = kNoNode;
    Name name = {};
    std::int32_t attempt = 1;
    SpanId call = kNoSpan;  // kNoSpan: it is the first of its call
    Span::Need need = Span::Need::required;
    Span::Form form = Span::Form::plain;
    NameId topic = kNoName;
  };
  // The parent may have ended long ago.
  TraceContext begin(const Beginning& beginning, TraceContext parent);
  // The span must be open. A reason replaces that of blame().
  void end(TraceContext span, Span::End end, Name reason = {});
  // Ends the open attempts of a parent that go to `peer`, or all with kNoNode. It also ends the waits of a protocol.
  void end_attempts(TraceContext parent, NodeId peer, Span::End end, Name reason = {});

  // nullptr unless the span is open.
  const Span* find_open(TraceContext span) const { return const_cast<CallLog*>(this)->open_entry(span); }
  static SpanId id_of(TraceContext span) { return SpanId{span.span >> kSlotBits}; }
  // The context of a span's parent, as a parent for Span::Role::processing.
  static TraceContext parent_of(const Span& span) {
    return {static_cast<std::uint64_t>(span.parent) << kSlotBits, span.request};
  }

  // These do nothing unless the span is open.
  void blame(TraceContext span, Name reason, std::int64_t detail = 0);
  void enqueue(TraceContext span, std::int64_t waiting);
  void start_work(TraceContext span);
  void end_work(TraceContext span);

  // For the engine. These take the Record `invoked`, and the one that ends the operation.
  void begin_request(const Record& invoked);
  void end_request(const Record& ended);
  TraceContext request(std::int64_t operation) const;
  void on_crash(const Record& crashed);
  void finish(RecordId last);

  // The spans that have ended before the present instant and are not yet released, in the order of their ends. After
  // finish(), all of them.
  std::span<const SpanNode* const> ended() const;
  // The sinks have seen the first `count` of ended().
  void release(std::size_t count);

 private:
  static constexpr int kSlotBits = 28;  // a handle has the id above the slot
  struct Entry : SpanNode {
    Entry* root = nullptr;
    std::uint32_t slot = 0;
    std::int32_t open = 0, unreleased = 0;  // of a root: the spans of its tree
    bool is_open = false;
  };

  Instant now() const { return Instant::nanoseconds(now_); }
  // Each group has its own copy of an operation's name, which the table would compare each time.
  NameId intern(Name name) {
    NameId& recent = interned_[static_cast<std::size_t>(name.id()) % interned_.size()];
    return recent == name.id() ? recent : recent = names_.intern(name);
  }
  Entry* open_entry(TraceContext span) {
    Entry* const entry = entry_of(span);
    return entry != nullptr && entry->is_open ? entry : nullptr;
  }
  // nullptr if its tree was released.
  Entry* entry_of(TraceContext span) {
    if (span.span == 0) return nullptr;
    Entry& entry = entries_[static_cast<std::uint32_t>(span.span & ((std::uint64_t{1} << kSlotBits) - 1))];
    return entry.id == id_of(span) ? &entry : nullptr;
  }
  Entry& add(const Beginning& beginning, NameId name, TraceContext parent);
  static TraceContext context_of(const Entry& entry) {
    return {static_cast<std::uint64_t>(entry.id) << kSlotBits | entry.slot, entry.request};
  }
  void close(Entry& entry, Span::End end, RecordId by);
  void close_all(NodeId node, Span::End end, RecordId by);
  void release_tree(const SpanNode& top);

  NameTable& names_;
  const std::int64_t& now_;
  const RecordId& handler_;
  std::array<NameId, 64> interned_{};
  Slab<Entry> entries_;
  FlatTable<TraceContext> requests_;  // the open ones, by number
  std::vector<const SpanNode*> ended_;
  std::uint64_t count_ = 0;
  bool is_finished_ = false;
};

}  // namespace orrery
