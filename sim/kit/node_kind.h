// Everything that the rest of Orrery knows of a node kind.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/context.h"
#include "core/message.h"
#include "core/node.h"
#include "core/parameters.h"
#include "kit/checker.h"
#include "kit/client_records.h"
#include "kit/system_graph.h"

namespace orrery {

// services/events/event_reader.h and topic_writer.h
class EventReader;
class EventSink;
class TopicWriter;
class WriterOwner;
struct ReaderSettings;
struct WriterSettings;
// kit/program_host.h and program_binding.h
class ProgramHost;
struct BoundProgram;

// What the nodes of a kind use of their machine, and therefore which faults affect them. A group with `data: none` and
// no event source uses neither disk nor wall clock.
struct Uses {
  bool service_time = false;  // it multiplies its own processing time by Context::service_slowness()
  bool disk = false;
  bool wall_clock = false;
};

// A checker of a kind is made for each group of that kind; `nodes` are the group's, `values` its parameters, `clients`
// the nodes of the groups that call it, whose operations it serves.
struct CheckedGroup {
  std::string name;
  std::vector<NodeId> nodes;
  const ParameterValues* values = nullptr;
  std::vector<NodeId> clients = {};
  // The clients that receive its responses, at any depth. Checkers see only their operations that are routed to it.
  std::vector<NodeId> origins = {};
  // Whether each operation of theirs comes to it as one call, and is answered by it alone: no cache, no fallback.
  bool has_plain_ways = true;
  // Of a kind that `chooses` the nodes of the groups that it calls: it hears of what they do, too.
  std::vector<NodeId> called = {};
  // The nodes of the groups that its parameters of ParameterType::group_name name, by parameter. It hears of them too.
  std::map<std::string, std::vector<NodeId>, std::less<>> ties = {};
};

// A real product that a kind models. `describe` and the reference print it.
struct FollowedProduct {
  std::string_view product;       // with its version: "Apache Cassandra 4.1"
  std::string_view checked;       // how: "recorded traces", "documentation and source"
  std::string_view not_modelled;  // "compaction; lightweight transactions"
  std::string_view setting = {};  // that selects it: "like: cassandra"; empty: the kind's default behaviour
};

struct NodeKind {
  std::string_view name;     // "raft"
  std::string_view pattern;  // "leader-election"
  std::string_view help;     // one line
  const Parameters* parameters;
  Uses uses = {};
  std::vector<Field> fields = {};                 // what it exposes
  std::vector<DomainEvent> events = {};           // that it records
  std::vector<const MessageType*> messages = {};  // that it sends
  std::function<std::unique_ptr<Node>(const ParameterValues&)> make;
  std::function<std::vector<std::unique_ptr<Checker>>(const CheckedGroup&)> make_checkers = nullptr;
  // What no single parameter's range can say: an empty text where the values agree with one another.
  std::function<std::string(const ParameterValues&)> contradiction = nullptr;
  // The same of a group that a parameter of ParameterType::group_name names.
  std::function<std::string(std::string_view parameter, const ParameterValues& named)> tie_contradiction = nullptr;
  // The same of the group's place in the system (system_of). Asked once all groups are valid by themselves.
  std::function<std::string(const GroupSpec& group)> misfit = nullptr;
  bool has_operations = false;  // whether its nodes record client operations
  bool serves = false;          // it answers requests, and so can be called
  // Some of its answers come from copies that may be behind: readers are promised less than linearizability.
  bool weakens_reads = false;
  bool calls = false;  // it calls other groups: `calls` stands beside its parameters
  // It supports only some call policies, which `configure` cannot change, and does not record `attempted`.
  bool calls_by_own_rules = false;
  // Whether it calls one of its groups for each operation, by the key (KeyShare), instead of all of them.
  std::function<bool(const ParameterValues&)> divides_keys = nullptr;
  // It hands each operation to one of its groups, by rules of its own, or writes to them itself: none of them answers
  // for the history of those who call it.
  bool chooses = false;
  // The operations that it carries out; empty, or no function: whatever it is asked.
  std::function<std::vector<Name>(const ParameterValues&)> answers = nullptr;
  // Of a kind that originates requests and records them in the history: their operations, on a call that names none.
  std::function<std::vector<Name>(const ParameterValues&, const Call&)> sends = nullptr;
  // Of an event source: the adapter through which any consumer reads it.
  std::unique_ptr<EventReader> (*make_reader)(const ReaderSettings&, EventSink&) = nullptr;
  // Of a broker: the adapter through which any producer publishes to it.
  std::unique_ptr<TopicWriter> (*make_writer)(const WriterSettings&, WriterOwner&) = nullptr;
  bool is_broker = false;                     // its events are those that other groups publish
  bool has_any_topic = false;                 // of a broker: topics need not be declared
  std::vector<std::string_view> orders = {};  // an operator's, that its on_order carries out
  bool is_single = false;                     // a group has exactly one node
  std::string_view calls_only = {};           // the only kind that it can call; empty: any kind that serves
  bool is_read_replica = false;               // it serves reads from data that it receives asynchronously
  bool has_event_log = false;                 // `orrery replay` can fold the events that it records
  bool migrates_routes = false;               // its first call goes to the legacy system, the others to replacements
  // The steps ("shadow", "5%") during which it has the group `router` use both the legacy and the new system.
  std::vector<std::string> (*rollout_steps)(const ParameterValues& values, std::string_view router) = nullptr;
  std::vector<std::string_view> main_settings = {};  // parameter paths that `describe` lists first
  std::span<const FollowedProduct> follows = {};
  // As `misfit`, once the nodes are placed: `zones` has Context::zone of each node of the group.
  std::string (*placement_misfit)(const ParameterValues& values, std::span<const std::string_view> zones) = nullptr;
  // Whether calls to it can name a consistency level.
  bool (*has_consistency_levels)(const ParameterValues& values) = nullptr;
  // Of a kind whose handlers run in a user's program. `make` then gives idle nodes, for validation.
  std::unique_ptr<ProgramHost> (*make_host)(const GroupSpec& group, const BoundProgram& program) = nullptr;
};

template <Message... Ms>
std::vector<const MessageType*> message_types() {
  return {&message_type<Ms>...};
}

// The words that a field of the kind takes; empty where it has others or any.
std::vector<std::string_view> words_of(const Field& field);
// The words of its field `role`, for selectors; empty: it has none.
std::vector<std::string_view> roles_of(const NodeKind& kind);

bool can_lead(const NodeKind& kind);  // it has the role leader

// It calls through a Caller: with every policy, and with the events of services/calls/call_events.h.
inline bool has_caller(const NodeKind& kind) { return kind.calls && !kind.calls_by_own_rules; }

}  // namespace orrery
