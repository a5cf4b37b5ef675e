#include "scenario/language/manifest.h"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/manifest_actions.h"
#include "scenario/language/manifest_notes.h"
#include "scenario/language/manifest_scaling.h"

namespace orrery {
namespace {

constexpr std::string_view kAutoscale = "deployment.autoscale", kStrategy = "deployment.rolling_update.strategy";

// Whether the path is a declared setting or leads to one.
bool is_declared_path(std::string_view path) {
  return std::ranges::any_of(deployment::settings(), [&](const Parameter& one) { return is_within(one.path, path); });
}

// Other objects that cannot affect a run. A disruption budget limits only drains, which no fault makes.
constexpr std::string_view kHarmlessKinds =
    "ConfigMap Secret ServiceAccount Role RoleBinding ClusterRole ClusterRoleBinding Namespace PersistentVolumeClaim "
    "PodDisruptionBudget ServiceMonitor PodMonitor ReplicaSet Pod";

bool is_workload(const YamlNode& object) { return is_one_of(text_at(object, "kind"), "Deployment StatefulSet"); }

// An empty map if the key is absent.
const YamlNode& part_at(const YamlNode& map, std::string_view key) {
  const YamlNode* part = child(map, key);
  return part != nullptr ? *part : empty_map();
}

// Whether a Service sends each request to any ready pod.
bool is_plain_service(const YamlNode& object) {
  const YamlNode& spec = part_at(object, "spec");
  return text_at(object, "kind") == "Service" && text_at(spec, "publishNotReadyAddresses") != "true" &&
         !mentions(spec, "ClientIP Local trafficDistribution") &&
         !mentions(part_at(object, "metadata"), "io/topology-");
}

bool is_probe_handler(const YamlEntry& entry) { return is_one_of(entry.key, kProbeHandlers) && !entry.value.is_null; }

// A part of the manifest that is read later than the keys around it.
struct DeferredPart {
  ManifestPosition position;
  const YamlEntry* entry = nullptr;
};

// A container that another group stands for.
struct SidecarContainer {
  ManifestPosition position;
  const YamlNode* node = nullptr;
  bool is_native = false;
};

class ManifestReader {
 public:
  ManifestReader(const YamlNode& system, const YamlEntry& group, Reporter& reporter)
      : system_(system), group_(group), notes_(group.key, reporter) {}

  Manifest read() && {
    read_section();
    read_own_container_of_application();
    for (const DeferredPart& hook : hooks_) read_hook(notes_, hook.position, hook.entry->value);
    for (const DeferredPart& list : metrics_) read_metrics(notes_, list.position, *list.entry, container_, group_.key);
    // Without a metric, Kubernetes scales by the CPU use of the whole pod.
    if (autoscaler_ && !has_scaling_target(notes_)) notes_.imply("deployment.autoscale.cpu_of", "pod", *autoscaler_);
    return std::move(notes_).finish();
  }

 private:
  void read_section() {
    const YamlEntry* section = group_.value.find("deployment");
    if (section == nullptr) return;
    const std::vector<YamlNode>& items = part_at(section->value, "items").items;
    const auto listed = std::ranges::find_if(items, is_workload);
    workload_ = listed != items.end() ? &*listed : &section->value;
    read_setting({{}, ManifestType::of_object(section->value), {group_.key, section->key}, section->key_place},
                 *section);
  }

  void read_own_container_of_application() {
    const YamlEntry* application = system_.find(text_at(group_.value, "beside"));
    if (application == nullptr || application == &group_) return;
    Reporter unread;
    ManifestReader pod(system_, *application, unread);
    pod.read_section();
    for (const SidecarContainer& sidecar : pod.sidecars_) {
      if (text_at(*sidecar.node, "name") != group_.key) continue;
      if (!manifest().values.empty() && !manifest().values.front().value.is_map()) return;
      manifest().has_manifest_names = true;
      manifest().values.push_back({"deployment", map_at(sidecar.position.place), sidecar.position});
      if (sidecar.is_native) notes_.imply("deployment.sidecar", "native", sidecar.position);
      for (const std::string_view path : {"deployment.grace", "count"})
        if (const ManifestValue* shared = pod.notes_.find(path); shared != nullptr && !group_.value.find(path))
          notes_.imply(shared->path, shared->value.text, shared->from);
      read_map(sidecar.position, *sidecar.node);
    }
  }

  void read_map(const ManifestPosition& map, const YamlNode& node) {
    if (!node.is_map()) return;
    notes_.check_required(map, node);
    if (const YamlEntry* kind = node.find("kind"); kind != nullptr && map.type.has("kind")) read_kind(map, node, *kind);
    if (map.type.is_strict()) manifest().maps.push_back(map);
    for (const YamlEntry& entry : node.entries) read_entry(map, node, entry);
  }

  void read_entry(const ManifestPosition& map, const YamlNode& node, const YamlEntry& entry) {
    ManifestPosition position = map.below(entry);
    const std::string& key = entry.key;
    const bool is_alias = position.at.alias != nullptr, is_declared = !is_alias && is_declared_path(position.at.path);
    const bool is_handler = map.at.path.ends_with("_probe") && is_one_of(key, kProbeHandlers);
    const bool is_read = is_alias || is_handler || !position.at.next_keys().empty();
    // The translation nests the parts of a dotted key.
    if (!is_declared || key.find('.') != std::string::npos) manifest().has_manifest_names = true;
    if (map.type.is_strict() && !map.type.has(key) && (is_declared ? key == "resources" : is_read))
      notes_.refuse_misplaced_key(map, entry);
    if (position.at.path == kAutoscale && text_at(entry.value, "kind") == "HorizontalPodAutoscaler")
      position.type = ManifestType::of_object(entry.value);

    if (is_declared && key == "resources" && map.type.name() == "PodSpec" && node.find("containers") != nullptr)
      return read_pod_resources(position, node, entry);
    if (is_declared) return read_setting(position, entry);
    // For a probe, a null is a change: it takes the probe away from a new version.
    if (is_read && entry.value.is_null && !position.at.path.ends_with("_probe")) return;
    if (is_read && is_one_of(key, "minReplicas maxReplicas metrics behavior")) autoscaler_ = map;
    if (key == "containers" && is_alias) return read_containers(position, entry.value);
    if (entry.value.is_map() &&
        ((key == "preStop" && (is_read || map.type.has(key))) || (key == "postStart" && map.type.has(key))))
      return hooks_.push_back({position, &entry});
    if (is_alias) return read_alias(position, entry);
    if (is_handler) return read_handler(map, node, entry);
    if (is_read && key == "metrics") {
      notes_.imply_section(std::string(kAutoscale), position);
      return metrics_.push_back({position, &entry});
    }
    if (is_read && key == "policies") return read_scaling_policies(notes_, map, entry);
    if (is_read) return read_inner(position, entry);
    if (!read_behaviour(map, node, entry)) notes_.add_other_key(map, entry);
  }

  void read_setting(const ManifestPosition& position, const YamlEntry& entry) {
    const ManifestPath& at = position.at;
    const Parameter* setting = deployment::settings().find(at.path);
    const bool is_section = setting != nullptr ? setting->type == ParameterType::section : at.path != "count";
    YamlNode value = entry.value;
    if (is_section) value.entries.clear();
    value.text = declared_quantity(notes_, position, entry.value);
    if (at.alias != nullptr && is_default_at_zero(at.path) && entry.value.text == "0")
      value.text = setting->default_text;
    // Kubernetes prints the largest integer for a Deployment without a deadline.
    if (entry.key == "progressDeadlineSeconds" && entry.value.text == "2147483647")
      value.text = parts_between(setting->range, "..")[1];
    if (value.text != entry.value.text) {
      value.is_quoted = false;
      manifest().has_manifest_names = true;
    }
    manifest().values.push_back({at.path, std::move(value), position});
    if (is_section) read_map(position, entry.value);
  }

  void read_alias(const ManifestPosition& position, const YamlEntry& entry) {
    if (position.at.path == position.at.alias->scope && !entry.value.is_map())
      return notes_.refuse_value(entry, "a map");
    const std::string& text = entry.value.text;
    const bool is_share = is_one_of(entry.key, "maxSurge maxUnavailable") && text.ends_with('%');
    if (entry.key == "selectPolicy")
      notes_.check_choice(entry, "Max Min Disabled");
    else if (!is_share && entry.key != "preStop")  // this short form is Orrery's own
      check_integer(notes_, entry);
    read_setting(position, entry);
    if (entry.key == "targetCPUUtilizationPercentage" && !entry.value.is_none())
      notes_.imply("deployment.autoscale.cpu_of", "pod", position);
    // The API server fills in the default policies of both directions.
    if (entry.key == "behavior" && entry.value.is_map() &&
        std::ranges::all_of(entry.value.entries, [](const YamlEntry& rules) { return rules.value.is_null; }))
      notes_.imply_section("deployment.autoscale.scale_up", position);
    if (position.type.name() == "Probe" && position.type.is_complete() && entry.value.is_map() &&
        std::ranges::none_of(entry.value.entries, is_probe_handler))
      notes_.refuse(entry.key_place, "a probe needs one of httpGet, grpc, tcpSocket and exec");
    if (position.at.path.ends_with("_probe.grace") && text == "0")
      notes_.refuse(entry.value.place, "a probe's grace period must be at least 1");
    if (!is_share) return;
    const auto percent = read_integer(std::string_view(text).substr(0, text.size() - 1));
    if (!percent) notes_.refuse(entry.value.place, fmt::format("{} must be a whole percentage", entry.key));
    if (percent && *percent > 100 && entry.key == "maxUnavailable")
      notes_.refuse(entry.value.place, "maxUnavailable must not exceed 100%");
  }

  // A map on the way to a value.
  void read_inner(const ManifestPosition& position, const YamlEntry& entry) {
    if (!entry.value.is_map())
      return notes_.refuse_value(entry, fmt::format("a map such as {{ {}: ... }}", position.at.next_keys().front()));
    read_map(position, entry.value);
  }

  void read_handler(const ManifestPosition& probe, const YamlNode& node, const YamlEntry& handler) {
    if (&*std::ranges::find_if(node.entries, is_probe_handler) != &handler)
      return notes_.reporter().error(handler.key_place, "a probe takes only one of httpGet, grpc, tcpSocket and exec");
    read_probe_handler(notes_, probe, handler, child(group_.value, "handles"));
  }

  // The container's own values take precedence.
  void read_pod_resources(const ManifestPosition& position, const YamlNode& pod, const YamlEntry& entry) {
    const std::size_t first = manifest().values.size(), maps = manifest().maps.size();
    read_setting(position, entry);
    manifest().maps.resize(maps);
    for (ManifestValue& given : std::span(manifest().values).subspan(first)) given.is_implied = true;
    const std::vector<YamlNode>& containers = part_at(pod, "containers").items;
    const bool is_shared = containers.size() > 1 || pod.find("initContainers") != nullptr;
    if (!entry.value.entries.empty() && (is_shared || mentions(part_at(pod, "containers"), "requests: limits:")))
      notes_.add_gap(entry.key, entry.key_place, "the resources of a pod count as those of its main container");
  }

  bool is_sidecar_group(const std::string& name) const {
    const YamlNode* other = child(system_, name);
    return other != nullptr && name != group_.key && text_at(*other, "beside") == group_.key;
  }

  // The group is the container of its own name, or else the first one that no other group stands for.
  void read_containers(const ManifestPosition& position, const YamlNode& list) {
    if (list.items.empty() || !std::ranges::all_of(list.items, &YamlNode::is_map))
      return notes_.reporter().error(list.place, "containers: expected a list of containers");
    const auto rank = [&](const YamlNode& container) {
      const std::string name = text_at(container, "name");
      return name == group_.key ? 0 : is_sidecar_group(name) ? 2 : 1;
    };
    const YamlNode& own = *std::ranges::min_element(list.items, {}, rank);
    container_ = text_at(own, "name");
    std::set<std::string> names;
    for (std::size_t i = 0; i < list.items.size(); ++i) {
      const ManifestPosition item = position.item(i, list.items[i]);
      const std::string name = text_at(list.items[i], "name");
      if (!name.empty() && !names.insert(name).second) notes_.refuse(item.place, "two containers have this name");
      if (&list.items[i] == &own)
        read_map(item, own);
      else
        read_other_container(item, list.items[i], false);
    }
  }

  void read_other_container(ManifestPosition position, const YamlNode& container, bool is_init) {
    const std::string name = text_at(container, "name");
    const bool is_sidecar = !is_init || text_at(container, "restartPolicy") == "Always";
    position.at = {};
    if (is_sidecar && is_sidecar_group(name)) return sidecars_.push_back({position, &container, is_init});
    notes_.add_other_keys(position, container);
    for (const YamlEntry& entry : container.entries)
      if (!is_sidecar && (entry.key == "lifecycle" || entry.key.ends_with("Probe")))
        notes_.refuse(entry.key_place, "an init container needs `restartPolicy: Always` for probes and hooks");
    if (is_sidecar)
      notes_.add_gap(name, position.place,
                     fmt::format("this container needs a group of its name with `beside: {}`", group_.key));
    else
      notes_.add_gap("initContainers", position.place, "they are not run, so they do not delay the start",
                     "provision_time");
  }

  void read_kind(const ManifestPosition& map, const YamlNode& object, const YamlEntry& kind) {
    if (!notes_.check_choice(kind, "Deployment StatefulSet HorizontalPodAutoscaler List") || kind.value.text == "List")
      return;
    const YamlEntry* version = object.find("apiVersion");
    if (version == nullptr || object.find("spec") == nullptr || text_at(part_at(object, "metadata"), "name").empty())
      notes_.refuse(kind.key_place, "an object with a `kind` needs 'apiVersion', 'metadata.name' and 'spec'");
    if (version != nullptr)
      notes_.check_choice(*version, is_workload(object) ? "apps/v1" : "autoscaling/v2 autoscaling/v1");
    if (kind.value.text != "StatefulSet") return;
    const bool is_parallel = text_at(part_at(object, "spec"), "podManagementPolicy") == "Parallel";
    notes_.imply(std::string(kStrategy), is_parallel ? "parallel-stateful-set" : "stateful-set", map.below(kind));
  }

  // `reference` is a scaleTargetRef. Returns a clause about it, or nothing if it may name this group's workload.
  std::string other_target(const YamlNode& reference) const {
    const auto differs = [&](const YamlNode& own, std::string_view key) {
      return own.find(key) != nullptr && reference.find(key) != nullptr && text_at(own, key) != text_at(reference, key);
    };
    const bool is_other =
        is_workload(*workload_) && (differs(*workload_, "kind") || differs(part_at(*workload_, "metadata"), "name"));
    if (!is_other) return {};
    return fmt::format("this autoscaler scales the {} {}", text_at(reference, "kind"),
                       in_quotes(text_at(reference, "name")));
  }

  void check_selector(const YamlEntry& selector, const YamlNode& spec) {
    const YamlNode& labels = part_at(part_at(part_at(spec, "template"), "metadata"), "labels");
    if (selector.value.entries.empty()) notes_.refuse(selector.key_place, "the selector is empty");
    for (const YamlEntry& label : part_at(selector.value, "matchLabels").entries)
      if (text_at(labels, label.key) != label.value.text)
        notes_.refuse(label.key_place, "the template's labels do not match the selector");
  }

  // The keys that are no setting, but affect what Kubernetes does. Returns false for any other key.
  bool read_behaviour(const ManifestPosition& map, const YamlNode& node, const YamlEntry& entry) {
    const ManifestPosition position = map.below(entry);
    const std::string &key = entry.key, &path = position.at.path;
    if (path == "deployment.restartPolicy") {
      notes_.check_choice(entry, "Always", "the supervisor always restarts a process");
    } else if (path.ends_with("_probe.successThreshold")) {
      if (entry.value.text != "0") notes_.check_choice(entry, "1", "only a readiness probe can need several successes");
    } else if (path == "deployment.rolling_update.type") {
      if (notes_.check_choice(entry, "RollingUpdate Recreate") && entry.value.text == "Recreate")
        read_recreate(position, node);
    } else if (!map.type.has(key)) {
      return false;
    } else if (key == "items") {
      read_items(position, entry.value);
    } else if (key == "initContainers") {
      for (std::size_t i = 0; i < entry.value.items.size(); ++i)
        read_other_container(position.item(i, entry.value.items[i]), entry.value.items[i], true);
      return entry.value.is_list();
    } else if (key == "readinessGates" && !entry.value.items.empty()) {
      read_readiness_gates(position, entry.value);
    } else if (path == "deployment.readiness_probe.terminationGracePeriodSeconds") {
      notes_.refuse(entry.key_place, "a readiness probe must not have a grace period");
    } else {
      if (key == "selector" && map.type.is_complete()) check_selector(entry, node);
      if (const std::string other = key == "scaleTargetRef" ? other_target(entry.value) : ""; !other.empty())
        notes_.add_mistake(entry.key_place, other, "paste it into the group that it scales");
      return false;
    }
    return true;
  }

  // The load balancers of AWS and Google Cloud open their gates when they have registered the pod.
  void read_readiness_gates(const ManifestPosition& position, const YamlNode& list) {
    notes_.imply("deployment.rolling_update.readiness_gate", "true", position);
    for (const YamlNode& item : list.items)
      if (!mentions(item, "target-health. load-balancer-neg-ready"))
        notes_.add_gap("readinessGates", item.place, "a gate waits only until the instance is on the endpoint list");
  }

  void read_recreate(const ManifestPosition& type, const YamlNode& strategy) {
    if (const YamlEntry* bounds = strategy.find("rollingUpdate"); bounds != nullptr && !bounds->value.is_null)
      notes_.refuse(bounds->key_place, "the strategy Recreate takes no rollingUpdate");
    notes_.imply(std::string(kStrategy), "recreate", type);
  }

  // A List may have one Deployment or StatefulSet, and its autoscaler.
  void read_items(const ManifestPosition& list, const YamlNode& node) {
    bool has_autoscaler = false;
    for (std::size_t i = 0; i < node.items.size(); ++i) {
      const YamlNode& object = node.items[i];
      const std::string kind = text_at(object, "kind");
      const bool is_autoscaler = kind == "HorizontalPodAutoscaler";
      const std::string other = other_target(part_at(part_at(object, "spec"), "scaleTargetRef"));
      if (!other.empty()) {
        notes_.reporter().warning(object.place, fmt::format("{}, so it has no effect on this group", other));
      } else if (kind.empty()) {
        notes_.refuse(object.place, "an item needs 'kind'");
      } else if (!is_autoscaler && !is_workload(object)) {
        if (!is_one_of(kind, kHarmlessKinds) && !is_plain_service(object))
          notes_.add_gap(kind, object.place, "the settings of this object are not read");
      } else if (is_autoscaler ? std::exchange(has_autoscaler, true) : &object != workload_) {
        notes_.add_mistake(
            object.place,
            fmt::format("items: a group takes only one {}", is_autoscaler ? kind : "Deployment or StatefulSet"),
            "paste each into its own group");
      } else {
        ManifestPosition position = list.item(i, object);
        position.type = ManifestType::of_object(object);
        position.at = {is_autoscaler ? std::string(kAutoscale) : "deployment"};
        manifest().values.push_back({position.at.path, map_at(object.place), position});
        read_map(position, object);
      }
    }
  }

  Manifest& manifest() { return notes_.manifest(); }

  const YamlNode& system_;
  const YamlEntry& group_;
  ManifestNotes notes_;
  const YamlNode* workload_ = &empty_map();  // the Deployment or StatefulSet, or else the section
  std::string container_;                    // the name of the group's own container
  std::vector<SidecarContainer> sidecars_;
  std::vector<DeferredPart> hooks_, metrics_;
  std::optional<ManifestPosition> autoscaler_;  // the map that has the keys of a HorizontalPodAutoscaler
};

}  // namespace

Manifest read_manifest(const YamlNode& system, const YamlEntry& group, Reporter& reporter) {
  if (group.value.find("deployment") == nullptr && group.value.find("beside") == nullptr) return {};
  return ManifestReader(system, group, reporter).read();
}

bool is_default_at_zero(std::string_view path) {
  const std::vector<std::string_view> keys = parts_between(path, ".");
  return keys.size() == 3 && keys[1].ends_with("_probe") &&
         is_one_of(keys[2], "period timeout failure_threshold success_threshold");
}

}  // namespace orrery
