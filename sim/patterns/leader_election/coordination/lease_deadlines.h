// When leases or sessions expire. Only the leader keeps deadlines: they are not replicated, and a renewal needs no log
// entry. The leader checks them periodically, so a lease lasts up to one period longer than its TTL.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "parts/protocol/ticks.h"

namespace orrery::coordination {

class LeaseDeadlines {
 public:
  explicit LeaseDeadlines(Duration period) : checks_(period) {}
  // While there are no deadlines.
  void draw_phase(RandomStream& random) { checks_ = Ticks(checks_.period(), random); }

  bool contains(std::int64_t lease) const { return by_lease_.contains(lease); }
  // Returns the time of the check that finds the lease expired.
  Instant set(std::int64_t lease, Instant deadline) {
    erase(lease);
    by_lease_.emplace(lease, deadline);
    by_time_.emplace(deadline, lease);
    return checks_.at_or_after(deadline);
  }
  void erase(std::int64_t lease) {
    if (const auto erased = by_lease_.extract(lease)) by_time_.erase({erased.mapped(), lease});
  }
  void clear() {
    by_lease_.clear();
    by_time_.clear();
  }

  // The next check that can find an expired lease; Instant::max() if there is no lease.
  Instant next_check() const {
    return by_time_.empty() ? Instant::max() : checks_.at_or_after(by_time_.begin()->first);
  }
  std::optional<std::int64_t> first_expired(Instant now) const {
    if (next_check() > now) return std::nullopt;
    return by_time_.begin()->second;
  }

 private:
  Ticks checks_;
  std::map<std::int64_t, Instant> by_lease_;
  std::set<std::pair<Instant, std::int64_t>> by_time_;
};

}  // namespace orrery::coordination
