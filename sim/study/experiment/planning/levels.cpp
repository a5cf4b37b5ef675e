#include "study/experiment/planning/levels.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "scenario/diagnostics.h"
#include "study/experiment/planning/factor_label.h"

namespace orrery::experiment {

namespace {

// The shortest end of a path that no other path has: "count", or "a.timeout" beside "b.timeout".
std::string short_name(const std::string& path, const std::vector<std::string>& paths) {
  const std::vector<std::string_view> keys = split_unquoted(path, ".");
  for (std::size_t first = keys.size() - 1; first > 0; --first) {
    const std::string_view end(keys[first].data() - 1, path.data() + path.size());
    if (std::ranges::none_of(paths, [&](const std::string& other) { return other != path && other.ends_with(end); }))
      return std::string(end.substr(1));
  }
  return path;
}

// The values of the first path, or of all paths if those alone do not tell the rows apart.
tl::expected<std::vector<std::string>, std::string> row_names(const Factor& factor) {
  std::set<std::vector<std::string>> rows;
  std::set<std::string> firsts;
  for (const std::vector<std::string>& row : factor.rows) {
    if (!rows.insert(row).second)
      return tl::unexpected(fmt::format("{} has the value {} twice", factor.paths.front(), in_quotes(row.front())));
    firsts.insert(row.front());
  }
  std::vector<std::string> names;
  names.reserve(factor.rows.size());
  for (const std::vector<std::string>& row : factor.rows)
    names.push_back(firsts.size() == rows.size() ? row.front() : fmt::format("{}", fmt::join(row, " / ")));
  return names;
}

// A lower bound that needs no scenario to be loaded.
std::uint64_t varied_nodes(const std::vector<Factor>& factors, std::uint64_t levels) {
  std::uint64_t nodes = 0;
  for (const Factor& factor : factors)
    for (std::size_t i = 0; i < factor.paths.size(); ++i) {
      const std::string& path = factor.paths[i];
      if (!path.starts_with("system.") || !path.ends_with(".count") || std::ranges::count(path, '.') != 2) continue;
      for (const std::vector<std::string>& row : factor.rows)
        if (const auto count = read_integer(row[i]); count && *count > 0 && *count <= std::int64_t{kMaxLevelNodes})
          nodes += static_cast<std::uint64_t>(*count) * (levels / factor.rows.size());
    }
  return nodes;
}

// `part` is "5", "count 5", "count=5" or "system.server.count=5".
std::optional<std::size_t> find_value(const Dimension& factor, std::string_view part) {
  const auto position = [&](std::string_view text) -> std::optional<std::size_t> {
    auto found = std::ranges::find(factor.values, text);
    if (found == factor.values.end())
      found = std::ranges::find_if(factor.values,
                                   [&](const std::string& one) { return is_same_setting(one, text, factor.path); });
    if (found == factor.values.end()) return std::nullopt;
    return static_cast<std::size_t>(found - factor.values.begin());
  };
  for (const std::string& prefix : {factor.path + "=", factor.name + "=", factor.name + " "})
    if (const auto found = part.starts_with(prefix) ? position(part.substr(prefix.size())) : std::nullopt) return found;
  return position(part);
}

tl::expected<void, std::string> add_dimensions(Experiment& experiment, const std::vector<Factor>& factors) {
  for (const Factor& factor : factors)
    experiment.paths.insert(experiment.paths.end(), factor.paths.begin(), factor.paths.end());
  for (const Factor& factor : factors) {
    auto names = row_names(factor);
    if (!names) return tl::unexpected(names.error());
    const std::string& path = factor.paths.front();
    const bool is_named = !factor.name.empty();
    Dimension added{path, is_named ? factor.name : short_name(path, experiment.paths), *std::move(names), is_named,
                    factor.unit};
    const auto refuse = [&](const std::string& why) {
      return tl::unexpected(fmt::format("{} as {}: {}", path, added.name, why));
    };
    if (!added.unit.empty() && !axis_values(added))
      return refuse(fmt::format("the value {} cannot be expressed in the unit {}", in_quotes(added.values.back()),
                                in_quotes(added.unit)));
    for (const Dimension& other : experiment.factors)
      if (other.name == added.name && (is_named || other.is_named))
        return refuse(other.path + " has the same name; choose another");
    experiment.factors.push_back(std::move(added));
  }
  return {};
}

void add_level(Experiment& experiment, const std::vector<Factor>& factors, const tuning::Point& point) {
  Level& level = experiment.levels.emplace_back();
  if (factors.empty()) level.name = kDefaultLevel;
  for (std::size_t i = 0; i < factors.size(); ++i) {
    const std::size_t row = point[i];
    const Dimension& factor = experiment.factors[i];
    level.values.insert(level.values.end(), factors[i].rows[row].begin(), factors[i].rows[row].end());
    const std::string value = value_with_unit(factor, row);
    level.name += factors.size() == 1 ? value : fmt::format("{}{} {}", i == 0 ? "" : ", ", factor.name, value);
  }
}

}  // namespace

tl::expected<void, std::string> check_totals(std::uint64_t levels, std::uint64_t seeds, std::uint64_t measures) {
  if (levels > kMaxLevels)
    return tl::unexpected(fmt::format("too many levels: at least {}; the limit is {}", levels, kMaxLevels));
  if (auto allowed = check_total_runs(levels, seeds); !allowed) return allowed;
  const std::uint64_t runs = levels * seeds;
  const auto too_many = [&](std::uint64_t count, std::string_view what, std::uint64_t limit) {
    return tl::unexpected(
        fmt::format("too many values: {} {} with {} measures and time windows each are {}; the limit is {}", count,
                    what, measures, count * measures, limit));
  };
  if (runs * measures > kMaxValues) return too_many(runs, "runs", kMaxValues);
  if (levels * measures > kMaxLevelMeasures) return too_many(levels, "levels", kMaxLevelMeasures);
  return {};
}

tl::expected<void, std::string> check_total_nodes(std::uint64_t nodes) {
  if (nodes <= kMaxLevelNodes) return {};
  return tl::unexpected(
      fmt::format("too many nodes: the levels together have at least {}; the limit is {}", nodes, kMaxLevelNodes));
}

tl::expected<void, std::string> add_levels(Experiment& experiment, const std::vector<Factor>& factors) {
  std::uint64_t count = 1;
  for (const Factor& factor : factors)
    if (count <= kMaxLevels) count *= factor.rows.size();
  if (auto allowed = check_totals(count, experiment.seeds.count()); !allowed) return allowed;
  if (auto allowed = check_total_nodes(varied_nodes(factors, count)); !allowed) return allowed;
  if (auto added = add_dimensions(experiment, factors); !added) return added;
  experiment.levels.reserve(count);
  tuning::Point point(factors.size());
  for (std::size_t index = 0; index < count; ++index) {
    for (std::size_t i = 0; i < factors.size(); ++i) point[i] = coordinate_of(experiment, index, i);
    add_level(experiment, factors, point);
  }
  return {};
}

tl::expected<void, std::string> add_levels(Experiment& experiment, const std::vector<Factor>& factors,
                                           const std::vector<tuning::Point>& points) {
  if (auto added = add_dimensions(experiment, factors); !added) return added;
  for (const tuning::Point& point : points) add_level(experiment, factors, point);
  for (const std::string& path : experiment.paths) {
    const auto factor = std::ranges::find(experiment.factors, path, &Dimension::path);
    experiment.tuning.names.push_back(factor != experiment.factors.end() ? factor->name
                                                                         : short_name(path, experiment.paths));
  }
  experiment.factors.clear();
  return {};
}

tl::expected<std::size_t, std::string> find_level(const Experiment& experiment, const std::string& text) {
  std::vector<std::string_view> names;
  names.reserve(experiment.levels.size());
  for (const Level& level : experiment.levels) {
    if (level.name == text || level.label() == text) return names.size();
    names.push_back(level.name);
  }
  const std::vector<std::string_view> parts = split_values(text);
  std::size_t level = 0, matched = 0;
  for (; parts.size() == experiment.factors.size() && matched < parts.size(); ++matched) {
    const auto value = find_value(experiment.factors[matched], parts[matched]);
    if (!value) break;
    level = level * experiment.factors[matched].values.size() + *value;
  }
  if (matched == parts.size()) return level;
  std::vector<std::string> quoted;
  quoted.reserve(names.size());
  for (const std::string_view name : names) quoted.push_back(in_quotes(name));
  return tl::unexpected(
      fmt::format("there is no level {}; expected {}", in_quotes(text), one_of({quoted.begin(), quoted.end()})));
}

std::size_t coordinate_of(const Experiment& experiment, std::size_t level, std::size_t factor) {
  for (std::size_t later = factor + 1; later < experiment.factors.size(); ++later)
    level /= experiment.factors[later].values.size();
  return level % experiment.factors[factor].values.size();
}

}  // namespace orrery::experiment
