#include "parts/program/action.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/json.h"
#include "parts/program/json_slices.h"
#include "parts/program/program_process.h"

namespace orrery::program {

Action::Action(std::string_view json) : json_(json) {
  if (json.starts_with('[')) parts_ = json_parts(json).value_or(parts_);
  if (parts_.empty() || !parts_.front().starts_with('"'))
    refuse(R"(an answer is a list of actions, and each action is a list that begins with its name: [["sync"]])");
  verb_ = parts_.front().substr(1, parts_.front().size() - 2);
}

void Action::expect(std::string_view form, std::size_t optional) const {
  const std::size_t count = form.empty() ? 0 : static_cast<std::size_t>(std::ranges::count(form, ',')) + 1;
  if (parts_.size() - 1 > count || parts_.size() - 1 + optional < count)
    refuse(fmt::format(R"(expected ["{}"{}{}])", verb_, form.empty() ? "" : ", ", form));
}

std::string_view Action::object(std::size_t at) const {
  if (!parts_[at].starts_with('{')) refuse(fmt::format("argument {} of {} must be an object", at, verb_));
  return parts_[at];
}

std::string Action::text(std::size_t at) const {
  if (!parts_[at].starts_with('"')) refuse(fmt::format("argument {} of {} must be a string", at, verb_));
  return json_text(parts_[at]);
}

std::optional<std::int64_t> Action::as_integer(std::size_t at) const {
  std::int64_t number = 0;
  const std::string_view text = parts_[at];
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

std::int64_t Action::integer(std::size_t at) const {
  const std::optional<std::int64_t> number = as_integer(at);
  if (!number) refuse(fmt::format("argument {} of {} must be an integer of at most 64 bits", at, verb_));
  return *number;
}

Duration Action::delay(std::size_t at) const {
  const Duration delay = Duration::nanoseconds(integer(at));
  if (delay < Duration() || delay > Duration::seconds(1'000'000)) refuse("a delay must be from 0 to 1000000 s");
  return delay;
}

void Action::refuse(std::string reason) const {
  throw Mistake{"invalid-action", std::move(reason), "The action: " + shortened(json_, 200)};
}

std::vector<Action> actions_of(std::string_view line) {
  if (line == "[]") return {};
  const std::size_t first = line.find_first_not_of(" \t\r");
  // The parser takes a null byte for the end of its input.
  if (first == std::string_view::npos || line[first] != '[' || line.find('\0') != std::string_view::npos ||
      !is_json(line))
    throw Mistake{"output", fmt::format("expected a JSON list of actions, found {}", in_quotes(line)),
                  "Standard output belongs to the protocol: write other text to standard error."};
  const auto parts = json_parts(line);
  if (!parts) throw Mistake{"invalid-action", fmt::format("a value is nested more than {} deep", kMaxJsonDepth)};
  return std::vector<Action>(parts->begin(), parts->end());
}

std::string shortened(std::string_view text, std::size_t length) {
  if (text.size() <= length) return std::string(text);
  while (length > 0 && (static_cast<unsigned char>(text[length]) & 0xc0) == 0x80) --length;
  return fmt::format("{}...", text.substr(0, length));
}

}  // namespace orrery::program
