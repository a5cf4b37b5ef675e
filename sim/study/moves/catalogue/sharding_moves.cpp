// The move that divides a store's keys among shards, or among more of them.
#include <algorithm>

#include <fmt/format.h>

#include "base/text/replace.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/faults/read_faults.h"
#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

// Shards that a command adds or removes are part of the scenario's story, and zones fix their number.
std::vector<Change> more_shards(const Site& site, const GroupSpec& directory) {
  const GroupSpec& shards = site.group;
  const auto size = std::ssize(shards.nodes) / replica_set_size(*shards.kind, shards.values);
  Rewiring edit(site.root);
  if (directory.values.has("members") || directory.values.has("zones") ||
      directory.values.integer("chunks") < 2 * size || !edit.can_resize(shards))
    return {};
  edit.set(shards, "count", std::to_string(2 * shards.nodes.size()));
  return {edit.change(fmt::format("{} shards of {} instead of {}", 2 * size, shards.name, size))};
}

// The kind `shard` must be able to express all that the scenario says of the store. It has no standbys.
bool can_become_shards(const Site& site, const YamlNode& entry) {
  const std::string& name = site.group.name;
  const auto is_kept = [](const YamlEntry& setting) {
    constexpr std::string_view kKept[] = {"kind",           "count",          "on",
                                          "workers",        "service_time",   "data",
                                          "deduplicate",    "remembers_undo", "initial_balance",
                                          "answer_size",    "cold_start",     "deployment",
                                          "max_connections"};
    return std::ranges::count(kKept, setting.key) > 0;
  };
  const auto still_applies = [&](const YamlNode* fault) {
    for (const std::string_view verb : {"slow", "crash", "kill", "pause", "outage", "isolate"})
      if (text_at(*fault, verb) == name || text_at(*fault, verb) == name + "-1") return true;
    return !names_group(*fault, name);
  };
  for (const YamlPath& path : {YamlPath{"expect"}, {"result"}, {"nemesis"}, {"variants"}, {"show", "claim"}})
    if (const YamlNode* node = yaml_at(site.root, path); node != nullptr && names_group(*node, name)) return false;
  return site.group.nodes.size() == 1 && std::ranges::all_of(entry.entries, is_kept) &&
         std::ranges::all_of(items_at(site.root, "faults"), still_applies);
}

Change with_shard_router(const Site& site, const Links& calls, int count) {
  const GroupSpec& store = site.group;
  Rewiring edit(site.root);
  const std::string directory =
      edit.add(store.name + "-directory", store, fmt::format("{{ kind: shard-directory, shards: {} }}", store.name));
  YamlNode shards = edit.entry_of(store);
  put(shards, "kind", text_node("shard"));
  put(shards, "count", text_node(std::to_string(count)));
  put(shards, "directory", text_node(directory));
  for (const std::string_view cost : {"workers", "service_time"})
    if (child(shards, cost) == nullptr) put(shards, cost, text_node(std::string(store.values.text(cost))));
  edit.set(store, {}, flow_yaml(shards));
  const std::string policies =
      edit.only(value_node(fmt::format("{{ timeout: {} }}", text_at(edit.onward(calls), "timeout"))));
  const std::string router =
      edit.add(store.name + "-router", store,
               fmt::format("{{ kind: shard-router, count: 2, directory: {}, calls: {{ {}: {} }} }}", directory,
                           store.name, policies));
  for (const Link* call : calls) edit.redirect(*call, router);
  return edit.change(fmt::format("{} shards of {} behind a router", count, store.name));
}

// A fault that names the group, and not one of its machines, also hits the copy.
void copy_faults(const Site& site, const std::string& copy, Overrides& overrides) {
  const auto is_whole_name = [](std::string_view before, std::string_view after) {
    return can_start_name(before) && can_end_name(after);
  };
  const std::vector<const YamlNode*> faults = items_at(site.root, "faults");
  for (std::size_t i = 0; i < faults.size(); ++i) {
    YamlNode fault = *faults[i];
    erase(fault, "id");
    const std::string original = flow_yaml(fault),
                      renamed = replaced_if(original, site.group.name, copy, is_whole_name);
    if (renamed != original)
      overrides.emplace_back(fmt::format("faults.{}-{}", fault_id(*faults[i], i), copy), renamed);
  }
}

// Sharding in the application: each shard is a whole copy of the group, with its standbys and settings.
Change with_store_copies(const Site& site, const Links& calls, int count) {
  const GroupSpec& store = site.group;
  Rewiring edit(site.root);
  const std::string policies = edit.only(edit.onward(calls));
  std::string targets = fmt::format("{}: {}", store.name, policies);
  Overrides faults;
  for (int shard = 1; shard < count; ++shard) {
    const std::string copy = edit.add(store.name, store, flow_yaml(edit.entry_of(store)));
    targets += fmt::format(", {}: {}", copy, policies);
    copy_faults(site, copy, faults);
  }
  const std::string router = edit.add(
      store.name + "-router", store,
      fmt::format(
          "{{ kind: service, count: 2, service_time: 100us, hold_worker: false, calling: by-key, calls: {{ {} }} }}",
          targets));
  for (const Link* call : calls) edit.redirect(*call, router);
  Change change = edit.change(fmt::format("{} shards of {} behind a router", count, store.name));
  change.overrides.insert(change.overrides.end(), faults.begin(), faults.end());
  return change;
}

std::vector<Change> add_shards(const Site& site) {
  const GroupSpec& store = site.group;
  if (!executes_operations(store) || !has_table(*store.kind)) return {};
  if (const GroupSpec* directory = store.linked(LinkType::uses);
      directory != nullptr && directory->kind->name == "shard-directory")
    return more_shards(site, *directory);
  const Rewiring edit(site.root);
  const Links calls = calls_to(store);
  const auto divides_keys = [](const Link* call) {
    return call->from->kind->server && routing_of(*call->from) == Routing::by_key;
  };
  // A reader of the change feed would miss the other shards.
  if (!store.values.has("workers") || links_into(store) != calls || std::ranges::any_of(calls, divides_keys) ||
      !edit.can_redirect(calls) || !edit.can_resize(store))
    return {};
  // Keys divide unevenly, so two shards leave a busy store little reserve.
  const auto [first, second] = figures_at(site, store).utilisation > 0.3 ? std::pair(4, 2) : std::pair(2, 4);
  if (can_become_shards(site, edit.entry_of(store)))
    return {with_shard_router(site, calls, first), with_shard_router(site, calls, second)};
  const OperationNames operations = received_by(store);
  const YamlNode* network = child(site.root, "network");
  const YamlNode* nemesis = child(site.root, "nemesis");
  if (operations.contains("count") || operations.contains("get-many") || operations.contains("create") ||
      (network != nullptr && names_group(*network, store.name)) ||
      (nemesis != nullptr && names_group(*nemesis, store.name)))
    return {};
  return {with_store_copies(site, calls, first), with_store_copies(site, calls, second)};
}

}  // namespace

std::vector<Move> shard_moves() {
  return {{.id = "shards",
           .name = "Shards",
           .purpose = "Divide the data by key",
           .place = Move::Place::group,
           .signs = {Sign::overloaded},
           .needs = "a store that is called directly and that nobody follows, or shards that are all in use",
           .drawback = "a hot key still loads a single shard",
           .lesson = "lessons/sharding",
           .changes = add_shards}};
}

}  // namespace orrery::moves
