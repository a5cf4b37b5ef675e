// The keys that Kubernetes 1.34 allows at each place of a Deployment, a StatefulSet and a HorizontalPodAutoscaler.
#pragma once

#include <string_view>
#include <vector>

#include "scenario/document/yaml_tree.h"

namespace orrery {

// The types of Kubernetes that a map may have. A short form leaves out wrappers such as `spec`, so it has several.
// Below a key whose content is not checked, such as `volumes`, there is none.
class ManifestType {
 public:
  ManifestType() = default;
  // Of the section `deployment`, the section `autoscale`, or an item of a List. Its `kind` decides.
  static ManifestType of_object(const YamlNode& map);

  // Of the value of the key, or of its items. A misplaced key has the type that it has in its own place.
  ManifestType below(std::string_view key) const;

  bool has(std::string_view key) const;
  std::vector<std::string_view> keys() const;
  // The keys without which the API server refuses the map. An abbreviated manifest needs fewer.
  std::vector<std::string_view> required_keys() const;

  // The name of the only type, such as "PodSpec"; empty if there are several.
  std::string_view name() const { return names_.size() == 1 ? names_.front() : std::string_view(); }
  // Whether the map is written for Kubernetes, so that the API server's rules apply to it.
  bool is_strict() const { return is_strict_; }
  // Whether the map is inside an object that has its `kind`, so that no key was left out for brevity.
  bool is_complete() const { return is_complete_; }

 private:
  std::vector<std::string_view> names_;
  bool is_strict_ = false;
  bool is_complete_ = false;
};

// The types that have the key, as in "a Container".
std::vector<std::string_view> manifest_types_with(std::string_view key);

}  // namespace orrery
