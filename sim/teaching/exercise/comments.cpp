#include "teaching/exercise/comments.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/text/ascii.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_patch.h"

namespace orrery::exercise {

namespace {

struct Cut {
  std::size_t begin = 0, end = 0;
};
using Cuts = std::vector<Cut>;
using ReadsAlike = std::function<bool(const std::string&)>;

// With the blanks before it, and with the line break if nothing else is on its lines.
Cut cut_of(std::string_view text, std::size_t begin, std::size_t end) {
  if (end != line_end(text, end)) return {begin, end};
  const std::size_t line = line_begin(text, begin);
  while (begin > line && (text[begin - 1] == ' ' || text[begin - 1] == '\t')) --begin;
  return {begin, begin == line ? std::min(text.find('\n', end), text.size() - 1) + 1 : end};
}

// The cuts may overlap.
std::string after_cuts(std::string_view text, Cuts cuts) {
  std::ranges::sort(cuts, {}, &Cut::begin);
  std::string rest;
  std::size_t from = 0;
  for (const Cut& cut : cuts) {
    if (cut.begin > from) rest += text.substr(from, cut.begin - from);
    from = std::max(from, cut.end);
  }
  return rest.append(text.substr(from));
}

// Bisects the candidates, because nearly all of them are harmless.
void add_harmless(std::string_view text, std::span<const Cut> candidates, const ReadsAlike& reads_alike, Cuts& made) {
  if (candidates.empty()) return;
  made.insert(made.end(), candidates.begin(), candidates.end());
  if (reads_alike(after_cuts(text, made))) return;
  made.resize(made.size() - candidates.size());
  if (candidates.size() == 1) return;
  add_harmless(text, candidates.first(candidates.size() / 2), reads_alike, made);
  add_harmless(text, candidates.subspan(candidates.size() / 2), reads_alike, made);
}

// A comment is whatever the file's own reader does not miss. So no second parser can disagree with that reader.
std::string after_harmless_cuts(std::string_view text, const Cuts& candidates, const ReadsAlike& reads_alike) {
  Cuts made;
  add_harmless(text, candidates, reads_alike, made);
  return after_cuts(text, made);
}

std::optional<YamlNode> yaml_tree_of(const std::string& text) {
  Reporter reporter;
  reporter.add_source({}, text);
  return parse_yaml(text, reporter);
}

Cut yaml_comment_at(std::string_view text, std::size_t at) {
  const std::size_t end = line_end(text, at);
  const std::string_view comment = text.substr(at, end - at);
  if (!comment.starts_with('#') || after_mark(comment) == comment) return cut_of(text, at, end);
  at += comment.find_first_not_of("# \t");
  while (at < end && ascii::is_letter(text[at])) ++at;
  return {at, end};
}

// Nothing unless a comment begins here. One that is never closed ends with the text.
std::optional<Cut> xml_comment_at(std::string_view text, std::size_t at) {
  constexpr std::string_view kOpening = "<!--", kClosing = "-->";
  if (!text.substr(at).starts_with(kOpening)) return std::nullopt;
  const std::size_t closing = text.find(kClosing, at + 2);
  return cut_of(text, at, closing == std::string_view::npos ? text.size() : closing + kClosing.size());
}

// Behind the fenced block or the code span that begins here. A run of backticks that nothing closes is only text.
std::size_t code_end(std::string_view text, std::size_t at) {
  const std::size_t inside = std::min(text.find_first_not_of(text[at], at), text.size());
  const std::string_view fence = text.substr(at, inside - at);
  const bool is_block = fence.size() >= 3;
  if (!is_block && text[at] != '`') return inside;
  const std::size_t closing = text.find(fence, inside);
  const std::size_t limit = is_block ? text.size() : std::min(text.find("\n\n", at), text.find("\n\r\n", at));
  return closing < limit ? closing + fence.size() : inside;
}

// A link definition without a target.
bool is_link_comment(std::string_view text, std::size_t at) {
  const std::string_view line = text.substr(at, line_end(text, at) - at);
  const std::size_t colon = line.find("]:");
  if (text.find_first_not_of(" \t", line_begin(text, at)) != at || colon == std::string_view::npos) return false;
  const std::string_view target = ascii::trimmed(line.substr(colon + 2));
  return target == "#" || target.starts_with("# ") || target.starts_with("<>");
}

}  // namespace

std::string yaml_without_comments(const std::string& text) {
  Cuts cuts;
  const std::optional<YamlNode> tree = yaml_tree_of(text);
  // A task can mention YAML for another program, such as a file of several manifests.
  if (!tree) {
    for (const std::size_t at : comment_offsets(text)) cuts.push_back(yaml_comment_at(text, at));
    return after_cuts(text, cuts);
  }
  for (std::size_t at = 0; at < text.size(); ++at)
    if (text[at] == '#' || text.compare(at, 2, "//") == 0) cuts.push_back(yaml_comment_at(text, at));
  return after_harmless_cuts(text, cuts, [&](const std::string& rest) {
    const std::optional<YamlNode> read = yaml_tree_of(rest);
    return read && is_same_tree(*read, *tree);
  });
}

std::string xml_without_comments(const std::string& text) {
  Cuts cuts;
  for (std::size_t at = 0; at < text.size(); ++at)
    if (const auto cut = xml_comment_at(text, at)) at = cuts.emplace_back(*cut).end - 1;
  return after_cuts(text, cuts);
}

std::string markdown_without_comments(const std::string& text) {
  Cuts cuts;
  for (std::size_t at = 0; at < text.size();) {
    if (text[at] == '`' || text[at] == '~')
      at = code_end(text, at);
    else if (const auto cut = xml_comment_at(text, at))
      at = cuts.emplace_back(*cut).end;
    else if (text[at] == '[' && is_link_comment(text, at))
      at = cuts.emplace_back(cut_of(text, at, line_end(text, at))).end;
    else
      ++at;
  }
  return after_cuts(text, cuts);
}

std::string table_without_comments(const std::string& text, const ReadsAlike& reads_alike) {
  Cuts cuts;
  for (std::size_t at = 0; (at = text.find_first_not_of(" \t\r\n", at)) != std::string::npos; at = line_end(text, at))
    if (text[at] == '#') cuts.push_back(cut_of(text, at, line_end(text, at)));
  return after_harmless_cuts(text, cuts, reads_alike);
}

}  // namespace orrery::exercise
