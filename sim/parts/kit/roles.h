// The roles that a node kind can play. They are all that other kinds, validation and the choice of invariants may
// assume about it. docs/project/architecture.md shows how the roles are linked.
#pragma once

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/core/fields.h"
#include "base/core/name.h"
#include "base/core/parameters.h"

namespace orrery {

// parts/events/event_reader.h and topic_writer.h
class EventReader;
class EventSink;
class TopicWriter;
class WriterOwner;
struct ReaderSettings;
struct WriterSettings;

// A property that is either the same for every group of a kind, or a function of the group's settings.
template <class T>
class BySettings {
 public:
  using Function = T (*)(const ParameterValues&);

  BySettings(T fixed = {}) : fixed_(std::move(fixed)) {}
  template <std::convertible_to<Function> F>
  BySettings(F function) : function_(function) {}

  T operator()(const ParameterValues& values) const { return function_ != nullptr ? function_(values) : fixed_; }

 private:
  T fixed_{};
  Function function_ = nullptr;
};

// It responds to requests, so other groups can name it under `calls`.
struct ServerRole {
  // The operations that it executes itself. With none, it accepts any operation and leaves it to the groups it calls.
  BySettings<std::vector<Name>> operations = {};
  // It relays a request unchanged. Any other server does work of its own and derives new idempotency keys.
  bool is_proxy = false;
  BySettings<bool> serves_copies = false;  // a read may come from a copy that lags behind
  BySettings<bool> has_consistency_levels = false;
};

// Which of its calls a group makes for one request, event or operation.
enum class Routing : std::uint8_t {
  each_call,
  by_key,        // one, by the key (KeyShare)
  by_operation,  // a write takes the link LinkType::writes_to; a read may take any
  own_rule,      // one, by a rule that can change during the run, so no target sees all requests for a key
  internal,      // none: it calls for its own purposes
};

// It has `calls` beside its settings.
struct CallerRole {
  BySettings<Routing> routing = Routing::each_call;
  // Of a kind that originates requests: the operations that it sends on a call that names none.
  std::vector<Name> (*sends)(const ParameterValues&, const Call&) = nullptr;
  // It calls through a Caller, with every policy and the events of parts/calls/call_events.h. Otherwise it supports
  // only some policies, which `configure` cannot change.
  bool has_all_policies = true;
  std::string_view target_kind = {};                // as the range of a link setting; empty: any server
  bool has_steps = false;                           // it takes the setting `handles`
  std::span<const std::string_view> policies = {};  // those that it takes from `call_defaults`; empty: all
  // Of a kind that calls one group of `target_kind` for its own work: the default policies, as flow YAML. The group
  // has this call even without `calls`.
  std::string_view derived_call = {};
  std::string_view mirrored_kind = {};  // without `calls`, it calls the same groups as a group of this kind
};

// It holds data.
struct StoreRole {
  enum class Form : std::uint8_t {
    table,      // the latest value of each key; a group without operations has none
    event_log,  // streams of events, which `orrery replay` can fold
    view,       // a read-only copy that it receives asynchronously
  };
  enum class Replication : std::uint8_t {
    none,        // each instance has data and versions of its own
    primary,     // a primary and standbys share one log, with a replication slot for each capturing reader
    consensus,   // the group agrees on one log
    sets,        // the keys are divided among replica sets of `replication_factor` nodes each, in node order
    leaderless,  // any replica accepts a write
  };

  Form form = Form::table;
  Replication replication = Replication::none;
  bool checks_fencing_tokens = false;  // parts/protocol/fencing_token.h
  Name share = {};                     // of Replication::sets: the field that is 0 while a node owns no keys
};

// Consumers can read its events: a store's change feed, or a broker's topics.
struct SourceRole {
  enum class Topics : std::uint8_t {
    none,      // a change feed
    one,       // the group is one unnamed topic
    declared,  // those of its setting `topics`
    any,       // a topic exists once it is named
  };

  std::unique_ptr<EventReader> (*make_reader)(const ReaderSettings&, EventSink&) = nullptr;
  std::unique_ptr<TopicWriter> (*make_writer)(const WriterSettings&, WriterOwner&) = nullptr;  // if it has topics
  Topics topics = Topics::none;
  // Of Topics::any: whether a reader's topic, which may be a filter, covers a published one. Either may be empty.
  bool (*selects)(std::string_view read, std::string_view published) = nullptr;
  bool can_replay = true;  // false if it deletes what a consumer has acknowledged
  bool has_outbox_table = false;
  BySettings<bool> is_atomic = true;  // false if a crash can fall between a commit and its event
};

// It reads the events of a source.
struct ConsumerRole {
  enum class Effect : std::uint8_t {
    none,   // it only receives them; what it publishes is unrelated
    view,   // it applies them to its own store
    relay,  // it passes them on unchanged
    calls,  // it processes them, which may cause calls and new messages
  };

  Effect effect = Effect::calls;
  BySettings<bool> shares_work = true;  // false if each instance reads every event
};

// The group promises to have exactly one leader: one for each replica set, or for each partition. A node leads while
// its field `role` has a word of Standing::in_charge.
struct LeaderRole {
  struct Members {
    std::int64_t version = 0;
    std::uint64_t positions = 0;  // a bit for each member
    ORRERY_FIELDS(_, version, _, positions);
  };
  struct Appointment {
    std::int64_t partition = 0, epoch = 0;
    ORRERY_FIELDS(_, partition, epoch, _);
  };

  Duration election;                 // the longest ordinary time from the failure of a leader until the next one leads
  std::string_view role = "leader";  // as a finding calls it
  // For how long a deposed leader may go on. It is unset if an invariant of the kind judges a second leader.
  std::optional<Duration> handover = {};
  // An event that tells the members, of which a leader needs a majority. It has the fields of Members.
  Name members_told = {};
  // An event that replaces the field `role`: its node leads a partition. It has the fields of Appointment.
  Name partition_led = {};
};

}  // namespace orrery
