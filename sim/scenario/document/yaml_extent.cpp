#include "scenario/document/yaml_extent.h"

#include <algorithm>
#include <optional>

namespace orrery::gui {

namespace {

// Reads a text that the parser has accepted, so it checks nothing.
class ExtentScanner {
 public:
  ExtentScanner(std::string_view text, std::size_t from, std::optional<std::size_t> indentation)
      : text_(text), indentation_(indentation), at_(from), extent_{from, from} {}

  YamlExtent scan() && {
    while (at_ < text_.size() && !isAtEnd()) {
      if (isSpace(at_)) {
        isAtValue_ = isAtValue_ || (text_[at_] == '\n' && !isInBrackets());
        ++at_;
      } else if (text_[at_] == '#' && (at_ == 0 || isSpace(at_ - 1))) {
        pending_.emplace_back(text_.substr(at_, lineEnd(text_, at_) - at_));
        at_ = lineEnd(text_, at_);
      } else {
        if (extent_.isEmpty()) extent_.begin = at_;
        extent_.comments.insert(extent_.comments.end(), pending_.begin(), pending_.end());
        pending_.clear();
        passContent();
        extent_.end = at_;
      }
    }
    extent_.stop = at_;
    return std::move(extent_);
  }

 private:
  bool isSpace(std::size_t at) const { return at >= text_.size() || isOneOf(text_[at], " \t\r\n"); }
  static bool isOneOf(char c, std::string_view these) { return these.find(c) != std::string_view::npos; }
  bool isInBrackets() const { return depth_ > 0 || !indentation_; }
  std::size_t indentationAt(std::size_t line) const {
    return std::min(text_.find_first_not_of(" \t", line), text_.size()) - line;
  }

  bool isAtEnd() const {
    if (depth_ > 0) return false;
    if (!indentation_) return isOneOf(text_[at_], ",]}");
    if (text_[at_] != '\n') return false;
    const std::size_t indentation = indentationAt(at_ + 1), first = at_ + 1 + indentation;
    if (isSpace(first) || text_[first] == '#') return false;
    const std::string_view marker = text_.substr(first, 3);
    if (indentation == 0 && (marker == "---" || marker == "...")) return true;
    const bool isItem = text_[first] == '-' && isSpace(first + 1);
    return indentation + (isItem ? 1 : 0) < *indentation_;
  }

  void passContent() {
    const char c = text_[at_];
    const bool wasAtValue = isAtValue_;
    isAtValue_ = false;
    if (wasAtValue && isOneOf(c, "\"'")) {
      at_ = quotedEnd(text_, at_);
    } else if (wasAtValue && c == '&') {
      while (!isSpace(at_)) ++at_;
      isAtValue_ = true;
    } else if (wasAtValue && !isInBrackets() && isOneOf(c, "|>")) {
      passBlockScalar();
    } else {
      const bool opens = (wasAtValue || isInBrackets()) && isOneOf(c, "[{");
      if (opens) ++depth_;
      if (depth_ > 0 && isOneOf(c, "]}")) --depth_;
      const bool endsKey = c == ':' && (isSpace(at_ + 1) || (at_ > 0 && text_[at_ - 1] == '"'));
      isAtValue_ = opens || endsKey || (c == ',' && depth_ > 0) || (c == '-' && wasAtValue && isSpace(at_ + 1));
      ++at_;
    }
  }

  void passBlockScalar() {
    const std::size_t outer = indentationAt(lineBegin(text_, at_));
    const std::string_view header = text_.substr(at_, lineEnd(text_, at_) - at_);
    if (const std::size_t hash = header.find('#'); hash != std::string_view::npos)
      extent_.comments.emplace_back(header.substr(hash));
    at_ += header.size();
    for (std::size_t next = text_.find('\n', at_); next != std::string_view::npos; next = text_.find('\n', next + 1)) {
      const std::size_t indentation = indentationAt(next + 1);
      if (isSpace(next + 1 + indentation)) continue;
      if (indentation <= outer) return;
      at_ = lineEnd(text_, next + 1);
    }
  }

  std::string_view text_;
  std::optional<std::size_t> indentation_;  // none: inside brackets
  std::size_t at_;
  YamlExtent extent_;
  std::vector<std::string> pending_;  // comments since the last content
  int depth_ = 0;                     // of the brackets that opened during the scan
  bool isAtValue_ = true;             // a quote or bracket here opens something; elsewhere it is plain text
};

}  // namespace

YamlExtent flowExtent(std::string_view text, std::size_t from) {
  return ExtentScanner(text, from, std::nullopt).scan();
}

YamlExtent blockExtent(std::string_view text, std::size_t from, std::size_t indentation) {
  return ExtentScanner(text, from, indentation).scan();
}

std::size_t quotedEnd(std::string_view text, std::size_t begin) {
  const char quote = text[begin];
  for (std::size_t at = begin + 1; at < text.size(); ++at) {
    if (quote == '"' && text[at] == '\\') {
      ++at;
    } else if (text[at] == quote) {
      if (quote == '"' || at + 1 == text.size() || text[at + 1] != quote) return at + 1;
      ++at;
    }
  }
  return text.size();
}

std::size_t lineBegin(std::string_view text, std::size_t at) { return at == 0 ? 0 : text.rfind('\n', at - 1) + 1; }

std::size_t lineEnd(std::string_view text, std::size_t at) {
  return std::min(text.find_first_of("\r\n", at), text.size());
}

}  // namespace orrery::gui
