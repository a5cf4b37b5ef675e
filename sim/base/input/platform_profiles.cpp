#include "base/input/platform_profiles.h"

#include "base/input/xml_document.h"

namespace orrery {

namespace fs = std::filesystem;

std::vector<std::string_view> profile_names(std::string_view xml) {
  const XmlDocument document(xml);
  std::vector<std::string_view> values;
  for (const pugi::xml_node element : document.elements())
    for (const pugi::xml_attribute attribute : element.attributes())
      if (const std::string_view name = attribute.name(); name == "file" || name.ends_with("_file"))
        values.push_back(document.written_value(attribute));
  std::erase(values, "");
  return values;
}

// SimGrid looks in the working directory first, then beside the platform file.
fs::path find_profile(const fs::path& platform, std::string name) {
  pugi::xml_document unescaped;
  unescaped.load_string(name.c_str(), pugi::parse_fragment | pugi::parse_escapes);
  name = unescaped.child_value();
  std::error_code ignored;
  for (const fs::path& path : {fs::path(name), platform.parent_path() / name})
    if (fs::is_regular_file(path, ignored)) return path;
  return {};
}

}  // namespace orrery
