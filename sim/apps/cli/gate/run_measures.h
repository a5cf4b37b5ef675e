// `run --measure`: reads measures with the parser of `batch`, and prints their values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "apps/cli/run/run_plan.h"

namespace orrery::cli {

// Adds the measures of the plan's options to each of its scenarios. The error is the text to show.
tl::expected<void, std::string> add_measures(RunPlan& plan);

// A row for each measure and each of its windows, and a column for each variant.
class MeasureTable {
 public:
  explicit MeasureTable(const std::vector<Scenario>& scenarios);

  void add(std::size_t variant, const RunResult& result);
  // Empty without measures. Of several seeds, a cell has the mean and the range of the finite values.
  std::string text() const;

 private:
  struct Cell {
    std::uint64_t runs = 0, finite = 0, never = 0;
    double sum = 0, lowest = 0, highest = 0, left_out_sum = 0;

    void add(std::optional<double> value, double left_out);
    std::string text(MetricUnit unit) const;
  };
  struct Row {
    std::string label;
    MetricUnit unit;
    std::vector<Cell> cells;  // by variant
  };

  std::vector<std::string> variants_;
  std::vector<Row> rows_;
};

}  // namespace orrery::cli
