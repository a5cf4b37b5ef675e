// Answers that are kept, by what was asked: served again while they are fresh, and where a call failed also later.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <set>
#include <utility>

#include "base/core/check.h"
#include "base/core/context.h"
#include "base/core/flat_table.h"
#include "parts/calls/policies/rows.h"

namespace orrery {

extern const PolicyRows cache_rows;     // cache.*
extern const PolicyRows fallback_rows;  // fallback.*

struct CacheSettings {
  Duration ttl = Duration::seconds(60);
  std::int64_t entries_max = 1000;
  bool starts_full = false;

  CacheSettings() = default;
  explicit CacheSettings(const ParameterValues& policies);  // has cache_rows
};

// What a call that failed is answered with.
struct FallbackSettings {
  enum class Answer : std::uint8_t {
    fixed,   // always the same
    cached,  // the last good answer to the same question, however old; where there is none the call fails
  };
  Answer answer = Answer::fixed;
  std::int64_t entries_max = 1000;  // answers that are remembered for it

  FallbackSettings() = default;
  explicit FallbackSettings(const ParameterValues& policies);  // has fallback_rows
};

// The entry that was used least recently makes room. Value: anything that can be made empty and
// copied.
template <class Value>
class AnswerCache {
 public:
  using Key = std::uint64_t;

  // An answer is fresh until `ttl` after it was put; at least one entry.
  AnswerCache(Duration ttl, std::int64_t entries_max) : ttl_(ttl), entries_max_(static_cast<std::size_t>(entries_max)) {
    ORRERY_CHECK(entries_max >= 1, "a cache of an entry at least");
  }
  AnswerCache(const AnswerCache& other)
      : ttl_(other.ttl_), entries_max_(other.entries_max_), initial_(other.initial_), entries_(other.entries_) {
    for (auto entry = entries_.begin(); entry != entries_.end(); ++entry) places_.set(entry->key, entry);
  }
  AnswerCache& operator=(AnswerCache&&) = default;

  // At the start of the run, fills the cache with the keys from 1 on, the lowest as the most recently used. Their ages
  // are uniform over the ttl, so that they do not expire together. Later it does nothing.
  void start_full(Context& ctx, Value value) {
    if (ctx.clock() != Instant::start()) return;
    initial_ = {entries_max_, {}, std::move(value), ctx.random(Name("cache-ages")).next()};
  }

  // Also where it is no longer fresh.
  struct Answer {
    Value value;
    Duration age;
    bool is_fresh;
  };
  // What is found counts as used.
  std::optional<Answer> find(Key key, Instant now) {
    if (take_initial(key))
      put(key, initial_.value,
          Instant::nanoseconds(-RandomStream(initial_.seed, key).between(1, ttl_.nanoseconds())));
    const Entry* entry = use(key);
    if (entry == nullptr) return {};
    const Duration age = now - entry->put_at;
    return Answer{entry->value, age, age < ttl_};
  }

  void put(Key key, Value value, Instant now) {
    take_initial(key);
    if (use(key) == nullptr) {
      if (std::cmp_equal(size(), entries_max_)) evict();
      places_.set(key, entries_.emplace(entries_.end()));
    }
    entries_.back() = {key, std::move(value), now};
  }

  void erase(Key key) {
    take_initial(key);
    if (const auto place = places_.take(key)) entries_.erase(*place);
  }

  std::int64_t size() const { return static_cast<std::int64_t>(entries_.size() + initial_.last - initial_.taken.size()); }

 private:
  struct Entry {
    Key key = 0;
    Value value{};
    Instant put_at;
  };
  // The initial entries take no memory until they are used: they are the keys up to `last` that are not `taken`.
  struct Initial {
    Key last = 0;
    std::set<Key> taken;
    Value value{};
    std::uint64_t seed = 0;
  };
  bool take_initial(Key key) { return key >= 1 && key <= initial_.last && initial_.taken.insert(key).second; }
  void evict() {
    while (initial_.last > 0)
      if (initial_.taken.erase(initial_.last--) == 0) return;
    erase(entries_.front().key);
  }
  // Moves the key's entry to the back, and returns it; nullptr if there is none.
  const Entry* use(Key key) {
    const auto* place = places_.find(key);
    if (place == nullptr) return nullptr;
    entries_.splice(entries_.end(), entries_, *place);
    return &entries_.back();
  }

  Duration ttl_;
  std::size_t entries_max_;
  Initial initial_;
  std::list<Entry> entries_;  // the least recently used first
  FlatTable<typename std::list<Entry>::iterator> places_;
};

}  // namespace orrery
