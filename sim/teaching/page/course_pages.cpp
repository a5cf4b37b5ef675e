#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "scenario/reference/catalog.h"
#include "teaching/page/lesson_page.h"
#include "teaching/page/page_parts.h"
#include "view/page/player_page.h"

namespace orrery {

namespace {

std::string link_to(const CoursePage& lesson) {
  return fmt::format(R"(<a href="{}">{}</a>)", lesson.file, xml_text(lesson.entry.title));
}

// The meanings of one name.
struct GlossaryItem {
  reference::Entries meanings;
  std::vector<std::string> lessons;  // as links
};

std::string item_markup(const std::string& anchor, const GlossaryItem& item) {
  std::string markup = fmt::format(R"(<dt id="{}">{}</dt>)", anchor, xml_text(item.meanings.front()->name));
  for (const reference::Entry* meaning : item.meanings) {
    const reference::Entry* pattern = item.meanings.size() > 1 ? reference::pattern_of(*meaning) : nullptr;
    markup +=
        fmt::format("<dd>{}{}</dd>", pattern == nullptr ? "" : fmt::format("<i>{}:</i> ", xml_text(pattern->name)),
                    xml_text(meaning->summary));
  }
  if (!item.lessons.empty())
    markup += fmt::format(R"(<dd class="quiet">Taught in: {}</dd>)", fmt::join(item.lessons, ", "));
  return markup + "\n";
}

}  // namespace

std::vector<CoursePage> course_pages(std::span<const lesson::Entry> lessons) {
  std::set<std::string> taken{kCourseIndex, kCourseGlossary};
  std::vector<CoursePage> pages;
  pages.reserve(lessons.size());
  for (const lesson::Entry& entry : lessons) {
    std::string name = slug_of(std::filesystem::path(entry.path).stem().string());
    if (name.empty()) name = "lesson";
    std::string file = fmt::format("{}.html", name);
    for (int number = 2; !taken.insert(file).second; ++number) file = fmt::format("{}-{}.html", name, number);
    pages.push_back({entry, file});
  }
  return pages;
}

std::string course_index(std::span<const CoursePage> pages) {
  std::string items;
  for (const CoursePage& lesson : pages)
    items += fmt::format("<li><h2>{}</h2><p>{} <span class=\"quiet\">{}</span></p></li>\n", link_to(lesson),
                         xml_text(lesson.entry.summary),
                         lesson.entry.minutes > 0 ? fmt::format("{}&nbsp;min", lesson.entry.minutes) : "");
  return page::filled_page(kCoursePage, "Lessons",
                           fmt::format("<h1>Lessons</h1>\n<p>Each lesson plays simulated systems and asks you to "
                                       "predict what happens next. The <a href=\"{}\">glossary</a> defines the "
                                       "terms.</p>\n<ol class=\"lessons\">\n{}</ol>",
                                       kCourseGlossary, items));
}

std::string course_glossary(std::span<const CoursePage> pages) {
  std::map<std::string, GlossaryItem> items;
  for (const reference::Entry* term : reference::entries_of(reference::Category::term))
    items[page::anchor_of(*term)].meanings.push_back(term);
  for (const CoursePage& lesson : pages)
    for (const std::string& term : lesson.terms)
      for (const reference::Entry* meaning : page::definitions_of(term, lesson.entry)) {
        GlossaryItem& item = items[page::anchor_of(*meaning)];
        reference::add_once(item.meanings, meaning);
        reference::add_once(item.lessons, link_to(lesson));
      }
  std::string letters, list;
  char letter = 0;
  for (const auto& [anchor, item] : items) {
    if (anchor.empty()) continue;
    if (anchor.front() != letter) letters += fmt::format("<a href=\"#{}\">{}</a> ", anchor, anchor.front());
    letter = anchor.front();
    list += item_markup(anchor, item);
  }
  return page::filled_page(
      kCoursePage, "Glossary",
      fmt::format("<p><a href=\"{}\">All lessons</a></p>\n<h1>Glossary</h1>\n<nav class=\"letters\" "
                  "aria-label=\"First letters\">{}</nav>\n<dl>\n{}</dl>",
                  kCourseIndex, letters, list));
}

}  // namespace orrery
