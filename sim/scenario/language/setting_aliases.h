// Applies the aliases of settings and fault types (patterns/aliases.h) to the keys and paths of a scenario.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "patterns/aliases.h"
#include "scenario/language/fields.h"

namespace orrery {

// One path in three spellings: as given, as declared, and as the scenario file has it.
struct PathSpelling {
  std::string declared;
  std::vector<std::string> file_keys;  // a key that the file lacks is spelt as given
  std::string given_key;               // the last key
  const Alias* given = nullptr;        // of the last key; nullptr for the declared spelling
  const Alias* in_file = nullptr;

  // Convert a value between the given spelling and the file's.
  std::string to_file(std::string_view value) const;
  std::string from_file(std::string_view value) const;
};

// Unknown keys are left as they are.
PathSpelling spell_path(const YamlNode& root, std::string_view path);
// The same for a path below a call, such as "retry.backoff".
PathSpelling spell_policy(std::string_view path);

// Rewrites the scenario to declared spellings and values. Two spellings of one key in a map are an error.
void resolve_aliases(LoadContext& load, YamlNode& root);

// The setting under its alias, with the default and range converted. nullptr if the alias names no single setting.
const Parameter* alias_parameter(const Alias& alias);

std::string two_spellings_text(std::string_view first, std::string_view second);

}  // namespace orrery
