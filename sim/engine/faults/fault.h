// A fault of a scenario as plain data, and the table of all verbs.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/core/parameters.h"
#include "base/core/time.h"
#include "base/core/value_text.h"
#include "engine/faults/instant.h"
#include "engine/faults/selector.h"

namespace orrery {

class FaultEffects;
struct FaultHit;
struct GroupVersion;  // engine/faults/rollout_control.h

struct FaultSchedule {
  enum class Kind : std::uint8_t { at, at_window, every, during };
  Kind kind = Kind::at;
  WindowExpression when;          // at: begin only; at_window: one instant of it is drawn; during: all of it
  Duration every;                 // of Kind::every: strikes at every, 2 * every, ...
  std::optional<Duration> lasts;  // `for:`; of at, at_window and every; otherwise to the end of the run
};

enum class FaultTarget : std::uint8_t { nodes, link };

// What a fault does to a call that meets it. Findings use it to match a request's evidence with a fault.
enum class FaultImpact : std::uint8_t { indirect, stops, cuts, fails, slows, loads };

// Undoes what one strike of a fault has done; empty where there is nothing to undo.
using FaultUndo = std::function<void()>;

struct CommandOffers;  // engine/faults/command_offers.h

// What a fault can do. One row a verb; parameters are the verb's own options.
struct FaultVerb {
  Name name;
  struct Told {
    std::string_view noun, preposition;
    std::string_view past = {};  // a clause for a finding: "{} crashed". It begins with {} or "the"
    bool empty() const { return noun.empty(); }
    std::string text() const { return empty() ? "" : std::string(noun) + " " + std::string(preposition); }
  } told = {};  // in the story, before whom it hits: "crash of"; empty: as an order
  // What its count of contacts means: it "blocked" 12 "message"s. The default is that of an admin command.
  struct Meets {
    std::string_view action = "was accepted by", noun = "node";
  } meets = {};
  FaultImpact impact = FaultImpact::indirect;
  FaultTarget target;
  bool lasting;  // false: it strikes and is over (`for` and `during` make no sense)
  const Parameters* options;
  std::string_view help;
  FaultUndo (*strike)(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
  // Whether `any` and numbers may draw the node: it is up, and not yet in the state that the verb brings about.
  bool (*may_draw)(const FaultEffects& effects, NodeId node);
  // Why a strike on these nodes would make no sense, in one phrase; empty where it does. nullptr: it always does.
  std::string (*objection)(const FaultEffects& effects, const FaultHit& hit) = nullptr;
  // How long a strike on so many nodes takes, after which it is undone. nullptr: as long as the schedule says.
  Duration (*takes)(std::size_t nodes, const ParameterValues& options) = nullptr;
  // While it is in force live nodes may not hear one another in time: no promise of progress is held against them.
  bool disturbs = false;
  bool disables = false;  // the nodes that it hits go on running, but cannot serve
  // What nodes must be able to do to be hit: offer load, answer calls, or carry out an operator's order of this name.
  bool needs_load = false;
  bool needs_calls = false;
  bool needs_configuration = false;  // or take a new configuration while they run: `set` says what
  bool needs_supervisor = false;     // it hits one whole supervised group, and ends with the rollout that it begins
  Name order = {};
  // Whom the example of `describe` hits; empty: any server, or the links between servers.
  std::string_view example = {};
  // Of an admin command: its labels, and the nodes or rows on which the window offers it.
  const CommandOffers* offers = nullptr;
};
inline const Parameters kNoOptions;  // of a verb that has none of its own

// Whom orders may draw: a node that is up and not paused, or any.
bool runs(const FaultEffects& effects, NodeId node);
bool is_any(const FaultEffects& effects, NodeId node);

// Those that every node can be hit by. The orders of patterns stand with them: parts/kit/pattern.h has all.
std::span<const FaultVerb> general_verbs();
const FaultVerb* find_general_verb(NameId name);  // nullptr where there is none
inline constexpr Name kDriftVerb{"drift"}, kIsolateVerb{"isolate"}, kStartVerb{"start"};
inline constexpr Name kRollingRestartVerb{"rolling-restart"}, kRollingUpdateVerb{"rolling-update"},
    kRolloutUndoVerb{"rollout-undo"};

inline bool is_admin_command(const FaultVerb& verb) { return verb.order != Name() || verb.needs_configuration; }

// "clock drift"; an admin command goes by its name.
inline std::string noun_of(const FaultVerb& verb) {
  return verb.told.empty() ? std::string(verb.name.text()) + " command" : std::string(verb.told.noun);
}

struct Fault {
  std::string id;  // given, or "fault-1", "fault-2" ... in the order of the file
  FaultSchedule schedule;
  const FaultVerb* verb = nullptr;
  std::variant<Selector, LinkSelector> target;
  ParameterValues options;
  // Of the options `to` and `endpoint`, one node, drawn where several match; of `call` the group.
  std::optional<Selector> to = {};
  std::vector<ConfigurationChange> set = {};  // of a verb that needs_configuration, or a rolling update
  bool optional = false;                      // true: a run in which it does nothing can pass
  // Where the scenario file says whom it hits: from 1, the column in bytes; 0: not in the file.
  int line = 0, column = 0;
  bool is_enabled = true;  // false: it never strikes, but others can still refer to its times
  std::shared_ptr<const GroupVersion> version = {};  // of a rolling update with `set`
};

}  // namespace orrery
