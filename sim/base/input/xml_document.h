// An XML text, parsed by pugixml, with the position of each element and attribute in that text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

namespace orrery {

// If the text is not well-formed, the document holds what precedes the mistake.
class XmlDocument {
 public:
  // `text` is UTF-8, and must outlive the document.
  explicit XmlDocument(std::string_view text);
  XmlDocument(const XmlDocument&) = delete;
  XmlDocument& operator=(const XmlDocument&) = delete;

  const pugi::xml_parse_result& result() const { return result_; }
  pugi::xml_node root() const { return document_.document_element(); }
  // All elements, in the order of their start tags.
  const std::vector<pugi::xml_node>& elements() const { return elements_; }

  // These return views into the text. Entities stay as they are written.
  std::string_view start_tag(pugi::xml_node element) const;
  std::string_view written_value(pugi::xml_attribute attribute) const;

  // The position of such a view. Lines count from 1.
  std::size_t offset_of(std::string_view part) const { return static_cast<std::size_t>(part.data() - text_.data()); }
  int line_of(std::string_view part) const;

 private:
  std::string_view text_;
  std::string buffer_;  // parsed in place, so each name and value starts at the same offset as in the text
  pugi::xml_document document_;
  pugi::xml_parse_result result_;
  std::vector<pugi::xml_node> elements_;
};

}  // namespace orrery
