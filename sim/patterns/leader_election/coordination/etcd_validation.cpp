#include "patterns/leader_election/coordination/etcd_validation.h"

#include <algorithm>
#include <set>

namespace orrery::etcd {

namespace {

constexpr std::size_t kMaxTxnOperations = 128;  // --max-txn-ops

Error check_fields(const Txn& txn, std::size_t allowed);

Error check_fields(const Put& put, std::size_t) {
  if (put.key.empty()) return Error::empty_key;
  if (put.keeps_value && !put.value.empty()) return Error::value_provided;
  return put.keeps_lease && put.lease != 0 ? Error::lease_provided : Error::none;
}

template <class WithRange>
Error check_fields(const WithRange& operation, std::size_t) {
  return operation.range.key.empty() ? Error::empty_key : Error::none;
}

Error check_fields(const Txn& txn, std::size_t allowed) {
  const std::size_t count = std::max({txn.conditions.size(), txn.on_success.size(), txn.on_failure.size()});
  if (count > allowed) return Error::too_many_operations;
  for (const Compare& condition : txn.conditions)
    if (condition.range.key.empty()) return Error::empty_key;
  for (const auto* branch : {&txn.on_success, &txn.on_failure}) {
    for (const TxnOperation& operation : *branch) {
      const Error error = std::visit([&](const auto& one) { return check_fields(one, allowed - count); }, operation);
      if (error != Error::none) return error;
    }
  }
  return Error::none;
}

// What a branch may write, whichever way its nested transactions go.
struct BranchWrites {
  std::set<std::string> puts;
  std::vector<KeyRange> deletes;
  bool has_duplicate = false;

  explicit BranchWrites(const std::vector<TxnOperation>& branch) {
    for (const TxnOperation& operation : branch)
      if (const auto* deletion = std::get_if<Delete>(&operation)) deletes.push_back(deletion->range);
    for (const TxnOperation& operation : branch)
      if (const auto* nested = std::get_if<Txn>(&operation)) add(*nested);
    for (const TxnOperation& operation : branch)
      if (const auto* put = std::get_if<Put>(&operation)) add(put->key);
  }

  void add(const std::string& key) {
    const auto covers = [&](const KeyRange& range) { return range.contains(key); };
    if (!puts.insert(key).second || std::ranges::any_of(deletes, covers)) has_duplicate = true;
  }

  // Only one of the two branches runs, so both may put the same key.
  void add(const Txn& nested) {
    BranchWrites either(nested.on_success);
    BranchWrites other(nested.on_failure);
    has_duplicate = has_duplicate || either.has_duplicate || other.has_duplicate;
    either.puts.merge(other.puts);
    for (const std::string& key : either.puts) add(key);
    deletes.insert(deletes.end(), either.deletes.begin(), either.deletes.end());
    deletes.insert(deletes.end(), other.deletes.begin(), other.deletes.end());
  }
};

}  // namespace

Error validate(const Txn& txn) {
  if (const Error error = check_fields(txn, kMaxTxnOperations); error != Error::none) return error;
  const bool has_duplicate = BranchWrites(txn.on_success).has_duplicate || BranchWrites(txn.on_failure).has_duplicate;
  return has_duplicate ? Error::duplicate_key : Error::none;
}

}  // namespace orrery::etcd
