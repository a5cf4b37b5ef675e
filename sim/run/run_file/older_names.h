// Gives the Records and the result of a run the current names, if its scenario had format 1.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "base/core/record.h"
#include "scenario/migration/migration.h"

namespace orrery::run_file {

// Replaces the names of events and fault verbs in Records.
class RecordRenames {
 public:
  // Other kinds of names are not in Records. `fields` is as in migration::Rename.
  void add(migration::NameKind kind, std::string_view from, std::string_view to, std::string_view fields = {});
  bool empty() const { return events_.empty() && verbs_.empty(); }

  NameId renamed(RecordKind kind, NameId name) const;
  Record renamed(Record record) const;

 private:
  std::map<NameId, NameId> events_, verbs_;
  std::map<NameId, std::string_view> fields_;  // by the old name
};

// `result` is the JSON of a RunResult, and `scenario` the tree of its scenario.
void migrate_result(const YamlNode& scenario, nlohmann::ordered_json& result);

}  // namespace orrery::run_file
