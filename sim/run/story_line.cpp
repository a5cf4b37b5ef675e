#include "run/story_line.h"

#include <algorithm>

#include <fmt/format.h>

#include "run/name_list.h"

namespace orrery {

namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Nothing if there are no digits, or too many.
std::optional<std::uint64_t> number_at(std::string_view text, std::size_t begin, std::size_t end) {
  if (begin == end || end - begin > 18) return std::nullopt;
  std::uint64_t number = 0;
  for (const char digit : text.substr(begin, end - begin))
    number = number * 10 + static_cast<std::uint64_t>(digit - '0');
  return number;
}

// `text` with a list in place of the number from `begin` to `end`: "leads partitions 0 to 5", "marks api-1, api-3".
std::string with_list(std::string_view text, std::size_t begin, std::size_t end, std::vector<std::string> numbers) {
  std::string before(text.substr(0, begin));
  if (before.ends_with('-')) {
    const std::size_t node = before.find_last_of(" {(") + 1;
    for (std::string& number : numbers) number.insert(0, before, node);
    before.resize(node);
  }
  for (const std::string_view noun : {" partition ", " event ", " message "})
    if (before.ends_with(noun)) before.insert(before.size() - 1, "s");
  return fmt::format("{}{}{}", before, name_list(numbers), text.substr(end));
}

}  // namespace

void LineJoiner::add(StoryLine line) {
  if (try_join(line)) return;
  flush();
  latest_ = {line.text, 0, 0, {}};
  pending_ = std::move(line);
}

void LineJoiner::flush() {
  if (!pending_) return;
  if (!latest_.items.empty()) pending_->text = with_list(latest_.text, latest_.at, latest_.end, latest_.items);
  listener_(*pending_);
  pending_.reset();
}

bool LineJoiner::try_join(const StoryLine& line) {
  if (!pending_ || line.time != pending_->time || line.who != pending_->who || line.tone != pending_->tone ||
      line.is_redundant != pending_->is_redundant)
    return false;
  const std::string &before = latest_.text, &now = line.text;
  const auto parting = std::mismatch(before.begin(), before.end(), now.begin(), now.end());
  auto begin = static_cast<std::size_t>(parting.second - now.begin());
  while (begin > 0 && is_digit(now[begin - 1])) --begin;
  const auto end_in = [&](const std::string& text) {
    return static_cast<std::size_t>(
        std::find_if_not(text.begin() + static_cast<std::ptrdiff_t>(begin), text.end(), is_digit) - text.begin());
  };
  const std::size_t end_before = end_in(before), end_now = end_in(now);
  const auto last = number_at(before, begin, end_before), next = number_at(now, begin, end_now);
  if (!last || !next || *next <= *last || before.substr(end_before) != now.substr(end_now)) return false;
  if (!latest_.items.empty() && begin != latest_.at) return false;
  if (latest_.items.empty()) latest_.items.push_back(before.substr(begin, end_before - begin));
  latest_.items.push_back(now.substr(begin, end_now - begin));
  latest_.end = end_now;
  latest_.text = now;
  latest_.at = begin;
  return true;
}

}  // namespace orrery
