// The pairs of stores that a facade or a reconciler means to hold the same values, and since when.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "run/ledger/flows.h"

namespace orrery::ledger {

struct Mirror {
  std::uint32_t first = 0, second = 0;  // accounts
  Mirroring declared;
  Sequence from = 0, to = 0;  // the latest period in which they were to agree; empty if there was none
  std::map<NodeId, Mirroring::State> states = {};

  bool has(std::int64_t key) const { return declared.keys.has(key) && (!declared.end || key < *declared.end); }
  bool covers(Sequence change) const { return from <= change && change < to; }
  // Whether the store had dual writes, and has since been retired or rolled back.
  bool has_left(std::uint32_t account) const;
};

class Mirrors {
 public:
  // `first` and `second` are the accounts of the stores.
  void declare(NodeId node, std::uint32_t first, std::uint32_t second, const Mirroring& mirroring, Sequence now);

  const std::vector<Mirror>& all() const { return mirrors_; }
  // The accounts can be in either order. A facade overrules a reconciler. Returns nullptr if neither has the key.
  const Mirror* find(std::uint32_t one, std::uint32_t other, std::int64_t key) const;

 private:
  std::vector<Mirror> mirrors_;
};

}  // namespace orrery::ledger
