// A statistic of many samples: `mean`, `stddev`, `min`, `max`, or any percentile such as `p95`. Files and results store
// its name.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/core/quantile.h"
#include "base/core/value_text.h"

namespace orrery {

struct Statistic {
  enum class Kind : std::uint8_t { mean, stddev, min, max, percentile };
  Kind kind = Kind::mean;
  Quantile quantile = {0, 1};  // of a percentile: above 0 and below 1

  // The one spelling that results use: "p95" for p95.0, "p50" for median, "max" for p100.
  std::string name() const;
  // For prose: "median", "95th percentile", "standard deviation".
  std::string in_words() const;
  // The position among the sorted samples, from 0 for min to 1 for max. Nothing for mean and stddev.
  std::optional<double> share() const;
};

Read<Statistic> read_statistic(std::string_view text);
// For a name that was validated before.
Statistic statistic_named(std::string_view name);

// What menus, lists and completion offer.
inline constexpr std::string_view kCommonStatistics[] = {"mean", "stddev", "p50", "p90", "p95",
                                                         "p99",  "p99.9",  "min", "max"};
// For errors and help.
inline constexpr std::string_view kStatisticChoices =
    "mean, stddev, min, max or a percentile such as p50, p95 or p99.9";

}  // namespace orrery
