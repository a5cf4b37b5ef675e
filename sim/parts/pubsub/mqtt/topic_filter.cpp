#include "parts/pubsub/mqtt/topic_filter.h"

#include <cstddef>

namespace orrery::pubsub {
namespace {

constexpr std::size_t kLengthMax = 65535;  // in bytes of UTF-8
constexpr std::string_view kShare = "$share";

bool is_valid_text(std::string_view text) {
  return !text.empty() && text.size() <= kLengthMax && text.find('\0') == std::string_view::npos;
}

bool has_wildcard(std::string_view text) { return text.find_first_of("+#") != std::string_view::npos; }

}  // namespace

std::vector<std::string_view> levels_of(std::string_view topic) {
  std::vector<std::string_view> levels;
  for (std::size_t begin = 0;;) {
    const std::size_t slash = topic.find('/', begin);
    levels.push_back(topic.substr(begin, slash == std::string_view::npos ? slash : slash - begin));
    if (slash == std::string_view::npos) return levels;
    begin = slash + 1;
  }
}

bool is_valid_topic(std::string_view topic) { return is_valid_text(topic) && !has_wildcard(topic); }

SharedFilter split_shared(std::string_view filter) {
  if (!filter.starts_with("$share/")) return {{}, filter};
  const std::string_view rest = filter.substr(kShare.size() + 1);
  const std::size_t slash = rest.find('/');
  if (slash == std::string_view::npos) return {rest, {}};
  return {rest.substr(0, slash), rest.substr(slash + 1)};
}

bool is_valid_filter(std::string_view filter) {
  if (!is_valid_text(filter) || filter == kShare) return false;
  const SharedFilter shared = split_shared(filter);
  const bool is_shared = shared.filter.data() != filter.data();
  if (is_shared && (shared.group.empty() || has_wildcard(shared.group) || shared.filter.empty())) return false;
  const auto levels = levels_of(shared.filter);
  for (std::size_t n = 0; n < levels.size(); ++n) {
    if (levels[n] == "#" && n + 1 == levels.size()) return true;
    if (levels[n] != "+" && has_wildcard(levels[n])) return false;
  }
  return true;
}

bool matches(std::string_view filter, std::string_view topic) {
  const auto wanted = levels_of(split_shared(filter).filter), levels = levels_of(topic);
  if (topic.starts_with('$') && has_wildcard(wanted.front())) return false;
  for (std::size_t n = 0; n < wanted.size(); ++n) {
    if (wanted[n] == "#") return true;
    if (n == levels.size() || (wanted[n] != "+" && wanted[n] != levels[n])) return false;
  }
  return wanted.size() == levels.size();
}

std::string topic_of_instance(std::string topic, std::size_t position) {
  if (const std::size_t at = topic.find("{n}"); at != std::string::npos)
    topic.replace(at, 3, std::to_string(position + 1));
  return topic;
}

}  // namespace orrery::pubsub
