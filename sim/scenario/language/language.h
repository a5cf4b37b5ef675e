// The keys of the scenario language, declared once: validation, the JSON Schema and `describe` come from these tables.
// Lessons and exercises declare their keys with the same types.
// What a node kind or a fault verb adds of its own is declared in its Parameters.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/core/parameters.h"

namespace orrery::language {

// What may stand behind a key.
enum class Shape : std::uint8_t {
  value,         // a text of the parameter's type
  fault_id,      // a name that may end in -digits
  selector,      // INSTANCE, or [PICK] [ROLE of] GROUP [in ZONE], joined by `and`; its long form, or a list of them
  link,          // SELECTOR -> SELECTOR or SELECTOR <-> SELECTOR
  zone_pair,     // ZONE <-> ZONE
  instant,       // a duration since the start, or ID or ID.end, with + or - a duration
  moment,        // an instant, or a window of which one instant is drawn
  window,        // instant..instant
  path,          // names joined by dots: a setting of this scenario
  bound,         // a figure in the unit of what is bounded
  sentence,      // a text with figures: {[VARIANT:] [STAT] METRIC [of SELECTOR] [during WINDOW]}
  words,         // a list of texts
  seeds,         // FIRST..LAST, one seed, or a list of both
  values,        // a list of values of the setting that `path` names
  range,         // X..X of the setting that `path` names
  settings,      // a map from paths to values
  factors,       // a list of maps from paths to lists of values
  texts,         // a list of at least one text, or one text
  text_map,      // a map of texts
  table,         // a list of lists of texts, all of one length
  faults,        // a list of faults, which are checked with the scenario that they are added to
  reaction,      // `ignore`, or a list of steps
  undo,          // an operation, or a list of steps
  section,       // a map with the keys of `section`
  section_map,   // a map from names to such maps
  section_list,  // a list of such maps
};

// The current version of the format. scenario/migration upgrades files of format 1.
inline constexpr int kVersion = 2;

struct Section;

struct Key {
  // Name, help and default text; type and range only of Shape::value.
  Parameter parameter;
  bool required = false;
  Shape shape = Shape::value;
  const Section* section = nullptr;
  const Section* short_form = nullptr;  // of Shape::section_list: one map of this section may replace the list

  std::string_view name() const { return parameter.path; }
};

struct Section {
  std::string_view name;  // "network"
  std::string_view help;  // one line
  std::span<const Key> keys;
  bool is_file = false;      // the top level of a file; its first key holds the version of the format
  bool is_literal = false;   // `none` is a word like any other, and no key may be left empty
  bool may_be_text = false;  // a text may replace the map
  int version = kVersion;    // of a file

  // nullptr where there is none.
  const Key* find(std::string_view key) const;
};

constexpr Key value(std::string_view name, ParameterType type, std::string_view default_text, std::string_view range,
                    std::string_view help) {
  return {{name, type, default_text, range, help}, false, Shape::value, nullptr};
}
constexpr Key required_value(std::string_view name, ParameterType type, std::string_view range, std::string_view help) {
  return {{name, type, "", range, help}, true, Shape::value, nullptr};
}
constexpr Key shaped(std::string_view name, Shape shape, std::string_view help, const Section* section = nullptr) {
  return {{name, ParameterType::text, "", "", help}, false, shape, section};
}
constexpr Key required_shaped(std::string_view name, Shape shape, std::string_view help,
                              const Section* section = nullptr) {
  return {{name, ParameterType::text, "", "", help}, true, shape, section};
}

// The sections of a lesson or exercise file, the top level first.
using Format = std::span<const Section* const>;

extern const Section scenario, network, zone, zone_link, host, stream, condition, group, call, handler, step, selector,
    fault, nemesis, variant, knob, expectation, show;
// Of an experiment file.
extern const Section experiment, published, target;

// All of them, from the outermost inwards.
std::span<const Section* const> sections();
const Section* find_section(std::string_view name);

}  // namespace orrery::language
