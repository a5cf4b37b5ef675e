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

// The value as the declared setting at this position takes it.
std::string declared_quantity(ManifestNotes& notes, const ManifestPosition& position, const YamlNode& value);

}  // namespace orrery
