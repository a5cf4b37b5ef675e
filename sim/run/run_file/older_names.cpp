#include "run/run_file/older_names.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/text/words.h"
#include "scenario/migration/stored_names.h"

namespace orrery::run_file {

namespace {

using migration::NameKind;

NameId replacement_in(const std::map<NameId, NameId>& names, NameId name) {
  const auto found = names.find(name);
  return found == names.end() ? name : found->second;
}

// `list` is the key of the nearest list around the value.
std::string migrated_value(const YamlNode& scenario, std::string_view list, std::string_view key,
                           const std::string& value) {
  const auto is_among = [&](std::string_view keys) { return std::ranges::count(words(keys), key) > 0; };
  if (key == "name" && list == "invariants") return migration::current_name(NameKind::invariant, value);
  if (is_among("series metric") || (key == "name" && (list == "metrics" || list == "told")))
    return migration::current_name(NameKind::metric, value);
  if (is_among("clue risk")) return migration::current_name(NameKind::event, value);
  if (key == "verb") return migration::current_name(NameKind::fault, value);
  if (key == "setting") return migration::migrated_override(scenario, {value, ""}).first;
  if (is_among("evidence measure") || (key == "claim" && list == "expectations"))
    return migration::migrated_sentence(migration::migrated_words(value));
  const bool is_sentence =
      is_among("text figure claim why example not_promised_because accept_line accepted mechanism") ||
      (key == "name" && list == "harms");
  return is_sentence ? migration::migrated_sentence(value) : value;
}

void migrate_values(const YamlNode& scenario, std::string_view list, std::string_view key,
                    nlohmann::ordered_json& json) {
  if (json.is_string()) {
    json = migrated_value(scenario, list, key, json.get_ref<const std::string&>());
  } else if (json.is_array()) {
    for (nlohmann::ordered_json& item : json) migrate_values(scenario, key, key, item);
  } else if (json.is_object() && !json.contains("output")) {  // a program's output is the user's text
    for (const auto& member : json.items()) migrate_values(scenario, list, member.key(), member.value());
  }
}

// Several old invariants have one name now. The first takes the counts and the examples of the others.
void merge_invariants(nlohmann::ordered_json& list) {
  for (const nlohmann::ordered_json& one : std::exchange(list, nlohmann::ordered_json::array())) {
    const auto known =
        std::ranges::find_if(list, [&](const auto& other) { return other.at("name") == one.at("name"); });
    if (known == list.end()) {
      list.push_back(one);
      continue;
    }
    // A flag is about the violations, so it holds only if it does for all of them.
    for (const char* flag : {"violation_expected", "restates_harm"})
      if (one.at("violations") != 0)
        (*known)[flag] = one.value(flag, false) && (known->at("violations") == 0 || known->value(flag, false));
    for (const char* count : {"exercised", "violations", "doubts"})
      (*known)[count] = known->at(count).get<std::uint64_t>() + one.at(count).get<std::uint64_t>();
    for (const char* examples : {"first_violations", "first_doubts"})
      for (const auto& example : one.at(examples)) known->at(examples).push_back(example);
  }
}

}  // namespace

void RecordRenames::add(NameKind kind, std::string_view from, std::string_view to, std::string_view fields) {
  if (fields == migration::Rename::kRetired) return;
  if (!fields.empty()) fields_.emplace(name_id(from), fields);
  if (kind == NameKind::event) events_.emplace(name_id(from), name_id(to));
  if (kind == NameKind::fault) verbs_.emplace(name_id(from), name_id(to));
}

NameId RecordRenames::renamed(RecordKind kind, NameId name) const {
  if (kind == RecordKind::event) return replacement_in(events_, name);
  return kind == RecordKind::ordered ? replacement_in(verbs_, name) : name;
}

Record RecordRenames::renamed(Record record) const {
  if (const auto moved = fields_.find(record.name); moved != fields_.end() && record.kind == RecordKind::event) {
    const auto value = [old = record](char field) {
      return field == 'a' ? old.a : field == 'b' ? old.b : field == 'c' ? old.c : 0;
    };
    if (moved->second[0] == '-') record.peer = kNoNode;
    record.a = value(moved->second[1]);
    record.b = value(moved->second[2]);
    record.c = value(moved->second[3]);
  }
  record.name = renamed(record.kind, record.name);
  if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended)
    record.a = static_cast<std::int64_t>(replacement_in(verbs_, static_cast<NameId>(record.a)));
  return record;
}

void migrate_result(const YamlNode& scenario, nlohmann::ordered_json& result) {
  migrate_values(scenario, {}, {}, result);
  if (const auto list = result.find("invariants"); list != result.end() && list->is_array()) merge_invariants(*list);
  // These keys are names of metrics.
  if (const auto load = result.find("load"); load != result.end() && load->is_object()) {
    const nlohmann::ordered_json stored = std::exchange(*load, {});
    for (const auto& member : stored.items())
      (*load)[migration::current_name(NameKind::metric, member.key())] = member.value();
  }
}

}  // namespace orrery::run_file
