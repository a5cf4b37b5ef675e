// The move by which a group survives the loss of a zone or region.
#include <algorithm>

#include <fmt/ranges.h>

#include "moves/instances.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "scenario/system/regions.h"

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
  if (group.kind->has_operations || group.kind->placement_misfit != nullptr || has_separate_stores(group)) return {};
  const std::vector<std::string> all = zones_for_servers(site);
  // The group stays in each of its zones, so a fault on one of them still hits it. Without `on`, it is spread already.
  std::vector<std::string> zones = zones_named_by(site, group);
  const std::size_t before = zones.size();
  if (zones.empty() ||
      !std::ranges::all_of(zones, [&](const std::string& zone) { return std::ranges::count(all, zone) > 0; }))
    return {};
  const bool grows = group.nodes.size() == 1 && !executes_operations(group) && !group.kind->count.safer.empty();
  for (const std::string& zone : all)
    if (zones.size() < (grows ? 2 : group.nodes.size()) && std::ranges::count(zones, zone) == 0) zones.push_back(zone);
  if (zones.size() == before) return {};
  Draft draft(site);
  draft.set(group, "on", fmt::format("[{}]", fmt::join(zones, ", ")));
  if (grows && !set_count(draft, site, group, 2)) return {};
  if (grows) draft.mention("a second instance");
  return draft.offer(fmt::format("{} zones instead of {}", zones.size(), before));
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
           .changes = spread_changes}};
}

}  // namespace orrery::moves
