#include "input/platform_text.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "input/xml_tags.h"
#include "text/text_encoding.h"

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
  XmlTags tags(xml);
  if (!tags.next() || tags.name() != "platform") return out;
  const auto root = static_cast<std::size_t>(tags.text().data() - xml.data());
  // SimGrid's parser knows neither this attribute of the declaration nor what to say about it.
  if (const std::size_t end = xml.find("?>"); end < root && xml.rfind("standalone", end) != std::string::npos)
    blank_out(xml, std::string_view(xml).substr(0, end + 2));
  for (bool in_config = false; tags.next();) {
    if (tags.name() == "config" || tags.name() == "/config")
      in_config = !tags.text().ends_with("/>") && tags.name() == "config";
    if (!in_config || tags.name() != "prop" || !is_for_another_tool(tags.value("id"))) continue;
    out.ignored.emplace_back(tags.value("id"));
    const bool has_end_tag = !tags.text().ends_with("/>");
    blank_out(xml, tags.text());
    if (has_end_tag && tags.next() && tags.name() == "/prop") blank_out(xml, tags.text());
  }
  if (xml.rfind("<!DOCTYPE", root) == std::string::npos)
    xml.insert(root, R"(<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">)");
  return out;
}

}  // namespace orrery
