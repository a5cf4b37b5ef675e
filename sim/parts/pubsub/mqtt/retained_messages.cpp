#include "parts/pubsub/mqtt/retained_messages.h"

#include <algorithm>

#include "parts/pubsub/mqtt/topic_filter.h"

namespace orrery::pubsub {

void RetainedMessages::keep(const PublicationPtr& publication) {
  keep(root_, levels_of(publication->topic), publication);
}

// A level without messages is forgotten: when it comes again it is the latest.
void RetainedMessages::keep(Level& level, Levels levels, const PublicationPtr& publication) {
  if (levels.empty()) {
    level.latest = publication->is_empty ? nullptr : publication;
    return;
  }
  auto next = std::find_if(level.below.begin(), level.below.end(),
                           [&](const Level& one) { return one.name == levels.front(); });
  if (next == level.below.end()) next = level.below.insert(next, {std::string(levels.front()), nullptr});
  keep(*next, levels.subspan(1), publication);
  if (next->latest == nullptr && next->below.empty()) level.below.erase(next);
}

std::vector<PublicationPtr> RetainedMessages::matching(std::string_view filter) const {
  std::vector<PublicationPtr> found;
  find(root_, levels_of(filter), true, found);
  return found;
}

void RetainedMessages::find(const Level& level, Levels filter, bool is_root, std::vector<PublicationPtr>& found) {
  const auto add = [&](const Level& one) {
    if (one.latest != nullptr) found.push_back(one.latest);
  };
  const std::string_view name = filter.front();
  const Levels rest = filter.subspan(1);
  for (const Level& next : level.below) {
    const bool is_wildcard = name == "+" || name == "#";
    if (is_wildcard ? is_root && next.name.starts_with('$') : next.name != name) continue;
    if (name == "#") {
      add(next);
      find(next, filter, false, found);
    } else {
      if (!rest.empty()) find(next, rest, false, found);
      if (rest.empty() || rest.front() == "#") add(next);
    }
  }
}

}  // namespace orrery::pubsub
