#include "parts/pubsub/mqtt/topic_tree.h"

#include <algorithm>

#include "parts/pubsub/mqtt/topic_filter.h"

namespace orrery::pubsub {
namespace {

std::vector<TopicTree::Subscriber>::iterator find_client(std::vector<TopicTree::Subscriber>& among, ClientId client) {
  return std::find_if(among.begin(), among.end(), [&](const auto& one) { return one.client == client; });
}

}  // namespace

// Without a group those who have each message for themselves; nullptr where there is no such group.
std::vector<TopicTree::Subscriber>* TopicTree::members_of(Level& level, std::string_view group) {
  if (group.empty()) return &level.subscribers;
  for (SharedGroup& shared : level.shared)
    if (shared.name == group) return &shared.members;
  return nullptr;
}

bool TopicTree::subscribe(std::string_view filter, ClientId client, const SubscriptionOptions& options) {
  const SharedFilter split = split_shared(filter);
  Level* level = &root_;
  for (const std::string_view name : levels_of(split.filter)) level = &level->below[std::string(name)];
  if (members_of(*level, split.group) == nullptr) level->shared.push_back({std::string(split.group), {}});
  auto& among = *members_of(*level, split.group);
  const auto known = find_client(among, client);
  if (known == among.end()) {
    among.push_back({client, options});
    return true;
  }
  known->options = options;
  return false;
}

bool TopicTree::remove(Level& level, const std::vector<std::string_view>& levels, std::size_t depth,
                       std::string_view group, ClientId client) {
  if (depth < levels.size()) {
    const auto next = level.below.find(levels[depth]);
    if (next == level.below.end()) return false;
    const bool is_removed = remove(next->second, levels, depth + 1, group, client);
    if (next->second.is_empty()) level.below.erase(next);
    return is_removed;
  }
  auto* among = members_of(level, group);
  if (among == nullptr) return false;
  const auto known = find_client(*among, client);
  if (known == among->end()) return false;
  among->erase(known);
  std::erase_if(level.shared, [](const SharedGroup& one) { return one.members.empty(); });
  return true;
}

bool TopicTree::unsubscribe(std::string_view filter, ClientId client) {
  const SharedFilter split = split_shared(filter);
  return remove(root_, levels_of(split.filter), 0, split.group, client);
}

void TopicTree::visit(Level& level, const std::vector<std::string_view>& levels, std::size_t depth,
                      const Visit& visit_it) {
  const bool hides_wildcards = depth == 0 && levels.front().starts_with('$');
  if (depth < levels.size()) {
    for (const std::string_view name : {levels[depth], std::string_view("+")}) {
      const auto next = level.below.find(name);
      if (next == level.below.end() || (name == "+" && hides_wildcards)) continue;
      visit(next->second, levels, depth + 1, visit_it);
      if (depth + 1 == levels.size()) visit_it(next->second);
    }
  }
  if (const auto rest = level.below.find(std::string_view("#")); rest != level.below.end() && !hides_wildcards)
    visit_it(rest->second);
}

TopicTree::Match TopicTree::take_subscribers(std::string_view topic, ClientId publisher) {
  Match match;
  const std::vector<std::string_view> levels = levels_of(topic);
  visit(root_, levels, 0, [&](Level& level) {
    for (const Subscriber& one : level.subscribers)
      if (!one.options.no_local || one.client != publisher) match.subscribers.push_back(one);
    match.has_any = match.has_any || !level.subscribers.empty() || !level.shared.empty();
  });
  visit(root_, levels, 0, [&](Level& level) {
    for (auto& [group, members] : level.shared) {
      match.subscribers.push_back(members.front());
      std::rotate(members.begin(), members.begin() + 1, members.end());
    }
  });
  return match;
}

}  // namespace orrery::pubsub
