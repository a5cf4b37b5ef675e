// The moves that change how a supervisor probes, starts and removes instances.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/deployment/resource_settings.h"
#include "parts/deployment/rollout_settings.h"
#include "parts/server/probe_handlers.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/settings.h"
#include "study/moves/instances.h"
#include "study/moves/traffic.h"

namespace orrery::moves {

namespace {

using deployment::is_supervised;

// The supervised group in whose pods the site's group runs; nullptr if there is none.
const GroupSpec* application_of(const Site& site) {
  const YamlNode* beside = node_at_keys(site.root, {"system", site.group.name, "beside"});
  const GroupSpec* application = beside != nullptr ? system_of(site.group.values).find(beside->text) : nullptr;
  return application != nullptr && is_supervised(application->values) ? application : nullptr;
}

bool owns_process(const GroupSpec& group) { return is_off(group.values, "deployment.same_process"); }

Duration start_time_of(const GroupSpec& group) {
  return deployment::resource_spec(group.values).start_time(group.values.duration("deployment.start_time"));
}

// It allows for three times the usual start, and for at least a minute.
void cover_start(Draft& draft, const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const auto probes = [&](Duration period) {
    return rounded_up(std::max(60.0, 3 * start_time_of(group).seconds()) / period.seconds());
  };
  if (!values.has("deployment.startup_probe"))
    draft.set(group, "deployment.startup_probe",
              fmt::format("{{ period: 1s, failure_threshold: {} }}", probes(Duration::seconds(1))));
  else if (const std::int64_t needed = probes(values.duration("deployment.startup_probe.period"));
           needed > values.integer("deployment.startup_probe.failure_threshold"))
    draft.set(group, "deployment.startup_probe.failure_threshold", std::to_string(needed));
}

// A probe that waits for a worker mistakes an overload for a failure.
std::string quick_probe(const GroupSpec& group) {
  return group.kind->server ? "{ period: 1s, queued: false }" : "{ period: 1s }";
}

std::vector<Change> relaxed_probe_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  Draft shallow(site), patient(site);
  for (const std::string probe : {"deployment.liveness_probe", "deployment.readiness_probe"}) {
    if (!values.has(probe)) continue;
    if (site.group.kind->server && values.word(probe + ".type") == "request") {
      shallow.set(site.group, probe + ".queued", "false");
      shallow.set(site.group, probe + ".operation", "health");
    }
    patient.set(site.group, probe + ".timeout", duration_text(5 * values.duration(probe + ".timeout")));
    patient.set(site.group, probe + ".failure_threshold",
                std::to_string(3 * values.integer(probe + ".failure_threshold")));
  }
  return either(shallow.offer("probes that bypass the queue and the handlers"),
                patient.offer("probes with five times the timeout and three times the threshold"));
}

std::vector<Change> readiness_probe_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (!is_supervised(group.values) || group.values.has("deployment.readiness_probe")) return {};
  Draft draft(site);
  draft.set(group, "deployment.readiness_probe", quick_probe(group));
  return draft.offer("a readiness probe every second");
}

std::vector<Change> liveness_probe_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (!is_supervised(group.values) || group.values.has("deployment.liveness_probe")) return {};
  Draft draft(site);
  draft.set(group, "deployment.liveness_probe", quick_probe(group));
  if (start_time_of(group) > Duration()) {
    cover_start(draft, group);
    draft.mention("a startup probe");
  }
  return draft.offer("a liveness probe every second");
}

std::vector<Change> startup_probe_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!values.has("deployment.liveness_probe") && !values.has("deployment.startup_probe")) return {};
  Draft draft(site);
  cover_start(draft, site.group);
  return draft.offer("a startup probe that allows for a slow start");
}

// Callers must learn of the removal first, and their last requests must then finish.
void delay_stop(Draft& draft, const Site& site) {
  const ParameterValues& values = site.group.values;
  const Duration delay = values.duration("deployment.endpoint_delay");
  Duration pre_stop = values.duration("deployment.pre_stop");
  if (pre_stop <= delay) {
    pre_stop = rounded_up(delay + Duration::seconds(1));
    draft.set(site.group, "deployment.pre_stop", duration_text(pre_stop));
    draft.mention("a pre_stop of " + time_text(pre_stop));
  }
  const Duration grace = rounded_up(pre_stop + timeout_for(site, site.group));
  if (grace <= values.duration("deployment.grace")) return;
  draft.set(site.group, "deployment.grace", duration_text(grace));
  draft.mention("a grace period of " + time_text(grace));
}

std::vector<Change> pre_stop_changes(const Site& site) {
  if (!owns_process(site.group) || calls_to(site.group).empty()) return {};
  Draft draft(site);
  delay_stop(draft, site);
  return draft.offer("a delayed shutdown");
}

std::vector<Change> readiness_gate_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!is_supervised(values) || application_of(site) != nullptr ||
      values.duration("deployment.registration_delay") == Duration())
    return {};
  Draft draft(site);
  draft.set(site.group, "deployment.rolling_update.readiness_gate", "true");
  if (!draft.is_empty()) delay_stop(draft, site);
  return draft.offer("a readiness gate");
}

// Only a probe that does real work can keep a bad version from its callers.
std::vector<Change> with_tested_version(Draft draft, const Site& site) {
  constexpr int kSuccesses = 15;  // a version that fails a third of its requests passes once in 400 tries
  constexpr int kFailures = 30;   // the probe queues, and must not remove an instance that is only busy
  const GroupSpec& group = site.group;
  if (group.values.integer("deployment.readiness_probe.success_threshold") >= kSuccesses) return {};
  for (const std::string_view operation : received_by(group)) {
    if (operation.empty() || !probe_operation_error(group, Name(operation)).empty()) continue;
    draft.set(group, "deployment.readiness_probe",
              fmt::format("{{ period: 1s, timeout: {}, operation: {}, success_threshold: {}, failure_threshold: {} }}",
                          duration_text(timeout_for(site, group)), scalar_yaml(operation), kSuccesses, kFailures));
    draft.mention(fmt::format("a readiness probe that waits {} and acts only after {} failures",
                              time_text(timeout_for(site, group)), kFailures));
    return draft.offer(fmt::format("a rollout that tests each new instance with {} real requests", kSuccesses));
  }
  return {};
}

std::vector<Change> careful_rollout_changes(const Site& site) {
  const GroupSpec& group = site.group;
  const ParameterValues& values = group.values;
  if (!is_supervised(values) || application_of(site) != nullptr || group.spares == 0 ||
      deployment::is_stateful_set(values))
    return {};
  Draft draft(site);
  if (deployment::strategy(values) == deployment::Strategy::recreate)
    draft.set(group, "deployment.rolling_update.strategy", "rolling");
  draft.set(group, "deployment.rolling_update.max_unavailable", "0");
  draft.set(group, "deployment.rolling_update.max_surge", "1");
  const bool is_new = !draft.is_empty();
  if (!calls_to(group).empty()) delay_stop(draft, site);
  std::vector<Change> tested = with_tested_version(draft, site);
  if (!is_new) return tested;
  if (!values.has("deployment.readiness_probe")) {
    draft.set(group, "deployment.readiness_probe", quick_probe(group));
    draft.mention("a readiness probe");
  }
  return either(draft.offer("a rollout that adds one instance before it removes one"), tested);
}

std::vector<Change> native_sidecar_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (application_of(site) == nullptr || is_on(group.values, "deployment.same_process")) return {};
  Draft draft(site);
  if (!is_supervised(group.values)) {
    draft.set(group, "deployment", "{ sidecar: native }");
  } else {
    draft.set(group, "deployment.sidecar", "native");
    // Without a startup probe, a sidecar counts as started as soon as its process exists.
    if (start_time_of(group) > Duration()) cover_start(draft, group);
  }
  return draft.offer("a sidecar that starts first and stops last");
}

std::vector<Change> own_process_changes(const Site& site) {
  Draft draft(site);
  if (is_on(site.group.values, "deployment.same_process")) draft.set(site.group, "deployment.same_process", "false");
  return draft.offer("a separate process");
}

}  // namespace

std::vector<Move> lifecycle_moves() {
  using enum Sign;
  return {{.id = "relax-probes",
           .name = "Tolerant probes",
           .purpose = "Do not restart busy instances",
           .place = Move::Place::group,
           .signs = {restarted},
           .needs = "a liveness or readiness probe",
           .drawback = "a stuck instance is noticed later, or never",
           .lesson = "deployment/liveness-cascade",
           .changes = relaxed_probe_changes},
          {.id = "readiness-probe",
           .name = "Readiness probe",
           .purpose = "Call only ready instances",
           .place = Move::Place::group,
           .signs = {replaced, restarted, instance_lost},
           .needs = "a `deployment` without one",
           .drawback = "the other instances get the load of an unready one",
           .lesson = "deployment/rollout-drops",
           .changes = readiness_probe_changes},
          {.id = "liveness-probe",
           .name = "Liveness probe",
           .purpose = "Restart what hangs",
           .place = Move::Place::group,
           .signs = {instance_lost},
           .needs = "a `deployment` without one",
           .drawback = "a false alarm restarts a working instance",
           .lesson = "deployment/liveness-cascade",
           .changes = liveness_probe_changes},
          {.id = "startup-probe",
           .name = "Startup probe",
           .purpose = "Allow a slow start",
           .place = Move::Place::group,
           .signs = {restarted},
           .needs = "a probe that can restart an instance while it starts",
           .drawback = "a start that hangs is noticed later",
           .lesson = "deployment/liveness-cascade",
           .changes = startup_probe_changes},
          {.id = "pre-stop",
           .name = "Delayed shutdown",
           .purpose = "Serve until callers know",
           .place = Move::Place::group,
           .signs = {replaced},
           .needs = "a `deployment` whose instances stop before their callers know it",
           .drawback = "removing an instance takes longer",
           .lesson = "deployment/rollout-drops",
           .changes = pre_stop_changes},
          {.id = "careful-rollout",
           .name = "Careful rollout",
           .purpose = "Add first, then remove",
           .place = Move::Place::group,
           .signs = {replaced},
           .needs = "a `deployment` of interchangeable instances",
           .drawback = "a rollout takes longer, and needs a spare machine",
           .lesson = "deployment/rollout-drops",
           .changes = careful_rollout_changes},
          {.id = "readiness-gate",
           .name = "Readiness gate",
           .purpose = "Wait for the load balancer",
           .place = Move::Place::group,
           .signs = {replaced},
           .needs = "a `deployment` with a `registration_delay`",
           .drawback = "a rollout takes longer",
           .lesson = "deployment/rollout-drops",
           .changes = readiness_gate_changes},
          {.id = "native-sidecar",
           .name = "Ordered sidecar",
           .purpose = "Start first, stop last",
           .place = Move::Place::group,
           .signs = {replaced},
           .needs = "a group that is `beside` one with a `deployment`",
           .drawback = "the application starts later",
           .lesson = "deployment/rollout-drops",
           .changes = native_sidecar_changes},
          {.id = "own-process",
           .name = "Separate process",
           .purpose = "Fail separately",
           .place = Move::Place::group,
           .signs = {restarted, at_limit},
           .needs = "a group that shares a process",
           .drawback = "a second process needs its own memory",
           .lesson = "deployment/memory-crash-loop",
           .changes = own_process_changes}};
}

}  // namespace orrery::moves
