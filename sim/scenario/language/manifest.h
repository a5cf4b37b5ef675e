// What a group's `deployment` says, whether it uses Orrery's names or is written as a Kubernetes manifest.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scenario/document/yaml_tree.h"
#include "scenario/language/fields.h"
#include "scenario/language/manifest_names.h"
#include "scenario/language/manifest_schema.h"

namespace orrery {

// A key of the file.
struct ManifestPosition {
  ManifestPath at;
  ManifestType type;              // of its value
  std::vector<std::string> keys;  // from `system`; of a list, the position from 0
  Place place = {};
  // So many of `keys` lead to the part that exists only for the setting here, such as an item of `metrics`. 0: all.
  std::size_t owner = 0;

  ManifestPosition below(const YamlEntry& entry) const;
  ManifestPosition item(std::size_t index, const YamlNode& node) const;
};

// One value or section that the file gives.
struct ManifestValue {
  std::string path;  // declared, from the group
  YamlNode value;    // as the declared setting takes it; a section is an empty map
  ManifestPosition from;
  // The value follows from a key that cannot hold another one, as `type: tcp` follows from `tcpSocket`. Any other
  // spelling of the setting takes precedence.
  bool is_implied = false;
  // The text around the value in its scalar, such as "sleep " in a shell command.
  std::string before = {}, after = {};
};

// An error that does not keep the manifest from being read, so a stored scenario still opens.
struct ManifestMistake {
  Place place;
  std::string text, note;
};

struct Manifest {
  std::vector<ManifestValue> values;   // in the order of the file; the first is the section itself
  std::vector<ManifestPosition> maps;  // that follow the schema of Kubernetes, and can take further keys
  std::vector<UnmodelledSetting> gaps;
  std::vector<ManifestMistake> mistakes;
  bool has_manifest_names = false;  // otherwise the group needs no translation
};

// Of one group in `system`. If the group is `beside` another whose manifest has a container of its name, that
// container belongs to it.
Manifest read_manifest(const YamlNode& system, const YamlEntry& group, Reporter& reporter);

// Whether Kubernetes reads 0 as the default of the setting with this declared path.
bool is_default_at_zero(std::string_view path);

}  // namespace orrery
