// The page's compact forms: tables of distinct values, tracks of changes, and lists as edits.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include <nlohmann/json.hpp>

#include "view/picture.h"

namespace orrery::page {

using Json = nlohmann::json;
using Indices = std::vector<std::size_t>;

// JSON without control characters or a "<", which could end the script element that holds it.
std::string script_text(const Json& value);
Json colour_json(const picture::Colour& colour);
// What a shape looks like, without its points and texts, as a JSON object.
std::string style_text(const picture::Shape& shape);

// Distinct JSON texts in the order of their first use.
class TextTable {
 public:
  std::size_t add(std::string json);
  std::size_t bytes() const { return joined_.size(); }
  std::string array_text() const { return "[" + joined_ + "]"; }
  // Empties the array. Its texts keep their indices.
  void mark_sent() { joined_.clear(); }

 private:
  std::unordered_map<std::string, std::size_t> indices_;
  std::string joined_;
};

// Stores each distinct shape, style, path and string of a page once. All its runs share them.
class ShapeTable {
 public:
  enum class Axis : std::uint8_t { pixels, seconds };  // the unit of x, which decides how it is rounded

  ShapeTable() { strings_.add("\"\""); }
  Indices add(std::span<const picture::Shape> shapes, Axis axis = Axis::pixels);
  // The same as `add`, but faster where the shapes resemble `previous`, whose indices are `known`.
  Indices add_after(std::span<const picture::Shape> shapes, std::span<const picture::Shape> previous,
                    const Indices& known);
  // The empty string is 0.
  std::size_t add_string(const std::string& text);
  std::size_t bytes() const { return styles_.bytes() + shapes_.bytes() + strings_.bytes() + paths_.bytes(); }
  // The tables, and the widths of characters that the layouts assume, as members of a JSON object.
  std::string members_text() const;
  // The same with only the entries added since the last call, which the live page appends to its tables.
  std::string take_members_text();

 private:
  std::size_t add_path(const picture::Motion& motion);
  std::size_t add_shape(const picture::Shape& shape, Axis axis);

  TextTable styles_, shapes_, strings_, paths_;
};

// A value that changes at ascending keys.
class Track {
 public:
  // False if the value is the previous one, which is not stored again.
  bool set(std::int64_t key, Json value);
  Json json() const { return {{"at", keys_}, {"values", values_}}; }

 private:
  std::vector<std::int64_t> keys_;
  std::vector<Json> values_;
};

// Each item is an index of `list`, or a pair of start and length that copies a range of `previous`.
Json delta_json(const Indices& previous, const Indices& list);

}  // namespace orrery::page
