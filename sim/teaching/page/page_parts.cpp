#include "teaching/page/page_parts.h"

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "scenario/reference/lookup.h"
#include "view/page/theme_style.h"

namespace orrery::page {

std::string filled_page(std::string_view html, std::string_view title, std::string_view markup) {
  constexpr std::string_view kTitlePlace = "<!--TITLE-->", kDataPlace = "<!--DATA-->";
  const std::size_t title_at = html.find(kTitlePlace), data_at = html.find(kDataPlace);
  const std::size_t between = title_at + kTitlePlace.size();
  return fmt::format("{}{}{}{}{}", html.substr(0, title_at), xml_text(title),
                     themed(html.substr(between, data_at - between)), markup, html.substr(data_at + kDataPlace.size()));
}

reference::Entries definitions_of(std::string_view term, const lesson::Entry& lesson) {
  reference::Entry context;
  if (!lesson.pattern.empty()) context.patterns.push_back(lesson.pattern);
  return reference::term_meanings(context, term);
}

}  // namespace orrery::page
