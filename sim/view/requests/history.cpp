#include "view/requests/history.h"

#include <algorithm>
#include <map>

#include "base/core/check.h"
#include "parts/kit/store_operations.h"

namespace orrery::requests {
namespace {

bool is_add(const Access& access) { return access.invoked.name == client_history::kAdd.id(); }
bool is_delete(const Access& access) { return access.invoked.name == store_operations::kDelete.id(); }
bool is_put(const Access& access) { return access.invoked.name == client_history::kPut.id() || is_delete(access); }

// A user's program can return any number, so sums wrap around.
std::int64_t wrapped_sum(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}
std::int64_t wrapped_difference(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) - static_cast<std::uint64_t>(b));
}

// What the key must have held before the operation.
std::optional<std::int64_t> value_seen(const Access& access) {
  if (!access.is_ok() || is_put(access)) return std::nullopt;
  return is_add(access) ? wrapped_difference(access.result(), access.argument()) : access.result();
}

class OrderSearch {
 public:
  OrderSearch(History history, const Part& part) : history_(history), part_(part) {}

  std::optional<Part> find() { return extend(0) ? std::optional(order_) : std::nullopt; }

 private:
  bool is_left(std::size_t position) const { return std::ranges::count(order_, position) == 0; }

  bool extend(std::int64_t held) {
    if (std::ranges::none_of(part_, [&](std::size_t i) { return history_[i].is_ok() && is_left(i); })) return true;
    for (const std::size_t position : part_) {
      const Access& next = history_[position];
      if (!is_left(position) || next.has_failed() || (next.is_read() && !next.is_ok())) continue;
      if (std::ranges::any_of(part_, [&](std::size_t i) { return history_[i].precedes(next) && is_left(i); })) continue;
      if (const auto seen = value_seen(next); seen && !can_become(held, *seen, next)) continue;
      order_.push_back(position);
      if (extend(next.value().value_or(wrapped_sum(held, next.argument())))) return true;
      order_.pop_back();
    }
    return false;
  }

  // Whether omitted writes can change the value before `next`. In doubt they can.
  bool can_become(std::int64_t held, std::int64_t seen, const Access& next) const {
    if (held == seen) return true;
    std::vector<std::int64_t> bases{held};
    std::int64_t least = 0, most = 0;
    for (std::size_t i = 0; i < history_.size() && !next.precedes(history_[i]); ++i) {
      const Access& write = history_[i];
      const auto is_after_write = [&](std::size_t done) {
        return write.precedes(history_[done]) && history_[done].value();
      };
      if (write.is_read() || write.has_failed() || std::ranges::any_of(order_, is_after_write)) continue;
      if (write.value() && std::ranges::count(part_, i) > 0) continue;
      if (is_put(write)) bases.push_back(write.value().value_or(0));
      std::int64_t& bound = write.argument() < 0 ? least : most;
      if (is_add(write)) bound = wrapped_sum(bound, write.argument());
    }
    return std::ranges::any_of(bases, [&](std::int64_t base) {
      return least <= wrapped_difference(seen, base) && wrapped_difference(seen, base) <= most;
    });
  }

  History history_;
  const Part& part_;
  Part order_;
};

class AnomalySearch {
 public:
  AnomalySearch(History history, std::size_t culprit) : history_(history), culprit_(culprit) {
    constexpr std::size_t kOfEachKind = 10;
    std::map<std::pair<bool, bool>, std::size_t> counts;
    for (std::size_t i = history.size(); i-- > 0;) {
      const Access& one = history[i];
      if (history[culprit].precedes(one)) continue;
      if (is_put(one)) puts_.try_emplace(one.value().value_or(0), i);
      if (i != culprit && one.is_ok() && ++counts[{one.is_read(), one.precedes(history[culprit])}] <= kOfEachKind)
        candidates_.push_back(i);
    }
    // Of equally small parts, the clearest has a write, above all the client's own. Another read may be stale itself.
    std::ranges::stable_sort(candidates_, {}, [&](std::size_t i) {
      return std::pair(history[i].is_read(), history[i].invoked.node != history[culprit].invoked.node);
    });
  }

  Part find() {
    for (int others = 0; others <= 3; ++others) search(with(Part(), culprit_), 0, others);
    return best_;
  }

 private:
  Part with(Part part, std::size_t position) const {
    part.push_back(position);
    if (const auto seen = value_seen(history_[position]); seen && puts_.contains(*seen))
      part.push_back(puts_.at(*seen));
    std::ranges::sort(part);
    part.erase(std::unique(part.begin(), part.end()), part.end());
    return part;
  }

  void search(const Part& part, std::size_t first, int others) {
    if (!best_.empty() && part.size() >= best_.size()) return;
    if (others > 0) {
      for (std::size_t i = first; i < candidates_.size(); ++i) search(with(part, candidates_[i]), i + 1, others - 1);
      return;
    }
    Part rest = part;
    std::erase(rest, culprit_);
    if (!linearization(history_, part) && linearization(history_, rest)) best_ = part;
  }

  History history_;
  std::size_t culprit_;
  std::map<std::int64_t, std::size_t> puts_;  // the latest of each value
  Part candidates_, best_;
};

}  // namespace

bool Access::is_read() const { return is_query(invoked.name); }

std::optional<std::int64_t> Access::value() const {
  if (is_put(*this)) return is_delete(*this) ? 0 : argument();
  return is_ok() ? std::optional(result()) : std::nullopt;
}

bool is_of_register(History history) {
  return std::ranges::all_of(history, [](const Access& one) {
    return is_put(one) || is_add(one) || one.invoked.name == client_history::kGet.id();
  });
}

std::optional<Part> linearization(History history, const Part& part) { return OrderSearch(history, part).find(); }

Part smallest_anomaly(History history, std::size_t culprit) {
  ORRERY_CHECK(culprit < history.size(), "an operation of the history");
  if (!is_of_register(history) || !value_seen(history[culprit])) return {};
  return AnomalySearch(history, culprit).find();
}

}  // namespace orrery::requests
