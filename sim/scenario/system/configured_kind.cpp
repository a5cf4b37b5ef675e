#include "scenario/system/configured_kind.h"

#include <algorithm>
#include <map>

#include "base/core/value_text.h"
#include "parts/election/candidate_events.h"
#include "patterns/registry.h"

namespace orrery {

namespace {

bool elects_leader(const YamlNode& group) {
  const YamlEntry* setting = group.find("elects_leader");
  return setting != nullptr && read_boolean(setting->value.text).value_or(false);
}

const NodeKind* without_roles(const NodeKind& program) {
  static const NodeKind plain = [&] {
    NodeKind kind = program;
    std::erase_if(kind.fields,
                  [](const Field& field) { return field.name == kRoleField || field.shown == Shown::as_epoch; });
    return kind;
  }();
  return &plain;
}

}  // namespace

const NodeKind* configured_kind(const NodeKind* kind, const YamlNode& group) {
  static const std::map<std::string_view, NodeKind> unelected = [] {
    std::map<std::string_view, NodeKind> kinds;
    for (const NodeKind& one : node_kinds()) {
      if (std::ranges::count(one.fields, election::kFencingToken.id(), &Field::id) == 0) continue;
      std::erase_if(kinds.emplace(one.name, one).first->second.fields, [](const Field& field) {
        return field.id() == election::kCandidateRole.id() || field.id() == election::kFencingToken.id();
      });
    }
    return kinds;
  }();
  if (kind != nullptr && kind->make_host != nullptr) return elects_leader(group) ? kind : without_roles(*kind);
  if (kind == nullptr || !unelected.contains(kind->name)) return kind;
  const YamlEntry* section = group.find("election");
  return section != nullptr && !section->value.is_none() ? kind : &unelected.at(kind->name);
}

}  // namespace orrery
