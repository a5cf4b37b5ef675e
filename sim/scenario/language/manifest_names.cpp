#include "scenario/language/manifest_names.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "patterns/presets.h"

namespace orrery {
namespace {

// `maps` are below `deployment` and separated by spaces. `declared` is below each map; empty: the map itself.
struct ManifestRow {
  std::string_view maps, spelling, declared, unit = {}, words = {};
};

constexpr std::string_view kProbeMaps = "liveness_probe readiness_probe startup_probe";
constexpr std::string_view kScalingMaps = "autoscale.scale_up autoscale.scale_down";

// An item of the lists `metrics` and `policies` is named by its resource or type.
constexpr ManifestRow kManifestRows[] = {
    {"", "spec", ""},
    {"", "template", ""},
    {"", "containers", ""},
    {"", "livenessProbe", "liveness_probe"},
    {"", "readinessProbe", "readiness_probe"},
    {"", "startupProbe", "startup_probe"},
    {"", "terminationGracePeriodSeconds", "grace", "s"},
    {"", "lifecycle.preStop.sleep.seconds", "pre_stop", "s"},
    {"", "preStop", "pre_stop", "s"},
    {"", "minReadySeconds", "rolling_update.min_ready", "s"},
    {"", "progressDeadlineSeconds", "rolling_update.progress_deadline", "s"},
    {"", "strategy", "rolling_update"},
    {"", "rollingUpdate", "rolling_update"},
    {"rolling_update", "rollingUpdate", ""},
    {"rolling_update", "maxSurge", "max_surge"},
    {"rolling_update", "maxUnavailable", "max_unavailable"},
    {"rolling_update", "minReadySeconds", "min_ready", "s"},
    {kProbeMaps, "periodSeconds", "period", "s"},
    {kProbeMaps, "timeoutSeconds", "timeout", "s"},
    {kProbeMaps, "initialDelaySeconds", "initial_delay", "s"},
    {kProbeMaps, "failureThreshold", "failure_threshold"},
    {"readiness_probe", "successThreshold", "success_threshold"},
    {"liveness_probe startup_probe", "terminationGracePeriodSeconds", "grace", "s"},
    {"autoscale", "spec", ""},
    {"autoscale", "minReplicas", "min"},
    {"autoscale", "maxReplicas", "max"},
    {"autoscale", "targetCPUUtilizationPercentage", "cpu", "%"},
    {"autoscale", "metrics.cpu.resource.target.averageUtilization", "cpu", "%"},
    {"autoscale", "metrics.memory.resource.target.averageUtilization", "memory", "%"},
    {"autoscale", "metrics.cpu.resource.target.averageValue", "cpu_per_instance"},
    {"autoscale", "metrics.memory.resource.target.averageValue", "memory_per_instance"},
    {"autoscale", "behavior", ""},
    {"autoscale", "scaleUp", "scale_up"},
    {"autoscale", "scaleDown", "scale_down"},
    {kScalingMaps, "stabilizationWindowSeconds", "stabilization", "s"},
    {kScalingMaps, "selectPolicy", "select", "", "Max=max Min=min Disabled=disabled"},
    {kScalingMaps, "policies.Pods.value", "instances"},
    {kScalingMaps, "policies.Pods.periodSeconds", "instances_period", "s"},
    {kScalingMaps, "policies.Percent.value", "percent", "%"},
    {kScalingMaps, "policies.Percent.periodSeconds", "percent_period", "s"},
};

// The guesses are spelt as by only_letters.
constexpr std::pair<std::string_view, std::string_view> kDeploymentGuesses[] = {
    {"cpu cpus cpulimit cpuquota", "resources.limits.cpu"},
    {"cpurequest", "resources.requests.cpu"},
    {"memorylimit memlimit ram", "resources.limits.memory"},
    {"memoryrequest", "resources.requests.memory"},
    {"limits", "resources.limits"},
    {"cores", "resources.cores"},
    {"memoryleak", "memory.leak"},
    {"autoscaling autoscaler hpa scaling", "autoscale"},
    {"mininstances mincount", "autoscale.min"},
    {"maxinstances maxcount", "autoscale.max"},
    {"averageutilization targetcpu", "autoscale.cpu"},
    {"liveness probe probes", "liveness_probe"},
    {"readiness", "readiness_probe"},
    {"readinessgate readinessgates", "rolling_update.readiness_gate"},
    {"rollout", "rolling_update"},
    {"startuptime boottime", "start_time"},
};

std::string_view path_below(std::string_view map, std::string_view key) {
  return key.empty() ? map : kept_text(fmt::format("{}.{}", map, key));
}

std::string only_letters(std::string_view key) {
  std::string letters = ascii::lower(key);
  std::erase_if(letters, [](char letter) { return letter == '_' || letter == '-'; });
  return letters;
}

std::string_view path_meant(std::string_view key) {
  const std::string letters = only_letters(key);
  for (const Parameter& setting : deployment::settings().shared())
    if (const std::string_view top = parts_between(setting.path, ".")[1]; only_letters(top) == letters)
      return path_below("deployment", top);
  for (const auto& [guesses, path] : kDeploymentGuesses)
    if (std::ranges::count(words(guesses), letters) > 0) return path_below("deployment", path);
  for (const ManifestName& alias : manifest_names())
    if (alias.declared != "count" && only_letters(parts_between(alias.spelling, ".")[0]) == letters)
      return alias.declared;
  return {};
}

}  // namespace

std::string ManifestName::to_declared(std::string_view value) const {
  return !unit.empty() && read_number(value) ? std::string(value).append(unit) : translated_word(words, value);
}

std::string ManifestName::from_declared(std::string_view value) const {
  for (const std::string_view pair : orrery::words(words))
    if (const std::size_t sign = pair.find('='); pair.substr(sign + 1) == value)
      return std::string(pair.substr(0, sign));
  if (unit.empty()) return std::string(value);
  // Duration::seconds() multiplies, and so gives 60.00000000000001 for a minute.
  if (const auto duration = read_duration(value))
    return fmt::format("{}", static_cast<double>(duration->nanoseconds()) / 1e9);
  return std::string(value.substr(0, value.find('%')));
}

std::span<const ManifestName> manifest_names() {
  static const std::vector<ManifestName> all = [] {
    std::vector<ManifestName> list{{"deployment", "replicas", "count"}};
    for (const ManifestRow& row : kManifestRows)
      for (const std::string_view map : row.maps.empty() ? std::vector{row.maps} : words(row.maps)) {
        const std::string_view scope = path_below("deployment", map);
        ManifestName alias{scope, row.spelling, path_below(scope, row.declared), row.words, row.unit};
        list.push_back(alias);
        // The keys of an autoscaler's manifest may also stand next to those of the Deployment.
        alias.scope = "deployment";
        if (map == "autoscale" && row.spelling != "spec") list.push_back(alias);
      }
    return list;
  }();
  return all;
}

ManifestPath ManifestPath::below(std::string_view key) const {
  const std::string whole = fmt::format("{}.{}", path, key);
  for (const ManifestName& one : manifest_names())
    if (whole.ends_with(one.spelling) && whole == fmt::format("{}.{}", one.scope, one.spelling))
      return {std::string(one.declared), &one};
  return {whole};
}

std::vector<std::string_view> ManifestPath::next_keys() const {
  std::vector<std::string_view> keys;
  for (const ManifestName& one : manifest_names()) {
    if (!path.starts_with(one.scope) || !fmt::format("{}.{}", one.scope, one.spelling).starts_with(path + "."))
      continue;
    const std::string_view key = parts_between(one.spelling.substr(path.size() - one.scope.size()), ".")[0];
    if (std::ranges::count(keys, key) == 0) keys.push_back(key);
  }
  return keys;
}

std::string deployment_path_hint(std::string_view path) {
  if (deployment::settings().find(fmt::format("deployment.{}", path)) != nullptr)
    return fmt::format("did you mean 'deployment.{}'?", path);
  if (const std::size_t dot = path.rfind('.');
      dot != std::string_view::npos &&
      std::ranges::count(ManifestPath{std::string(path.substr(0, dot))}.next_keys(), path.substr(dot + 1)) > 0)
    return "this part of a manifest cannot be replaced as a whole; set the values inside it";
  if (path.starts_with("deployment.")) path.remove_prefix(path.find('.') + 1);
  const std::string_view meant = path_meant(path);
  return meant.empty() ? "" : fmt::format("did you mean '{}'?", meant);
}

std::string deployment_hint(std::string_view key) {
  const std::string_view path = path_meant(key);
  if (path.empty()) return {};
  std::string opening, closing;
  for (const std::string_view part : parts_between(path, ".")) {
    if (!opening.empty()) closing += " }";
    opening += fmt::format("{}{}: ", opening.empty() ? "" : "{ ", part);
  }
  return fmt::format("write `{}...{}` in the group; `orrery describe deployment` lists these settings", opening,
                     closing);
}

}  // namespace orrery
