// The moves that depend on the zones or regions in which groups are placed.
#include <algorithm>

#include <fmt/ranges.h>

#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "scenario/system/regions.h"
#include "study/moves/instances.h"

namespace orrery::moves {

namespace {

// Each once, in order.
std::vector<std::string> zones_listed(const YamlNode& map, std::string_view key) {
  std::vector<std::string> zones;
  for (const YamlNode* item : items_at(map, key))
    if (std::ranges::count(zones, item->text) == 0) zones.push_back(item->text);
  return zones;
}

std::vector<std::string> zones_named_by(const Site& site, const GroupSpec& group) {
  return zones_listed(*node_at_keys(site.root, {"system", group.name}), "on");
}

// Such a zone stands for the users' premises.
bool has_only_clients(const Site& site, const std::string& zone) {
  bool has_client = false;
  for (const GroupSpec& group : system_of(site.group.values).groups()) {
    if (std::ranges::count(zones_named_by(site, group), zone) == 0) continue;
    if (!group.kind->has_operations) return false;
    has_client = true;
  }
  return has_client;
}

// None if the network lists its hosts, because a zone may then have no room.
std::vector<std::string> zones_for_servers(const Site& site) {
  const YamlNode* network = child(site.root, "network");
  if (network == nullptr || network->find("hosts") != nullptr) return {};
  std::vector<std::string> zones = zones_listed(*network, "regions");
  if (zones.empty() && text_at(*network, "preset") == "wan")
    return {std::begin(kWanDefaultRegions), std::end(kWanDefaultRegions)};
  if (const YamlNode* custom = child(*network, "zones"))
    for (const YamlEntry& zone : custom->entries)
      if (text_at(zone.value, "hosts") != "0" && !has_only_clients(site, zone.key)) zones.push_back(zone.key);
  return zones;
}

std::vector<Change> spread_changes(const Site& site) {
  const GroupSpec& group = site.group;
  const bool depends_on_zones = replication_of(*group.kind) == StoreRole::Replication::primary
                                    ? group.values.word("failover.exclude") != "none"
                                    : group.kind->placement_misfit != nullptr;
  if (group.kind->has_operations || depends_on_zones || has_separate_stores(group)) return {};
  const std::vector<std::string> all = zones_for_servers(site);
  // The group stays in each of its zones, so a fault on one of them still hits it. Without `on`, it is spread already.
  std::vector<std::string> zones = zones_named_by(site, group);
  const std::size_t before = zones.size();
  if (zones.empty() ||
      !std::ranges::all_of(zones, [&](const std::string& zone) { return std::ranges::count(all, zone) > 0; }))
    return {};
  const bool grows = group.count() == 1 && !executes_operations(group) && !group.kind->count.safer.empty();
  for (const std::string& zone : all)
    if (zones.size() < (grows ? 2 : group.count()) && std::ranges::count(zones, zone) == 0) zones.push_back(zone);
  if (zones.size() == before) return {};
  Draft draft(site);
  draft.set(group, "on", fmt::format("[{}]", fmt::join(zones, ", ")));
  if (grows && !set_count(draft, site, group, 2)) return {};
  if (grows) draft.mention("a second instance");
  return draft.offer(fmt::format("{} zones instead of {}", zones.size(), before));
}

// The zone of each instance, in order. Empty if `on` names hosts, or if the network has no zones.
std::vector<std::string> zones_of_instances(const Site& site, const GroupSpec& group) {
  const YamlNode& entry = *node_at_keys(site.root, {"system", group.name});
  if (const GroupSpec* host = system_of(group.values).find(text_at(entry, "beside")))
    return zones_of_instances(site, *host);
  const YamlNode* network = child(site.root, "network");
  if (network == nullptr || network->find("hosts") != nullptr) return {};
  std::vector<std::string> cycle, zones;
  for (const YamlNode* item : items_at(entry, "on")) cycle.push_back(item->text);
  if (cycle.empty() && network->find("zones") == nullptr) cycle = zones_for_servers(site);
  for (std::size_t position = 0; !cycle.empty() && position < group.count(); ++position)
    zones.push_back(cycle[position % cycle.size()]);
  return zones;
}

std::vector<Change> preference_changes(const Site& site) {
  if (!has_equal_endpoints(*site.call) || site.call->call->policies.has("backups")) return {};
  const std::vector<std::string> targets = zones_of_instances(site, *site.call->to);
  const auto has_choice = [&](const std::string& zone) {
    const auto local = std::ranges::count(targets, zone);
    return local > 0 && local < std::ssize(targets);
  };
  if (std::ranges::none_of(zones_of_instances(site, site.group), has_choice)) return {};
  Draft draft(site);
  draft.set(*site.call, "prefer_zone", "true");
  return draft.offer("a preference for the caller's zone");
}

std::vector<Change> exclusion_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (replication_of(*group.kind) != StoreRole::Replication::primary ||
      group.values.word("failover.mode") == "manual" || group.values.word("failover.exclude") != "none")
    return {};
  const std::vector<std::string> zones = zones_of_instances(site, group);
  std::vector<std::string> distant;
  for (const std::string& zone : zones)
    if (zone != zones.front() && std::ranges::count(distant, zone) == 0) distant.push_back(zone);
  if (distant.empty()) return {};
  Draft draft(site);
  draft.set(group, "failover.exclude", fmt::format("{}", fmt::join(distant, " ")));
  return draft.offer(fmt::format("no failover to {}", fmt::join(distant, " or ")));
}

}  // namespace

std::vector<Move> zone_moves() {
  return {{.id = "spread-zones",
           .name = "Spread across zones",
           .purpose = "Survive the loss of a zone",
           .place = Move::Place::group,
           .signs = {Sign::instance_lost},
           .needs = "a group that is placed in fewer zones than it could use",
           .drawback = "calls and replication between zones take longer",
           .lesson = "sharding/local-quorum",
           .changes = spread_changes},
          {.id = "prefer-zone",
           .name = "Prefer the local zone",
           .purpose = "Keep calls nearby",
           .signs = {Sign::failing, Sign::instance_lost},
           .needs = "a call to equal instances both inside and outside the caller's zone",
           .drawback = "one zone can be overloaded while another is idle",
           .lesson = "ambassador/idle-zone",
           .changes = preference_changes},
          {.id = "exclude-from-failover",
           .name = "No distant failover",
           .purpose = "Keep the primary nearby",
           .place = Move::Place::group,
           .signs = {Sign::lost_writes, Sign::instance_lost},
           .needs = "a database that can fail over to a standby in another zone",
           .drawback = "losing the primary's zone needs a manual promotion",
           .lesson = "cqrs/distant-failover",
           .changes = exclusion_changes}};
}

}  // namespace orrery::moves
