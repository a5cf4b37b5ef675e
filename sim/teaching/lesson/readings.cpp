#include "teaching/lesson/readings.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery::lesson {

namespace {

bool is_web_address(std::string_view url) {
  if (!url.starts_with("http://") && !url.starts_with("https://")) return false;
  const std::string_view rest = url.substr(url.find("//") + 2);
  const bool has_host = !rest.empty() && rest.find_first_of("/?#:\\") != 0;
  return has_host && std::ranges::none_of(rest, [](unsigned char character) { return character <= ' '; });
}

}  // namespace

std::vector<Reading> readings_of(const YamlNode& root, Reporter& reporter) {
  std::vector<Reading> readings;
  for (const YamlNode* item : items_at(root, "readings")) {
    const Reading& reading =
        readings.emplace_back(Reading{text_at(*item, "title"), text_at(*item, "url"), text_at(*item, "about")});
    if (reading.title.empty()) reporter.error(child(*item, "title")->place, "a reading needs a title");
    if (!is_web_address(reading.url))
      reporter.error(child(*item, "url")->place, fmt::format("{} is not a web address", in_quotes(reading.url)),
                     "write https:// or http://, a host and a path, without spaces");
  }
  return readings;
}

}  // namespace orrery::lesson
