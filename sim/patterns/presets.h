// Product presets: `like: etcd-3.4` gives a group the defaults and timers of a real product, and lets it use that
// product's names for settings. A preset only chooses values for the kind's own settings; the mechanisms are general.
// The table is in preset_table.cpp, and scenario/language/apply_presets.h applies it.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "parts/kit/node_kind.h"

namespace orrery {

// A product's word for a value, translated by a table such as "first=earliest now=latest". Any other word is unchanged.
std::string translated_word(std::string_view table, std::string_view word);

// In a preset, a path that begins with this is a policy of the group's only call.
inline constexpr std::string_view kCallPath = "call.";

// The value of a time, size or count that has no limit. The kind's setting gets the upper end of its range.
inline constexpr std::string_view kUnlimited = "unlimited";

enum class SettingClass : std::uint8_t {
  modelled,
  harmless,    // cannot affect a result, and is accepted in silence
  unmodelled,  // could affect a result, and is refused unless its value is neutral or the group's `left_out` lists it
};

struct ProductSetting {
  std::string_view name;          // the product's; empty where a formula only needs to read the setting at `path`
  std::string_view default_text;  // the product's default, in the scenario language
  std::string_view unit = {};     // of a plain number, as in the product's configuration
  std::string_view path = {};     // the kind's setting with the same meaning; empty: only formulas use it
  ParameterType type = ParameterType::text;  // ignored with a path
  // The product's range, its special values, or both: "0ms.. -1=unlimited". "0=" stands for zero in any unit. With a
  // path, the default is the range of that setting, for a time without the upper end.
  std::string_view range = {};
  // Separated by commas. In any name, a dot after the name of a setting of type `section` leads into that section.
  std::string_view other_names = {};
  SettingClass treatment = SettingClass::modelled;
  std::string_view reason = {}, nearest = {}, neutral = {};  // as in not_modelled() of preset_table.h

  std::string_view key() const { return name.empty() ? path : name; }
  // `name`, then the other names.
  std::vector<std::string_view> names() const;
  // The two parts of `range`; the second a table for translated_word().
  std::string_view bounds() const;
  std::string_view spellings() const { return range.substr(bounds().size()); }
};

// The values of a product's settings, by ProductSetting::key. That of a section is whether it is present.
struct ProductValues : ParameterValues {
  using ParameterValues::ParameterValues;
  // Whether the scenario sets it, under the product's name or the kind's.
  bool is_given(std::string_view key) const { return given.contains(key); }
  std::set<std::string_view> given;
};

// The value of one of the kind's settings, unless the scenario gives another. A value in an optional section applies
// only if the section is there; the value `{}` adds it. A time, size or count outside the range of the kind's setting
// becomes the nearest end of that range, and a run for which that can matter says so.
struct PresetValue {
  std::string_view path;
  std::string_view text;  // with a formula: the product settings that it depends on, separated by commas
  // Returns an empty text to leave the setting alone. It replaces the value of a source that has the same path.
  std::string (*formula)(const ProductValues& product) = nullptr;
};

// What is wrong with a value, or with a combination of values.
struct Objection {
  std::string_view settings = {};  // separated by commas; the message is located at the first one that is given
  std::string text = {};           // empty: there is no objection
  // Otherwise the product refuses the values. With this, `text` is the reason, and `left_out` can list the setting.
  bool is_unmodelled = false;
  std::string_view nearest = {};  // the nearest modelled setting
};
using Objections = std::vector<Objection>;

// Settings that the product ignores unless a condition holds. Giving one causes a warning, and sets nothing.
struct ProductCondition {
  std::string_view settings;  // separated by commas
  std::string_view needs;     // follows "'inter' has no effect without"
  bool (*is_met)(const ProductValues& product);
  std::string_view preposition = "without";
};

// Behaviour of the product that the preset lacks. `describe` lists it, and a run that depends on it says so.
struct Unmodelled {
  std::string_view text;  // a noun phrase that follows "`like: nginx` does not model"
  // The run depends on it if one of these happens: types of faults that hit the group, or events that it records. After
  // kCallPath they concern the groups that it calls or uses: "pause call.crash became_leader". Words that `+` joins
  // must all happen. Empty: in any case.
  std::string_view when = {};
  bool (*applies)(const ProductValues& product) = nullptr;  // a further condition
};

// How a product writes times and sizes. Orrery's own units remain valid unless the product redefines them.
struct ProductSyntax {
  std::string_view units = {};  // a table for translated_word(): "m=1min d=24h MB=1MiB"
  bool has_sums = false;        // 1m30s
};

struct Preset {
  std::string_view name;
  std::string_view kinds;    // separated by spaces; empty: every kind that has the section
  std::string_view section;  // that holds `like` and to which the paths are relative; empty: the group
  std::string_view help;     // the product and its version
  std::vector<ProductSetting> settings;
  std::vector<PresetValue> values = {};
  Objections (*objections)(const ProductValues& product) = nullptr;
  std::vector<ProductCondition> conditions = {};
  std::vector<Unmodelled> unmodelled = {};
  ProductSyntax syntax = {};

  bool fits(const NodeKind& kind) const;
  // A path of the preset as a path of the kind, or of its call.
  std::string full_path(std::string_view path) const;
  // The declaration of the setting at a path of the preset.
  const Parameter& target(std::string_view path) const;
  bool is_optional_section(std::string_view path) const;
  // Whether the name leads into one of the product's sections, as `retry_policy.retry_on` does.
  bool is_in_section(std::string_view setting_name) const;
  // The product's settings, by ProductSetting::key.
  const Parameters& parameters() const;
};

// Several rows can have one name, for different kinds.
std::span<const Preset> presets();
std::vector<const Preset*> presets_of(const NodeKind& kind);
// The name that the scenario's text uses for a setting of the group: that of its product, or else `path`.
std::string written_name(const NodeKind& kind, const ParameterValues& values, std::string_view path,
                         std::string_view source);
// Adds the setting `like`.
void add_presets(NodeKind& kind);

}  // namespace orrery
