#include "input/platform_profiles.h"

#include <utility>

namespace orrery {

namespace fs = std::filesystem;

std::vector<std::string_view> profile_names(std::string_view xml) {
  constexpr std::string_view kBlanks = " \t\r\n";
  std::vector<std::string_view> values;
  for (std::size_t at = xml.find('<'); at < xml.size(); at = xml.find('<', at)) {
    if (xml.substr(at).starts_with("<!--")) {
      at = xml.find("-->", at);
      continue;
    }
    while ((at = xml.find_first_of("\"'>", at)) < xml.size() && xml[at] != '>') {
      const std::size_t end = xml.find(xml[at], at + 1);
      if (end == std::string_view::npos) return values;
      const std::string_view before = xml.substr(0, xml.find_last_not_of(" \t\r\n=", at - 1) + 1);
      const std::string_view attribute = before.substr(before.find_last_of(kBlanks) + 1);
      if (attribute == "file" || attribute.ends_with("_file")) values.push_back(xml.substr(at + 1, end - at - 1));
      at = end + 1;
    }
  }
  return values;
}

// SimGrid looks in the working directory first, then beside the platform file.
fs::path find_profile(const fs::path& platform, std::string name) {
  for (const auto& [entity, character] :
       {std::pair{"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&apos;", "'"}, {"&amp;", "&"}})
    for (std::size_t at = 0; (at = name.find(entity, at)) != std::string::npos; ++at)
      name.replace(at, std::string_view(entity).size(), character);
  std::error_code ignored;
  for (const fs::path& path : {fs::path(name), platform.parent_path() / name})
    if (fs::is_regular_file(path, ignored)) return path;
  return {};
}

}  // namespace orrery
