// A JSON tree that is built from a stream. Its reader removes each object that it has used, so the tree stays small,
// and the order of keys does not matter.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "bridges/trace_import/reading/text_stream.h"

namespace orrery::trace_import {

// The nodes are in document order, so the descendants of a node follow it.
struct JsonNode {
  std::uint32_t key = 0, key_size = 0, text = 0, text_size = 0;  // in the tree's characters
  std::uint32_t descendants = 0;
};

// A view of a value, which is also an iterator over its siblings. A missing value is empty, and null counts as missing.
class JsonValue {
 public:
  JsonValue() = default;
  JsonValue(const JsonNode* node, const char* characters) : node_(node), characters_(characters) {}

  explicit operator bool() const { return node_ != &kMissing; }
  // The elements of an array have the key of the array.
  std::string_view key() const { return {characters_ + node_->key, node_->key_size}; }
  // A string, or the text of a number or a boolean.
  std::string_view text() const { return {characters_ + node_->text, node_->text_size}; }
  JsonValue operator[](std::string_view name) const;
  JsonValue either(std::string_view name, std::string_view other) const;
  JsonValue first() const { return node_->descendants > 0 ? begin() : JsonValue(); }

  JsonValue begin() const { return {node_ + 1, characters_}; }
  JsonValue end() const { return {node_ + 1 + node_->descendants, characters_}; }
  JsonValue operator*() const { return *this; }
  void operator++() { *this = end(); }
  bool operator==(const JsonValue& other) const { return node_ == other.node_; }

 private:
  static constexpr JsonNode kMissing = {};
  const JsonNode* node_ = &kMissing;
  const char* characters_ = "";
};

class JsonObjectReader {
 public:
  virtual ~JsonObjectReader() = default;
  // Called at the end of each object, and for each open one if the text is cut. True removes the object from the tree.
  virtual bool take(JsonValue object, bool is_cut) = 0;
};

struct JsonOutcome {
  enum class Kind : std::uint8_t { whole, cut, invalid };
  Kind kind = Kind::whole;
  std::string location = {}, reason = {};  // unless it is whole
};

// Reads one value from the stream.
JsonOutcome read_json_value(TextStream& stream, JsonObjectReader& reader);

}  // namespace orrery::trace_import
