// The names of format 1 that format 2 replaces, and the messages for a user who still gives one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::migration {

enum class NameKind : std::uint8_t { event, fault, invariant, metric, setting };
enum class ValueChange : std::uint8_t { none, plus_one, start_position, failure_action, duplicates };

struct Rename {
  NameKind kind;
  std::string_view old_name, name;  // of a setting: paths. STORE stands for the group's event store
  std::string_view owner = {};      // of a setting: a node kind, or "call"
  ValueChange values = ValueChange::none;
  // Of an event that became one of several sources of a common event: the old fields that hold its new peer, a, b and
  // c. "-" stands for none. A run that has kRetired also has the common event, so its Record keeps the old name.
  static constexpr std::string_view kRetired = "retired";
  std::string_view fields = {};

  // The keys that replace the last key of the old path.
  std::string_view new_keys() const { return name.substr(old_name.rfind('.') + 1); }
  bool is_moved() const { return new_keys().contains('.'); }
  // One value of the old setting as a value of the new one. An invalid value is returned unchanged.
  std::string converted(std::string_view value) const;
  // Where the new event has the old one's number a, b or c. Any other property is returned unchanged.
  std::string field_for(std::string_view property) const;
};

std::span<const Rename> renames();
// Null if `old_name` is not an old name of this kind and owner.
const Rename* find_rename(NameKind kind, std::string_view old_name, std::string_view owner = {});

// `name` itself unless it is an old name of this kind. Metrics include time_to_EVENT. Not for settings.
std::string current_name(NameKind kind, std::string_view name);

struct Replacement {
  std::string_view name;  // one of the candidates
  std::string note;       // "'copies' was renamed to 'replication_factor'"
};
// Both parts are empty unless `name` is the old name of a candidate. A setting may be given by its last key.
Replacement replacement_among(std::string_view name, const std::vector<std::string_view>& candidates);
// The notes for all meanings of an old name, or an empty text.
std::string renaming_note(std::string_view name);

// If `written` starts with an old spelling of the current `name`, its length; otherwise 0.
std::size_t old_spelling_length(std::string_view name, std::string_view written);

}  // namespace orrery::migration
