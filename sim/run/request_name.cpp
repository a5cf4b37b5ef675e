#include "run/request_name.h"

#include <charconv>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery {
namespace {

// Removes the last separator and what follows it from the text, and returns the latter. Empties a text without one.
std::string_view take_last_field(std::string_view& text, std::string_view separator) {
  const std::size_t at = text.rfind(separator);
  if (at == std::string_view::npos) return text = {};
  const std::string_view field = text.substr(at + separator.size());
  text = text.substr(0, at);
  return field;
}

}  // namespace

bool RequestName::matches(std::string_view other_client, std::int64_t other_key, Instant time) const {
  return key == other_key && client == other_client && to_text(invoked) == to_text(time);
}

std::string RequestName::argument() const {
  return fmt::format("{}:{}@{}", client, key, duration_text(invoked.since_start()));
}

std::optional<RequestName> read_request_name(std::string_view argument) {
  const auto time = read_duration(take_last_field(argument, "@"));
  const std::string_view digits = take_last_field(argument, ":");
  std::int64_t key = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), key);
  if (!time || argument.empty() || error != std::errc() || end != digits.data() + digits.size()) return std::nullopt;
  return RequestName{std::string(argument), key, Instant::at(*time)};
}

std::optional<RequestName> request_named_in(std::string_view text) {
  constexpr std::string_view kInvoked = " (invoked at ";
  text = text.substr(0, text.find(" s)", text.find(kInvoked)));
  const std::string_view seconds = take_last_field(text, kInvoked), key = take_last_field(text, " of key ");
  take_last_field(text, "'s ");
  return read_request_name(fmt::format("{}:{}@{}s", text.substr(text.find_last_of(" \n") + 1), key, seconds));
}

}  // namespace orrery
