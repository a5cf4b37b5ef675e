// Collects the values of a manifest and the messages about it, while the manifest is read.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenario/language/manifest.h"

namespace orrery {

class ManifestNotes {
 public:
  ManifestNotes(std::string group, Reporter& reporter) : group_(std::move(group)), reporter_(reporter) {}

  Manifest& manifest() { return manifest_; }
  Reporter& reporter() { return reporter_; }
  // The value that was read for the declared path; null if there is none, or it is `none`.
  const ManifestValue* find(std::string_view path) const;

  void imply(std::string path, std::string text, const ManifestPosition& from);
  void imply_section(std::string path, const ManifestPosition& from);
  void add_caveat(std::string text, std::string path = "deployment", std::string when = {});
  // One warning lists all parts without effect. `name` replaces the key there.
  void add_unmodelled(const ManifestPosition& part, std::string name = {});

  // A warning that the API server of Kubernetes refuses what Orrery accepts.
  void warn_of_refusal(Place place, std::string_view reason, std::string note = {});
  void refuse_value(const YamlEntry& entry, std::string_view expected, std::string note = {});
  // Reports an error unless the value is one of the words, which spaces separate.
  bool check_choice(const YamlEntry& entry, std::string_view choices, std::string note = {});
  // Warns of the required keys that the map lacks.
  void check_required(const ManifestPosition& map, const YamlNode& node);
  // For a key that sets nothing: lists it as unmodelled, or reports that it is unknown or misplaced.
  void add_other_key(const ManifestPosition& map, const YamlEntry& entry);
  // The same for all keys of a map.
  void add_other_keys(const ManifestPosition& map, const YamlNode& node, std::string_view except = {});
  void warn_of_misplaced_key(const ManifestPosition& map, const YamlEntry& entry);

  // Drops the implied values that others replace, and reports the parts without effect.
  Manifest finish() &&;

 private:
  void refuse_key(const ManifestPosition& map, const YamlEntry& entry);

  const std::string group_;
  Reporter& reporter_;
  Manifest manifest_;
  std::vector<std::string> unmodelled_;
  Place first_unmodelled_;
};

// Whether `list`, whose words are separated by spaces, has the key.
bool is_one_of(std::string_view key, std::string_view list);
// Whether `path` is `section` or leads into it.
bool is_within(std::string_view path, std::string_view section);
YamlNode map_at(Place place);

}  // namespace orrery
