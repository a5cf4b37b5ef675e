#include "engine/platform_units.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/input/xml_document.h"

namespace orrery {
namespace {

struct Figure {
  std::string_view attribute;
  std::string_view example;  // how a unit looks
};

constexpr std::string_view kTime = "ms";
constexpr std::string_view kRate = "MBps";
constexpr std::string_view kSpeed = "Gf";

// The attributes of version 4.1 of the format that stand for a time, a bandwidth or a speed.
constexpr std::array kFigures{
    Figure{"latency", kTime},      Figure{"lat", kTime},          Figure{"bb_lat", kTime},
    Figure{"loopback_lat", kTime}, Figure{"bandwidth", kRate},    Figure{"bw", kRate},
    Figure{"bb_bw", kRate},        Figure{"bw_in", kRate},        Figure{"bw_out", kRate},
    Figure{"loopback_bw", kRate},  Figure{"limiter_link", kRate}, Figure{"read_bw", kRate},
    Figure{"write_bw", kRate},     Figure{"speed", kSpeed},
};

bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }

// Digits, with a point or an exponent: SimGrid would append a unit of its own choice. 0 needs none.
bool is_bare(std::string_view value) {
  bool has_digit = false, is_zero = true;
  for (const char c : value) {
    const bool is_digit = c >= '0' && c <= '9';
    has_digit = has_digit || is_digit;
    is_zero = is_zero && (!is_digit || c == '0');
    if (!is_digit && std::string_view("+-.eE").find(c) == std::string_view::npos) return false;
  }
  return has_digit && !is_zero;
}

// The speeds of a processor's states are a list.
std::string check(const XmlDocument& document, pugi::xml_attribute attribute) {
  const std::string_view name = attribute.name(), value = document.written_value(attribute);
  const auto figure =
      std::find_if(kFigures.begin(), kFigures.end(), [&](const Figure& known) { return known.attribute == name; });
  if (figure == kFigures.end()) return {};
  for (std::string_view left = value; !left.empty();) {
    std::string_view one = left.substr(0, left.find(','));
    left.remove_prefix(std::min(left.size(), one.size() + 1));
    while (!one.empty() && is_blank(one.front())) one.remove_prefix(1);
    while (!one.empty() && is_blank(one.back())) one.remove_suffix(1);
    if (!is_bare(one)) continue;
    if (!left.empty() && left[0] >= '0' && left[0] <= '9')
      return fmt::format(
          "{}: in {}=\"{}\" the comma separates two values: use a decimal point, and no thousands separators",
          document.line_of(value), name, value);
    return fmt::format("{}: {}=\"{}\" has no unit: write {}{}, for example", document.line_of(value), name, value, one,
                       figure->example);
  }
  return {};
}

}  // namespace

std::string unitless_figure(std::string_view xml) {
  const XmlDocument document(xml);
  for (const pugi::xml_node element : document.elements())
    for (const pugi::xml_attribute attribute : element.attributes())
      if (std::string found = check(document, attribute); !found.empty()) return found;
  return {};
}

std::string unnamed_mistake(std::string_view xml) {
  const XmlDocument document(xml);
  for (const pugi::xml_node element : document.elements()) {
    const std::string_view name = element.name(), from = element.attribute("src").value();
    if (element == document.root().next_sibling())
      return fmt::format("{}: <{}> appears after the end of the platform",
                         document.line_of(document.start_tag(element)), name);
    if (name == "route" && !from.empty() && from == element.attribute("dst").value())
      return fmt::format("{}: the zone's routing does not support a route from '{}' to itself",
                         document.line_of(document.start_tag(element)), from);
  }
  if (const pugi::xml_parse_result& result = document.result(); !result)
    return fmt::format("{}: this is not well-formed XML ({})", document.line_of(xml.substr(result.offset)),
                       result.description());
  return {};
}

}  // namespace orrery
