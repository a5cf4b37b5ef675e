// How distributions and mixtures are read from text.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/core/value_words.h"
#include "base/text/ascii.h"

namespace orrery {

namespace {

// How the amounts of a SampleKind are written.
struct AmountText {
  std::string_view noun, example, range;
  Read<double> (*read)(std::string_view text);  // seconds or bytes
};

Read<double> read_in_seconds(std::string_view text) {
  return read_duration(text).map([](Duration duration) { return duration.seconds(); });
}
Read<double> read_in_bytes(std::string_view text) {
  return read_size(text).map([](Bytes size) { return static_cast<double>(size); });
}

AmountText amounts_of(SampleKind kind) {
  if (kind == SampleKind::size) return {"size", "5kB", "1kB..3kB", read_in_bytes};
  return {"duration", "5ms", "1ms..3ms", read_in_seconds};
}

struct Arguments : std::map<std::string_view, std::string_view> {
  SampleKind kind = SampleKind::duration;
};

tl::unexpected<ValueError> argument_error(std::string_view key, const ValueError& error) {
  return tl::unexpected(ValueError{fmt::format("{}: {}", key, error.text)});
}

Read<double> number(const Arguments& arguments, std::string_view key, bool above_zero,
                    Read<double> (*read)(std::string_view) = read_number) {
  const std::string_view text = arguments.at(key);
  const auto value = read(text);
  if (!value) return argument_error(key, value.error());
  if (above_zero && *value <= 0.0)
    return argument_error(key, {fmt::format("must be above 0, found {}", in_quotes(text))});
  if (*value < 0.0) return argument_error(key, {fmt::format("must not be negative, found {}", in_quotes(text))});
  return *value;
}

// The seconds or bytes that `key` gives.
Read<double> amount(const Arguments& arguments, std::string_view key, bool above_zero) {
  return number(arguments, key, above_zero, amounts_of(arguments.kind).read);
}

// Among the keys of a shape, this one stands for every percentile.
constexpr std::string_view kAnyPercentile = "p99";

// 0.999 for "p99.9"; nothing for a key of another form.
std::optional<double> percentile_of(std::string_view key) {
  if (!key.starts_with('p')) return std::nullopt;
  const auto percent = read_number(key.substr(1));
  return percent ? std::optional(*percent / 100.0) : std::nullopt;
}

// What a shape is written with. `make` finds every key in its arguments.
struct ShapeText {
  std::string_view name;
  std::vector<std::string_view> keys;
  Read<Distribution> (*make)(const Arguments& arguments, const ValueFiles& files);
  std::vector<std::string_view> optional_keys = {};
};

Read<Distribution> make_exponential(const Arguments& arguments, const ValueFiles&) {
  return amount(arguments, "mean", true).map([](double mean) { return Distribution::exponential(mean); });
}
Read<Distribution> make_normal(const Arguments& arguments, const ValueFiles&) {
  const auto mean = amount(arguments, "mean", false);
  if (!mean) return tl::unexpected(mean.error());
  return amount(arguments, "deviation", false).map([&](double deviation) {
    return Distribution::normal(*mean, deviation);
  });
}
Read<Distribution> make_lognormal(const Arguments& arguments, const ValueFiles&) {
  const std::string_view middle = arguments.contains("p50") ? "p50" : "median";
  Arguments others = arguments;
  if (others.erase(middle) != 1 || others.size() != 1 || others.contains("median"))
    return tl::unexpected(ValueError{"expected lognormal with median= and either sigma= or one percentile such as p99="});
  const auto median = amount(arguments, middle, true);
  if (!median) return tl::unexpected(median.error());
  const auto [key, text] = *others.begin();
  if (key == "sigma")
    return number(arguments, key, false).map([&](double sigma) { return Distribution::lognormal(*median, sigma); });
  const double p = percentile_of(key).value();
  if (p <= 0.5 || p >= 1.0) return argument_error(key, {"expected a percentile between p50 and p100, such as p99.9"});
  const auto value = amount(arguments, key, true);
  if (!value) return tl::unexpected(value.error());
  if (*value < *median)
    return argument_error(key, {fmt::format("must not be below the median, found {}", in_quotes(text))});
  return Distribution::lognormal_through(*median, p, *value);
}
Read<Distribution> make_pareto(const Arguments& arguments, const ValueFiles&) {
  const auto scale = amount(arguments, "scale", true);
  if (!scale) return tl::unexpected(scale.error());
  return number(arguments, "shape", true).map([&](double shape) { return Distribution::pareto(*scale, shape); });
}
// Outside this range, a Weibull mean overflows and a gamma quantile loses precision.
constexpr Parameter kShape{"shape", ParameterType::number, "", "0.01..1000000", ""};
// For a family whose mean is proportional to its scale.
template <Distribution (*family)(double scale, double shape)>
Read<Distribution> make_scaled(const Arguments& arguments, const ValueFiles&) {
  const bool has_mean = arguments.contains("mean");
  if (has_mean == arguments.contains("scale"))
    return tl::unexpected(ValueError{"expected shape= with exactly one of mean= and scale="});
  const auto given = read_parameter(kShape, arguments.at("shape"));
  if (!given) return argument_error("shape", given.error());
  const double shape = std::get<double>(*given);
  return amount(arguments, has_mean ? "mean" : "scale", true).map([&](double value) {
    return family(has_mean ? value / family(1.0, shape).mean() : value, shape);
  });
}
// No sample lies outside the given values: `min` defaults to the lowest of them, and `max` to the highest.
Read<Distribution> make_percentiles(const Arguments& arguments, const ValueFiles&) {
  if (arguments.size() < 2)
    return tl::unexpected(ValueError{"expected percentiles with at least two points, such as p50= and p99="});
  std::map<double, std::string_view> keys;
  for (const auto& [key, text] : arguments) {
    const double fraction = percentile_of(key).value_or(key == "min" ? 0.0 : 1.0);
    if (fraction < 0.0 || fraction > 1.0)
      return argument_error(key, {"expected a percentile from p0 to p100, such as p99.9"});
    if (const auto [first, is_new] = keys.emplace(fraction, key); !is_new)
      return argument_error(key, {fmt::format("it is the same percentile as {}; remove one", first->second)});
  }
  std::vector<Distribution::Point> points;
  std::string_view previous;
  for (const auto& [fraction, key] : keys) {
    const auto value = amount(arguments, key, false);
    if (!value) return tl::unexpected(value.error());
    if (!points.empty() && *value < points.back().value)
      return argument_error(key, {fmt::format("must not be below {}={}, found {}", previous, arguments.at(previous),
                                              in_quotes(arguments.at(key)))});
    if (points.empty() && fraction > 0.0) points.push_back({0.0, *value});
    points.push_back({fraction, *value});
    previous = key;
  }
  if (points.back().fraction < 1.0) points.push_back({1.0, points.back().value});
  return Distribution::percentiles(std::move(points));
}
Read<Distribution> make_empirical(const Arguments& arguments, const ValueFiles& files) {
  const auto given = [&](std::string_view key) { return arguments.contains(key) ? arguments.at(key) : ""; };
  return files.samples({arguments.at("file"), given("column"), given("unit"), arguments.kind});
}

const std::array<ShapeText, 8>& shapes() {
  static const std::array<ShapeText, 8> table = {
      ShapeText{"exponential", {"mean"}, make_exponential}, ShapeText{"normal", {"mean", "deviation"}, make_normal},
      ShapeText{"lognormal", {}, make_lognormal, {"median", "sigma", kAnyPercentile}},
      ShapeText{"pareto", {"scale", "shape"}, make_pareto},
      ShapeText{"weibull", {"shape"}, make_scaled<Distribution::weibull>, {"mean", "scale"}},
      ShapeText{"gamma", {"shape"}, make_scaled<Distribution::gamma>, {"mean", "scale"}},
      ShapeText{"percentiles", {}, make_percentiles, {"min", "p50", kAnyPercentile, "max"}},
      ShapeText{"empirical", {"file"}, make_empirical, {"column", "unit"}}};
  return table;
}

// "mean= deviation="
std::string keys_text(const ShapeText& shape) {
  std::string text;
  for (const std::string_view key : shape.keys) text += fmt::format("{}{}=", text.empty() ? "" : " ", key);
  for (const std::string_view key : shape.optional_keys) text += fmt::format("{}[{}=]", text.empty() ? "" : " ", key);
  return text;
}

Read<Arguments> read_arguments(const ShapeText& shape, std::span<const std::string_view> pairs, SampleKind kind) {
  const std::string expected = fmt::format("{} with {}", shape.name, keys_text(shape));
  std::vector<std::string_view> known = shape.keys;
  known.insert(known.end(), shape.optional_keys.begin(), shape.optional_keys.end());
  Arguments arguments;
  arguments.kind = kind;
  for (const std::string_view pair : pairs) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string_view::npos)
      return tl::unexpected(unexpected(expected, pair, "not of the form key=value"));
    const auto [key, value] = split_argument(pair);
    if (std::ranges::count(known, percentile_of(key) ? kAnyPercentile : key) == 0) {
      ValueError error = unexpected(expected, key);
      error.text += suggestion(key, known);
      return tl::unexpected(std::move(error));
    }
    if (!arguments.emplace(key, value).second)
      return tl::unexpected(unexpected(expected, pair, fmt::format("{} is given twice", key)));
  }
  for (const std::string_view key : shape.keys)
    if (!arguments.contains(key))
      return tl::unexpected(ValueError{fmt::format("expected {}, {}= is missing", expected, key)});
  return arguments;
}

Read<Distribution> read_uniform_sizes(std::string_view text) {
  constexpr std::string_view kRange = "a size range such as 1kB..3kB";
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos || text.substr(dots).starts_with("..."))
    return tl::unexpected(unexpected(kRange, text, "separate the two bounds with '..'"));
  const auto low = read_in_bytes(ascii::trimmed(text.substr(0, dots)));
  if (!low) return argument_error("lower bound", low.error());
  const auto high = read_in_bytes(ascii::trimmed(text.substr(dots + 2)));
  if (!high) return argument_error("upper bound", high.error());
  if (*low > *high) return tl::unexpected(unexpected(kRange, text, "the lower bound exceeds the upper bound"));
  // After rounding, each bound is as likely as any size between them.
  return Distribution::uniform(*low - 0.5, *high + 0.5);
}

Read<Distribution> read_uniform(std::string_view text, SampleKind kind) {
  if (kind == SampleKind::size) return read_uniform_sizes(text);
  const auto range = read_duration_range(text);
  if (!range) return tl::unexpected(range.error());
  if (range->low < Duration())
    return tl::unexpected(ValueError{fmt::format("must not be negative, found {}", in_quotes(text))});
  return Distribution::uniform(range->low.seconds(), range->high.seconds());
}

tl::unexpected<ValueError> no_distribution(const AmountText& amounts, std::string_view text, std::string_view why) {
  const std::string expected =
      fmt::format("a distribution such as {0}, uniform {1} or exponential mean={0}", amounts.example, amounts.range);
  return tl::unexpected(unexpected(expected, text, why));
}

}  // namespace

std::vector<std::string_view> distribution_names() {
  std::vector<std::string_view> names = {"uniform"};
  for (const ShapeText& shape : shapes()) names.push_back(shape.name);
  return names;
}

Read<Distribution> read_distribution(std::string_view text, const ValueFiles& files, SampleKind kind) {
  const AmountText amounts = amounts_of(kind);
  const std::vector<std::string_view> parts = value_words(text);
  if (parts.empty()) return no_distribution(amounts, text, "it is empty");
  const std::span<const std::string_view> rest = std::span(parts).subspan(1);
  if (parts[0] == "uniform") {
    if (rest.size() == 1) return read_uniform(rest[0], kind);
    return tl::unexpected(unexpected(fmt::format("uniform with one range, as in uniform {}", amounts.range), text));
  }
  for (const ShapeText& shape : shapes()) {
    if (shape.name != parts[0]) continue;
    const auto arguments = read_arguments(shape, rest, kind);
    if (!arguments) return tl::unexpected(arguments.error());
    return shape.make(*arguments, files);
  }
  const char first = parts[0][0];
  if (first >= 'a' && first <= 'z') {
    const std::vector<std::string_view> names = distribution_names();
    ValueError error = unexpected(fmt::format("a {} or one of {}", amounts.noun, fmt::join(names, ", ")), parts[0]);
    error.text += suggestion(parts[0], names);
    return tl::unexpected(std::move(error));
  }
  const auto constant = amounts.read(text);
  if (!constant && read_uniform(text, kind))
    return no_distribution(amounts, text, fmt::format("did you mean 'uniform {}'?", text));
  if (!constant) return tl::unexpected(constant.error());
  if (*constant < 0.0)
    return tl::unexpected(ValueError{fmt::format("must not be negative, found {}", in_quotes(text))});
  return Distribution::constant(*constant);
}

Read<Distribution> read_mixture(std::span<const MixturePart> parts, const ValueFiles& files, SampleKind kind) {
  constexpr double kSumTolerance = 1e-9;  // a weight has a rounded last digit; 100% in thirds is still an error
  std::vector<Distribution::Weighted> weighted;
  double sum = 0.0;
  for (const MixturePart& part : parts) {
    const auto weight = read_percent(part.weight);
    if (!weight) return argument_error("weight", weight.error());
    if (*weight == 0.0)
      return argument_error("weight", {fmt::format("must be above 0%, found {}", in_quotes(part.weight))});
    const auto of = read_distribution(part.of, files, kind);
    if (!of) return argument_error("of", of.error());
    weighted.push_back({*weight, *of});
    sum += *weight;
  }
  if (weighted.empty()) return tl::unexpected(ValueError{"expected a mixture of at least one part"});
  if (std::fabs(sum - 1.0) > kSumTolerance)
    return tl::unexpected(ValueError{fmt::format("expected weights that add up to 100%, found {:.6g}%", sum * 100.0)});
  return Distribution::mixture(std::move(weighted));
}

}  // namespace orrery
