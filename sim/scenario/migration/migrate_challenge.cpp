#include "scenario/migration/other_files.h"
#include "scenario/migration/scenario_step.h"

namespace orrery::migration {

void migrate_challenge(YamlNode& root, Respelling& respelling) {
  ScenarioStep step(respelling);
  if (YamlNode* start = node_below(root, "start")) step.migrate_scenario(*start);
  // A part may add a group that open settings and stages then name, so all of them share one step.
  const auto migrate_section = [&](YamlNode& section) {
    if (YamlNode* set = node_below(section, "set")) step.migrate_changes(*set);
    for (const char* key : {"faults", "accept"})
      if (YamlNode* list = node_below(section, key)) step.migrate_value({key}, *list);
    for_each_below(section, "goals", [&](YamlNode& goal) { step.migrate_condition(goal); });
  };
  for_each_below(root, "parts", migrate_section);
  for_each_below(root, "settings", [&](YamlNode& setting) { step.migrate_knob(setting); });
  for_each_below(root, "stages", migrate_section);
  migrate_section(root);
}

}  // namespace orrery::migration
