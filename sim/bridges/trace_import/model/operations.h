// The recorded operations, and an order in which callers come before their callees.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "bridges/trace_import/recording.h"

namespace orrery::trace_import::model {

struct Operation {
  TextId service = 0, name = 0;
  PeerKind kind = PeerKind::service;
  std::int64_t requests = 0;
  bool is_entry = false;
  bool is_kept = false;                   // the draft has room for it
  std::vector<std::size_t> callees = {};  // in the order of their first calls
  // Only a recursive call leads to an operation whose rank is not higher.
  std::size_t rank = 0;
  // The lowest rank among the operations that it reaches and that reach it.
  std::size_t cycle = 0;
};

// Identifies the operation that a call requests.
std::uint64_t operation_key(const RecordedCall& call);

class Operations {
 public:
  // Keeps the `most` busiest operations that the roots can reach through each other.
  Operations(const std::vector<const RecordedCall*>& roots, std::size_t most);

  // The call must be in one of the roots' trees.
  std::size_t position_of(const RecordedCall& call) const { return positions_.at(operation_key(call)); }
  const Operation& operator[](std::size_t position) const { return operations_[position]; }

  // Notes the failed calls of successful requests, also in the traces that the draft does not use otherwise.
  void add_survived_failures(const RecordedCall& call);
  bool has_survived(std::size_t caller, std::size_t callee) const;

 private:
  std::size_t add(const RecordedCall& call);
  std::vector<std::size_t> keep_busiest(std::size_t most);
  void rank_from(std::size_t position, std::vector<bool>& is_seen, std::vector<std::size_t>& finished) const;
  void find_cycles(const std::vector<std::size_t>& by_rank);

  std::vector<Operation> operations_;
  std::map<std::uint64_t, std::size_t> positions_;
  std::map<std::uint64_t, std::size_t> calls_;  // how often each operation calls each other one
  std::map<std::uint64_t, std::size_t> survived_;
};

}  // namespace orrery::trace_import::model
