// Which key makes up so much of a shard's load that no split of its ranges could halve it.
#pragma once

#include <cstdint>
#include <optional>

#include "base/core/flat_table.h"
#include "base/core/time.h"

namespace orrery::sharding {

class HotKey {
 public:
  struct Change {
    std::int64_t key = 0;
    std::int64_t percent = 0;  // of the requests of the last stretch; 0: it is hot no more
  };

  // A request for the key. Every second says, with the first request after it, whether one key had half of them.
  std::optional<Change> count(Instant now, std::int64_t key) {
    std::optional<Change> change;
    if (now - since_ >= kStretch) {
      const bool is_hot = all_ >= kLeast && 2 * most_ >= all_;
      if (is_hot && hot_ != latest_) {
        change = {latest_, 100 * most_ / all_};
        hot_ = latest_;
      } else if (!is_hot && hot_) {
        change = {*hot_, 0};
        hot_.reset();
      }
      since_ = now;
      all_ = most_ = 0;
      counts_ = {};
    }
    ++all_;
    const std::int64_t* known = counts_.find(static_cast<std::uint64_t>(key));
    const std::int64_t count = known == nullptr ? 1 : *known + 1;
    counts_.set(static_cast<std::uint64_t>(key), count);
    if (count > most_) {
      most_ = count;
      latest_ = key;
    }
    return change;
  }

 private:
  static constexpr Duration kStretch = Duration::seconds(1);
  static constexpr std::int64_t kLeast = 50;  // requests; fewer say nothing

  Instant since_;
  FlatTable<std::int64_t> counts_;  // by key
  std::int64_t all_ = 0, most_ = 0, latest_ = 0;
  std::optional<std::int64_t> hot_;
};

}  // namespace orrery::sharding
