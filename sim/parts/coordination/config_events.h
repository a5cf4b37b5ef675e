// The fields and events of configuration management. A key's first value has version 1; version 0 stands for the
// scenario's own settings.
#pragma once

#include <string>

#include "base/core/observed.h"

namespace orrery::config {

// Identifies a key of a coordination service in events.
inline std::int64_t key_id(const std::string& source, const std::string& key) { return hash32(source + '/' + key); }

inline constexpr Field kConfigVersion{"config_version"};

struct ConfigVersion {
  std::int64_t config_version = 0;
  std::int64_t key = 0;  // its key_id
  ORRERY_FIELDS(_, config_version, key, _);
};
// Every server records it when it applies the write, so the first record has the time of the commit.
inline constexpr EventOf<ConfigVersion> kConfigCommitted{"config_committed", Tone::plain, Weight::detail,
                                                         "stores version {config_version} of the configuration"};
inline constexpr EventOf<ConfigVersion> kConfigPublished{"config_published", Tone::in_charge, Weight::story,
                                                         "has published version {config_version} of the configuration"};
// At each start of the process, with version 0.
inline constexpr EventOf<ConfigVersion> kConfigWatched{"config_watched", Tone::plain, Weight::detail,
                                                       "starts to watch its configuration"};
// The node has applied the version, unless it recorded policies_refused just before.
inline constexpr EventOf<ConfigVersion> kConfigReceived{"config_received", Tone::serving, Weight::story,
                                                        "receives version {config_version} of its configuration"};

}  // namespace orrery::config
