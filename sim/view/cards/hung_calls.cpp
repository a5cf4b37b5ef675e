#include "view/cards/hung_calls.h"

namespace orrery::scene {

void CallChainFinder::add(const Span& span, State state) {
  places_.set(static_cast<std::uint64_t>(span.id), entries_.size());
  entries_.push_back({span.parent,
                      {span.node, span.peer},
                      state,
                      span.need,
                      span.role != Span::Role::serving,
                      span.form == Span::Form::protocol});
}

const CallChainFinder::Entry* CallChainFinder::parent_of(const Entry& entry) const {
  if (entry.parent == kNoSpan || entry.need == Span::Need::background) return nullptr;
  const std::size_t* place = places_.find(static_cast<std::uint64_t>(entry.parent));
  return place == nullptr ? nullptr : &entries_[*place];
}

// A parent has a lower id than its child, so each walk ends.
CallChains CallChainFinder::chains() const {
  CallChains chains;
  for (const Entry& inner : entries_) {
    if (!inner.is_call) continue;
    bool is_awaited = true;
    for (const Entry* outer = &inner; outer != nullptr; outer = parent_of(*outer)) {
      const bool has_failed = outer->state == State::failed;
      is_awaited = is_awaited && !has_failed;
      if (!outer->is_call) continue;
      const CallChain chain{outer->ends, inner.ends, inner.is_opaque};
      if (is_awaited && outer->state == State::hung) chains.hung.insert(chain);
      if (has_failed) chains.failed.insert(chain);
      if (has_failed && outer->need == Span::Need::optional) break;
    }
  }
  return chains;
}

}  // namespace orrery::scene
