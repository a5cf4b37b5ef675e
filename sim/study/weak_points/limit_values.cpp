#include "study/weak_points/limit_values.h"

#include <limits>

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/kit/system_graph.h"
#include "scenario/language/apply_presets.h"
#include "scenario/language/settings.h"
#include "study/moves/design_settings.h"

namespace orrery::weak_points {

namespace {

constexpr double kHigherFactor = 4;

// In ascending order; empty for a type that is no quantity.
std::vector<std::string> round_values(ParameterType type) {
  constexpr std::string_view kDecimal = "1 2 5 10 20 50 100 200 500", kBinary = "1 2 4 8 16 32 64 128 256 512";
  const auto combined = [](std::string_view numbers, std::initializer_list<std::string_view> units) {
    std::vector<std::string> values;
    for (const std::string_view unit : units)
      for (const std::string_view number : words(numbers)) values.push_back(fmt::format("{}{}", number, unit));
    return values;
  };
  switch (type) {
    case ParameterType::integer: return combined(kBinary, {"", "000"});
    case ParameterType::duration: return combined(kDecimal, {"ms", "s"});
    case ParameterType::size:
    case ParameterType::memory: return combined(kBinary, {"KiB", "MiB", "GiB"});
    case ParameterType::rate: return combined(kDecimal, {"/s", "000/s"});
    case ParameterType::cores: return combined(kDecimal, {"m", ""});
    default: return {};
  }
}

// Nothing if the value is outside the setting's range.
std::optional<double> amount_of(const Parameter& setting, std::string_view text) {
  if (text == setting.no_limit || (text == "none" && is_optional(setting)))
    return std::numeric_limits<double>::infinity();
  const auto value = read_parameter(setting, text);
  if (!value) return std::nullopt;
  if (const auto* time = std::get_if<Duration>(&*value)) return time->seconds();
  if (const auto* count = std::get_if<std::int64_t>(&*value)) return static_cast<double>(*count);
  return std::get<double>(*value);
}

}  // namespace

std::optional<LimitValues> limit_values(const Parameter& setting, std::string_view assumed) {
  const std::vector<std::string> candidates = round_values(setting.type);
  const std::optional<double> now = candidates.empty() ? std::nullopt : amount_of(setting, assumed);
  if (!now) return std::nullopt;
  LimitValues values{{}, {}, setting.type == ParameterType::duration};
  for (const std::string& text : candidates) {
    const std::optional<double> amount = amount_of(setting, text);
    if (!amount) continue;
    if (*amount < *now) values.lower.push_back(text);
    if (*amount >= *now * kHigherFactor && !values.higher) values.higher = text;
  }
  return values;
}

std::optional<LimitValues> limit_values(const Scenario& scenario, const YamlNode& root,
                                        const explain::Assumption& assumed) {
  const auto setting = find_setting(root, assumed.path);
  if (!setting || setting->parameter == nullptr || setting->keys.back() == "count" ||
      !moves::changes_design(system_of(scenario.groups.front().values), assumed.path, assumed.value))
    return std::nullopt;
  return limit_values(*setting->parameter, without_product_syntax(setting->parameter, assumed.value));
}

}  // namespace orrery::weak_points
