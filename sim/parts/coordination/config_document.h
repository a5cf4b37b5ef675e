// The value of a configuration key: one line "PATH=VALUE" for each setting that has ever been published. A watcher that
// misses versions therefore needs only the latest.
#pragma once

#include <algorithm>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include "base/core/parameters.h"

namespace orrery::config {

inline std::string etcd_key(const std::string& key) { return "config/" + key; }
inline constexpr const char* kParentZnode = "/config";
inline std::string znode_path(const std::string& key) { return "/config/" + key; }

inline std::vector<ConfigurationChange> parse_document(const std::string& document) {
  std::vector<ConfigurationChange> settings;
  std::istringstream lines(document);
  for (std::string path, text; std::getline(lines, path, '=') && std::getline(lines, text);)
    settings.push_back({path, text});
  return settings;
}

inline std::string with_changes(const std::string& document, std::span<const ConfigurationChange> changes) {
  std::vector<ConfigurationChange> settings = parse_document(document);
  for (ConfigurationChange change : changes) {
    std::erase_if(settings, [&](const ConfigurationChange& old) { return old.path == change.path; });
    std::ranges::replace(change.text, '\n', ' ');
    settings.push_back(std::move(change));
  }
  std::string changed;
  for (const auto& [path, text] : settings) changed.append(path).append("=").append(text).append("\n");
  return changed;
}

}  // namespace orrery::config
