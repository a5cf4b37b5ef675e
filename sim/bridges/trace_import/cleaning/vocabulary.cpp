#include "bridges/trace_import/cleaning/vocabulary.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text/ascii.h"
#include "base/text/words.h"
#include "bridges/trace_import/cleaning/word_lists.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// A regular form is a known word with another ending. Short stems would give names, such as "Jar-ed" and "Cart-er".
struct WordEnding {
  std::string_view text, replaces;
  std::size_t stem_size_min = 0;
};

constexpr WordEnding kWordEndings[] = {{"s", "", 3},    {"es", "", 3},   {"ies", "y", 4},  {"ed", "", 3},
                                       {"ed", "e", 3},  {"ied", "y", 4}, {"ing", "", 3},   {"ing", "e", 3},
                                       {"er", "", 5},   {"er", "e", 6},  {"or", "", 5},    {"or", "e", 6},
                                       {"ion", "", 5},  {"ion", "e", 5}, {"ation", "", 4}, {"ation", "e", 5},
                                       {"ment", "", 4}, {"able", "", 4}, {"able", "e", 4}, {"ly", "", 6}};
constexpr std::string_view kWordPrefixes[] = {"re", "un", "pre", "sub"};
constexpr std::size_t kPrefixedSizeMin = 4;

// Shorter compounds are often names, such as "Bar-low".
constexpr std::size_t kCompoundSizeMin = 7;
// The sizes of a word within a compound. Only the listed words can be shorter, and they cannot start one.
constexpr std::size_t kMemberSizeMin = 3, kMemberSizeMax = 16;
constexpr std::string_view kShortMembers = "by db id ip of to up";

// The letters of other alphabets count as lower case.
bool is_small_letter(char c) { return ascii::is_lower(c) || !ascii::is_ascii(c); }
bool starts_word(char c) { return is_small_letter(c) || ascii::is_upper(c); }

// The size of the word, the number or the separator at the start. "HTTPServerIDs" has three words.
std::size_t leading_word_size(std::string_view text) {
  if (!starts_word(text[0])) return std::max<std::size_t>(1, ascii::leading_digits(text));
  std::size_t capitals = 0;
  while (capitals < text.size() && ascii::is_upper(text[capitals])) ++capitals;
  std::size_t size = capitals;
  while (size < text.size() && is_small_letter(text[size])) ++size;
  const std::string_view small = text.substr(capitals, size - capitals);
  if (small == "v" || (size == 1 && text[0] == 'V')) return size + ascii::leading_digits(text.substr(size));
  return capitals > 1 && !small.empty() && small != "s" ? capitals - 1 : size;
}

}  // namespace

Vocabulary::Vocabulary(const std::vector<Span>& spans, std::size_t texts) : is_declared_(texts) {
  for (const std::string_view word : words(kOrdinaryWords)) words_.set(hash64(word), WordKind::ordinary);
  for (const std::string_view word : words(kAmbiguousWords)) words_.set(hash64(word), WordKind::ambiguous);
  // A route from which an id had to be removed is only a path.
  for (const Span& span : spans)
    if (span.name_source == NameSource::declared && !span.has_placeholder) is_declared_[span.name] = true;
}

bool Vocabulary::is_known_form(std::string_view word) const {
  if (words_.contains(hash64(word))) return true;
  for (const auto& [ending, replaces, stem_size_min] : kWordEndings) {
    if (!word.ends_with(ending)) continue;
    std::string stem = std::string(word.substr(0, word.size() - ending.size())).append(replaces);
    if (stem.size() < stem_size_min) continue;
    if (ending == "es" && std::string_view("hosxz").find(stem.back()) == std::string_view::npos) continue;
    // "handlers" has two endings.
    if (ending == "s" ? !stem.ends_with('s') && is_known_form(stem) : words_.contains(hash64(stem))) return true;
    // "shipped" doubles a letter.
    const bool is_doubled = (ending == "ed" || ending == "ing") && stem.size() > 3 && stem.back() == stem.end()[-2];
    if (is_doubled && words_.contains(hash64(std::string_view(stem).substr(0, stem.size() - 1)))) return true;
  }
  return false;
}

bool Vocabulary::is_compound(std::string_view word) const {
  if (word.size() < kCompoundSizeMin) return false;
  std::vector<bool> is_boundary(word.size() + 1);
  is_boundary[0] = true;
  for (std::size_t start = 0; start < word.size(); ++start)
    for (std::size_t size = 2; is_boundary[start] && size <= std::min(kMemberSizeMax, word.size() - start); ++size) {
      const std::string_view member = word.substr(start, size);
      if (size < kMemberSizeMin ? start > 0 && is_one_of(member, kShortMembers) : is_known_form(member))
        is_boundary[start + size] = true;
    }
  return is_boundary.back();
}

WordKind Vocabulary::kind_of_word(std::string_view word) const {
  if (const WordKind* listed = words_.find(hash64(word))) return *listed;
  if (is_version(word) || is_known_form(word)) return WordKind::ordinary;
  for (const std::string_view prefix : kWordPrefixes)
    if (word.starts_with(prefix) && word.size() >= prefix.size() + kPrefixedSizeMin &&
        is_known_form(word.substr(prefix.size())))
      return WordKind::ordinary;
  return word.size() == 1 || is_compound(word) ? WordKind::ambiguous : WordKind::unknown;
}

std::vector<NamePart> Vocabulary::words_of(std::string_view text) const {
  std::vector<NamePart> found;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, leading_word_size(text));
    found.push_back({word, starts_word(word[0])       ? kind_of_word(ascii::lower(word))
                           : ascii::is_digit(word[0]) ? WordKind::number
                                                      : WordKind::separator});
    text.remove_prefix(word.size());
  }
  return found;
}

void Vocabulary::add_words(std::string_view text, std::vector<NamePart>& parts) const {
  std::optional<std::size_t> open;  // the position of the part that the next word can join
  std::size_t open_start = 0, end = 0;
  for (const NamePart& word : words_of(text)) {
    const std::size_t start = std::exchange(end, end + word.text.size());
    if (word.kind > WordKind::ordinary && open) {
      parts.resize(*open + 1);
      parts.back() = {text.substr(open_start, end - open_start), std::max(parts.back().kind, word.kind)};
      continue;
    }
    if (word.kind == WordKind::ordinary) open.reset();
    if (word.kind > WordKind::ordinary) {
      open = parts.size();
      open_start = start;
    }
    parts.push_back(word);
  }
}

void Vocabulary::add_segments(std::string_view path, std::vector<NamePart>& parts) const {
  while (!path.empty()) {
    NamePart segment{path.substr(0, std::max<std::size_t>(1, path.find('/')))};
    const std::vector<NamePart> found = words_of(segment.text);
    segment.kind = std::ranges::max(found, {}, &NamePart::kind).kind;
    segment.is_mixed =
        segment.kind == WordKind::unknown && std::ranges::count(found, WordKind::ordinary, &NamePart::kind) > 0;
    parts.push_back(segment);
    path.remove_prefix(segment.text.size());
  }
}

std::vector<NamePart> Vocabulary::parts_of(std::string_view name) const {
  std::vector<NamePart> parts;
  for (std::size_t slash = name.find('/'); slash != std::string_view::npos; slash = name.find('/')) {
    const std::size_t start = name.rfind(' ', slash) + 1, end = std::min(name.find(' ', slash), name.size());
    add_words(name.substr(0, start), parts);
    add_segments(name.substr(start, end - start), parts);
    name.remove_prefix(end);
  }
  add_words(name, parts);
  return parts;
}

std::vector<NamePart> Vocabulary::phrases_of(std::string_view name) const {
  std::vector<NamePart> parts;
  while (!name.empty()) {
    const std::size_t size = std::max<std::size_t>(1, std::min(name.find_first_of("/{}()"), name.size()));
    add_words(name.substr(0, size), parts);
    name.remove_prefix(size);
  }
  return parts;
}

}  // namespace orrery::trace_import::cleaning
