// Nodes that users write, in a program of their own (docs/model/own-nodes.md).
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/faults/command_offers.h"
#include "engine/faults/fault_effects.h"
#include "parts/calls/policies.h"
#include "parts/kit/pattern.h"
#include "parts/program/checks/program_checks.h"
#include "parts/program/program_node.h"
#include "parts/protocol/handshake.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_events.h"

namespace orrery {

namespace program {
namespace {

const Parameters kProgramParameters{
    {"settings", ParameterType::text, "none", kAnyKeys,
     "Values for the program, such as { threshold: 5, wait: 2s }. Durations arrive as seconds, percentages as "
     "fractions"},
    kChecksParameter,
    {"elects_leader", ParameterType::boolean, "false", "",
     "Whether the program shows the fields `role` and `term`. This enables selectors such as `leader of` and the "
     "metrics of elections"},
    {"transport", ParameterType::choice, "datagram", "datagram|stream",
     "For messages between program nodes. datagram: they can be lost, duplicated and reordered, as with UDP; stream: "
     "they arrive in order until the connection breaks, as with TCP"},
    {"storage", ParameterType::choice, "all", "all|log|none",
     "What the program may write to its disk: named values and a log, only the log, or nothing"},
    {"disk.sync", ParameterType::distribution, "uniform 1ms..3ms", "0ms..1min", "Time that one disk sync takes"},
    {"trigger", ParameterType::section, "none", "",
     "Faults that hit a node just after one of its own actions. A new one ends the one before"},
    {"trigger.fault", ParameterType::choice, "crash", "crash|partition",
     "crash: the node loses power; partition: it is cut off from the rest of its group"},
    {"trigger.for", ParameterType::duration, "30ms", "1us..1h", "Duration of each triggered fault"},
    {"trigger.during", ParameterType::duration_range, "0s..1h", "0s..2222h", "Period in which faults are triggered"},
    {"trigger.times", ParameterType::integer, "10", "1..100000", "Maximum number of triggered faults in the group"},
    {"trigger.accept", ParameterType::percent, "0%", "",
     "Probability of a fault after the node receives a request and does not reply at once"},
    {"trigger.reply", ParameterType::percent, "0%", "", "Probability of a fault after the node replies ok"},
    {"trigger.send", ParameterType::percent, "0%", "", "Probability of a fault after the node sends a message or call"},
    {"trigger.sync", ParameterType::percent, "0%", "", "Probability of a fault after the node begins a sync"},
    {"trigger.unsynced", ParameterType::percent, "0%", "",
     "Probability of a fault after the node replies ok or sends anything while it has unsynced writes"},
    {"statuses", ParameterType::text, "none", "",
     "If set, the only statuses that are right in this scenario, such as [ok, conflict]. The program fails if it "
     "replies with another"},
    {"max_written", ParameterType::size, "none", "1B..1GiB",
     "Amount that the nodes of the group may write to their disks in a run, after which the program fails"},
    {"max_steps", ParameterType::integer, "1000000", "1..100000000",
     "Number of handler calls, and of messages, after which the program fails. It counts all nodes of the group"}};

// Stands in for the program where nothing may be started.
class IdleNode final : public Node {
 public:
  void on_start(Context&) override {}
  void on_message(Context&, const Envelope&) override {}
  void on_timer(Context&, TimerId) override {}
};

std::string program_contradiction(const ParameterValues& values) {
  for (const std::string& status : listed_words(values, "statuses"))
    if (std::ranges::count(kReplyStatuses, status) == 0)
      return fmt::format("statuses: unknown status '{}'; expected one of {}", status, fmt::join(kReplyStatuses, ", "));
  const auto is_chance = [&](const Parameter& one) {
    return one.path.starts_with("trigger.") && one.type == ParameterType::percent && values.number(one.path) > 0;
  };
  if (values.has("trigger") && std::ranges::none_of(kProgramParameters, is_chance))
    return "trigger: no fault can occur; set one of accept, reply, send, sync and unsynced above 0%";
  for (const Call& call : values.calls())
    for (const Parameter& policy : call_policies)
      if (policy.path != "timeout" && call.policies.has(policy.path) &&
          call.policies.text(policy.path) != policy.default_text)
        return fmt::format("a program applies its own policies, so its calls take only a timeout: remove '{}'",
                           policy.path.substr(0, policy.path.find('.')));
  return {};
}

const Parameters kOrderOptions{
    {"name", ParameterType::name, "", "", "Name of the command, which the program interprets"},
    {"value", ParameterType::integer, "0", "", "Number that the program receives with the command"}};

FaultUndo strike_program_order(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  for (const NodeId node : hit.nodes)
    effects.world().order(node, {Name(std::string_view(options.word("name"))), kNoNode, options.integer("value")});
  return {};
}

constexpr Name kProgramOrder{"order"};
constexpr CommandOffers kProgramOrderOffers{{.label = "Send a command to the program of {name}"}};
constexpr FaultVerb kProgramOrders[] = {
    {.name = kProgramOrder,
     .target = FaultTarget::nodes,
     .lasting = false,
     .options = &kOrderOptions,
     .help = "Admin command: pass a `name` and a `value` to nodes of kind program (in Python: on_order)",
     .strike = strike_program_order,
     .may_draw = runs,
     .order = kProgramOrder,
     .example = "my-program",
     .offers = &kProgramOrderOffers}};

}  // namespace
}  // namespace program

const Pattern& program_pattern() {
  using namespace program;
  static const NodeKind kinds[] = {
      {.name = "program",
       .pattern = "programs",
       .help = "Node whose handlers you write, in Python or any other language. Choose the program with "
               "--node GROUP=FILE; a scenario cannot name one",
       .parameters = &kProgramParameters,
       .uses = {.disk = true, .wall_clock = true},
       .fields = {kState, election::kRole, election::kTerm},
       .events = {service::kErrorAnswered, kRequestRejected},
       .messages = message_types<Body, ServiceCall, ServiceAnswer, HealthReport, HandshakeReply>(),
       .make = [](const ParameterValues&) { return std::make_unique<IdleNode>(); },
       .make_checkers = program_checkers,
       .contradiction = program_contradiction,
       .misfit = program_checks_misfit,
       .server = ServerRole{.is_proxy = true},
       .caller = CallerRole{.routing = Routing::own_rule, .has_all_policies = false, .policies = kTimeoutOnly},
       .orders = {kProgramOrder.text()},
       .main_settings = {"settings", "checks", "transport", "disk.sync"},
       .make_host = [](const GroupSpec& group, const BoundProgram& bound) -> std::unique_ptr<ProgramHost> {
         return std::make_unique<ProgramGroup>(group, bound);
       }}};
  static const Pattern pattern{.name = "programs", .kinds = kinds, .orders = kProgramOrders};
  return pattern;
}

}  // namespace orrery
