// The names that Kubernetes manifests have for the settings of `deployment`. All paths start at the group. These names
// may be nested differently from the settings that they stand for.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace orrery {

struct ManifestName {
  std::string_view scope;       // the declared path of the map that has the name
  std::string_view spelling;    // may have several keys
  std::string_view declared;    // the path of the setting
  std::string_view words = {};  // choices as "manifest=declared", separated by spaces
  std::string_view unit = {};   // "s" or "%": the manifest takes a plain number of this unit

  // Both return a value unchanged if no conversion applies to it.
  std::string to_declared(std::string_view value) const;
  std::string from_declared(std::string_view value) const;
};

std::span<const ManifestName> manifest_names();

// A position in a manifest: a declared path, followed by keys that are not yet a whole name.
struct ManifestPath {
  std::string path = "deployment";
  const ManifestName* alias = nullptr;  // that the last key has completed

  ManifestPath below(std::string_view key) const;
  // The keys that begin or continue a name here.
  std::vector<std::string_view> next_keys() const;
};

// Where a key belongs that was written in the wrong map, or guessed; empty if it is nothing of `deployment`.
std::string deployment_hint(std::string_view key);
// The same for a path that starts at a group.
std::string deployment_path_hint(std::string_view path);

}  // namespace orrery
