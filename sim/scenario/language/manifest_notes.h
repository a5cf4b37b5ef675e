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
  // A part that could affect a result, but is not modelled. `nearest` is a path below `deployment`.
  void add_gap(std::string name, Place place, std::string reason, std::string nearest = {});

  void add_mistake(Place place, std::string text, std::string note = {});
  // A mistake that the API server of Kubernetes refuses.
  void refuse(Place place, std::string_view reason, std::string note = {});
  void refuse_value(const YamlEntry& entry, std::string_view expected, std::string note = {});
  // Reports an error unless the value is one of the words, which spaces separate.
  bool check_choice(const YamlEntry& entry, std::string_view choices, std::string note = {});
  // Refuses a map that lacks a required key.
  void check_required(const ManifestPosition& map, const YamlNode& node);
  // For a key that sets nothing. It is unknown, a gap, or harmless. The same holds for the keys below it.
  void add_other_key(const ManifestPosition& map, const YamlEntry& entry);
  // The same for all keys of a map, or of each map in a list.
  void add_other_keys(const ManifestPosition& map, const YamlNode& node);
  void refuse_misplaced_key(const ManifestPosition& map, const YamlEntry& entry);

  // Drops the implied values that others replace.
  Manifest finish() &&;

 private:
  void refuse_key(const ManifestPosition& map, const YamlEntry& entry);
  void check_other_value(const ManifestPosition& map, const YamlEntry& entry);
  void find_gap(const YamlEntry& entry);

  const std::string group_;
  Reporter& reporter_;
  Manifest manifest_;
};

// Whether `list`, whose words are separated by spaces, has the key.
bool is_one_of(std::string_view key, std::string_view list);
// Whether `path` is `section` or leads into it.
bool is_within(std::string_view path, std::string_view section);
// Whether any of the words, which spaces separate, occurs in the keys or texts of the node.
bool mentions(const YamlNode& node, std::string_view list);
YamlNode map_at(Place place);

}  // namespace orrery
