// Reads the lists of a HorizontalPodAutoscaler.
#pragma once

#include "scenario/language/manifest_notes.h"

namespace orrery {

// `metrics`. It is read after all other keys, because it depends on the group's other targets. `container` is the name
// that the manifest has for `group`.
void read_metrics(ManifestNotes& notes, const ManifestPosition& position, const YamlEntry& list,
                  const std::string& container, const std::string& group);

// `policies` in the map `rules`.
void read_scaling_policies(ManifestNotes& notes, const ManifestPosition& rules, const YamlEntry& list);

// Whether the autoscaler has any target so far.
bool has_scaling_target(const ManifestNotes& notes);

// A quantity of Kubernetes as the setting with this declared path takes it. Other values stay as they are.
std::string declared_quantity(std::string_view path, const std::string& text);

}  // namespace orrery
