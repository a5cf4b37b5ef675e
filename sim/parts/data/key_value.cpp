#include "parts/data/key_value.h"

#include <algorithm>

#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/fence.h"

namespace orrery {

Result KeyValueStore::read(const Operation& operation) const {
  if (const auto refused = refusal_by_fence(operation, [this](std::int64_t key) { return row_of(key).value; }))
    return *refused;
  const Row row = row_of(operation.key);
  Result result{AnswerStatus::ok, row.value, row.version};
  result.lineage = row.lineage;
  return result;
}

Result KeyValueStore::decide(const Operation& operation, std::vector<StoredEvent>& events) const {
  if (const auto refused = refusal_by_fence(operation, [this](std::int64_t key) { return row_of(key).value; }))
    return *refused;
  if (operation.what == kCreate) return create(operation, events);
  const Row row = row_of(operation.key);
  if (operation.what == kGet) return {AnswerStatus::ok, row.value, row.version};
  if (operation.what != kPut && operation.what != kAdd && operation.what != kRaise && operation.what != kDelete)
    return operation.what == kBulkInsert ? AnswerStatus::ok : AnswerStatus::failed;
  if (operation.expected != kAnyVersion && operation.expected != row.version)
    return {AnswerStatus::conflict, row.value, row.version};
  const auto before = static_cast<std::uint64_t>(operation.what == kAdd ? row.value : 0);
  auto value = static_cast<std::int64_t>(before + static_cast<std::uint64_t>(operation.value));
  if (operation.what == kDelete) value = 0;
  if (operation.what == kRaise) value = std::max(value, row.value);
  events.push_back({.what = operation.what, .key = operation.key, .version = row.version + 1, .value = value});
  return {AnswerStatus::ok, value, row.version + 1};
}

Result KeyValueStore::create(const Operation& operation, std::vector<StoredEvent>& events) const {
  const Row counter = row_of(kCounter);
  const std::int64_t drawn = counter.value + 1;
  events.push_back({.what = kPut, .key = kCounter, .version = counter.version + 1, .value = drawn});
  const Row row = row_of(drawn);
  if (row.version != 0) return {AnswerStatus::conflict, row.value, row.version};
  events.push_back({.what = kCreate, .key = drawn, .version = 1, .value = operation.value});
  return {AnswerStatus::ok, drawn, 1};
}

StateMachine::Part KeyValueStore::part(const KeyTest& is_wanted) const {
  std::vector<Row> rows;
  if (!is_wanted) {
    rows = rows_;
  } else {
    std::copy_if(rows_.begin(), rows_.end(), std::back_inserter(rows),
                 [&](const Row& row) { return is_wanted(row.key); });
  }
  const Bytes size = bytes_per_key_ * static_cast<Bytes>(rows.size());
  return {StoredValue::of(std::move(rows)), size};
}

void KeyValueStore::join(const StoredValue& part) {
  for (const Row& row : *part.as<std::vector<Row>>()) write(row);
}

void KeyValueStore::drop(const KeyTest& is_gone) {
  std::vector<Row> left;
  if (is_gone)
    std::copy_if(rows_.begin(), rows_.end(), std::back_inserter(left),
                 [&](const Row& row) { return !is_gone(row.key); });
  rows_.clear();
  places_ = {};
  digest_ = 0;
  for (const Row& row : left) write(row);
}

std::uint64_t KeyValueStore::digest_of(const Row& row) {
  return static_cast<std::uint64_t>(Digest().add(row.key).add(row.value).value());
}

KeyValueStore::Row KeyValueStore::row_of(std::int64_t key) const {
  const std::uint32_t* place = places_.find(static_cast<std::uint64_t>(key));
  return place == nullptr ? Row{key, 0, 0} : rows_[*place];
}

void KeyValueStore::write(const Row& row) {
  if (const std::uint32_t* place = places_.find(static_cast<std::uint64_t>(row.key))) {
    digest_ -= digest_of(rows_[*place]);
    rows_[*place] = row;
  } else {
    places_.set(static_cast<std::uint64_t>(row.key), static_cast<std::uint32_t>(rows_.size()));
    rows_.push_back(row);
  }
  digest_ += digest_of(row);
}

}  // namespace orrery
