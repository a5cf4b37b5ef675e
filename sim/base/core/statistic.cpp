#include "base/core/statistic.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/decimal.h"

namespace orrery {
namespace {

// Percentiles are rounded to nine decimals, which removes the error of a computed one such as p99.89999999999999.
constexpr int kPercentileDecimals = 9;
constexpr std::int64_t kOnePercent = 1'000'000'000, kHundredPercent = 100 * kOnePercent;

struct NamedStatistic {
  Statistic::Kind kind;
  std::string_view name, words;
};
constexpr NamedStatistic kNamedStatistics[] = {{Statistic::Kind::mean, "mean", "mean"},
                                               {Statistic::Kind::stddev, "stddev", "standard deviation"},
                                               {Statistic::Kind::min, "min", "minimum"},
                                               {Statistic::Kind::max, "max", "maximum"}};

// The names that NumPy, pandas, k6 and spreadsheets use.
constexpr std::pair<std::string_view, std::string_view> kForeignStatistics[] = {
    {"avg", "mean"},  {"average", "mean"},     {"med", "p50"},     {"std", "stddev"},
    {"sd", "stddev"}, {"deviation", "stddev"}, {"minimum", "min"}, {"maximum", "max"}};

const NamedStatistic& statistic_row(Statistic::Kind kind) {
  return *std::ranges::find(kNamedStatistics, kind, &NamedStatistic::kind);
}

std::optional<Statistic> parse_percentile(std::string_view text) {
  if (!text.starts_with('p') || ascii::leading_digits(text.substr(1)) == 0) return std::nullopt;
  const auto split = split_number(text.substr(1));
  if (!split || !split->rest.empty()) return std::nullopt;
  const auto parts = scale_rounded(split->number, kPercentileDecimals);
  if (!parts || *parts > kHundredPercent) return std::nullopt;
  if (*parts == 0) return Statistic{Statistic::Kind::min};
  if (*parts == kHundredPercent) return Statistic{Statistic::Kind::max};
  return Statistic{Statistic::Kind::percentile, {*parts, kHundredPercent}};
}

// Empty if no statistic is near. A hint keeps the digits, because p85 is no misspelling of p95.
std::string statistic_meant(std::string_view text) {
  for (const auto& [foreign, name] : kForeignStatistics)
    if (text == foreign) return std::string(name);
  const std::size_t first = text.find_first_of("0123456789");
  if (first == std::string_view::npos)
    return nearest_name(text, {std::begin(kCommonStatistics), std::end(kCommonStatistics)});
  std::string name = fmt::format("p{}", text.substr(first, text.find_last_of("0123456789") + 1 - first));
  if (name.starts_with("p99") && !parse_percentile(name)) name.insert(3, ".");
  return parse_percentile(name) && !name.starts_with("p0") ? name : "";
}

std::string_view ordinal_suffix(std::string_view number) {
  if (number.find('.') != std::string_view::npos || (number.size() == 2 && number[0] == '1')) return "th";
  switch (number.back()) {
    case '1': return "st";
    case '2': return "nd";
    case '3': return "rd";
    default: return "th";
  }
}

}  // namespace

std::string Statistic::name() const {
  if (kind != Kind::percentile) return std::string(statistic_row(kind).name);
  return fmt::format("p{}", static_cast<double>(100 * quantile.numerator) / static_cast<double>(quantile.denominator));
}

std::string Statistic::in_words() const {
  if (kind != Kind::percentile) return std::string(statistic_row(kind).words);
  const std::string number = name().substr(1);
  return number == "50" ? "median" : fmt::format("{}{} percentile", number, ordinal_suffix(number));
}

std::optional<double> Statistic::share() const {
  if (kind == Kind::min) return 0.0;
  if (kind == Kind::max) return 1.0;
  if (kind != Kind::percentile) return std::nullopt;
  return static_cast<double>(quantile.numerator) / static_cast<double>(quantile.denominator);
}

Read<Statistic> read_statistic(std::string_view text) {
  for (const NamedStatistic& named : kNamedStatistics)
    if (text == named.name) return Statistic{named.kind};
  if (const auto percentile = parse_percentile(text == "median" ? "p50" : text)) return *percentile;
  const std::string meant = statistic_meant(text);
  return tl::unexpected(
      unexpected(kStatisticChoices, text, meant.empty() ? "" : fmt::format("did you mean '{}'?", meant)));
}

Statistic statistic_named(std::string_view name) {
  const auto statistic = read_statistic(name);
  ORRERY_CHECK(statistic.has_value(), "a statistic that was validated");
  return *statistic;
}

}  // namespace orrery
