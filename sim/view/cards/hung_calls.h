// Which calls a hung or failed call depends on. Rates cannot tell: without a timeout such a call never fails, and other
// calls on its link can still succeed.
#pragma once

#include <compare>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/span.h"

namespace orrery::scene {

using NodePair = std::pair<NodeId, NodeId>;  // caller and target

// A call on the link `outer` depends on one on the link `inner`, which is itself or was made for it at any depth.
struct CallChain {
  NodePair outer, inner;
  bool is_opaque = false;  // the log does not say what the target of `inner` waits for (Span::Form::protocol)

  auto operator<=>(const CallChain&) const = default;
};

struct CallChains {
  std::set<CallChain> hung;    // `outer` has been open for long, and `inner` is open
  std::set<CallChain> failed;  // `outer` has failed, and `inner` has failed or is still open
};

class CallChainFinder {
 public:
  enum class State : std::uint8_t { open, hung, failed };

  // Takes calls and servings in any order. Those that have ended well are no part of a chain.
  void add(const Span& span, State state);
  CallChains chains() const;

 private:
  struct Entry {
    SpanId parent;
    NodePair ends;
    State state;
    Span::Need need;
    bool is_call, is_opaque;
  };

  const Entry* parent_of(const Entry& entry) const;

  std::vector<Entry> entries_;
  FlatTable<std::size_t> places_;  // in `entries_`, by the span's id
};

}  // namespace orrery::scene
