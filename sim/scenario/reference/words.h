// Text normalisation for search. Case, punctuation, plurals and -ise/-ize spellings are ignored.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::reference {

// The lower-case words of a text: "Dead-letter queues" gives dead, letter, queues.
std::vector<std::string> split_words(std::string_view text);
// The words without separators, so that "maxRetries" equals "max.retries".
std::string compact(std::string_view text);
// compact() in the singular. Two names match if their keys are equal.
std::string search_key(std::string_view text);
// Whether consecutive whole words of `text` match `phrase`.
bool mentions(std::string_view text, std::string_view phrase);

// The rest take one word of split_words(). "Deleted", "deletes" and "deleting" have the same stem.
std::string stem_of(std::string_view word);
// Whether it says nothing about the subject of a question.
bool is_filler(const std::string& word);
// The stems of the words that users mean by it in everyday speech; empty for most words.
std::vector<std::string> similar_stems(std::string_view word);

}  // namespace orrery::reference
