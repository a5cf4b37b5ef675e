#include "study/fuzz/shrink.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/faults/fault_plan.h"
#include "study/fuzz/shrink_steps.h"

namespace orrery::fuzz {

namespace {

CaseSize size_of(const Scenario& scenario, std::uint64_t seed) {
  CaseSize size{0, scenario.placements.size(), scenario.run_for};
  if (const auto plan = plan_faults(scenario, seed))
    for (const Fault& fault : plan->faults)
      size.faults += fault.schedule.kind == FaultSchedule::Kind::every
                         ? static_cast<std::size_t>(scenario.run_for / fault.schedule.every)
                         : 1;
  return size;
}

// Keeps what makes `orrery run` report the failure, and accepts what is no part of it.
void keep_expectations(Draft& draft, const Outcome& outcome, const Failure& failure, bool keeps_all_failed) {
  std::vector<YamlNode> kept;
  for (std::size_t i = 0; outcome && i < outcome->expectations.size(); ++i) {
    const ExpectationFinding& found = outcome->expectations[i];
    const YamlNode& item = draft.expectations.at(i);
    // Damage within the scenario's tolerance would be no failure of that scenario.
    const bool is_tolerance = can_accept_damage(item) && item.find("at_most") != nullptr;
    const bool is_wanted = failure.kind == Failure::Kind::expectation
                               ? found.claim == failure.name && kept.empty()
                               : text_at(item, "invariants") == failure.name ||
                                     (is_tolerance && is_harm(failure) && failure.kind != Failure::Kind::outage);
    if (found.finding.verdict == Verdict::failed && (is_wanted || keeps_all_failed)) kept.push_back(item);
  }
  draft.expectations = std::move(kept);
  if (outcome) accept_as_in(draft, *outcome);
  if (failure.kind != Failure::Kind::outage) accept_outages(draft);
}

void reduce(Trials& trials) {
  const Draft whole = trials.best();
  // A run that is cut short can fail only because it lacks the time to catch up. Then its faults explain nothing.
  const auto needs_short_run = [&] {
    Draft long_run = trials.best();
    put(long_run.root, "run_for", whole.root.find("run_for")->value);
    const Failure::Kind kind = trials.failure().kind;
    return (kind == Failure::Kind::invariant || kind == Failure::Kind::damage) && trials.runs() > 0 &&
           !trials.fails(long_run);
  };
  cut_run(trials);
  unroll_faults(trials);
  remove_faults(trials);
  if (needs_short_run() && trials.insist(whole)) {
    unroll_faults(trials);
    while (remove_faults(trials) || simplify_faults(trials)) {
    }
    round_times(trials);
    return;
  }
  const Draft verified = trials.best();
  while (remove_faults(trials) || replace_fault(trials)) cut_run(trials);
  for (bool is_changed = true; is_changed && !trials.is_spent();) {
    is_changed = false;
    for (const auto step : {remove_faults, simplify_faults, cut_run, reduce_system, advance_faults, cut_run})
      if (step(trials)) is_changed = true;
    if (!is_changed) is_changed = round_times(trials) && (remove_faults(trials) || cut_run(trials));
  }
  if (needs_short_run() && trials.insist(verified)) round_times(trials);
}

// Shrinking changes the run, so it can violate invariants that no run of the search did.
std::vector<Failure> other_violations(const Draft& draft, const Failure& failure, const Trials& trials) {
  const auto scenario = draft.load(trials.options().prepare);
  if (!scenario) return {};
  const RunBody body = judged_body(*scenario, trials.options().seed, trials.most_records());
  Outcome outcome = launch(body);
  if (!outcome && outcome.error().kind == RunError::Kind::stopped) outcome = launch(body);  // by Ctrl-C
  std::vector<Failure> failures = failures_of(outcome);
  std::erase_if(failures,
                [&](const Failure& one) { return one.kind != Failure::Kind::invariant || one.name == failure.name; });
  return failures;
}

std::string fault_phrase(const YamlNode& fault) {
  const FaultVerb& verb = *verb_of(fault);
  const std::string target = flow_text(fault.find(verb.name.text())->value);
  std::string text = verb.told.empty() ? fmt::format("the command {} for {}", verb.name.text(), target)
                                       : fmt::format("{} {}", verb.told.text(), target);
  for (const std::string_view key : {"at", "every", "for"})
    if (const auto time = duration_at(fault, key)) text += fmt::format(" {} {}", key, in_prose(time_text(*time)));
  return text;
}

// The title and the story say what fails, and how to see it.
void explain(Draft& draft, const Failure& failure, const std::string& original, std::uint64_t seed) {
  constexpr std::size_t kFaultsNamed = 4;
  const std::size_t count = draft.faults.size();
  Failure in_words = failure;
  if (failure.kind == Failure::Kind::invariant) {
    std::ranges::replace(in_words.name, '-', ' ');
    in_words.name = "“" + in_words.name + "”";
  }
  std::string title = fmt::format("A small failing run: {} ", headline(in_words));
  title += count == 0 ? "without any fault" : count == 1 ? "after one fault" : fmt::format("after {} faults", count);
  std::vector<std::string> phrases;
  for (std::size_t i = 0; i < count && count <= kFaultsNamed; ++i) phrases.push_back(fault_phrase(draft.faults[i]));
  std::string story = fmt::format("A failing run of {}, reduced to a small example. With seed {}, {}", original, seed,
                                  headline(failure));
  if (is_dated(failure)) story += " at " + exact_text(failure.time.since_start());
  std::string detail = failure.text;
  std::ranges::replace_if(detail, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  if (is_dated(failure) && !failure.node.empty()) story += fmt::format(" on {}", failure.node);
  story += fmt::format(": {}{}", detail, detail.ends_with('.') ? "" : ".");
  if (!phrases.empty())
    story += fmt::format(" The fault{}: {}.", count == 1 ? " is" : "s are", fmt::join(phrases, "; "));
  // A scenario's integers are signed.
  const bool holds_seed = std::in_range<std::int64_t>(seed);
  story += holds_seed ? " Other seeds may not fail." : fmt::format(" Run it with --seed {}.", seed);
  if (holds_seed && seed != 1) put(draft.root, "seed", text_node(std::to_string(seed)), "run_for");
  put(draft.root, "title", text_node(title));
  const auto after_title = std::ranges::find(draft.root.entries, "title", &YamlEntry::key) + 1;
  draft.root.entries.insert(after_title, {"story", {}, text_node(story)});
}

}  // namespace

tl::expected<std::optional<Shrunk>, std::string> shrink(const ScenarioText& text, const LoadOptions& load,
                                                        const ShrinkOptions& options) {
  auto scenario = load_scenario_text(text, load);
  if (!scenario) return tl::unexpected(scenario.error().str());
  if (options.prepare) options.prepare(*scenario);
  const Journal errors;
  const Outcome outcome =
      launch(judged_body(*scenario, options.seed, std::numeric_limits<double>::infinity(), &errors));
  std::vector<Failure> failures = failures_of(outcome);
  if (!outcome && failures.empty()) {
    const std::string& error = outcome.error().text;
    return tl::unexpected(error.ends_with('\n') ? error : fmt::format("orrery: {}\n", error));
  }
  if (outcome && options.on_original) options.on_original(*outcome);
  if (options.choose) std::erase_if(failures, std::not_fn(options.choose));
  if (failures.empty() || (options.same && !options.same(outcome))) return std::nullopt;

  Draft draft = draft_of(text, load);
  pin_times(draft, *scenario, options.seed);
  keep_expectations(draft, outcome, failures.front(), options.same != nullptr);
  // A fault can lose its target when another is removed.
  for (YamlNode& fault : draft.faults) put(fault, "optional", text_node("true"));
  Trials trials(std::move(draft), failures.front(), outcome ? outcome->records : 0, options);
  reduce(trials);
  tidy_faults(trials);

  Shrunk shrunk{{}, options.seed, trials.failure(), size_of(*scenario, options.seed), {}, trials.runs()};
  if (const std::vector<std::string> lines = errors.lines(); !outcome && !lines.empty())
    shrunk.failure.text += fmt::format(" ({})", lines.back());
  if (options.checks_recovery) {
    shrunk.failure.text = fmt::format("{} is {}", shrunk.failure.name, shrunk.failure.text);
    shrunk.failure.kind = Failure::Kind::recovery;
    shrunk.failure.name = kind_text(Failure::Kind::recovery);
  }
  draft = trials.best();
  shrunk.other_violations = other_violations(draft, shrunk.failure, trials);
  const std::string& variant = load.variant.empty() ? options.variant : load.variant;
  explain(draft, shrunk.failure, variant.empty() ? text.name : fmt::format("{} (variant {})", text.name, variant),
          options.seed);
  shrunk.scenario = draft.text();
  const auto result = draft.load();
  if (!result) return tl::unexpected(result.error());
  shrunk.after = size_of(*result, options.seed);
  return shrunk;
}

}  // namespace orrery::fuzz
