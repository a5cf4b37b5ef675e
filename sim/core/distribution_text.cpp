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

#include "core/value_text.h"
#include "core/value_words.h"

namespace orrery {

namespace {

constexpr auto kExpected = "a distribution such as 5ms, uniform 1ms..3ms or exponential mean=5ms";

using Arguments = std::map<std::string_view, std::string_view>;

tl::unexpected<ValueError> argument_error(std::string_view key, const ValueError& error) {
  return tl::unexpected(ValueError{fmt::format("{}: {}", key, error.text)});
}

// Seconds of the duration that `key` gives.
Read<double> seconds(const Arguments& arguments, std::string_view key, bool above_zero) {
  const std::string_view text = arguments.at(key);
  const auto duration = read_duration(text);
  if (!duration) return argument_error(key, duration.error());
  if (above_zero && *duration <= Duration())
    return argument_error(key, {fmt::format("must be above 0, found {}", in_quotes(text))});
  if (*duration < Duration())
    return argument_error(key, {fmt::format("must not be negative, found {}", in_quotes(text))});
  return duration->seconds();
}

Read<double> number(const Arguments& arguments, std::string_view key, bool above_zero) {
  const std::string_view text = arguments.at(key);
  const auto value = read_number(text);
  if (!value) return argument_error(key, value.error());
  if (above_zero && *value <= 0.0)
    return argument_error(key, {fmt::format("must be above 0, found {}", in_quotes(text))});
  if (*value < 0.0) return argument_error(key, {fmt::format("must not be negative, found {}", in_quotes(text))});
  return *value;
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
  return seconds(arguments, "mean", true).map([](double mean) { return Distribution::exponential(mean); });
}
Read<Distribution> make_normal(const Arguments& arguments, const ValueFiles&) {
  const auto mean = seconds(arguments, "mean", false);
  if (!mean) return tl::unexpected(mean.error());
  return seconds(arguments, "deviation", false).map([&](double deviation) {
    return Distribution::normal(*mean, deviation);
  });
}
Read<Distribution> make_lognormal(const Arguments& arguments, const ValueFiles&) {
  const std::string_view middle = arguments.contains("p50") ? "p50" : "median";
  Arguments others = arguments;
  if (others.erase(middle) != 1 || others.size() != 1 || others.contains("median"))
    return tl::unexpected(ValueError{"expected lognormal with median= and either sigma= or one percentile such as p99="});
  const auto median = seconds(arguments, middle, true);
  if (!median) return tl::unexpected(median.error());
  const auto [key, text] = *others.begin();
  if (key == "sigma")
    return number(arguments, key, false).map([&](double sigma) { return Distribution::lognormal(*median, sigma); });
  const double p = percentile_of(key).value();
  if (p <= 0.5 || p >= 1.0) return argument_error(key, {"expected a percentile between p50 and p100, such as p99.9"});
  const auto value = seconds(arguments, key, true);
  if (!value) return tl::unexpected(value.error());
  if (*value < *median)
    return argument_error(key, {fmt::format("must not be below the median, found {}", in_quotes(text))});
  return Distribution::lognormal_through(*median, p, *value);
}
Read<Distribution> make_pareto(const Arguments& arguments, const ValueFiles&) {
  const auto scale = seconds(arguments, "scale", true);
  if (!scale) return tl::unexpected(scale.error());
  return number(arguments, "shape", true).map([&](double shape) { return Distribution::pareto(*scale, shape); });
}
Read<Distribution> make_empirical(const Arguments& arguments, const ValueFiles& files) {
  const auto given = [&](std::string_view key) { return arguments.contains(key) ? arguments.at(key) : ""; };
  return files.samples({arguments.at("file"), given("column"), given("unit")});
}

const std::array<ShapeText, 5>& shapes() {
  static const std::array<ShapeText, 5> table = {
      ShapeText{"exponential", {"mean"}, make_exponential}, ShapeText{"normal", {"mean", "deviation"}, make_normal},
      ShapeText{"lognormal", {}, make_lognormal, {"median", "sigma", kAnyPercentile}},
      ShapeText{"pareto", {"scale", "shape"}, make_pareto},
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

Read<Arguments> read_arguments(const ShapeText& shape, std::span<const std::string_view> pairs) {
  const std::string expected = fmt::format("{} with {}", shape.name, keys_text(shape));
  std::vector<std::string_view> known = shape.keys;
  known.insert(known.end(), shape.optional_keys.begin(), shape.optional_keys.end());
  Arguments arguments;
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

// "uniform 2ms..3ms" for "2ms..3ms"; empty where the text is no range.
std::string uniform_meant(std::string_view text) {
  return read_duration_range(text) ? fmt::format("did you mean 'uniform {}'?", text) : std::string();
}

Read<Distribution> read_uniform(std::string_view text, std::span<const std::string_view> rest) {
  if (rest.size() != 1) return tl::unexpected(unexpected("uniform with one range, as in uniform 1ms..3ms", text));
  const auto range = read_duration_range(rest[0]);
  if (!range) return tl::unexpected(range.error());
  if (range->low < Duration())
    return tl::unexpected(ValueError{fmt::format("must not be negative, found {}", in_quotes(rest[0]))});
  return Distribution::uniform(range->low.seconds(), range->high.seconds());
}

}  // namespace

Read<Distribution> read_distribution(std::string_view text, const ValueFiles& files) {
  const std::vector<std::string_view> parts = value_words(text);
  if (parts.empty()) return tl::unexpected(unexpected(kExpected, text, "it is empty"));
  const std::span<const std::string_view> rest = std::span(parts).subspan(1);
  if (parts[0] == "uniform") return read_uniform(text, rest);
  std::vector<std::string_view> names = {"uniform"};
  for (const ShapeText& shape : shapes()) {
    names.push_back(shape.name);
    if (shape.name != parts[0]) continue;
    const auto arguments = read_arguments(shape, rest);
    if (!arguments) return tl::unexpected(arguments.error());
    return shape.make(*arguments, files);
  }
  const char first = parts[0][0];
  if (first >= 'a' && first <= 'z') {
    ValueError error = unexpected(fmt::format("a duration or one of {}", fmt::join(names, ", ")), parts[0]);
    error.text += suggestion(parts[0], names);
    return tl::unexpected(std::move(error));
  }
  if (const std::string meant = uniform_meant(text); !meant.empty())
    return tl::unexpected(unexpected(kExpected, text, meant));
  const auto constant = read_duration(text);
  if (!constant) return tl::unexpected(constant.error());
  if (*constant < Duration())
    return tl::unexpected(ValueError{fmt::format("must not be negative, found {}", in_quotes(text))});
  return Distribution::constant(constant->seconds());
}

Read<Distribution> read_mixture(std::span<const MixturePart> parts, const ValueFiles& files) {
  constexpr double kSumTolerance = 1e-9;  // a weight has a rounded last digit; 100% in thirds is still an error
  std::vector<Distribution::Weighted> weighted;
  double sum = 0.0;
  for (const MixturePart& part : parts) {
    const auto weight = read_percent(part.weight);
    if (!weight) return argument_error("weight", weight.error());
    if (*weight == 0.0)
      return argument_error("weight", {fmt::format("must be above 0%, found {}", in_quotes(part.weight))});
    const auto of = read_distribution(part.of, files);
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
