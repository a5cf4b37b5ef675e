#include "teaching/lesson/gaps.h"

#include <algorithm>

#include "base/text/quoted.h"
#include "teaching/lesson/value.h"

namespace orrery::lesson {

namespace {

Gap parse_term(std::string_view inside, const std::string& run) {
  Gap gap;
  gap.run = run;
  const auto skip = [&](std::string_view word) {
    if (!inside.starts_with(word)) return false;
    inside = stripped(inside.substr(word.size()));
    return true;
  };
  const auto split = [&](Gap::Kind kind, std::size_t at, std::size_t width) {
    gap.kind = kind;
    gap.subject = stripped(inside.substr(0, at));
    if (at != std::string_view::npos) gap.detail = stripped(inside.substr(at + width));
  };
  if (const std::size_t colon = find_unquoted(inside, ":"); colon != std::string_view::npos) {
    gap.run = stripped(inside.substr(0, colon));
    inside = stripped(inside.substr(colon + 1));
  }
  if (!inside.empty() && inside.front() >= '0' && inside.front() <= '9')
    split(Gap::Kind::literal, std::string_view::npos, 0);
  else if (skip("count "))
    split(Gap::Kind::count, std::string_view::npos, 0);
  else if (skip("setting "))
    split(Gap::Kind::setting, std::string_view::npos, 0);
  else if (skip("all "))
    split(Gap::Kind::all, inside.rfind('.'), 1);
  else if (skip("time from "))
    split(Gap::Kind::interval, inside.find(" to "), 4);
  else if (inside.find(' ') == std::string_view::npos && inside.find('.') != std::string_view::npos)
    split(Gap::Kind::property, inside.rfind('.'), 1);
  else
    gap.subject = inside;
  return gap;
}

// A metric's window may contain + and -, so it ends the gap.
std::vector<Gap> parse_gap(std::string_view inside) {
  std::vector<Gap> terms;
  std::string_view op;
  for (;;) {
    std::size_t end = inside.size();
    std::string_view next;
    for (const std::string_view candidate : {" + ", " - ", " * ", " / ", " mod "})
      if (const std::size_t at = find_unquoted(inside, candidate);
          at < std::min(end, find_unquoted(inside, " during "))) {
        end = at;
        next = candidate;
      }
    terms.push_back(parse_term(stripped(inside.substr(0, end)), terms.empty() ? "" : terms.back().run));
    terms.back().op = stripped(op);
    if (next.empty()) return terms;
    op = next;
    inside.remove_prefix(end + next.size());
  }
}

}  // namespace

GappedText parse_gaps(std::string_view text, Place place) {
  GappedText parsed{{""}, {}};
  text = stripped(text);
  while (!text.empty()) {
    if (text.front() != '{' || text.starts_with("{{")) {
      parsed.texts.back() += text.front();
      text.remove_prefix(text.starts_with("{{") || text.starts_with("}}") ? 2 : 1);
      continue;
    }
    const std::size_t close = find_closing_brace(text, 0);
    if (close == std::string_view::npos)
      throw Mistake{place, "a brace in this text is never closed", "write {{ for a literal brace"};
    parsed.gaps.push_back(parse_gap(stripped(text.substr(1, close - 1))));
    parsed.texts.emplace_back();
    text.remove_prefix(close + 1);
  }
  return parsed;
}

}  // namespace orrery::lesson
