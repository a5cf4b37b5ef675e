// Everything that the rest of Orrery knows of a node kind.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/context.h"
#include "base/core/message.h"
#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/kit/checker.h"
#include "parts/kit/client_records.h"
#include "parts/kit/risk.h"
#include "parts/kit/roles.h"
#include "parts/kit/setting_condition.h"
#include "parts/kit/system_graph.h"

namespace orrery {

// parts/kit/program_host.h and program_binding.h
class ProgramHost;
struct BoundProgram;

// What the nodes of a kind use of their machine, and therefore which faults affect them. A store with `data: none` does
// not use its disk.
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
  // With Routing::own_rule, the nodes of the groups that it calls: it hears of what they do, too.
  std::vector<NodeId> called = {};
  // The nodes of the groups that its parameters of ParameterType::group_name name, by parameter. It hears of them too.
  std::map<std::string, std::vector<NodeId>, std::less<>> ties = {};
  const NodeKind* kind = nullptr;
};

// A real product that a kind models. `describe` and the reference print it.
struct FollowedProduct {
  std::string_view product;       // with its version: "Apache Cassandra 4.1"
  std::string_view checked;       // how: "recorded traces", "documentation and source"
  std::string_view not_modelled;  // "compaction; lightweight transactions"
  std::string_view setting = {};  // that selects it: "like: cassandra"; empty: the kind's default behaviour
};

// A part of a node's card in the scene, and the field, timer or event that feeds it. Fields with words, loads and epochs
// appear without one.
struct CardPart {
  enum class Type : std::uint8_t {
    figure,     // the value of the field `source`
    log,        // entries up to the field `source`, of which those up to the field `second` are committed
    countdown,  // the time left on the timer `source`
    tally,      // how often the node has recorded the event `source`
  };
  Type type = Type::figure;
  Name source;
  std::string_view label;  // "{}" stands for the value
  Tone tone = Tone::plain;
  std::optional<Name> second = {};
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
  // The same of the group's place in the system (system_of). Asked once all groups are valid by themselves.
  std::function<std::string(const GroupSpec& group)> misfit = nullptr;
  // As `misfit`, once the nodes are placed: `zones` has Context::zone of each node of the group.
  std::string (*placement_misfit)(const ParameterValues& values, std::span<const std::string_view> zones) = nullptr;

  bool has_operations = false;  // its nodes are clients: they generate load and record a history
  std::optional<ServerRole> server = {};
  std::optional<CallerRole> caller = {};
  std::optional<StoreRole> store = {};
  std::optional<SourceRole> source = {};
  std::optional<ConsumerRole> consumer = {};

  std::vector<std::string_view> orders = {};         // an operator's, that its on_order carries out
  bool is_single = false;                            // a group has exactly one node
  std::vector<std::string_view> main_settings = {};  // parameter paths that `describe` lists first
  std::span<const FollowedProduct> follows = {};
  // Of a kind whose handlers run in a user's program. `make` then gives idle nodes, for validation.
  std::unique_ptr<ProgramHost> (*make_host)(const GroupSpec& group, const BoundProgram& program) = nullptr;
  std::vector<CardPart> card = {};  // the most important first

  std::string_view rule = {};  // what sets it apart from rival kinds, as one phrase of SettingEffects::does
  SettingEffects count = {};   // of the number of instances
  std::vector<SettingCondition> conditions = {};  // what `contradiction` refuses needs none
  std::vector<Risk> risks = {};

  // With the roles above, these give its promises (parts/kit/promises.h).
  std::optional<LeaderRole> (*leadership)(const GroupSpec& group) = nullptr;  // nothing if this group has no leader
  // How many nodes of the group, or of each replica set, must work together. nullptr: one.
  std::int64_t (*needs)(const GroupSpec& group) = nullptr;
  bool runs_jobs = false;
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

inline bool is_program(const NodeKind& kind) { return kind.make_host != nullptr; }

// The fields of the roles, for any kind: without the role, the result is false or empty.
inline std::vector<Name> operations_of(const NodeKind& kind, const ParameterValues& values) {
  return kind.server ? kind.server->operations(values) : std::vector<Name>();
}
inline bool executes_operations(const GroupSpec& group) { return !group.operations.empty(); }
inline bool is_proxy(const NodeKind& kind) { return kind.server && kind.server->is_proxy; }
inline bool serves_copies(const GroupSpec& group) {
  return group.kind->server && group.kind->server->serves_copies(group.values);
}

inline Routing routing_of(const GroupSpec& group) {
  return group.kind->caller ? group.kind->caller->routing(group.values) : Routing::each_call;
}
// A proxy that shifts requests among several systems, by rules that Orrery knows.
inline bool splits_traffic(const GroupSpec& group) {
  return is_proxy(*group.kind) && routing_of(group) == Routing::own_rule && !is_program(*group.kind);
}
inline bool has_all_policies(const NodeKind& kind) { return kind.caller && kind.caller->has_all_policies; }
inline bool has_steps(const NodeKind& kind) { return kind.caller && kind.caller->has_steps; }
inline bool originates_requests(const NodeKind& kind) { return kind.caller && kind.caller->sends != nullptr; }
inline std::vector<Name> operations_sent(const GroupSpec& group, const Call& call) {
  const std::optional<CallerRole>& caller = group.kind->caller;
  return caller && caller->sends != nullptr ? caller->sends(group.values, call) : std::vector<Name>();
}

inline bool is_view(const NodeKind& kind) { return kind.store && kind.store->form == StoreRole::Form::view; }
inline bool has_event_log(const NodeKind& kind) { return kind.store && kind.store->form == StoreRole::Form::event_log; }
inline bool has_table(const NodeKind& kind) { return kind.store && kind.store->form == StoreRole::Form::table; }
// The kind can have a table, but the group has `data: none`.
inline bool is_without_data(const NodeKind& kind, const ParameterValues& values) {
  return has_table(kind) && operations_of(kind, values).empty();
}
inline StoreRole::Replication replication_of(const NodeKind& kind) {
  return kind.store ? kind.store->replication : StoreRole::Replication::none;
}
// 1 unless the replication is StoreRole::Replication::sets.
inline std::int64_t replica_set_size(const NodeKind& kind, const ParameterValues& values) {
  return replication_of(kind) == StoreRole::Replication::sets ? values.integer("replication_factor") : 1;
}
// The nodes of each replica set. A group without such sets is one.
inline std::size_t replica_set_nodes(const GroupSpec& group) {
  return replication_of(*group.kind) == StoreRole::Replication::sets
             ? static_cast<std::size_t>(replica_set_size(*group.kind, group.values))
             : group.nodes.size();
}

inline std::optional<LeaderRole> leadership_of(const GroupSpec& group) {
  return group.kind->leadership != nullptr ? group.kind->leadership(group) : std::nullopt;
}
inline std::int64_t instances_needed(const GroupSpec& group) {
  return group.kind->needs != nullptr ? group.kind->needs(group) : 1;
}
// For NodeKind::needs.
inline std::int64_t majority_of(const GroupSpec& group) {
  return static_cast<std::int64_t>(std::min(group.count(), replica_set_nodes(group)) / 2 + 1);
}

inline SourceRole::Topics topics_offered(const NodeKind& kind) {
  return kind.source ? kind.source->topics : SourceRole::Topics::none;
}
inline bool is_broker(const NodeKind& kind) { return topics_offered(kind) != SourceRole::Topics::none; }
// The group must be a source, as validation ensures for the target of a link that reads or publishes.
const SourceRole& as_source(const GroupSpec& group);
inline bool can_replay(const GroupSpec& source) { return as_source(source).can_replay; }
inline bool has_outbox_table(const GroupSpec& source) { return as_source(source).has_outbox_table; }

inline ConsumerRole::Effect effect_of(const NodeKind& kind) {
  return kind.consumer ? kind.consumer->effect : ConsumerRole::Effect::none;
}
inline bool shares_work(const NodeKind& kind, const ParameterValues& values) {
  return kind.consumer && kind.consumer->shares_work(values);
}

// Whether a message published to the broker under one name is read under the other. Empty names mean the defaults.
bool is_same_topic(const GroupSpec& broker, std::string_view read, std::string_view published);
// Each instance of the group has data and entity versions of its own.
bool has_independent_instances(const GroupSpec& source);
// Instance n of the consumer reads only instance n of its source, modulo the source's size. This applies where the
// instances of the source are independent, and the consumer has enough instances that do not share their work.
bool is_paired(const ParameterValues& consumer, std::size_t instances);

}  // namespace orrery
