// Checks a YAML file against a table of its keys, and derives its JSON Schema. For lessons and exercises, whose values
// need none of the scenario language's types.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/diagnostics.h"
#include "scenario/document/yaml_tree.h"

namespace orrery::key_table {

enum class KeyForm : std::uint8_t {
  text,
  whole,     // a number from 0
  flag,      // true or false
  duration,  // not negative
  texts,     // a list of texts, or one text
  labelled,  // a map of texts
  rows,      // a list of lists of texts
  values,    // a list that the scenario reader checks
  settings,  // a map that the scenario reader checks
  one,       // a section
  list,      // of sections
  named,     // a map of sections
  choices,   // a list of sections, or one section of the key's own name
};

struct FormatKey {
  std::string_view name;
  KeyForm form;
  std::string_view help;
  std::string_view section = {};
  bool is_required = false;
};

struct FormatSection {
  std::string_view name;
  std::span<const FormatKey> keys;
  bool may_be_text = false;
};

// The first section is the file's top level, and its first key holds the version of the format, which is 1.
using Format = std::span<const FormatSection>;

// Reports unknown and missing keys, and values of the wrong form. Code that reads the tree afterwards relies on it.
void check(const YamlNode& root, Format format, Reporter& reporter);
std::string json_schema(Format format);

}  // namespace orrery::key_table
