#include "base/input/xml_document.h"

#include <algorithm>

namespace orrery {

XmlDocument::XmlDocument(std::string_view text)
    : text_(text),
      buffer_(text),
      result_(document_.load_buffer_inplace(buffer_.data(), buffer_.size(), pugi::parse_escapes, pugi::encoding_utf8)) {
  // pugixml's only traversal that takes a function. It uses no recursion.
  document_.find_node([&](pugi::xml_node node) {
    if (node.type() == pugi::node_element) elements_.push_back(node);
    return false;
  });
}

std::string_view XmlDocument::start_tag(pugi::xml_node element) const {
  const auto begin = static_cast<std::size_t>(element.name() - buffer_.data()) - 1;
  std::size_t end = begin;
  // A value can contain the character that ends the tag.
  for (const pugi::xml_attribute attribute : element.attributes())
    if (const std::string_view value = written_value(attribute); !value.empty()) end = offset_of(value) + value.size();
  return text_.substr(begin, std::min(text_.find('>', end), text_.size()) + 1 - begin);
}

std::string_view XmlDocument::written_value(pugi::xml_attribute attribute) const {
  if (*attribute.value() == '\0') return {};
  const auto begin = static_cast<std::size_t>(attribute.value() - buffer_.data());
  const char quote = text_[begin - 1];
  return text_.substr(begin, text_.find(quote, begin) - begin);
}

int XmlDocument::line_of(std::string_view part) const {
  return 1 + static_cast<int>(std::ranges::count(text_.substr(0, offset_of(part)), '\n'));
}

}  // namespace orrery
