#include "scenario/configured_kind.h"

#include <map>

#include "patterns/registry.h"
#include "services/election/candidate_events.h"

namespace orrery {

const NodeKind* configured_kind(const NodeKind* kind, const YamlNode& group) {
  static const std::map<std::string_view, NodeKind> unelected = [] {
    std::map<std::string_view, NodeKind> kinds;
    for (const NodeKind& one : node_kinds()) {
      if (one.parameters->find("election.coordinator") == nullptr) continue;
      std::erase_if(kinds.emplace(one.name, one).first->second.fields, [](const Field& field) {
        return field.id() == election::kCandidateRole.id() || field.id() == election::kFencingToken.id();
      });
    }
    return kinds;
  }();
  if (kind == nullptr || !unelected.contains(kind->name)) return kind;
  const YamlEntry* section = group.find("election");
  return section != nullptr && !section->value.is_none() ? kind : &unelected.at(kind->name);
}

}  // namespace orrery
