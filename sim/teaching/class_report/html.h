// The elements that the sections of the page share. Arguments named `text` are escaped here; all others are markup.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "base/text/safe_text.h"

namespace orrery::class_report {

inline std::string element(std::string_view tag, std::string_view markup, std::string_view style = {}) {
  return fmt::format("<{0}{1}>{2}</{0}>\n", tag, style.empty() ? "" : fmt::format(" class=\"{}\"", style), markup);
}

inline std::string text_element(std::string_view tag, std::string_view text, std::string_view style = {}) {
  return element(tag, xml_text(text), style);
}

inline std::string remark(std::string_view text) { return text_element("p", text, "quiet"); }

// Nothing without content.
inline std::string section(std::string_view id, std::string_view title_text, const std::string& content) {
  if (content.empty()) return {};
  return fmt::format("<section id=\"{}\">\n{}{}</section>\n", id, text_element("h2", title_text), content);
}

// Each row is a sequence of `td` elements.
inline std::string table(const std::vector<std::string>& heading_texts, const std::vector<std::string>& rows) {
  std::string headings, body;
  for (const std::string& text : heading_texts) headings += text_element("th", text);
  for (const std::string& row : rows) body += element("tr", row);
  return element("div", element("table", element("tr", headings) + body), "wide");
}

inline std::string percent_text(std::size_t some, std::size_t all) {
  return all == 0 ? "" : rounded_percent(static_cast<double>(some) / static_cast<double>(all));
}

}  // namespace orrery::class_report
