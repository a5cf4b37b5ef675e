#include "scenario/document/yaml_tree.h"

#include <algorithm>
#include <exception>
#include <map>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/text_encoding.h"
#include "base/text/words.h"
#include "scenario/document/flow_mistake.h"
#include "scenario/document/python_spellings.h"
#include "scenario/document/yaml_anchors.h"
#include "scenario/document/yaml_writer.h"

namespace orrery {
namespace {

// Ends the parsing where going on would only cost time; the reason is with the reporter already.
struct Refused {};

struct KnownFault {
  std::string_view yaml_cpp;
  std::string_view hint;
};

// What yaml-cpp says of the most frequent slips, and what they usually are.
constexpr KnownFault kKnownFaults[] = {
    {"illegal map value", "check the indentation and the line above; a string that contains ': ' needs quotes"},
    {"illegal block entry", "start a list on a new line below its key, with '- ' before each item"},
    {"illegal map key", "check the indentation of this line"},
    {"end of map not found", "check the indentation of this line"},
    {"end of sequence not found", "check the indentation of this line"},
    {"unknown token", "a string that begins with this character needs quotes"},
    {"end of map flow not found", "a comma is missing before this, or a value that contains : , [ or { needs quotes"},
    {"end of sequence flow not found",
     "a comma is missing before this, or a value that contains : , [ or { needs quotes"},
    {"illegal flow end", "this bracket closes nothing, or a bracket of the other kind is open"},
    {"unknown escape character", "in double quotes a backslash begins an escape: double it, or use single quotes"},
    {"bad character found while scanning hex number",
     "in double quotes a backslash begins an escape: double it, or use single quotes"},
    {"invalid unicode", "this escape is not a Unicode character"},
    {"illegal tab when looking for indentation", "indent with spaces"},
    {"illegal EOF in scalar", "a quote is never closed"},
    {"illegal document indicator in scalar", "a quote above this line is never closed"},
    {"unexpected character in block scalar", "text after > or | begins on the next line; otherwise it needs quotes"},
    {"alias not found after *", "a string that begins with * needs quotes"},
    {"anchor not found after &", "a string that begins with & needs quotes"},
};

// Where a no-break space is the author's choice. Anywhere else it was pasted in place of a space.
bool is_prose_key(std::string_view key) {
  return key == "title" || key == "story" || key == "result" || key == "label" || key == "because" || key == "source";
}

// Where a line break is the author's choice, in any of Orrery's YAML files.
bool keeps_line_breaks(std::string_view key) {
  constexpr std::string_view kKeys =
      "story result because source hint definition summary say notes question context explanation feedback brief hints";
  return std::ranges::count(words(kKeys), key) > 0;
}

// The lines of a text, joined by single spaces.
std::string joined_lines(std::string_view text) {
  std::string joined;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    if (const std::string_view line = ascii::trimmed(text.substr(0, end)); !line.empty())
      joined.append(joined.empty() ? "" : " ").append(line);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return joined;
}

// Builds the tree from yaml-cpp's events.
class TreeBuilder final : public YAML::EventHandler {
 public:
  TreeBuilder(const std::string& text, Reporter& reporter, int source, int column)
      : text_(text), reporter_(reporter), source_(source), column_(column) {
    line_starts_.push_back(0);
    for (std::size_t at = 0; at < text.size(); ++at)
      if (text[at] == '\n') line_starts_.push_back(at + 1);
  }

  Place place(const YAML::Mark& mark) const { return place(mark.line + 1, mark.column + 1); }
  // From 1, the column in bytes.
  Place place(int line, int column) const { return {source_, line, column + (line == 1 ? column_ - 1 : 0)}; }
  std::optional<YamlNode> take() { return std::move(root_); }

  void OnDocumentStart(const YAML::Mark& mark) override {
    // yaml-cpp reports empty documents without end at a stray comma.
    if (place(mark) == document_place_) refuse(document_place_, "not valid YAML: remove this character");
    document_place_ = place(mark);
    const std::size_t offset = offset_of(mark);
    is_document_inside_line_ =
        text_.find_first_not_of(" \t", offset - std::min(offset, static_cast<std::size_t>(mark.column))) < offset;
  }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (stack_.empty()) return;  // an empty document, as after a final ---
    YamlNode node;
    node.place = place(mark);
    node.is_null = is_written_null(behind_anchor(mark, anchor));
    // yaml-cpp marks a value that is left out where the next thing stands: its key is the better place.
    if (pending_key()) node.place = stack_.back().key_place;
    add(std::move(node), anchor);
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    refuse_second_document();
    auto node = anchors_.expand(anchor, place(mark), stack_.size());
    if (!node) refuse(place(mark), node.error());
    add(*std::move(node), 0, block_anchors_.contains(anchor));
  }
  void OnScalar(const YAML::Mark& start, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    refuse_second_document();
    refuse_tag(start, tag);
    const YAML::Mark mark = behind_anchor(start, anchor);
    YamlNode node;
    node.kind = YamlNode::Kind::text;
    const bool is_prose = !stack_.empty() && is_prose_key(stack_.back().key.value_or(""));
    node.text = is_prose ? value : with_plain_spaces(value);
    node.is_quoted = tag == "!";
    node.place = place(mark);
    if (node.is_quoted) refuse_open_quote(mark);
    if (!node.is_quoted) check_split_number(mark, value);
    const char first = text_[offset_of(mark)];
    const bool is_block = node.is_quoted && (first == '|' || first == '>');
    if (is_block && anchor != 0) block_anchors_.insert(anchor);
    add(std::move(node), anchor, is_block);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, YamlNode::Kind::list);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, YamlNode::Kind::map);
  }
  void OnMapEnd() override { close(); }

 private:
  struct Open {
    YamlNode node;
    std::optional<std::string> key;  // of a map: its value comes next
    Place key_place;
    std::map<std::string, Place, std::less<>> keys;  // that it has so far
    YAML::anchor_t anchor = 0;
    std::optional<std::size_t> merge;             // the position of its key <<
    bool has_spaced_comma = false;                // of a list
    std::optional<Reporter::Found> split_number;  // an error if the list has a spaced comma
  };

  bool pending_key() const { return !stack_.empty() && stack_.back().key.has_value(); }

  [[noreturn]] void refuse(Place where, std::string text) {
    reporter_.error(where, std::move(text));
    throw Refused();
  }
  void refuse_second_document() {
    if (!root_) return;
    refuse(document_place_, is_document_inside_line_
                                ? "text follows the end of the value; to include it, put the whole value in quotes"
                                : "a second YAML document begins here; only one is allowed");
  }

  std::size_t offset_of(const YAML::Mark& mark) const {
    const std::size_t line = std::min(static_cast<std::size_t>(mark.line), line_starts_.size() - 1);
    return std::min(line_starts_[line] + static_cast<std::size_t>(mark.column), text_.size());
  }
  // yaml-cpp marks a node at its anchor. The value is the better place, if it is on the same line.
  YAML::Mark behind_anchor(YAML::Mark mark, YAML::anchor_t anchor) const {
    if (anchor == 0) return mark;
    const std::size_t begin = offset_of(mark);
    const std::size_t value = text_.find_first_not_of(' ', text_.find_first_of(" \r\n", begin));
    if (value != std::string::npos && std::string_view("#\r\n").find(text_[value]) == std::string_view::npos)
      mark.column += static_cast<int>(value - begin);
    return mark;
  }

  // The mark of a value that is left out can be at the next key, which may begin like a null.
  bool is_written_null(const YAML::Mark& mark) const {
    const std::string_view rest = std::string_view(text_).substr(offset_of(mark));
    const std::string_view word = rest.substr(0, rest.find_first_of(" \t\r\n,]}"));
    return word == "~" || ascii::lower(word) == "null";
  }

  // Inside brackets a comma ends a value, so 1,000 would be the two values 1 and 000. [100,200] is two values, though.
  void check_split_number(const YAML::Mark& mark, std::string_view value) {
    const std::string_view before = std::string_view(text_).substr(0, offset_of(mark));
    if (stack_.empty() || pending_key()) return;
    Open& parent = stack_.back();
    if (before.ends_with(", ")) parent.has_spaced_comma = true;
    if (!before.ends_with(',') || ascii::leading_digits(value) == 0) return;
    const std::size_t begin = before.find_last_not_of("0123456789", before.size() - 2) + 1;
    if (begin + 1 >= before.size()) return;
    const std::string number = std::string(before.substr(begin)).append(value);
    const bool is_grouped = could_be_grouped(number, ',');
    if (!is_grouped && parent.node.is_list()) return;
    Place where = place(mark);
    where.column -= static_cast<int>(before.size() - begin);
    const Reporter::Found found{where, Diagnostic::Severity::error,
                                fmt::format("inside brackets, the comma splits {} into two values", in_quotes(number)),
                                parent.node.is_list()
                                    ? "remove the comma, or put a space after it if two values are meant"
                                : is_grouped ? two_readings(number)
                                             : "use a decimal point"};
    if (parent.node.is_map() || value.starts_with('0')) reporter_.add(found);
    if (!parent.split_number) parent.split_number = found;
  }

  // yaml-cpp tags by itself: "?" is plain, "!" quoted. A Python tuple is a list.
  void refuse_tag(const YAML::Mark& mark, const std::string& tag) {
    if (tag.empty() || tag == "?" || tag == "!" || tag == "tag:yaml.org,2002:python/tuple") return;
    if (tag.starts_with("tag:yaml.org,2002:python/"))
      refuse(place(mark),
             "PyYAML has saved a Python object here: convert it with float(), int(), str(), list() or dict()");
    reporter_.error(place(mark), "tags (!name) are not part of the scenario language: a value's type is declared");
  }
  // yaml-cpp takes the end of the file for the end of a quoted text.
  void refuse_open_quote(const YAML::Mark& mark) {
    const std::size_t begin = offset_of(mark);
    if (begin >= text_.size()) return;
    const char quote = text_[begin];
    if (quote != '\'' && quote != '"') return;
    for (std::size_t at = begin + 1; at < text_.size(); ++at) {
      if (quote == '"' && text_[at] == '\\') {
        ++at;
      } else if (text_[at] == quote) {
        if (quote == '"' || at + 1 == text_.size() || text_[at + 1] != quote) return;
        ++at;
      }
    }
    refuse(place(mark), "this quote is never closed");
  }

  void open(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, YamlNode::Kind kind) {
    refuse_second_document();
    refuse_tag(mark, tag);
    if (stack_.size() == kYamlDepthMax) refuse(place(mark), fmt::format("nested deeper than {} levels", kYamlDepthMax));
    Open opened;
    opened.node.kind = kind;
    opened.node.place = place(behind_anchor(mark, anchor));
    opened.anchor = anchor;
    stack_.push_back(std::move(opened));
  }
  void close() {
    Open closed = std::move(stack_.back());
    stack_.pop_back();
    if (closed.merge) merge_entries(closed.node, *closed.merge, reporter_);
    if (closed.split_number && closed.has_spaced_comma) reporter_.add(*closed.split_number);
    add(std::move(closed.node), closed.anchor);
  }

  // A block scalar means the same as its text on one line. Prose and a program's own settings keep inner line breaks.
  void unwrap(std::string& text) const {
    const bool is_for_program = stack_.size() > 1 && stack_[stack_.size() - 2].key == "settings";
    if (is_for_program || keeps_line_breaks(stack_.back().key.value_or("")))
      text.erase(text.find_last_not_of(" \r\n") + 1);
    else
      text = joined_lines(text);
  }

  void add(YamlNode node, YAML::anchor_t anchor = 0, bool is_block = false) {
    if (anchor != 0) {
      node.is_shared = true;
      anchors_.define(anchor, node);
    }
    if (stack_.empty()) {
      root_ = std::move(node);
      return;
    }
    Open& parent = stack_.back();
    if (is_block) unwrap(node.text);
    if (parent.node.is_list()) {
      parent.node.items.push_back(std::move(node));
    } else if (!parent.key) {
      if (!node.is_text()) reporter_.error(node.place, "a key must be plain text, found " + found_text(node));
      if (node.text == "<<" && !node.is_quoted && !parent.keys.contains("<<"))
        parent.merge = parent.node.entries.size();
      parent.key = node.text;
      parent.key_place = node.place;
    } else {
      add_entry(parent, std::move(node));
    }
  }
  void add_entry(Open& parent, YamlNode node) {
    const auto [first, is_new] = parent.keys.emplace(*parent.key, parent.key_place);
    if (!is_new) {
      reporter_.error(parent.key_place,
                      fmt::format("duplicate key {}: the first is at {}", in_quotes(*parent.key),
                                  reporter_.place_text(first->second)),
                      *parent.key == "<<" ? "merge several maps with <<: [*first, *second]" : "");
    } else {
      parent.node.entries.push_back({std::move(*parent.key), parent.key_place, std::move(node)});
    }
    parent.key.reset();
  }

  const std::string& text_;
  Reporter& reporter_;
  int source_;
  int column_;
  std::vector<std::size_t> line_starts_;
  std::vector<Open> stack_;
  std::optional<YamlNode> root_;
  Place document_place_;
  bool is_document_inside_line_ = false;
  YamlAnchors anchors_;
  std::set<YAML::anchor_t> block_anchors_;
};

void report_syntax(const YAML::Exception& error, const FlowMistake& mistake, const TreeBuilder& builder,
                   Reporter& reporter) {
  if (error.msg.starts_with("the referenced anchor is not defined"))
    return reporter.error(builder.place(error.mark), "no anchor of this name is defined above this alias",
                          "define it first, as in 'timeout: &name 2s'; a string that begins with * needs quotes");
  if (mistake.kind != FlowMistake::Kind::none)
    return reporter.error(builder.place(mistake.line, mistake.column), mistake.text(), mistake.note());
  std::string text = "not valid YAML: " + error.msg;
  std::string note = "check the indentation, quotes and brackets of this line and the one above";
  for (const KnownFault& known : kKnownFaults)
    if (error.msg.starts_with(known.yaml_cpp)) note = known.hint;
  reporter.error(builder.place(error.mark), std::move(text), std::move(note));
}

}  // namespace

bool YamlNode::is_none() const { return is_text() ? !is_quoted && text == "none" : kind == Kind::nothing && is_null; }

const YamlEntry* YamlNode::find(std::string_view key) const {
  for (const YamlEntry& entry : entries)
    if (entry.key == key) return &entry;
  return nullptr;
}

YamlEntry* YamlNode::find(std::string_view key) {
  return const_cast<YamlEntry*>(static_cast<const YamlNode*>(this)->find(key));
}

const YamlNode& empty_map() {
  static const YamlNode map = [] {
    YamlNode node;
    node.kind = YamlNode::Kind::map;
    return node;
  }();
  return map;
}

std::string found_text(const YamlNode& node) {
  switch (node.kind) {
    case YamlNode::Kind::nothing: return "nothing";
    case YamlNode::Kind::text: return in_quotes(node.text);
    case YamlNode::Kind::list: return "a list";
    case YamlNode::Kind::map: return "a map";
  }
  return "nothing";
}

std::string flow_text(const YamlNode& node) {
  std::string out;
  switch (node.kind) {
    case YamlNode::Kind::nothing: return node.is_null ? "none" : "";
    case YamlNode::Kind::text: return node.text;
    case YamlNode::Kind::list:
      for (const YamlNode& item : node.items) out += (out.empty() ? "" : ", ") + flow_text(item);
      return "[" + out + "]";
    case YamlNode::Kind::map:
      for (const YamlEntry& entry : node.entries)
        out += fmt::format("{}{}: {}", out.empty() ? "" : ", ", scalar_yaml(entry.key), flow_text(entry.value));
      return out.empty() ? "{}" : "{ " + out + " }";
  }
  return out;
}

std::optional<YamlNode> parse_yaml(const std::string& text, Reporter& reporter, int source, int column) {
  const std::size_t errors_before = reporter.error_count();
  const ScannedYaml scanned = scan_yaml(text);
  const FlowMistake& mistake = scanned.mistake;
  TreeBuilder builder(scanned.text, reporter, source, column);
  if (mistake.is_certain()) {
    reporter.error(builder.place(mistake.line, mistake.column), mistake.text(), mistake.note());
    return std::nullopt;
  }
  try {
    std::istringstream stream(scanned.text);
    YAML::Parser parser(stream);
    while (parser.HandleNextDocument(builder)) {
    }
  } catch (const Refused&) {
  } catch (const YAML::Exception& error) {
    // What the builder refused already is the better reason.
    if (reporter.error_count() == errors_before) report_syntax(error, mistake, builder, reporter);
  } catch (const std::exception&) {
    reporter.error({source, 0, 0}, "not valid YAML: the text cannot be parsed");
  }
  if (reporter.error_count() != errors_before) return std::nullopt;
  std::optional<YamlNode> root = builder.take();
  if (!root) {
    reporter.error({source, 1, 1}, "the file is empty: a scenario begins with 'orrery: 2'");
    return std::nullopt;
  }
  restore_python_spellings(*root, looks_like_json(text));
  return root;
}

}  // namespace orrery
