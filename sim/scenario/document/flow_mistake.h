// A scan of a YAML text before it is parsed. It finds the mistakes that a parser notices lines later or names badly,
// and rewrites the forms of JSON that yaml-cpp does not read.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace orrery {

struct FlowMistake {
  enum class Kind : std::uint8_t { none, never_closed, list_in_link, tab, code_fence };
  Kind kind = Kind::none;
  char bracket = '{';  // of never_closed
  int line = 0;        // from 1
  int column = 0;      // from 1, in bytes

  // The other kinds explain a parser's error, but do not prove one.
  bool is_certain() const { return kind == Kind::tab || kind == Kind::code_fence; }
  std::string text() const;
  std::string note() const;
};

struct ScannedYaml {
  // Inside brackets a tab is a space; in JSON a // comment is a # comment; two escaped surrogates are one escape. Every
  // value keeps its line and column.
  std::string text;
  // A tab in the indentation or a Markdown fence; otherwise the first bracket that is never closed; otherwise a list
  // beside an arrow. Brackets within quotes, comments and plain text do not count.
  FlowMistake mistake;
};

ScannedYaml scan_yaml(std::string_view text);

}  // namespace orrery
