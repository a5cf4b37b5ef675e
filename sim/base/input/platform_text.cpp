#include "base/input/platform_text.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/input/xml_document.h"
#include "base/text/text_encoding.h"

namespace orrery {
namespace {

bool is_for_another_tool(std::string_view key) {
  constexpr std::array<std::string_view, 13> kTools = {"smpi",   "model-check", "tracing",  "viva",    "triva",
                                                       "ns3",    "gtnets",      "msg",      "sthread", "batsim",
                                                       "wrench", "bmf",         "precision"};
  return std::ranges::count(kTools, key.substr(0, key.find('/'))) > 0;
}

// Keeps the offsets and line numbers of the rest.
void blank_out(std::string& text, std::string_view part) {
  const auto begin = text.begin() + (part.data() - text.data());
  std::replace_if(begin, begin + std::ssize(part), [](char c) { return c != '\n'; }, ' ');
}

}  // namespace

PlatformText prepare_platform_text(std::string bytes) {
  PlatformText out{decode_text(std::move(bytes)), {}};
  std::string& xml = out.xml;
  if (xml.find(std::string(kNoBreakSpace) + '<') != std::string::npos) xml = with_plain_spaces(std::move(xml));
  const XmlDocument document(xml);
  if (std::string_view(document.root().name()) != "platform") return out;
  const std::size_t root = document.offset_of(document.start_tag(document.root()));
  // SimGrid's parser knows neither this attribute of the declaration nor what to say about it.
  if (const std::size_t end = xml.find("?>"); end < root && xml.rfind("standalone", end) != std::string::npos)
    blank_out(xml, std::string_view(xml).substr(0, end + 2));
  for (const pugi::xml_node config : document.root().children("config"))
    for (const pugi::xml_node setting : config.children("prop")) {
      const std::string_view key = setting.attribute("id").value(), tag = document.start_tag(setting);
      if (!is_for_another_tool(key)) continue;
      out.ignored.emplace_back(key);
      const std::size_t begin = document.offset_of(tag);
      const std::size_t end_tag = tag.ends_with("/>") ? std::string::npos : xml.find("</prop", begin);
      blank_out(xml, tag);
      if (end_tag != std::string::npos)
        blank_out(xml, std::string_view(xml).substr(end_tag, xml.find('>', end_tag) + 1 - end_tag));
    }
  if (xml.rfind("<!DOCTYPE", root) == std::string::npos)
    xml.insert(root, R"(<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">)");
  return out;
}

}  // namespace orrery
