// The fields and events of configuration management. A key's first value has version 1; version 0 stands for the
// scenario's own settings.
#pragma once

#include <string>

#include "base/core/observed.h"

namespace orrery::config {

// Identifies a key of a coordination service in events.
inline std::int64_t key_id(const std::string& source, const std::string& key) { return hash32(source + '/' + key); }

inline constexpr Field kConfigVersion{"config_version"};

// In all events, a: the version, b: the key_id.
// Every server records it when it applies the write, so the first record has the time of the commit.
inline constexpr DomainEvent kConfigCommitted{"config_committed", Tone::plain, Weight::detail,
                                              "stores version {a} of the configuration"};
inline constexpr DomainEvent kConfigPublished{"config_published", Tone::in_charge, Weight::story,
                                              "has published version {a} of the configuration"};
// At each start of the process.
inline constexpr DomainEvent kConfigWatched{"config_watched", Tone::plain, Weight::detail,
                                            "starts to watch its configuration"};
// The node has applied the version, unless it recorded policies_refused just before.
inline constexpr DomainEvent kConfigReceived{"config_received", Tone::serving, Weight::story,
                                             "receives version {a} of its configuration"};

}  // namespace orrery::config
