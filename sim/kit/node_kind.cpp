#include "kit/node_kind.h"

#include <algorithm>

#include "core/check.h"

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

}  // namespace orrery
