#include "study/experiment/report/encoding.h"

#include <algorithm>
#include <numeric>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/check.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/values.h"

namespace orrery::experiment {

namespace {

constexpr std::size_t kDashPatterns = 4;  // more are hard to tell apart
constexpr std::size_t kComfortableLines = 9, kComfortableFacets = 12;
constexpr std::size_t kMaxRampEntries = 14;

// At most `limit` positions below `count`, with the first and the last.
std::vector<std::size_t> evenly_spaced(std::size_t count, std::size_t limit) {
  std::vector<std::size_t> positions(std::min(count, limit));
  for (std::size_t i = 1; i < positions.size(); ++i) positions[i] = i * (count - 1) / (positions.size() - 1);
  return positions;
}

std::string value_name(const Dimension& factor, std::size_t value) {
  return (factor.name.empty() ? "" : factor.name + " ") + value_with_unit(factor, value);
}

class FactorEncoder {
 public:
  FactorEncoder(std::span<const Dimension> factors, std::vector<std::size_t> priority)
      : factors_(factors), faceted_(std::move(priority)) {
    for (const Dimension& factor : factors) orders_.push_back(display_order(factor));
    choose_colour();
    choose_dashes();
    has_ramp_ =
        size(colour_) > charts::kStrokeCount && (size(colour_) > charts::kStrokeCount * kDashPatterns ||
                                                 numeric_values(factors_[colour_].values, factors_[colour_].path));
  }

  Encoding encoding() const {
    Encoding result{{}, columns(), legend(), caption()};
    for (const std::size_t index : evenly_spaced(facet_count(), kMaxFacets)) result.facets.push_back(facet(index));
    return result;
  }

 private:
  std::size_t size(std::size_t factor) const { return factors_[factor].values.size(); }
  std::size_t facet_count() const {
    std::size_t count = 1;
    for (const std::size_t factor : faceted_) count *= size(factor);
    return count;
  }

  // Only colour can show a factor with very many values.
  void choose_colour() {
    const std::size_t largest = std::ranges::max(faceted_, {}, [&](std::size_t factor) { return size(factor); });
    colour_ = size(largest) > kComfortableFacets ? largest : faceted_.front();
    std::erase(faceted_, colour_);
  }

  // Dashes crowd a panel, so facets are preferred for many lines unless there would be too many of them.
  void choose_dashes() {
    if (size(colour_) > charts::kStrokeCount) return;
    const auto found = std::ranges::find_if(faceted_, [&](std::size_t factor) {
      return size(factor) <= kDashPatterns &&
             (size(colour_) * size(factor) <= kComfortableLines || facet_count() > kComfortableFacets);
    });
    if (found == faceted_.end()) return;
    dashes_ = *found;
    faceted_.erase(found);
  }

  // Both arguments are ranks in display order. Without a factor of their own, dashes support the colours.
  charts::Stroke stroke(std::size_t colour, std::size_t dashes) const {
    if (has_ramp_) return charts::stroke_of(colour, size(colour_));
    // The other charts of a single factor colour its levels in the given order.
    colour = orders_[colour_][colour];
    if (!dashes_) dashes = size(colour_) > charts::kStrokeCount ? colour / charts::kStrokeCount : colour;
    return {charts::stroke_of(colour).colour, charts::stroke_of(dashes).dash};
  }

  Facet facet(std::size_t index) const {
    Facet result;
    std::vector<std::size_t> values(factors_.size());
    std::size_t stride = facet_count();
    for (const std::size_t factor : faceted_) {
      stride /= size(factor);
      values[factor] = orders_[factor][index / stride % size(factor)];
      result.heading.push_back(value_name(factors_[factor], values[factor]));
    }
    for (std::size_t colour = 0; colour < size(colour_); ++colour)
      for (std::size_t dashes = 0; dashes < (dashes_ ? size(*dashes_) : 1); ++dashes) {
        values[colour_] = orders_[colour_][colour];
        if (dashes_) values[*dashes_] = orders_[*dashes_][dashes];
        std::size_t series = 0;
        for (std::size_t factor = 0; factor < values.size(); ++factor) series = series * size(factor) + values[factor];
        result.series.push_back({series, combination_name(factors_, series), stroke(colour, dashes)});
      }
    return result;
  }

  // Where it fits, each value of the last factor has its own column.
  std::size_t columns() const {
    if (faceted_.empty()) return 1;
    if (facet_count() == 4) return 2;
    const std::size_t last = size(faceted_.back());
    return last <= (faceted_.size() > 1 ? 5U : 3U) ? last : 3;
  }

  std::vector<LegendRow> legend() const {
    if (size(colour_) < 2) return {};
    const auto name = [&](std::size_t factor, std::size_t rank) {
      return factors_[factor].values[orders_[factor][rank]];
    };
    std::vector<LegendRow> rows{{factors_[colour_].name}};
    for (const std::size_t rank : evenly_spaced(size(colour_), has_ramp_ ? kMaxRampEntries : size(colour_)))
      rows.back().entries.push_back({name(colour_, rank), stroke(rank, 0)});
    if (!dashes_) return rows;
    const std::size_t dashed = *dashes_;
    rows.push_back({factors_[dashed].name});
    for (std::size_t rank = 0; rank < size(dashed); ++rank)
      rows.back().entries.push_back({name(dashed, rank), {{charts::Ink::text}, stroke(0, rank).dash}});
    return rows;
  }

  std::string caption() const {
    if (factors_.size() < 2) return {};
    std::string text = fmt::format(" Colour shows {}.", factors_[colour_].name);
    if (dashes_) text += fmt::format(" Dashes show {}.", factors_[*dashes_].name);
    if (!faceted_.empty()) text += " All panels have the same axes.";
    if (facet_count() > kMaxFacets)
      text += fmt::format(" Only {} of {} panels are drawn; the CSV files have all levels.", kMaxFacets, facet_count());
    return text;
  }

  std::span<const Dimension> factors_;
  std::vector<std::vector<std::size_t>> orders_;  // by factor
  std::vector<std::size_t> faceted_;
  std::size_t colour_ = 0;
  std::optional<std::size_t> dashes_;
  bool has_ramp_ = false;
};

}  // namespace

Encoding encode(std::span<const Dimension> factors, std::vector<std::size_t> priority) {
  ORRERY_CHECK(priority.size() == factors.size(), "a priority for each factor of a chart");
  if (!factors.empty()) return FactorEncoder(factors, std::move(priority)).encoding();
  Encoding single;
  single.facets.front().series.push_back({0, "", charts::stroke_of(0)});
  return single;
}

std::vector<std::size_t> combination_of(std::span<const Dimension> factors, std::size_t index) {
  std::vector<std::size_t> values(factors.size());
  for (std::size_t factor = factors.size(); factor-- > 0;) {
    values[factor] = index % factors[factor].values.size();
    index /= factors[factor].values.size();
  }
  return values;
}

std::string combination_name(std::span<const Dimension> factors, std::size_t index) {
  std::vector<std::string> names;
  for (const std::size_t value : combination_of(factors, index))
    names.push_back(value_name(factors[names.size()], value));
  return fmt::format("{}", fmt::join(names, ", "));
}

std::size_t combination_count(std::span<const Dimension> factors) {
  std::size_t count = 1;
  for (const Dimension& factor : factors) count *= factor.values.size();
  return count;
}

std::vector<std::size_t> display_order(const Dimension& factor) {
  std::vector<std::size_t> order(factor.values.size());
  std::iota(order.begin(), order.end(), 0);
  if (const auto numeric = numeric_values(factor.values, factor.path))
    std::ranges::stable_sort(order, {}, [&](std::size_t value) { return numeric->numbers[value]; });
  return order;
}

}  // namespace orrery::experiment
