// A validated scenario: one file, with a variant and overrides applied, as plain data.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/core/network_spec.h"
#include "base/core/parameters.h"
#include "base/core/time.h"
#include "base/input/recognised_input.h"
#include "engine/faults/fault.h"
#include "engine/faults/nemesis.h"
#include "engine/faults/selector.h"
#include "parts/kit/metric.h"
#include "parts/kit/node_kind.h"
#include "scenario/accepted_harm.h"
#include "scenario/diagnostics.h"

namespace orrery {

struct Group {
  std::string name;
  const NodeKind* kind = nullptr;
  int count = 1;
  std::vector<std::string> on;  // zones, regions or hosts, used in turn; empty: everywhere in turn
  std::string beside;           // the group on whose hosts it stands, instance by instance; empty: on hosts of its own
  int per_host = 1;             // instances that share a host (presets and zones; with explicit hosts: no limit)
  ParameterValues values;
  // Where the scenario file has the group, and its `on`: from 1, the column in bytes; 0: it has not.
  int line = 0, column = 0;
  int on_line = 0, on_column = 0;
  int spares = 0;  // nodes beyond `count`, which are vacant until a supervisor puts instances there
  std::string label = {};  // shown on its card; empty: the name is shown

  int node_count() const { return count + spares; }
};

struct Variant {
  std::string id;
  std::string title;                                     // may be empty
  std::vector<std::pair<std::string, std::string>> set;  // path, value text
};

struct Knob {
  std::string path;  // "system.server.election_timeout"
  std::string label;
  std::vector<std::string> values;  // either these texts
  std::string low, high;            // or a range of texts
  int line = 0, column = 0;         // in the file
};

enum class ExpectationKind : std::uint8_t { invariants, metric, event, state };

// What an invariant `is` where a scenario is to show that it breaks.
inline constexpr std::string_view kViolated = "violated";

// What a bound is `for` if it leaves out the failed requests.
inline constexpr std::string_view kSuccesses = "successes";

struct Expectation {
  ExpectationKind kind = ExpectationKind::invariants;
  std::string text;     // as written, on one line, for reports
  std::string subject;  // metric, event or field; the invariant or "all"
  // For a metric of links, `instance` is the link's name. For one of client operations, `role` names an operation.
  std::optional<Selector> of;
  std::optional<WindowExpression> during;  // otherwise the run after `warm_up`
  std::optional<InstantExpression> after;  // with `within`
  std::optional<Duration> within;
  std::string statistic;                             // "p99"; empty where the metric is one figure
  std::optional<std::string> at_least, at_most, is;  // texts; `run` reads them in the metric's unit
  std::string variant;                               // empty: for every variant
  // The other variant whose figure at_least and at_most are multiples of; empty: they are figures. Such an expectation
  // is found in both variants.
  std::string than;
  int line = 0;           // in the file
  std::string hint = {};  // shown after the figure unless the expectation holds
  std::optional<Place> unchecked_link = {};  // where `of` names a link of a platform file, which only a run can check
  Duration warm_up = {};                     // the scenario's, if this figure excludes it
  std::optional<bool> goal = {};             // if the file says it; see run/goals.h
  bool is_for_successes = false;             // otherwise a bound on a latency counts a failed request as too slow
};

// What came of a run in a sentence with figures: texts[0] figures[0] texts[1] ... texts[n].
struct Sentence {
  std::vector<std::string> texts;    // one more than figures; empty: there is no sentence
  std::vector<Expectation> figures;  // metrics without bounds; with `variant` the figure is that variant's
};

// A measure that `run --measure` asks for.
struct RunMeasure {
  std::string text, label;  // the label is the name after `as`, or else the text
  MetricUnit unit = MetricUnit::count;
  std::vector<Expectation> figures = {};                    // one, or a dividend and a divisor
  std::vector<std::pair<Duration, Duration>> windows = {};  // of `every`, from the start of the run
};

// By group: its centre, as shares of the stage's width and height.
using CardPlaces = std::map<std::string, std::pair<double, double>>;

struct Show {
  std::string layout;  // "ring"; empty: the window's choice
  std::vector<std::string> hide, slow_motion;
  std::string picture;  // the diagram or panel that the window opens with; empty: the window's choice
  std::optional<Expectation> claim = {};  // the figure that the timeline shows; nothing: the window's choice
  CardPlaces places = {};
};

// Conditions that hold from the start: `network.conditions`.
struct StandingCondition {
  LinkSelector link;
  LinkCondition condition;
};

// A limit of a group's preset, and when a run depends on it.
struct Caveat {
  std::string group, text;
  std::string_view section, when;  // as in patterns/presets.h
  Duration after;                  // a shorter run does not depend on it
};

struct Scenario {
  std::string path;    // the file, as it was found
  std::string name;    // "leader-election/leader-crash"; the path where it is outside the library
  std::string source;  // the file's text
  std::string title;
  std::string story;
  // Of a figure of another variant than the one applied only `text` and `variant` are there.
  Sentence result;
  std::vector<std::string> patterns;
  std::vector<std::string> terms;  // of the glossary
  Duration run_for;
  Duration warm_up = {};                                       // see expectations/warm_up.h
  std::uint64_t seed = 1;                                      // of a single run for which the user names none
  std::string variant;                                         // the one applied; empty where there are none
  std::vector<std::pair<std::string, std::string>> overrides;  // what --set changed

  PlatformSpec platform;  // presets and zones worked out into hosts and links; one host a node where not shared
  int network_line = 0, network_column = 0;  // where the file has it, from 1; 0: it does not
  StreamSpec stream;
  bool flow_messages = false;  // `messages: flow`: every message is a SimGrid Comm
  std::vector<StandingCondition> conditions;

  std::vector<Group> groups;  // in the order of the file
  // The host of each instance, group by group in order: the NodeIds of the run are the positions in this list. With a
  // platform file the host is empty where the group's `on` names none: such nodes take the file's hosts in turn.
  struct Placement {
    std::string node, group, host;
    std::optional<std::size_t> beside = {};  // the placement whose host it shares, whichever that is
    bool is_spare = false;                   // see Group::spares
  };
  std::vector<Placement> placements;

  std::vector<Fault> faults;
  std::optional<Nemesis> nemesis;
  std::vector<Variant> variants;
  std::vector<Knob> knobs;
  std::vector<Expectation> expectations;
  Show show;

  std::vector<Caveat> caveats = {};
  std::vector<RecognisedInput> inputs;  // its files of arrivals and samples
  Diagnostics warnings;  // what is allowed but hardly meant, such as a fault after the end of the run
  std::vector<RunMeasure> measures = {};  // added by the command, never by the file
  std::vector<HarmName> accepted = {};
  bool is_stage = false;  // it accepts every outage, and a fault that strikes may meet nothing
};

}  // namespace orrery
