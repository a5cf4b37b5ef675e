#include <algorithm>

#include <fmt/format.h>

#include "cli/catalog.h"
#include "cli/commands.h"
#include "cli/describe_language.h"
#include "cli/describe_scenario.h"
#include "cli/loading.h"
#include "experiment/experiment_file.h"
#include "experiment/plan.h"
#include "faults/fault.h"
#include "faults/fault_example.h"
#include "faults/nemesis.h"
#include "kit/metric.h"
#include "patterns/registry.h"
#include "run/terminal.h"
#include "run_file/format.h"
#include "scenario/library.h"
#include "services/calls/policies.h"

namespace orrery::cli {

namespace {

// A parameter by its name alone, such as `workers`, `breaker` or `retry.backoff`, with those below it. What several
// have in common is told once. False where nothing declares it.
bool describe_parameter(std::string_view what) {
  struct Told {
    Parameter parameter;
    std::string of;  // "service or event-store"
    std::vector<Parameter> all;
  };
  std::vector<Told> told;
  const auto look = [&](const Parameters& parameters, std::string_view of) {
    for (const Parameter& one : parameters) {
      if (one.path != what && !one.path.ends_with(fmt::format(".{}", what))) continue;
      const auto known = std::find_if(told.begin(), told.end(), [&](const Told& before) {
        return before.parameter.path == one.path && before.parameter.help == one.help;
      });
      if (known != told.end()) {
        known->of += fmt::format(", {}", of);
        continue;
      }
      Told& here = told.emplace_back(Told{one, std::string(of), {one}});
      for (const Parameter& below : parameters)
        if (below.path.starts_with(fmt::format("{}.", one.path))) here.all.push_back(below);
    }
  };
  look(call_policies, "call");
  for (const NodeKind& kind : node_kinds()) look(*kind.parameters, kind.name);
  for (const FaultVerb& verb : fault_verbs())
    if (verb.options != nullptr) look(*verb.options, fmt::format("the fault {}", verb.name.text()));
  for (const Told& one : told)
    print(fmt::format("{}{}: a parameter of {}\n{}", &one == &told.front() ? "" : "\n", one.parameter.path, one.of,
                      parameters_text(Parameters(one.all))));
  return !told.empty();
}

void describe_kind(const NodeKind& kind) {
  print(fmt::format("{}: a node kind of {}\n{}", kind.name, kind.pattern, wrapped(kind.help, page().width, "  ")));
  print(fmt::format("\nParameters\n{}", parameters_text(*kind.parameters)));
  if (kind.calls)
    print(
        "\nCalls\n  calls: { GROUP: { timeout: 500ms } }: whom it calls, and with which policies (orrery describe "
        "call)\n");
  std::vector<std::string> fields;
  for (const Field& field : kind.fields) {
    fields.emplace_back(field.name.text());
    if (const auto words = words_of(field); !words.empty() && field.name != kRoleField)
      fields.back() += fmt::format(" ({})", fmt::join(words, " or "));
  }
  std::vector<std::string_view> events;
  for (const DomainEvent& event : kind.events) events.push_back(event.text());
  print(fmt::format(
      "\nWhat it shows\n{}",
      entries_text({{"Roles", joined(roles_of(kind))}, {"Fields", joined(fields)}, {"Events", joined(events)}})));
  std::vector<CatalogEntry> invariants;
  for (const auto& checker : checkers_of(kind)) invariants.push_back({checker->name(), checker->claim()});
  if (!invariants.empty()) print(fmt::format("\nInvariants\n{}", entries_text(invariants)));
}

// For somebody who has never heard of it.
void describe_pattern(const Pattern& pattern) {
  const Explanation& told = pattern.explanation;
  print(fmt::format("{}: a pattern\n", pattern.name));
  for (const std::string_view part : {told.everyday, told.does}) print("\n" + wrapped(part, page().width, "  "));
  print("\n" + entries_text({{"Good for", std::string(told.good_for)},
                             {"What it costs", std::string(told.costs)},
                             {"Who does it", std::string(told.systems)}}));
  std::vector<CatalogEntry> scenarios;
  for (const LibraryEntry& scenario : library_entries()) {
    if (std::find(scenario.patterns.begin(), scenario.patterns.end(), pattern.name) == scenario.patterns.end())
      continue;
    const bool is_first = scenario.name == told.first;
    scenarios.insert(is_first ? scenarios.begin() : scenarios.end(), {scenario.name, scenario.title});
  }
  print(fmt::format("\nScenarios, the one to begin with first (orrery run NAME)\n{}", entries_text(scenarios)));
  std::vector<CatalogEntry> nodes, metrics, invariants, orders;
  // Several kinds may have the same.
  const auto add_invariant = [&](const Checker& checker) {
    const std::string name = checker.name();
    if (std::none_of(invariants.begin(), invariants.end(), [&](const auto& known) { return known.name == name; }))
      invariants.push_back({name, checker.claim()});
  };
  for (const NodeKind& kind : pattern.kinds) {
    nodes.push_back({std::string(kind.name), std::string(kind.help)});
    if (kind.make_checkers)
      for (const auto& checker : checkers_of(kind)) add_invariant(*checker);
  }
  if (pattern.make_checkers != nullptr) {
    const ParameterValues values = example_values(*find_node_kind("client"));
    for (const auto& checker : pattern.make_checkers({"group", {NodeId{0}}, &values})) add_invariant(*checker);
  }
  for (const MetricFamily* family : pattern.metrics)
    for (const Metric& metric : family->metrics)
      metrics.push_back({std::string(metric.name), std::string(metric.help)});
  for (const FaultVerb& order : pattern.orders)
    orders.push_back({std::string(order.name.text()), std::string(order.help)});
  const auto print_part = [](std::string_view title, const std::vector<CatalogEntry>& entries) {
    if (!entries.empty()) print(fmt::format("\n{}\n{}", title, entries_text(entries)));
  };
  print_part("Node kinds", nodes);
  print_part("Metrics", metrics);
  print_part("Invariants", invariants);
  print_part("What an operator can order", orders);
}

// A value that fits every option of a fault that has this type.
void describe_fault(const FaultVerb& verb) {
  print(fmt::format("{}: a fault on {}\n{}", verb.name.text(), verb.target == FaultTarget::nodes ? "nodes" : "a link",
                    wrapped(verb.help, page().width, "  ")));
  print(verb.takes != nullptr
            ? "  It takes its own time: `for: DURATION` or `during: WINDOW` cut it short, and its end can be\n"
              "  named (`ID.end`) only with one of them. `every` strikes again whether or not it is over.\n"
        : verb.lasting
            ? "  It lasts: `for: DURATION` or `during: WINDOW` says how long; otherwise to the end of the run.\n"
            : "  It strikes and is over.\n");
  if (verb.options != nullptr && !verb.options->empty())
    print(fmt::format("\nOptions\n{}", parameters_text(*verb.options)));
  // What has no default must be given: the example is a fault that can be pasted.
  const std::string required = example_options(verb);
  const std::string_view target = !verb.example.empty()              ? verb.example
                                  : verb.target == FaultTarget::link ? "server -> server"
                                  : verb.takes != nullptr            ? "server"
                                                                     : "any server";
  print(fmt::format("\nExample\n  - {{ id: trouble, at: 2s, {}: {}{}{} }}\n", verb.name.text(), target, required,
                    verb.lasting && verb.takes == nullptr ? ", for: 3s" : ""));
}

std::string_view unit_text(MetricUnit unit) {
  switch (unit) {
    case MetricUnit::count: return "a count";
    case MetricUnit::duration: return "a duration";
    case MetricUnit::bytes: return "a size";
    case MetricUnit::percent: return "a percentage";
    case MetricUnit::rate: return "a rate";
    case MetricUnit::ratio: return "a ratio";
  }
  return "";
}

void describe_metric(const Metric& metric) {
  print(fmt::format("{}: a metric, {}{}\n{}", metric.name, unit_text(metric.unit),
                    metric.form == MetricForm::histogram
                        ? fmt::format(" with statistics ({})", fmt::join(kMetricStatistics, ", "))
                        : "",
                    wrapped(metric.help, page().width, "  ")));
  if (metric.form == MetricForm::histogram) print(wrapped(kStatisticsHelp, page().width, "  "));
}

void describe_checker(const CatalogEntry& checker) {
  std::vector<std::string_view> of;
  std::string counts;
  for (const NodeKind& kind : node_kinds()) {
    for (const auto& made : checkers_of(kind)) {
      if (made->name() != checker.name) continue;
      of.push_back(kind.name);
      counts = made->counts();
    }
  }
  print(fmt::format("{}: an invariant of {}\n{}", checker.name, joined(of), wrapped(checker.help, page().width, "  ")));
  print(wrapped(fmt::format("\"Put to the test\" counts {}.", counts), page().width, "  "));
}

void describe_event(const CatalogEntry& event) {
  std::vector<std::string_view> of;
  for (const NodeKind& kind : node_kinds())
    if (std::any_of(kind.events.begin(), kind.events.end(),
                    [&](const DomainEvent& one) { return one.text() == event.name; }))
      of.push_back(kind.name);
  print(fmt::format("{}: an event of {}\n", event.name, joined(of)));
  if (!event.help.empty()) print(wrapped(fmt::format("In the story: NODE {}", event.help), page().width, "  "));
  print(fmt::format("\nExample\n  - {{ event: {}, of: any server, during: 0s..5s, at_least: 1 }}\n", event.name));
}

// What nodes show of themselves, such as `term`.
bool describe_field(std::string_view what) {
  std::vector<std::string_view> of;
  for (const NodeKind& kind : node_kinds())
    if (std::any_of(kind.fields.begin(), kind.fields.end(), [&](const Field& field) { return field.text() == what; }))
      of.push_back(kind.name);
  if (!of.empty()) print(wrapped(fmt::format("{}: shown by nodes of kind {}", what, joined(of)), page().width, ""));
  return !of.empty();
}

// The lines of a text but for the first, four spaces in.
std::string indented(std::string_view text) {
  std::string out;
  for (const char c : text) {
    out += c;
    if (c == '\n') out += "    ";
  }
  return out;
}

// The tables of the run file, for whoever asks it in SQL.
void describe_run_file() {
  print("run-file: what `orrery run --trace FILE` writes, one SQLite database a run\n");
  print(
      wrapped("It can be read while it is written, by the window, by `orrery log`, `why`, `state`, `diff` and "
              "`export`, and by whatever reads SQLite, such as: sqlite3 run.orrery. Times are in nanoseconds since "
              "the start of the run where a column does not say otherwise.",
              page().width, "  "));
  for (const run_file::Table& table : run_file::tables())
    print(fmt::format("\n{}: {}\n{}\n", table.name, table.help, table.columns));
  print("\nViews\n");
  std::vector<CatalogEntry> entries;
  for (const run_file::View& view : run_file::views())
    entries.push_back({std::string(view.name), std::string(view.help)});
  print(entries_text(entries));
  print("\nExamples\n");
  for (const run_file::ExampleQuery& example : run_file::example_queries())
    print(fmt::format("  {}\n    {}\n", example.question, indented(example.sql)));
}

ExitCode describe_experiment(const std::string& name, const std::string& file) {
  const auto question = experiment::read_experiment(file);
  const auto planned = question ? experiment::plan(*question) : tl::unexpected(question.error());
  if (!planned) {
    complain_text(planned.error());
    return ExitCode::bad_input;
  }
  print(fmt::format("{}: an experiment\n  {}\n\n{}\nFile      {}\nScenario  {}\nSeeds     {}\n", name, planned->title,
                    wrapped(planned->story, page().width, "  "), file, planned->levels.front().scenario.name,
                    experiment::seeds_text(planned->seeds)));
  print("\nLevels\n");
  for (const experiment::Level& level : planned->levels) print(fmt::format("  {}\n", level.name));
  print("\nMeasured of every run\n");
  for (const experiment::Measure& measure : planned->measures)
    print(fmt::format("  {}{}\n", measure.text, measure.name == measure.text ? "" : ": " + measure.name));
  if (!planned->source.empty())
    print(fmt::format("\nPublished, and shown beside\n{}", wrapped(planned->source, page().width, "  ")));
  return ExitCode::held;
}

void describe_term(const CatalogEntry& term) {
  print(fmt::format("{}: what the word means\n{}", term.name, wrapped(term.help, page().width, "  ")));
}

bool is_scenario_name(const std::string& what) {
  return what.find('/') != std::string::npos || what.ends_with(".yaml") || what.ends_with(".yml");
}

// Of a name that stands for many things: where they are told. Empty of any other.
std::string where_listed(const std::string& what) {
  const std::string topic = what == "invariants" ? "checkers" : what;
  const std::vector<std::string> topics = list_topics();
  if (std::find(topics.begin(), topics.end(), topic) != topics.end())
    return fmt::format("'{}' is no single thing: `orrery list {}` shows every one", what, topic);
  std::string of_pattern;
  for (const LibraryEntry& scenario : library_entries())
    if (scenario.name.starts_with(what + "/")) of_pattern += (of_pattern.empty() ? "" : ", ") + scenario.name;
  return of_pattern.empty() ? "" : fmt::format("'{}' is a pattern, whose scenarios are {}", what, of_pattern);
}

ExitCode complain_unknown(const std::string& what) {
  if (const std::string listed = where_listed(what); !listed.empty()) {
    complain(listed, "describe");
    return ExitCode::bad_input;
  }
  std::vector<std::string> names;
  for (const auto& entries :
       {pattern_entries(), kinds(), faults(), metrics(), checkers(), events(), sections(), types(), terms()})
    for (const CatalogEntry& entry : entries) names.push_back(entry.name);
  names.emplace_back(kRunFilePage);
  // A scenario may be called by what stands behind its pattern.
  for (const LibraryEntry& scenario : library_entries())
    if (scenario.name.ends_with("/" + what)) names = {scenario.name};
  if (names.size() == 1) {
    complain(fmt::format("nothing is called '{}' (did you mean '{}'?)", what, names.front()), "describe");
    return ExitCode::bad_input;
  }
  for (const LibraryEntry& scenario : library_entries()) names.push_back(scenario.name);
  complain(fmt::format("nothing is called '{}'{}; `orrery list` shows every name", what,
                       suggestion(what, {names.begin(), names.end()})),
           "describe");
  return ExitCode::bad_input;
}

}  // namespace

// A name may mean more than one thing: all of them are described.
ExitCode describe(const std::string& what, std::optional<std::uint64_t> seed) {
  if (const std::string file = experiment::find_experiment(what); !file.empty()) return describe_experiment(what, file);
  if (is_scenario_name(what)) {
    const auto text = read_text(what);
    const auto scenario = text ? load(*text, {}, {}) : tl::unexpected(text.error());
    if (!scenario) {
      complain_text(scenario.error());
      return ExitCode::bad_input;
    }
    std::vector<Scenario> variants;
    if (!scenario->variants.empty()) variants = load_each(*text, {}, {}).value();
    describe_scenario(*scenario, variants, seed);
    return ExitCode::held;
  }
  if (what == kRunFilePage) {
    describe_run_file();
    return ExitCode::held;
  }
  bool found = false;
  const auto describe_one = [&](const auto* thing, auto&& describe_it) {
    if (thing == nullptr) return;
    if (found) print("\n");
    describe_it(*thing);
    found = true;
  };
  if (const Pattern* pattern = find_pattern(what); pattern != nullptr && !pattern->explanation.title.empty())
    describe_one(pattern, describe_pattern);
  describe_one(find_node_kind(what), describe_kind);
  describe_one(find_fault_verb(what), describe_fault);
  describe_one(find_metric(what), describe_metric);
  for (const CatalogEntry& checker : checkers())
    if (checker.name == what) describe_one(&checker, describe_checker);
  for (const CatalogEntry& event : events())
    if (event.name == what) describe_one(&event, describe_event);
  describe_one(find_grammar(what), describe_grammar);
  describe_one(language::find_section(what), describe_section);
  describe_one(find_forms(what), describe_forms);
  if (std::find(std::begin(kMetricStatistics), std::end(kMetricStatistics), what) != std::end(kMetricStatistics)) {
    print(fmt::format("{}: a statistic of metrics\n{}", what, wrapped(kStatisticsHelp, page().width, "  ")));
    found = true;
  }
  if (!found) found = describe_parameter(what);
  if (!found) found = describe_key(what);
  if (!found) found = describe_field(what);
  if (!found) describe_one(find_grammar_of_form(what), describe_grammar);
  if (!found) describe_one(find_forms_of(what), describe_forms);
  for (const CatalogEntry& term : terms())
    if (term.name == what) describe_one(&term, describe_term);
  return found ? ExitCode::held : complain_unknown(what);
}

}  // namespace orrery::cli
