// Reads what a container's probes and hooks do.
#pragma once

#include "scenario/language/manifest_notes.h"

namespace orrery {

inline constexpr std::string_view kProbeHandlers = "httpGet grpc tcpSocket exec";

// `handler` is one of kProbeHandlers in the probe's map. `operations` is the group's `handles`, or null.
void read_probe_handler(ManifestNotes& notes, const ManifestPosition& probe, const YamlEntry& handler,
                        const YamlNode* operations);

// `hook` is the map of `preStop` or `postStart`. It is read after all other keys, because it depends on `grace` and
// `pre_stop`.
void read_hook(ManifestNotes& notes, const ManifestPosition& position, const YamlNode& hook);

// For a key that takes an integer in Kubernetes.
void check_integer(ManifestNotes& notes, const YamlEntry& entry);

}  // namespace orrery
