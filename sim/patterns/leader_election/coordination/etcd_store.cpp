#include "patterns/leader_election/coordination/etcd_store.h"

#include <algorithm>
#include <compare>

#include "patterns/leader_election/coordination/etcd_validation.h"

namespace orrery::etcd {

namespace {

std::strong_ordering compare_by(Target target, const KeyValue& a, const KeyValue& b) {
  switch (target) {
    case Target::key: return a.key <=> b.key;
    case Target::version: return a.version <=> b.version;
    case Target::create: return a.create_revision <=> b.create_revision;
    case Target::mod: return a.mod_revision <=> b.mod_revision;
    case Target::value: return a.value <=> b.value;
    case Target::lease: break;
  }
  return a.lease <=> b.lease;
}

bool is_within(Revision revision, Revision min, Revision max) {
  return revision >= min && (max == 0 || revision <= max);
}

}  // namespace

// All conditions, also those of nested transactions, see the state before the first write.
Response Store::execute(const Txn& txn) {
  Response response{.error = validate(txn)};
  if (response.error == Error::none) {
    const Step steps = plan(txn);
    response.error = check_puts(steps);
    if (response.error == Error::none) response.error = check_gets(steps);
    if (response.error == Error::none) response = run(steps);
  }
  keys_.commit();
  return response;
}

Store::Step Store::plan(const Txn& txn) const {
  Step step{.succeeded = std::ranges::all_of(txn.conditions, [&](const Compare& one) { return holds(one); })};
  for (const TxnOperation& operation : step.succeeded ? txn.on_success : txn.on_failure) {
    const auto* nested = std::get_if<Txn>(&operation);
    step.nested.push_back(nested != nullptr ? plan(*nested) : Step{&operation});
  }
  return step;
}

bool Store::holds(const Compare& condition) const {
  const std::int64_t number = condition.number;
  const KeyValue operand{condition.value, condition.value, number, number, number, number};
  const auto holds_for = [&](const KeyValue* key) {
    const std::strong_ordering order = compare_by(condition.target, *key, operand);
    switch (condition.op) {
      case Compare::Operator::equal: return std::is_eq(order);
      case Compare::Operator::not_equal: return std::is_neq(order);
      case Compare::Operator::less: return std::is_lt(order);
      case Compare::Operator::greater: break;
    }
    return std::is_gt(order);
  };
  const std::vector<const KeyValue*> found = keys_.range(condition.range);
  const KeyValue missing;
  if (found.empty()) return condition.target != Target::value && holds_for(&missing);
  return std::ranges::all_of(found, holds_for);
}

Error Store::check_puts(const Step& step) const {
  for (const Step& nested : step.nested)
    if (const Error error = check_puts(nested); error != Error::none) return error;
  const auto* request = std::get_if<Put>(step.operation);
  if (request == nullptr) return Error::none;
  if (request->lease != 0 && !leases_.contains(request->lease)) return Error::lease_not_found;
  const bool needs_key = request->keeps_value || request->keeps_lease;
  return needs_key && keys_.find(request->key) == nullptr ? Error::key_not_found : Error::none;
}

Error Store::check_gets(const Step& step) const {
  for (const Step& nested : step.nested)
    if (const Error error = check_gets(nested); error != Error::none) return error;
  const auto* request = std::get_if<Get>(step.operation);
  return request == nullptr ? Error::none : keys_.check_readable(request->revision);
}

Response Store::run(const Step& step) {
  if (const auto* request = std::get_if<Get>(step.operation)) return get(*request);
  if (const auto* request = std::get_if<Put>(step.operation)) return put(*request);
  if (const auto* request = std::get_if<Delete>(step.operation)) return erase(*request);
  Response response{.succeeded = step.succeeded};
  response.results.reserve(step.nested.size());
  for (const Step& nested : step.nested) response.results.push_back(run(nested));
  return response;
}

Response Store::get(const Get& get) const {
  std::vector<const KeyValue*> found = keys_.range(get.range, get.revision);
  Response response{.count = std::ssize(found)};
  if (get.is_count_only) return response;
  std::erase_if(found, [&](const KeyValue* key) {
    return !is_within(key->mod_revision, get.min_mod, get.max_mod) ||
           !is_within(key->create_revision, get.min_create, get.max_create);
  });
  std::stable_sort(found.begin(), found.end(), [&](const KeyValue* a, const KeyValue* b) {
    const std::strong_ordering order = compare_by(get.sort, *a, *b);
    return get.is_descending ? std::is_gt(order) : std::is_lt(order);
  });
  response.has_more = get.limit > 0 && std::ssize(found) > get.limit;
  if (response.has_more) found.resize(static_cast<std::size_t>(get.limit));
  response.keys.reserve(found.size());
  for (const KeyValue* key : found) {
    response.keys.push_back(*key);
    if (get.is_keys_only) response.keys.back().value.clear();
  }
  return response;
}

Response Store::put(const Put& put) {
  Response response;
  std::string value = put.value;
  LeaseId lease = put.lease;
  if (const KeyValue* previous = keys_.find(put.key)) {
    if (put.wants_previous) response.keys.push_back(*previous);
    if (put.keeps_value) value = previous->value;
    if (put.keeps_lease) lease = previous->lease;
    detach(*previous);
  }
  if (lease != 0) leases_.at(lease).keys.insert(put.key);
  keys_.put(put.key, std::move(value), lease);
  return response;
}

Response Store::erase(const Delete& deletion) {
  Response response;
  for (const KeyValue* key : keys_.range(deletion.range)) {
    ++response.count;
    if (deletion.wants_previous) response.keys.push_back(*key);
    detach(*key);
    keys_.erase(key->key);
  }
  return response;
}

void Store::detach(const KeyValue& key) {
  if (key.lease != 0) leases_.at(key.lease).keys.erase(key.key);
}

LeaseId Store::grant(LeaseId id, Duration ttl, NodeId owner) {
  if (id == 0) id = last_lease_ + 1;
  if (!leases_.try_emplace(id, Lease{ttl, owner}).second) return 0;
  last_lease_ = std::max(last_lease_, id);
  return id;
}

void Store::revoke(LeaseId id) {
  for (const std::string& key : leases_.at(id).keys) keys_.erase(key);
  keys_.commit();
  leases_.erase(id);
}

}  // namespace orrery::etcd
