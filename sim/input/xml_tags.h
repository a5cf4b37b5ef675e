// A scan of the tags of a SimGrid platform file, also of one that is not well-formed.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

namespace orrery {

struct XmlAttribute {
  std::string_view name, value;
};

// The tags of an XML text, one after another, without those in comments.
class XmlTags {
 public:
  explicit XmlTags(std::string_view xml) : rest_(xml), whole_(xml) {}

  // False where there is none any more.
  bool next() {
    while (skip_past("<")) {
      if (rest_.starts_with("!--")) {
        skip_past("-->");
      } else if (rest_.starts_with("!") || rest_.starts_with("?")) {
        skip_past(">");
      } else {
        name_ = rest_.substr(0, rest_.find_first_of(" \t\r\n/>", 1));
        read_attributes();
        return true;
      }
    }
    return false;
  }
  std::string_view name() const { return name_; }  // "/zone" of one that closes
  const std::vector<XmlAttribute>& attributes() const { return attributes_; }
  std::string_view value(std::string_view name) const {
    for (const XmlAttribute& attribute : attributes_)
      if (attribute.name == name) return attribute.value;
    return {};
  }
  // Of a part of the text, from 1.
  std::ptrdiff_t line_of(std::string_view part) const {
    return 1 + std::count(whole_.begin(), whole_.begin() + (part.data() - whole_.data()), '\n');
  }

  // The whole tag, from < to >.
  std::string_view text() const {
    const std::size_t end = rest_.find('>');
    return {name_.data() - 1, rest_.data() + (end == std::string_view::npos ? rest_.size() : end + 1)};
  }

 private:
  static bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }

  bool skip_past(std::string_view end) {
    const std::size_t at = rest_.find(end);
    rest_.remove_prefix(at == std::string_view::npos ? rest_.size() : at + end.size());
    return at != std::string_view::npos;
  }

  // Up to the end of the tag at hand: name="value", by either kind of quote.
  void read_attributes() {
    attributes_.clear();
    while (true) {
      const std::size_t at = rest_.find_first_of("\"'>");
      if (at == std::string_view::npos || rest_[at] == '>') return;
      const std::string_view name = attribute_name(rest_.substr(0, at));
      const char quote = rest_[at];
      rest_.remove_prefix(at + 1);
      const std::size_t end = std::min(rest_.find(quote), rest_.size());
      attributes_.push_back({name, rest_.substr(0, end)});
      rest_.remove_prefix(std::min(end + 1, rest_.size()));
    }
  }

  // The word before the equals sign.
  static std::string_view attribute_name(std::string_view text) {
    while (!text.empty() && (is_blank(text.back()) || text.back() == '=')) text.remove_suffix(1);
    std::size_t begin = text.size();
    while (begin > 0 && !is_blank(text[begin - 1])) --begin;
    return text.substr(begin);
  }

  std::string_view rest_, name_;
  std::vector<XmlAttribute> attributes_;
  const std::string_view whole_;
};

}  // namespace orrery
