#include "scenario/language/manifest.h"

#include <algorithm>
#include <optional>
#include <span>

#include <fmt/format.h>

#include "core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/manifest_actions.h"
#include "scenario/language/manifest_notes.h"
#include "scenario/language/manifest_scaling.h"
#include "services/deployment/deployment_settings.h"
#include "text/words.h"

namespace orrery {
namespace {

constexpr std::string_view kAutoscale = "deployment.autoscale", kRollingUpdate = "deployment.rolling_update";

// Whether the path is a declared setting or leads to one.
bool is_declared_path(std::string_view path) {
  return std::ranges::any_of(deployment::settings(), [&](const Parameter& one) { return is_within(one.path, path); });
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
    if (autoscaler_ && !has_scaling_target(notes_)) use_default_metric(*autoscaler_);
    return std::move(notes_).finish();
  }

 private:
  void read_section() {
    if (const YamlEntry* section = group_.value.find("deployment"))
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

  // Without a metric, Kubernetes scales by the CPU use of the whole pod.
  void use_default_metric(const ManifestPosition& autoscaler) {
    if (notes_.find("deployment.resources.requests.cpu") || notes_.find("deployment.resources.limits.cpu"))
      notes_.imply("deployment.autoscale.cpu_of", "pod", autoscaler);
    else if (autoscaler.type.is_strict())
      notes_.add_caveat("the autoscaler follows the busy workers; without a CPU request, Kubernetes would not scale",
                        "deployment.autoscale.workers", "none");
  }

  void read_map(const ManifestPosition& map, const YamlNode& node) {
    if (!node.is_map()) return;
    notes_.check_required(map, node);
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
      notes_.warn_of_misplaced_key(map, entry);
    if (position.at.path == kAutoscale && text_at(entry.value, "kind") == "HorizontalPodAutoscaler")
      position.type = ManifestType::of_object(entry.value);

    if (is_declared && key == "resources" && map.type.name() == "PodSpec" && node.find("containers") != nullptr)
      return read_pod_resources(position, entry);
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
    value.text = declared_quantity(at.path, at.alias != nullptr ? at.alias->to_declared(value.text) : value.text);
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
    check_integer(notes_, entry);
    read_setting(position, entry);
    const std::string& text = entry.value.text;
    if (entry.key == "targetCPUUtilizationPercentage" && !entry.value.is_none())
      notes_.imply("deployment.autoscale.cpu_of", "pod", position);
    // The API server fills in the default policies of both directions.
    if (entry.key == "behavior" && entry.value.is_map() &&
        std::ranges::all_of(entry.value.entries, [](const YamlEntry& rules) { return rules.value.is_null; }))
      notes_.imply_section("deployment.autoscale.scale_up", position);
    if (position.type.name() == "Probe" && position.type.is_complete() && entry.value.is_map() &&
        std::ranges::none_of(entry.value.entries, is_probe_handler))
      notes_.warn_of_refusal(entry.key_place, "a probe needs one of httpGet, grpc, tcpSocket and exec");
    if (position.at.path.ends_with("_probe.grace") && text == "0")
      notes_.warn_of_refusal(entry.value.place, "a probe's grace period must be at least 1");
    if (!is_one_of(entry.key, "maxSurge maxUnavailable") || !text.ends_with('%')) return;
    const auto percent = read_integer(std::string_view(text).substr(0, text.size() - 1));
    if (!percent) notes_.warn_of_refusal(entry.value.place, fmt::format("{} must be a whole percentage", entry.key));
    if (percent && *percent > 100 && entry.key == "maxUnavailable")
      notes_.warn_of_refusal(entry.value.place, "maxUnavailable must not exceed 100%");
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
  void read_pod_resources(const ManifestPosition& position, const YamlEntry& entry) {
    const std::size_t first = manifest().values.size(), maps = manifest().maps.size();
    read_setting(position, entry);
    manifest().maps.resize(maps);
    for (ManifestValue& given : std::span(manifest().values).subspan(first)) given.is_implied = true;
    if (!entry.value.entries.empty())
      notes_.add_caveat("the resources of the pod count as those of its main container", "deployment.resources");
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
    for (std::size_t i = 0; i < list.items.size(); ++i) {
      const ManifestPosition item = position.item(i, list.items[i]);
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
    notes_.check_required(position, container);
    for (const YamlEntry& entry : container.entries)
      if (!position.type.has(entry.key))
        notes_.add_other_key(position, entry);
      else if (!is_sidecar && (entry.key == "lifecycle" || entry.key.ends_with("Probe")))
        notes_.warn_of_refusal(entry.key_place, "an init container needs `restartPolicy: Always` for probes and hooks");
    notes_.add_unmodelled(position, "the container " + in_quotes(name));
    notes_.add_caveat(
        is_sidecar
            ? fmt::format("the container {} is left out, with its probes and resources; add a group of that "
                          "name with `beside: {}`",
                          in_quotes(name), group_.key)
            : fmt::format("the init container {} is not run; add its time to `provision_time`", in_quotes(name)));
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
      notes_.imply("deployment.rolling_update.readiness_gate", "true", position);
      notes_.add_caveat("a readiness gate only waits until the instance is on the endpoint list",
                        "deployment.rolling_update.readiness_gate", "true");
    } else {
      note_ignored_behaviour(position, entry);
      return false;
    }
    return true;
  }

  void note_ignored_behaviour(const ManifestPosition& position, const YamlEntry& entry) {
    const std::string& key = entry.key;
    if (key == "paused" && entry.value.text == "true") notes_.add_caveat("the Deployment is paused, but rollouts run");
    if (key == "tolerance")
      notes_.add_caveat("the tolerance of one direction is ignored; `autoscale.tolerance` sets it for both",
                        std::string(kAutoscale));
    if (key == "kind" && !is_one_of(entry.value.text, "Deployment HorizontalPodAutoscaler List"))
      notes_.add_caveat(fmt::format("the kind {} is treated as a Deployment", in_quotes(entry.value.text)));
    if (is_one_of(key, "activeDeadlineSeconds ephemeralContainers") ||
        position.at.path == "deployment.readiness_probe.terminationGracePeriodSeconds")
      notes_.warn_of_refusal(entry.key_place, fmt::format("a Deployment must not have {} here", key));
    // autoscaling/v1 has no keys for these parts, so the API server prints them as annotations.
    const YamlNode* annotations = key == "metadata" ? child(entry.value, "annotations") : nullptr;
    for (const std::string_view part : {"metrics", "behavior"})
      if (annotations != nullptr && annotations->find(fmt::format("autoscaling.alpha.kubernetes.io/{}", part)))
        notes_.add_caveat(fmt::format("the annotation with the autoscaler's {} is ignored; paste autoscaling/v2", part),
                          std::string(kAutoscale));
  }

  void read_recreate(const ManifestPosition& type, const YamlNode& strategy) {
    if (const YamlEntry* bounds = strategy.find("rollingUpdate"); bounds != nullptr && !bounds->value.is_null)
      notes_.warn_of_refusal(bounds->key_place, "the strategy Recreate takes no rollingUpdate");
    else
      std::erase_if(manifest().maps, [](const ManifestPosition& map) { return map.at.path == kRollingUpdate; });
    notes_.imply("deployment.rolling_update.max_surge", "0", type);
    notes_.imply("deployment.rolling_update.max_unavailable", "100%", type);
    notes_.add_caveat(
        "with Recreate, the new instances start while the old ones still stop, so a real outage is longer",
        "deployment.rolling_update.max_unavailable", "100%");
  }

  // A List may have one Deployment and its autoscaler.
  void read_items(const ManifestPosition& list, const YamlNode& node) {
    std::vector<std::string> kinds;
    for (std::size_t i = 0; i < node.items.size(); ++i) {
      const YamlNode& object = node.items[i];
      const std::string kind = text_at(object, "kind");
      ManifestPosition position = list.item(i, object);
      position.type = ManifestType::of_object(object);
      position.at = {kind == "Deployment" ? "deployment" : std::string(kAutoscale)};
      if (!is_one_of(kind, "Deployment HorizontalPodAutoscaler")) {
        notes_.add_unmodelled(position, "the item of kind " + in_quotes(kind));
      } else if (std::ranges::count(kinds, kind) > 0) {
        notes_.reporter().error(object.place, fmt::format("items: a group takes only one {}", kind),
                                "paste each Deployment into its own group");
      } else {
        manifest().values.push_back({position.at.path, map_at(object.place), position});
        read_map(position, object);
      }
      kinds.push_back(kind);
    }
  }

  Manifest& manifest() { return notes_.manifest(); }

  const YamlNode& system_;
  const YamlEntry& group_;
  ManifestNotes notes_;
  std::string container_;  // the name of the group's own container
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
