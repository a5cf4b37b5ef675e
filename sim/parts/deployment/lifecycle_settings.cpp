#include "parts/deployment/lifecycle_settings.h"

#include <fmt/format.h>

#include "parts/deployment/deployment_settings.h"
#include "parts/deployment/resource_settings.h"
#include "parts/server/probe_handlers.h"

namespace orrery::deployment {

namespace {

constexpr std::string_view kHealthOperation = "health";
constexpr std::string_view kProbeOperationHelp =
    "Operation that a service runs for the probe, with its calls. `health` runs only if `handles` has it";
constexpr std::string_view kProbeHandlers = "request|tcp|exec";
constexpr std::string_view kProbeHandlerHelp =
    "The server answers a `request`. The kernel accepts a `tcp` probe, even for a hung process. An `exec` probe passes "
    "while the process exists";
constexpr std::string_view kProbeGraceHelp = "Replaces deployment.grace for the stop after this probe has failed";

std::string probe_section(ProbeType type) {
  constexpr std::string_view kNames[] = {"liveness", "readiness", "startup"};
  return fmt::format("deployment.{}_probe", kNames[static_cast<std::size_t>(type)]);
}

ProbeSettings read_probe(const ParameterValues& values, ProbeType type) {
  const std::string section = probe_section(type);
  const std::string_view word = values.word(section + ".type");
  const ProbeHandler handler = word == "tcp"    ? ProbeHandler::tcp
                               : word == "exec" ? ProbeHandler::exec
                                                : ProbeHandler::request;
  ProbeSettings probe{.type = type,
                      .handler = handler,
                      .period = values.duration(section + ".period"),
                      .timeout = values.duration(section + ".timeout"),
                      .initial_delay = values.duration(section + ".initial_delay"),
                      .failure_threshold = values.integer(section + ".failure_threshold"),
                      .is_queued = handler == ProbeHandler::request && values.boolean(section + ".queued"),
                      .operation = Name(kept_text(values.word(section + ".operation"))),
                      .listen_queue = values.integer("deployment.listen_queue")};
  if (type == ProbeType::readiness)
    probe.success_threshold = values.integer(section + ".success_threshold");
  else if (values.has(section + ".grace"))
    probe.grace = values.duration(section + ".grace");
  if (probe.operation.text() == kHealthOperation)
    probe.operation = probe.is_queued ? handler_of_path(spec_of(values), kHealthOperation) : Name();
  return probe;
}

bool is_at_default(const ParameterValues& values, std::string_view path) {
  return values.text(path) == values.declared().find(path)->default_text;
}

// A process has one start, one stop and one back-off.
std::string shared_process_misfit(const ParameterValues& values) {
  for (const std::string_view key : {"provision_time", "start_time", "restart.backoff", "restart.max_backoff",
                                     "sync_period", "machine_timeout", "pre_stop", "grace"}) {
    const std::string path = fmt::format("deployment.{}", key);
    if (!is_at_default(values, path)) return path + ": with same_process, set it on the group that this one is beside";
  }
  return {};
}

}  // namespace

std::span<const Parameter> lifecycle_settings() {
  static constexpr Parameter kRows[] = {
      {"deployment.provision_time", ParameterType::duration, "0s", "0s..24h",
       "Time that a new instance waits for a machine and an image"},
      {"deployment.start_time", ParameterType::duration, "0s", "0s..24h",
       "Time for which a new or restarted process refuses connections"},
      {"deployment.liveness_probe", ParameterType::section, "none", "", "Restarts an instance that fails this probe"},
      {"deployment.liveness_probe.type", ParameterType::choice, "request", kProbeHandlers, kProbeHandlerHelp},
      {"deployment.liveness_probe.period", ParameterType::duration, "10s", "10ms..24h", "Time between two probes"},
      {"deployment.liveness_probe.timeout", ParameterType::duration, "1s", "1ms..24h",
       "Time after which a probe without a response fails"},
      {"deployment.liveness_probe.failure_threshold", ParameterType::integer, "3", "1..100000",
       "Number of consecutive failures after which the supervisor acts"},
      {"deployment.liveness_probe.initial_delay", ParameterType::duration, "0s", "0s..24h",
       "Time from the start of the process until probes begin"},
      {"deployment.liveness_probe.queued", ParameterType::boolean, "true", "",
       "The probe waits for a worker like any request. Otherwise a running process responds at once"},
      {"deployment.liveness_probe.operation", ParameterType::label, "health", "", kProbeOperationHelp},
      {"deployment.liveness_probe.grace", ParameterType::duration, "none", "0s..24h", kProbeGraceHelp},
      {"deployment.readiness_probe", ParameterType::section, "none", "",
       "Keeps callers away from an instance that fails this probe"},
      {"deployment.readiness_probe.type", ParameterType::choice, "request", kProbeHandlers, kProbeHandlerHelp},
      {"deployment.readiness_probe.period", ParameterType::duration, "10s", "10ms..24h", "Time between two probes"},
      {"deployment.readiness_probe.timeout", ParameterType::duration, "1s", "1ms..24h",
       "Time after which a probe without a response fails"},
      {"deployment.readiness_probe.failure_threshold", ParameterType::integer, "3", "1..100000",
       "Number of consecutive failures after which the supervisor acts"},
      {"deployment.readiness_probe.initial_delay", ParameterType::duration, "0s", "0s..24h",
       "Time from the start of the process until probes begin"},
      {"deployment.readiness_probe.queued", ParameterType::boolean, "true", "",
       "The probe waits for a worker like any request. Otherwise a running process responds at once"},
      {"deployment.readiness_probe.operation", ParameterType::label, "health", "", kProbeOperationHelp},
      {"deployment.readiness_probe.success_threshold", ParameterType::integer, "1", "1..100000",
       "Number of consecutive successes after which the instance is ready"},
      {"deployment.startup_probe", ParameterType::section, "none", "",
       "Suspends the other probes until it succeeds, and restarts an instance that fails it"},
      {"deployment.startup_probe.type", ParameterType::choice, "request", kProbeHandlers, kProbeHandlerHelp},
      {"deployment.startup_probe.period", ParameterType::duration, "10s", "10ms..24h", "Time between two probes"},
      {"deployment.startup_probe.timeout", ParameterType::duration, "1s", "1ms..24h",
       "Time after which a probe without a response fails"},
      {"deployment.startup_probe.failure_threshold", ParameterType::integer, "3", "1..100000",
       "Number of consecutive failures after which the supervisor acts"},
      {"deployment.startup_probe.initial_delay", ParameterType::duration, "0s", "0s..24h",
       "Time from the start of the process until probes begin"},
      {"deployment.startup_probe.queued", ParameterType::boolean, "true", "",
       "The probe waits for a worker like any request. Otherwise a running process responds at once"},
      {"deployment.startup_probe.operation", ParameterType::label, "health", "", kProbeOperationHelp},
      {"deployment.startup_probe.grace", ParameterType::duration, "none", "0s..24h", kProbeGraceHelp},
      {"deployment.listen_queue", ParameterType::integer, "4096", "1..1000000",
       "Backlog of the listening socket. A `tcp` probe of a paused process fails once more connections wait"},
      {"deployment.sync_period", ParameterType::duration, "1s", "0s..1min",
       "Time between two looks of the supervisor at its processes. With 0s, it notices each start and exit at once"},
      {"deployment.restart.backoff", ParameterType::duration, "10s", "1ms..24h",
       "Least delay of the second restart; the first has none. It doubles each time"},
      {"deployment.restart.max_backoff", ParameterType::duration, "5min", "1ms..24h",
       "Longest back-off before a restart"},
      {"deployment.endpoint_delay", ParameterType::duration, "1s", "0s..24h",
       "Time until callers learn of a change in readiness"},
      {"deployment.registration_delay", ParameterType::duration, "0s", "0s..24h",
       "Further time that a load balancer takes to add an instance, but not to remove one"},
      {"deployment.machine_timeout", ParameterType::duration, "50s", "0s..24h",
       "Time for which an instance stays ready after a crash of its machine, where nobody probes it"},
      {"deployment.pre_stop", ParameterType::duration, "0s", "0s..24h",
       "Time for which a terminating instance keeps serving before it receives SIGTERM"},
      {"deployment.grace", ParameterType::duration, "30s", "0s..24h",
       "Time from the start of termination until the process is killed"},
      {"deployment.sidecar", ParameterType::choice, "plain", "plain|native",
       "A native sidecar starts before the group that it is `beside`, and stops after it"},
      {"deployment.same_process", ParameterType::boolean, "false", "",
       "The group shares a process with the group that it is `beside`, so they fail together"},
  };
  return kRows;
}

std::string lifecycle_misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  if (values.duration("deployment.restart.backoff") > values.duration("deployment.restart.max_backoff"))
    return "deployment.restart.backoff: must not exceed max_backoff";
  for (const std::string_view path : {"restart_after", "projection.restart_after"})
    if (values.has(path) && !is_at_default(values, path))
      return fmt::format("{}: a supervised group restarts as deployment.restart says, so remove this setting", path);
  const Lifecycle lifecycle = lifecycle_of(values, values);
  for (const ProbeSettings& probe : lifecycle.probes) {
    if (probe.operation == Name()) continue;
    const std::string error = !group.kind->server ? "only a service runs an operation for a probe"
                              : !probe.is_queued  ? "only a queued probe runs an operation"
                                                  : probe_operation_error(group, probe.operation);
    if (!error.empty()) return fmt::format("{}.operation: {}", probe_section(probe.type), error);
  }
  if (!lifecycle.is_same_process) return {};
  if (lifecycle.is_native)
    return "deployment.sidecar: a native sidecar has a process of its own, so remove same_process";
  return shared_process_misfit(values);
}

Lifecycle lifecycle_of(const ParameterValues& values, const ParameterValues& application) {
  Lifecycle result;
  result.is_supervised = is_supervised(values);
  const ParameterValues& pod = result.is_supervised ? values : application;
  result.sync_period = pod.duration("deployment.sync_period");
  result.backoff = pod.duration("deployment.restart.backoff");
  result.max_backoff = pod.duration("deployment.restart.max_backoff");
  result.endpoint_delay = pod.duration("deployment.endpoint_delay");
  result.registration_delay = pod.duration("deployment.registration_delay");
  result.machine_timeout = pod.duration("deployment.machine_timeout");
  result.grace = pod.duration("deployment.grace");
  if (values.has("cold_start")) {
    result.cold_factor = values.number("cold_start.factor");
    result.cold_for = values.duration("cold_start.for");
  }
  if (!result.is_supervised) return result;
  result.is_native = values.word("deployment.sidecar") == "native";
  result.is_same_process = values.boolean("deployment.same_process");
  result.provision_time = values.duration("deployment.provision_time");
  result.start_time = resource_spec(values).start_time(values.duration("deployment.start_time"));
  result.pre_stop = values.duration("deployment.pre_stop");
  for (const ProbeType type : {ProbeType::liveness, ProbeType::readiness, ProbeType::startup})
    if (values.has(probe_section(type))) result.probes.push_back(read_probe(values, type));
  return result;
}

}  // namespace orrery::deployment
