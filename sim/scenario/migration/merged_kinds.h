// The kinds of format 1 that format 2 writes as another kind with certain settings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenario/migration/migration.h"

namespace orrery::migration {

struct MergedKind {
  std::string_view old_name, name;
  std::string_view settings = "{}";  // a flow map; a group gets those that it does not set itself
  std::string_view balance = {};     // for each of its calls that sets none
  std::string_view policies = {};    // those that it took from `call_defaults`, separated by spaces; empty: all
};

// Null if format 2 still has the kind.
const MergedKind* find_merged_kind(std::string_view old_name);
// How format 2 writes the kind, or an empty text.
std::string merged_kind_note(std::string_view old_name);

// These take kinds as format 1 names them, and leave alone what has no old meaning.
void migrate_group_kind(YamlNode& group);
void migrate_call(std::string_view caller_kind, std::string_view target_kind, const YamlNode& call_defaults,
                  YamlNode& call);
// An expectation about a group of this kind. `writer` is a row-writer of the scenario.
void migrate_observation(std::string_view kind, std::string_view writer, YamlNode& condition);
// The changes that replace `system.NAME.kind: KIND`, starting with that path. `group` is as format 1 writes it.
std::vector<Override> changes_of_kind(std::string_view name, const YamlNode& group, std::string_view kind);
// The value at `system.NAME.SETTING` for a kind of format 1 that implies none.
std::string unchanged_setting(std::string_view kind, std::string_view path);

}  // namespace orrery::migration
