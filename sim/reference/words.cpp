#include "reference/words.h"

#include <algorithm>

namespace orrery::reference {

namespace {

char lower_case(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

// Bytes of multi-byte UTF-8 characters count as letters.
bool is_word_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         static_cast<unsigned char>(c) >= 0x80;
}

}  // namespace

std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words;
  bool is_in_word = false;
  for (const char c : text) {
    if (is_word_character(c) && !is_in_word) words.emplace_back();
    is_in_word = is_word_character(c);
    if (is_in_word) words.back() += lower_case(c);
  }
  return words;
}

std::string compact(std::string_view text) {
  std::string letters;
  for (const char c : text)
    if (is_word_character(c)) letters += lower_case(c);
  return letters;
}

std::string search_key(std::string_view text) {
  std::string key = compact(text);
  if (key.size() <= 3) return key;  // "QoS" and "CAS" are not plurals
  if (key.ends_with("ies")) {
    key.resize(key.size() - 2);
    key.back() = 'y';
  } else if (key.ends_with('s') && !key.ends_with("ss")) {
    key.pop_back();
  }
  // The singular of "batches" has no e and that of "caches" has one, so neither key keeps it.
  if (key.ends_with("che") || key.ends_with("she") || key.ends_with("xe") || key.ends_with("sse")) key.pop_back();
  std::ranges::replace(key, 'z', 's');
  return key;
}

bool mentions(std::string_view text, std::string_view phrase) {
  const std::string key = search_key(phrase);
  const std::vector<std::string> words = split_words(text);
  for (auto first = words.begin(); first != words.end(); ++first) {
    std::string candidate;
    for (auto word = first; word != words.end() && candidate.size() < key.size(); ++word) {
      candidate += *word;
      if (search_key(candidate) == key) return true;
    }
  }
  return false;
}

}  // namespace orrery::reference
