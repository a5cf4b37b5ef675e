// What machines that keep entities by key have in common: accounts, orders. A machine adds its rules: what an operation
// leads to (execute) and what an event changes (apply).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "parts/data/state_machine.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/fence.h"

namespace orrery {

// State: default-constructible, copyable, with `std::int64_t digest() const`.
template <class State>
class Entities : public StateMachine {
 public:
  Result read(const Operation& operation) const final { return refusal(operation).value_or(state_of(operation.key)); }
  Result decide(const Operation& operation, std::vector<StoredEvent>& events) const final {
    if (const auto refused = refusal(operation)) return *refused;
    if (is_read(operation.what)) return state_of(operation.key);
    if (operation.what == kBulkInsert) return {};
    if (operation.what != kRaise) return execute(operation, events);
    const Entity fence = entity(operation.key);
    events.push_back({kRaise, operation.key, fence.version + 1, std::max(fence.epoch, operation.value)});
    return {AnswerStatus::ok, events.back().value, events.back().version};
  }
  void evolve(const StoredEvent& event) final {
    Entity& entity = entities_[event.key];
    sum_ -= digest_of(event.key, entity);
    entity.version = event.version;
    entity.lineage = event.lineage;
    if (event.what == kRaise) entity.epoch = event.value;
    apply(entity.state, event);
    sum_ += digest_of(event.key, entity);
  }
  // An event holds an amount, whereas the response reports the entity's state.
  Result result_of(const StoredEvent& event) const final { return state_of(event.key); }
  Part part(const KeyTest& is_wanted = nullptr) const final {
    std::map<std::int64_t, Entity> wanted;
    for (const auto& [key, entity] : entities_)
      if (!is_wanted || is_wanted(key)) wanted.emplace_hint(wanted.end(), key, entity);
    const auto size = static_cast<Bytes>(wanted.size()) * kEntitySize;
    return {StoredValue::of(std::move(wanted)), size};
  }
  void join(const StoredValue& part) final {
    for (const auto& [key, entity] : *part.as<std::map<std::int64_t, Entity>>())
      sum_ += digest_of(key, entity) - digest_of(key, std::exchange(entities_[key], entity));
  }
  void drop(const KeyTest& is_gone = nullptr) final {
    std::erase_if(entities_, [&](const auto& entity) {
      if (is_gone && !is_gone(entity.first)) return false;
      sum_ -= digest_of(entity.first, entity.second);
      return true;
    });
  }
  Lineage lineage_of(std::int64_t key) const final { return entity(key).lineage; }
  void for_each_lineage(const LineageVisitor& visit) const final {
    for (const auto& [key, entity] : entities_) visit(key, entity.lineage);
  }
  std::int64_t running_digest() const final { return static_cast<std::int64_t>(sum_); }
  std::int64_t digest() const final {
    Digest digest;
    for (const auto& [key, entity] : entities_) digest.add(key).add(entity.version).add(entity.state.digest());
    return digest.value();
  }

 protected:
  struct Entity {
    State state;
    std::int64_t version = 0;
    Lineage lineage = 0;
    std::int64_t epoch = 0;  // of a fence
  };
  static constexpr Bytes kEntitySize = 32;

  virtual Result state_of(std::int64_t key) const = 0;
  // As decide(), of an operation that is no read.
  virtual Result execute(const Operation& operation, std::vector<StoredEvent>& events) const = 0;
  virtual void apply(State& state, const StoredEvent& event) = 0;
  // An entity that was never written is as a new one.
  Entity entity(std::int64_t key) const {
    const auto found = entities_.find(key);
    return found == entities_.end() ? Entity() : found->second;
  }

 private:
  std::optional<Result> refusal(const Operation& operation) const {
    return refusal_by_fence(operation, [this](std::int64_t key) { return entity(key).epoch; });
  }
  static std::uint64_t digest_of(std::int64_t key, const Entity& entity) {
    if (entity.version == 0) return 0;
    return static_cast<std::uint64_t>(Digest().add(key).add(entity.version).add(entity.state.digest()).value());
  }

  std::map<std::int64_t, Entity> entities_;
  std::uint64_t sum_ = 0;  // of the digests of all entities
};

}  // namespace orrery
