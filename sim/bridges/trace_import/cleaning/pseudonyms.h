// Hides the words that can be private. Every name that an import writes passes through here. Equal words get the same
// placeholder and different words different ones, so hiding changes nothing but the names.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "bridges/trace_import/cleaning/vocabulary.h"
#include "bridges/trace_import/unknown_words.h"

namespace orrery::trace_import::cleaning {

class Pseudonyms {
 public:
  explicit Pseudonyms(UnknownWords policy) : policy_(policy) {}

  // From now on, hides these words although they are known, because they stood among names.
  void distrust(std::string_view text);
  // Replaces each unknown word by {name1}, {name2} and so on, in the order of their first uses.
  std::string of(std::string_view text);
  // The number of different words that were replaced.
  std::int64_t count() const { return std::ssize(numbers_); }

 private:
  bool is_private(const NamePart& part) const;

  UnknownWords policy_;
  Vocabulary vocabulary_;
  std::set<std::string, std::less<>> distrusted_;
  std::map<std::string, std::size_t, std::less<>> numbers_;
};

}  // namespace orrery::trace_import::cleaning
