#include "scenario/checks/totals.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "engine/faults/fault_times.h"
#include "scenario/faults/fault_plan.h"

namespace orrery {
namespace {

constexpr std::int64_t kHostsMax = 200'000;
constexpr std::int64_t kGroupsMax = 1'000;
constexpr std::int64_t kZonesMax = 500;  // a route is kept for each pair
// The nemesis draws its faults before the run, and a partition lists the nodes that it cuts off.
constexpr double kDrawnFaultsMax = 100'000;
constexpr double kDrawnFaultsTimesNodesMax = 10'000'000;
constexpr std::int64_t kOccurrencesMax = 10'000'000;

const YamlNode& value_or_empty(const YamlNode& map, std::string_view key) {
  const YamlEntry* entry = map.find(key);
  return entry != nullptr ? entry->value : empty_map();
}

// Adds up a key of the map's entries. A value that is invalid by itself counts as absent: its reader reports it.
struct KeyTotal {
  std::int64_t sum = 0;
  Place place;  // of the last value, so that an override is blamed before the file

  KeyTotal(const YamlNode& map, const language::Key& key, std::int64_t absent) {
    for (const YamlEntry& entry : map.entries) {
      if (entry.value.is_none()) continue;
      const YamlNode& given = value_or_empty(entry.value, key.name());
      const auto value = read_parameter(key.parameter, given.text);
      sum += value ? std::get<std::int64_t>(*value) : absent;
      place = std::max(place, value ? given.place : entry.key_place);
    }
  }
};

void check_drawn_faults(LoadContext& load, const Fields& fields, const Scenario& scenario, const Nemesis& nemesis) {
  const std::vector<Fault> named = named_faults(scenario.faults, nemesis);
  const Instant begin = earliest(nemesis.during.begin, named);
  const Instant end = std::min(latest(nemesis.during.end, named), Instant::at(scenario.run_for));
  const double expected = std::max(0.0, (end - begin).seconds()) * nemesis.values.number("rate");
  std::size_t nodes = 0;
  for (const NemesisGroup& group : nemesis.groups) nodes += group.nodes.size();
  const double limit = std::min(kDrawnFaultsMax, kDrawnFaultsTimesNodesMax / std::max(1.0, static_cast<double>(nodes)));
  if (expected < limit + 0.5) return;
  const YamlEntry* rate = fields.node("nemesis")->find("rate");
  load.reporter.error(rate != nullptr ? rate->value.place : fields.place_of("nemesis"),
                      fmt::format("the nemesis would draw about {:.0f} faults ({} for {}); the limit is {:.0f}{}",
                                  expected, nemesis.values.text("rate"), duration_text(end - begin), limit,
                                  limit < kDrawnFaultsMax ? fmt::format(" for {} target nodes", nodes) : ""),
                      "lower 'rate' or shorten 'during'");
}

}  // namespace

bool check_system_totals(LoadContext& load, const YamlNode& root) {
  bool fits = true;
  const auto check = [&](std::string_view what, std::int64_t total, std::int64_t limit, Place place) {
    if (total <= limit) return;
    load.reporter.error(place, fmt::format("the scenario has {} {} in total; the limit is {}", total, what, limit));
    fits = false;
  };
  const YamlNode& system = value_or_empty(root, "system");
  const YamlNode& zones = value_or_empty(value_or_empty(root, "network"), "zones");
  const KeyTotal nodes(system, *language::group.find("count"), 1), hosts(zones, *language::zone.find("hosts"), 0);
  check("nodes", nodes.sum, kNodesMax, nodes.place);
  check("groups", std::ssize(system.entries), kGroupsMax, system.place);
  check("hosts", hosts.sum, kHostsMax, hosts.place);
  check("zones", std::ssize(zones.entries), kZonesMax, zones.place);
  return fits;
}

void check_fault_totals(LoadContext& load, const Fields& fields, const References& references,
                        const Scenario& scenario) {
  if (scenario.nemesis) check_drawn_faults(load, fields, scenario, *scenario.nemesis);
  std::int64_t occurrences = 0;
  for (const Fault& fault : scenario.faults) {
    if (fault.schedule.kind != FaultSchedule::Kind::every) continue;
    occurrences += scenario.run_for.nanoseconds() / fault.schedule.every.nanoseconds();
    if (occurrences <= kOccurrencesMax) continue;
    return load.reporter.error(references.faults().at(fault.id),
                               fmt::format("with '{}', repeating faults would occur {} times; the limit is {}",
                                           fault.id, occurrences, kOccurrencesMax),
                               "lengthen 'every' or shorten 'run_for'");
  }
}

}  // namespace orrery
