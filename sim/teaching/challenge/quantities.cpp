#include "teaching/challenge/quantities.h"

#include <algorithm>
#include <array>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "teaching/challenge/normal_form.h"

namespace orrery::challenge {

namespace {

constexpr auto kOrderedTypes = [] {
  using enum ParameterType;
  return std::array{integer, number, percent, duration, rate, size, bandwidth, ratio, cores, memory};
}();

// The limits decide the type of the numbers.
bool are_between(const std::vector<std::string_view>& items, const std::string& low, const std::string& high) {
  return std::ranges::any_of(kOrderedTypes, [&](ParameterType type) {
    const Parameter declared{"", type, "", "", ""};
    return is_between(&declared, high, low, high) && std::ranges::all_of(items, [&](std::string_view item) {
             return !has_digit(item) || is_between(&declared, std::string(ascii::trimmed(item)), low, high);
           });
  });
}

std::string normal_text(const Setting& setting, const std::string& value) {
  return setting.parameter != nullptr ? normal_value(*setting.parameter, value_node(value)) : value;
}

}  // namespace

bool has_digit(std::string_view text) { return std::ranges::any_of(text, ascii::is_digit); }

bool is_list(const Parameter& parameter) {
  return parameter.type == ParameterType::text && parameter.range == kCommaSeparated;
}

bool is_between(const Parameter* declared, const std::string& value, const std::string& low, const std::string& high) {
  if (declared == nullptr) return false;
  if (declared->type == ParameterType::duration_range)
    return has_digit(value) && are_between(parts_between(value, ".."), low, high);
  if (is_list(*declared)) {
    const YamlNode list = value_node(value);
    std::string items = list.text;
    for (const YamlNode& item : list.items) items += "," + item.text;
    return are_between(parts_between(items, ","), low, high);
  }
  if (std::ranges::count(kOrderedTypes, declared->type) == 0) return false;
  const std::string range = low + ".." + high;
  return (low.empty() || read_parameter(*declared, low)) && read_parameter(*declared, high) &&
         read_parameter({declared->path, declared->type, "", range, ""}, value);
}

std::string value_or_default(const YamlNode& tree, const std::string& path, const Setting& setting) {
  return editing::givenValue(tree, path)
      .value_or(setting.parameter != nullptr ? std::string(setting.parameter->default_text) : "");
}

bool is_same_value(const Setting& setting, const std::string& one, const std::string& other) {
  return normal_text(setting, one) == normal_text(setting, other);
}

std::int64_t price_of_change(const OpenSetting& open, const Setting& setting, const std::string& before,
                             const std::string& after) {
  if (is_same_value(setting, before, after)) return 0;
  const auto from = read_integer(normal_text(setting, before)), to = read_integer(normal_text(setting, after));
  return open.price * (from && to ? std::clamp<std::int64_t>(*to - *from, 0, kPriceMax) : 1);
}

}  // namespace orrery::challenge
