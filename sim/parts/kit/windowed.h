// The totals of a Measure. Each ignores what lies outside the measure's window. If that window slides, it also keeps
// the items inside the window, so that the measure reads each Record only once.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "base/core/ring.h"
#include "parts/kit/histogram.h"
#include "parts/kit/window.h"

namespace orrery {

// A `Summary` of the items in a window; it has add(Item). The window must outlive this.
template <class Summary, class Item = std::int64_t>
class Windowed {
 public:
  explicit Windowed(const Window& window) : window_(window) {}

  // In a sliding window, `time` must not decrease.
  void add(Instant time, const Item& item) {
    if (!window_.contains(time)) return;
    summary_.add(item);
    if (window_.is_sliding) keep(time, item);
  }
  const Summary& summary() const {
    if (std::exchange(summarised_from_, window_.begin) == window_.begin) return summary_;
    summary_ = Summary();
    for (std::size_t i = 0; i < items_.size(); ++i)
      if (items_[i].first >= window_.begin) summary_.add(items_[i].second);
    return summary_;
  }

 private:
  [[gnu::noinline]] void keep(Instant time, const Item& item) {
    while (!items_.empty() && items_.front().first < window_.begin) items_.pop_front();
    items_.push_back({time, item});
  }

  const Window& window_;
  Ring<std::pair<Instant, Item>> items_;
  mutable Summary summary_;
  mutable Instant summarised_from_ = window_.begin;
};

// The sum and the maximum of whole numbers; both are 0 if there is none.
class Count {
 public:
  explicit Count(const Window& window) : amounts_(window) {}

  void add(Instant time, std::int64_t amount = 1) { amounts_.add(time, amount); }
  double total() const { return static_cast<double>(static_cast<std::int64_t>(amounts_.summary().total)); }
  double maximum() const { return static_cast<double>(amounts_.summary().maximum); }

 private:
  struct Sum {
    void add(std::int64_t amount) {
      total += static_cast<std::uint64_t>(amount);
      maximum = std::max(maximum, amount);
    }
    std::uint64_t total = 0;  // unsigned, because the numbers in a damaged run file can add up to anything
    std::int64_t maximum = 0;
  };
  Windowed<Sum> amounts_;
};

class Samples : public Windowed<Histogram> {
 public:
  using Windowed::Windowed;

  double count() const { return static_cast<double>(summary().count()); }
  // A name of base/core/statistic.h; nothing if there is no sample.
  std::optional<double> statistic(std::string_view name) const;
  // The summary with further samples, which count only in this call.
  Histogram with(std::span<const std::int64_t> provisional) const;
};

// Periods of time, of which the parts inside the window count. They may overlap.
class Periods {
 public:
  explicit Periods(const Window& window) : window_(window) {}

  // `to` must not decrease.
  void add(Instant from, Instant to);
  Duration total() const { return lengths().total; }
  Duration longest() const { return lengths().longest; }

 private:
  struct Lengths {
    void add(Duration length) {
      total += length;
      longest = std::max(longest, length);
    }
    Duration total, longest;
  };
  Lengths lengths() const;

  const Window& window_;
  Ring<std::pair<Instant, Instant>> periods_;
  Instant first_begin_ = window_.begin;
  Lengths since_first_begin_;
};

}  // namespace orrery
