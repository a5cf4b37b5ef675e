#include "parts/kit/node_kind.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery {

std::vector<std::string_view> words_of(const Field& field) {
  std::vector<std::string_view> words;
  for (const Word& word : field.words) words.push_back(word.text());
  return words;
}

std::vector<std::string_view> roles_of(const NodeKind& kind) {
  const auto role =
      std::find_if(kind.fields.begin(), kind.fields.end(), [](const Field& field) { return field.name == kRoleField; });
  return role == kind.fields.end() ? std::vector<std::string_view>() : words_of(*role);
}

const SourceRole& as_source(const GroupSpec& group) {
  if (!group.kind->source) check_failed("a group with the role of an event source", __FILE__, __LINE__);
  return *group.kind->source;
}

bool can_lead(const NodeKind& kind) {
  const auto roles = roles_of(kind);
  return std::find(roles.begin(), roles.end(), kLeaderRole.text()) != roles.end();
}

bool is_same_topic(const GroupSpec& broker, std::string_view read, std::string_view published) {
  const auto selects = as_source(broker).selects;
  return selects != nullptr ? selects(read, published)
                            : topic_or_first(broker, read) == topic_or_first(broker, published);
}

bool has_independent_instances(const GroupSpec& source) {
  return source.nodes.size() > 1 && source.kind->store && replication_of(*source.kind) == StoreRole::Replication::none;
}

bool is_paired(const ParameterValues& consumer, std::size_t instances) {
  const GroupSpec* source = event_source(consumer);
  return source != nullptr && has_independent_instances(*source) && !shares_work(*spec_of(consumer).kind, consumer) &&
         instances >= source->nodes.size();
}

}  // namespace orrery
