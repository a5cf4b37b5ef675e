// The levels of a results database, identified by everything that their runs depend on. Everything here throws
// SqliteError.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "run/run_file/sqlite.h"
#include "scenario/language/settings.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// The version of this program. Builds from uncommitted or unknown sources add the digest of the executable.
const std::string& program_identity();

// The scenario's name, path and prose are not part of a key.
struct LevelKey {
  std::string digest;      // of everything below, the inputs and program_identity()
  std::string definition;  // digest of ParsedScenario::definition()
  std::string settings;    // digest of the variant and the overrides
  bool is_judged = true;
};
std::vector<LevelKey> level_keys(const Experiment& experiment);

// Reads the index of levels once, so that each lookup is logarithmic.
class StoredLevels {
 public:
  explicit StoredLevels(Database& database);

  std::optional<std::int64_t> find(const LevelKey& key) const;
  // Why stored runs with the level's settings do not fit it, as a clause; empty if there are no such runs.
  std::string mismatch(const Level& level, const LevelKey& key) const;
  // The new level's number.
  std::int64_t add(const Level& level, const LevelKey& key);
  // Stores the current name and text of a level's scenario, whose prose may have changed.
  void update_scenario(std::int64_t number, const Scenario& scenario);

 private:
  struct Row {
    std::int64_t number = 0;
    std::string scenario, definition, program;
    bool is_judged = true;
  };
  std::int64_t scenario_number(const Scenario& scenario);
  std::string changed_input(const Level& level, std::int64_t number) const;

  Database& database_;
  std::map<std::string, std::int64_t> by_key_;
  std::multimap<std::string, Row> by_settings_;  // levels that have runs
  std::set<std::string> names_;
  std::map<std::pair<std::string, std::string>, std::int64_t> scenarios_;  // by name and text
};

Overrides read_overrides(const Database& database, std::int64_t level);
void write_overrides(Database& database, std::int64_t level, const Overrides& overrides);

// Sets the scenario's name, source, variant and overrides.
void read_scenario(const Database& database, std::int64_t level, Scenario& scenario);

using InputContents = std::map<std::string, std::shared_ptr<const std::string>>;  // by digest
// `contents` lets levels share the files that they have in common.
std::vector<InputFile> read_inputs(const Database& database, std::int64_t level, InputContents& contents);

}  // namespace orrery::experiment
