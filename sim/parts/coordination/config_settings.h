// The section `config`, with which a group takes its call policies from a key in etcd or ZooKeeper.
#pragma once

#include <string>
#include <string_view>

#include "base/core/parameters.h"

namespace orrery::config {

inline constexpr Parameter kParameters[] = {
    {"config", ParameterType::section, "none", "",
     "Watch a key in etcd or ZooKeeper, and apply the call policies that the admin command `publish-config` stores "
     "there. An instance starts with the scenario's policies, and keeps its last ones while it cannot reach the store"},
    {"config.from", ParameterType::group_name, "", "etcd|zookeeper", "Coordination service that holds the key"},
    {"config.key", ParameterType::text, "none", "",
     "Name of the key, which several groups can share. If unset, the name of this group"},
    {"config.keepalive", ParameterType::duration, "1s", "10ms..1h",
     "Interval between keep-alives, by which an instance notices a broken watch and reconnects. With ZooKeeper, the "
     "instance asks for a session timeout of three intervals"}};

// These two are for a group that has the section.
inline const std::string& source_of(const ParameterValues& values) { return values.word("config.from"); }
inline std::string key_of(const ParameterValues& values, std::string_view group) {
  return values.word("config.key") == "none" ? std::string(group) : values.word("config.key");
}

}  // namespace orrery::config
