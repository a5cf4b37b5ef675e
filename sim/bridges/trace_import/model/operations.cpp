#include "bridges/trace_import/model/operations.h"

#include <algorithm>

namespace orrery::trace_import::model {

namespace {

std::uint64_t pair_key(std::uint64_t caller, std::uint64_t callee) { return caller << 32 | callee; }

}  // namespace

std::uint64_t operation_key(const RecordedCall& call) {
  return std::uint64_t{call.service} << 33 | std::uint64_t{call.operation} << 1 |
         (call.kind == PeerKind::topic ? 1 : 0);
}

Operations::Operations(const std::vector<const RecordedCall*>& roots, std::size_t most) {
  for (const RecordedCall* root : roots) {
    const std::size_t position = add(*root);
    operations_[position].is_entry = true;
  }
  std::vector<bool> is_seen(operations_.size());
  std::vector<std::size_t> order;
  for (const std::size_t position : keep_busiest(most)) rank_from(position, is_seen, order);
  std::ranges::reverse(order);
  for (std::size_t rank = 0; rank < order.size(); ++rank) operations_[order[rank]].rank = rank;
  find_cycles(order);
}

std::size_t Operations::add(const RecordedCall& call) {
  const std::size_t position = positions_.try_emplace(operation_key(call), operations_.size()).first->second;
  if (position == operations_.size()) operations_.push_back({call.service, call.operation, call.kind});
  ++operations_[position].requests;
  for (const RecordedCall& child : call.children) {
    const std::size_t callee = add(child);
    if (calls_[pair_key(position, callee)]++ == 0) operations_[position].callees.push_back(callee);
  }
  return position;
}

void Operations::add_survived_failures(const RecordedCall& call) {
  for (const RecordedCall& child : call.children) {
    add_survived_failures(child);
    if (call.status == Status::ok && child.status != Status::ok && positions_.contains(operation_key(call)) &&
        positions_.contains(operation_key(child)))
      ++survived_[pair_key(position_of(call), position_of(child))];
  }
}

bool Operations::has_survived(std::size_t caller, std::size_t callee) const {
  return survived_.contains(pair_key(caller, callee));
}

std::vector<std::size_t> Operations::keep_busiest(std::size_t most) {
  std::vector<std::size_t> kept;
  std::map<std::uint64_t, std::size_t> reachable;  // the busiest comes first
  const auto reach = [&](std::size_t position) {
    const Operation& operation = operations_[position];
    if (!operation.is_kept) reachable[~static_cast<std::uint64_t>(operation.requests) << 32 | position] = position;
  };
  for (std::size_t position = 0; position < operations_.size(); ++position)
    if (operations_[position].is_entry) reach(position);
  while (kept.size() < most && !reachable.empty()) {
    kept.push_back(reachable.begin()->second);
    reachable.erase(reachable.begin());
    operations_[kept.back()].is_kept = true;
    for (const std::size_t callee : operations_[kept.back()].callees) reach(callee);
  }
  return kept;
}

void Operations::rank_from(std::size_t position, std::vector<bool>& is_seen, std::vector<std::size_t>& finished) const {
  if (is_seen[position] || !operations_[position].is_kept) return;
  is_seen[position] = true;
  const std::vector<std::size_t>& callees = operations_[position].callees;
  for (auto callee = callees.rbegin(); callee != callees.rend(); ++callee) rank_from(*callee, is_seen, finished);
  finished.push_back(position);
}

// The second pass of Kosaraju's algorithm for strongly connected components.
void Operations::find_cycles(const std::vector<std::size_t>& by_rank) {
  std::vector<std::vector<std::size_t>> callers(operations_.size());
  for (const std::size_t caller : by_rank)
    for (const std::size_t callee : operations_[caller].callees) callers[callee].push_back(caller);
  std::vector<bool> is_seen(operations_.size());
  for (const std::size_t first : by_rank)
    for (std::vector<std::size_t> open = {first}; !open.empty();) {
      const std::size_t position = open.back();
      open.pop_back();
      if (is_seen[position]) continue;
      is_seen[position] = true;
      operations_[position].cycle = operations_[first].rank;
      open.insert(open.end(), callers[position].begin(), callers[position].end());
    }
}

}  // namespace orrery::trace_import::model
