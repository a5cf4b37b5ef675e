// The keys that a path names. Below `deployment`, a path may use the names of a Kubernetes manifest.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenario/language/fields.h"
#include "scenario/language/manifest_names.h"

namespace orrery {

struct PathSpelling {
  std::string declared;
  std::vector<std::string> file_keys;
  const ManifestName* given = nullptr;  // of the last key; nullptr for the declared name

  // Convert a value between the given name and the declared one.
  std::string to_file(std::string_view value) const;
  std::string from_file(std::string_view value) const;
};

// Unknown keys are left as they are.
PathSpelling spell_path(const YamlNode& root, std::string_view path);

// The setting under the manifest's name, with the default and range converted. nullptr if that names no single setting.
const Parameter* manifest_parameter(const ManifestName& name);

std::string two_spellings_text(std::string_view first, std::string_view second);

}  // namespace orrery
