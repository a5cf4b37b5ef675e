#include "bridges/trace_import/reading/json_tree.h"

#include <iterator>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace orrery::trace_import {

namespace {

// These bound the memory for a file that holds something other than spans.
constexpr std::size_t kJsonNodesMax = 2'000'000, kJsonCharactersMax = 64 << 20, kJsonDepthMax = 200;

// The parser compares an iterator only with the end.
struct StreamIterator {
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = char;

  char operator*() const { return stream->peek(); }
  StreamIterator& operator++() {
    is_after_line_feed = stream->peek() == '\n';
    stream->advance();
    return *this;
  }
  bool operator==(const StreamIterator&) const {
    // Indentation can be most of a file, and the parser is slow to skip it. No string contains a line feed.
    if (is_after_line_feed) stream->skip_spaces();
    return stream->at_end();
  }

  TextStream* stream;
  bool is_after_line_feed = false;
};

// The public functions up to parse_error() are nlohmann's SAX interface.
class TreeBuilder {
 public:
  explicit TreeBuilder(JsonObjectReader& reader) : reader_(reader) {}

  bool null() { return true; }
  bool boolean(bool value) { return add(value ? "true" : "false"); }
  bool number_integer(std::int64_t value) { return add(fmt::format_int(value).c_str()); }
  bool number_unsigned(std::uint64_t value) { return add(fmt::format_int(value).c_str()); }
  bool number_float(double, std::string text) {
    std::replace(text.begin(), text.end(), ',', '.');        // the parser writes the decimal mark of the locale
    if (text.ends_with(".0")) text.resize(text.size() - 2);  // kinds and status codes are compared as text
    return add(text);
  }
  bool string(const std::string& text) { return add(text); }
  bool binary(const nlohmann::json::binary_t&) { return false; }
  bool key(const std::string& text) {
    open_.back().key = store(text);
    open_.back().key_size = static_cast<std::uint32_t>(text.size());
    return true;
  }
  bool start_object(std::size_t) { return open(true); }
  bool start_array(std::size_t) { return open(false); }
  bool end_object() { return close(false); }
  bool end_array() { return close(false); }
  bool parse_error(std::size_t, const std::string&, const std::exception& error) {
    // The rest of the message has a location within the value, and quotes the file, which can hold personal data.
    std::string_view detail = error.what();
    detail = detail.substr(0, detail.find("; last read"));
    const std::size_t dash = detail.find(" - ");
    reason_ = fmt::format("this is not valid JSON ({})",
                          dash == std::string_view::npos ? "a number is too large" : detail.substr(dash + 3));
    return false;
  }

  void close_cut_values() {
    while (open_.size() > 1) close(true);
  }
  const std::string& reason() const { return reason_; }

 private:
  struct Open {
    std::uint32_t node = 0;
    std::uint32_t key = 0, key_size = 0;  // of its next child
    bool is_object = false;
  };

  std::uint32_t store(std::string_view text) {
    const auto at = static_cast<std::uint32_t>(characters_.size());
    characters_.append(text);
    return at;
  }
  bool add(std::string_view text) {
    nodes_.push_back({open_.back().key, open_.back().key_size, store(text), static_cast<std::uint32_t>(text.size())});
    if (nodes_.size() <= kJsonNodesMax && characters_.size() <= kJsonCharactersMax && open_.size() <= kJsonDepthMax)
      return true;
    reason_ = "this JSON value is too large or too deeply nested for a span";
    return false;
  }
  bool open(bool is_object) {
    open_.push_back({static_cast<std::uint32_t>(nodes_.size()), open_.back().key, open_.back().key_size, is_object});
    return add("");
  }
  bool close(bool is_cut) {
    const Open closed = open_.back();
    open_.pop_back();
    JsonNode& node = nodes_[closed.node];
    node.descendants = static_cast<std::uint32_t>(nodes_.size() - closed.node - 1);
    const bool is_used = closed.is_object ? reader_.take({&node, characters_.data()}, is_cut)
                                          : node.descendants == 0 && !open_.back().is_object;
    if (is_used) {
      characters_.resize(node.text);
      nodes_.resize(closed.node);
    }
    return true;
  }

  JsonObjectReader& reader_;
  std::vector<JsonNode> nodes_;
  std::string characters_;
  std::vector<Open> open_ = {Open{}};  // the first stands for the file
  std::string reason_;
};

}  // namespace

JsonValue JsonValue::operator[](std::string_view name) const {
  for (const JsonValue member : *this)
    if (member.key() == name) return member;
  return {};
}

JsonValue JsonValue::either(std::string_view name, std::string_view other) const {
  const JsonValue member = (*this)[name];
  return member ? member : (*this)[other];
}

JsonOutcome read_json_value(TextStream& stream, JsonObjectReader& reader) {
  // json::sax_parse() would also compile the readers of five binary formats into the browser's module.
  using Input = nlohmann::detail::iterator_input_adapter<StreamIterator>;
  TreeBuilder builder(reader);
  if (nlohmann::detail::parser<nlohmann::json, Input>(Input({&stream}, {&stream})).sax_parse(&builder, false))
    return {};
  JsonOutcome outcome = {JsonOutcome::Kind::invalid, stream.location(), builder.reason()};
  if (stream.stops_here()) {
    outcome.kind = JsonOutcome::Kind::cut;
    builder.close_cut_values();
  }
  return outcome;
}

}  // namespace orrery::trace_import
