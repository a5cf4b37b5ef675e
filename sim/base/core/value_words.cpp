#include "base/core/value_words.h"

#include "base/text/ascii.h"
#include "base/text/words.h"

namespace orrery {
namespace {

bool has_open_quote(std::string_view word) {
  const std::size_t equals = word.find('=');
  if (equals == std::string_view::npos) return false;
  const std::string_view value = ascii::trimmed(word.substr(equals + 1));
  return (value.starts_with('"') || value.starts_with('\'')) && (value.size() == 1 || !value.ends_with(value[0]));
}

// `after` is the word that follows `next`, if any.
bool continues_word(std::string_view word, std::string_view next, std::string_view after) {
  if (has_open_quote(word) || next.starts_with('=')) return true;
  if (next.find('=') != std::string_view::npos || after.starts_with('=')) return false;
  return ascii::is_digit(word.back()) || word.ends_with('=') || word.ends_with("..") || next.starts_with("..");
}

}  // namespace

std::vector<std::string_view> value_words(std::string_view text) {
  const std::vector<std::string_view> parts = words(text);
  std::vector<std::string_view> joined;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (joined.empty() || !continues_word(joined.back(), parts[i], i + 1 < parts.size() ? parts[i + 1] : "")) {
      joined.push_back(parts[i]);
    } else {
      joined.back() = std::string_view(joined.back().begin(), parts[i].end());
    }
  }
  return joined;
}

KeyAndValue split_argument(std::string_view word) {
  const std::size_t equals = word.find('=');
  std::string_view value = ascii::trimmed(word.substr(equals + 1));
  if (value.size() >= 2 && (value[0] == '"' || value[0] == '\'') && value.back() == value[0])
    value = value.substr(1, value.size() - 2);
  return {ascii::trimmed(word.substr(0, equals)), value};
}

}  // namespace orrery
