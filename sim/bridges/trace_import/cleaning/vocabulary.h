// The words that may be copied from a recording. No count can tell a user's name from an operation's, so a word is
// taken for personal data unless it is known.
#pragma once

#include <string_view>
#include <vector>

#include "bridges/trace_import/cleaning/tables.h"
#include "bridges/trace_import/spans.h"

namespace orrery::trace_import::cleaning {

// From harmless to suspect. Several words together have the last kind among them.
enum class WordKind : std::uint8_t {
  separator,
  ordinary,
  ambiguous,  // a word that is also a name, a single letter, or a compound such as "getuser"
  number,
  unknown,
};

// What is kept or replaced as a whole: a segment of a path, a word of another name, or a separator.
struct NamePart {
  std::string_view text;
  WordKind kind = WordKind::separator;
  bool is_mixed = false;  // a segment that has both ordinary and unknown words
};

class Vocabulary {
 public:
  // The spans only say which names are declared. Their words never become known.
  explicit Vocabulary(const std::vector<Span>& spans = {}, std::size_t texts = 0);

  // Whether a span gives this name as its route, table or RPC method.
  bool is_declared(TextId name) const { return name < is_declared_.size() && is_declared_[name]; }
  // The parts refer to `name`, and together give all of it. Adjacent words that are not ordinary form one part,
  // as in "j.smith42".
  std::vector<NamePart> parts_of(std::string_view name) const;
  // The same, but the segments of a path are divided into their words too.
  std::vector<NamePart> phrases_of(std::string_view name) const;

 private:
  // These three take lower-case letters.
  WordKind kind_of_word(std::string_view word) const;
  bool is_known_form(std::string_view word) const;
  bool is_compound(std::string_view word) const;

  std::vector<NamePart> words_of(std::string_view text) const;
  void add_words(std::string_view text, std::vector<NamePart>& parts) const;
  void add_segments(std::string_view path, std::vector<NamePart>& parts) const;

  FlatTable<WordKind> words_;      // by hash
  std::vector<bool> is_declared_;  // by TextId
};

}  // namespace orrery::trace_import::cleaning
