#include "parts/program/hidden_text.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

namespace orrery::program {

namespace {

constexpr std::string_view kMeaningfulNames =
    "role leader follower candidate term state closed open half_open get put add create delete get-many get-version "
    "count publish";

std::optional<HiddenText>& process_hidden_text() {
  static std::optional<HiddenText> hidden;
  return hidden;
}

}  // namespace

HiddenText::HiddenText(std::string_view public_text) {
  constexpr std::string_view kWordLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
  for (std::string_view text : {public_text, kMeaningfulNames})
    while (!text.empty()) {
      const std::size_t end = std::min(text.find_first_not_of(kWordLetters), text.size());
      make_public(text.substr(0, end));
      text.remove_prefix(std::max<std::size_t>(end, 1));
    }
}

std::string_view HiddenText::shown(std::string_view name, std::string_view noun) {
  if (const auto known = public_.find(name); known != public_.end()) return *known;
  std::map<std::string, std::string>& aliases = aliases_[std::string(noun)];
  const auto [entry, is_new] = aliases.try_emplace(std::string(name));
  if (!is_new) return entry->second;
  entry->second = fmt::format("{}-{}", noun, aliases.size());
  while (is_public(entry->second)) entry->second += '_';
  originals_.emplace(entry->second, entry->first);
  return entry->second;
}

std::string_view HiddenText::original(std::string_view name) const {
  const auto found = originals_.find(name);
  return found == originals_.end() ? name : found->second;
}

void hide_program_text(std::string_view public_text) { process_hidden_text().emplace(public_text); }

HiddenText* hidden_text() {
  std::optional<HiddenText>& hidden = process_hidden_text();
  return hidden ? &*hidden : nullptr;
}

}  // namespace orrery::program
