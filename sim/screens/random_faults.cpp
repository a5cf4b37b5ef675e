#include "screens/random_faults.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input/input_report.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/library.h"
#include "view/actions/branch_scenario.h"
#include "view/cards/phrases.h"
#include "view/comparison/changed_example.h"

namespace orrery::screens {

namespace {

constexpr std::uint64_t kFirstSearchRuns = 200;

bool has_checkable_expectations(const Source& source) {
  const auto scenario = load_scenario_text(source.scenario_text(), source.load_options());
  return scenario && std::ranges::any_of(scenario->expectations, [&](const Expectation& one) {
           return one.kind != ExpectationKind::invariants && one.than.empty() &&
                  (one.variant.empty() || one.variant == source.variant);
         });
}

std::string expectations_text(const std::string& text) {
  const YamlNode root = parse_map(text).value_or(empty_map());
  return child(root, "expect") != nullptr ? flow_text(*child(root, "expect")) : "";
}

// They describe the scripted run, and nearly any further fault breaks them.
bool has_shipped_expectations(const Source& source) {
  const auto shipped = read_scenario_text(source.name);
  if (!shipped || shipped->name == shipped->path) return false;
  const std::string own = expectations_text(source.text);
  return own == expectations_text(shipped->text) || own == expectations_text(view::withOriginalTakenOut(*shipped));
}

const Json& shrunk_finding(const Json& report) {
  const Json& findings = member(report, "findings");
  const auto has_example = [](const Json& one) { return member(one, "example").is_object(); };
  const auto found = std::find_if(findings.begin(), findings.end(), has_example);
  return item(findings, static_cast<std::size_t>(std::distance(findings.begin(), found)));
}

}  // namespace

void RandomFaults::search() {
  has_expectations_ = has_checkable_expectations(searched().as_run);
  checks_expectations_ = has_expectations_ && !has_shipped_expectations(searched().as_run);
  search_from_first_seed();
}

void RandomFaults::search_from_first_seed() {
  seeds_ = runs_ = 0;
  search_on();
}

void RandomFaults::search_on() {
  seeds_done_ = seeds_before_ = seeds_;
  seeds_ += std::max(kFirstSearchRuns, seeds_);
  is_shrinking_ = false;
  report_ = {};
  start({.command = StartJob::Command::random_faults,
         .first_seed = seeds_before_ + 1,
         .runs = seeds_ - seeds_before_,
         .checks_expectations = checks_expectations_});
  set_share(seeds_done_, seeds_);
}

void RandomFaults::read_progress(const Json& line) {
  is_shrinking_ = text_in(line, "phase") == "shrink";
  if (!is_shrinking_) seeds_done_ = seeds_before_ + count_in(line, "runs");
  set_share(seeds_done_, seeds_);
}

void RandomFaults::read_report(const Json& report) {
  report_ = report;
  const Json& variant = item(member(report, "variants"), 0);
  const Json& names = member(variant, "never_exercised");
  if (runs_ == 0) unexercised_.assign(names.begin(), names.end());
  std::erase_if(unexercised_,
                [&](const std::string& name) { return std::count(names.begin(), names.end(), name) == 0; });
  runs_ += count_in(variant, "runs") - count_in(variant, "aborted_runs");
}

Parts RandomFaults::introduction() {
  return {
      text("Each run adds random faults and admin commands to the scenario. It then checks the invariants, and that "
           "the system recovers. The first failure is shrunk to a small scenario.")};
}

std::string RandomFaults::status() const {
  if (!is_running()) return "";
  return is_shrinking_ ? "A run has failed. Shrinking it…"
                       : fmt::format("Searching: {} of {} runs…", seeds_done_, seeds_);
}

Parts RandomFaults::found_failure() {
  const Json& finding = shrunk_finding(report_);
  const Json& example = member(finding, "example");
  const std::string headline = scene::phrase::with_plain_invariants(text_in(finding, "headline"));
  const std::uint64_t faults = count_in(member(example, "after"), "faults"), seed = count_in(example, "seed");
  Parts parts{{.type = Part::Type::heading,
               .text = fmt::format(
                   "✗ {}, {}", faults == 0 ? "Without any fault" : "With " + counted_noun(faults, "fault"), headline),
               .shade = Shade::bad},
              text(text_in(finding, "text"))};
  OpenCopy copy{
      .source = {searched().written.name, view::withOriginalKept(text_in(example, "scenario_text")), "", seed},
      .name = "Found: " + headline,
      .violation = Instant::nanoseconds(static_cast<std::int64_t>(count_in(finding, "time_ns"))),
      .record = RecordId{count_in(finding, "record")}};
  Part watch = button("watch", "Watch the failure", "Open the shrunk scenario. Your own stays as it is",
                      [this, copy, seed]() mutable {
                        copy.source.text = view::withSeed(copy.source.text, seed).value_or(copy.source.text);
                        open_copy("watch", copy);
                      });
  watch.is_strong = true;
  parts.push_back(group(Part::Type::buttons, {disabled(watch, shown_copy().empty() ? "" : "It is on the stage.")}));
  return parts;
}

Parts RandomFaults::no_failure() const {
  const Json& variant = item(member(report_, "variants"), 0);
  if (const Json& unshrunk = item(member(report_, "findings"), 0); !unshrunk.is_null())
    return {text("A run failed, but not again as a scenario file: " + text_in(unshrunk, "text"), Shade::bad)};
  if (runs_ == 0) return {text("No run gave a result: " + text_in(variant, "aborted_because"), Shade::bad)};
  const std::string no_evidence = text_in(variant, "no_evidence_because"), runs = counted_noun(runs_, "run");
  Parts parts{{.type = Part::Type::heading, .text = "No invariant was checked in " + runs}};
  if (checks_expectations_ || (no_evidence.empty() && !member(variant, "invariants").empty())) {
    parts.front().text = "No failure found in " + runs;
    parts.push_back(text("This is not a proof: a rare failure can take thousands of runs."));
  } else if (no_evidence.empty()) {
    parts.push_back(
        text("This system has no invariants, so the search checked only that it recovers. Failed requests "
             "count only if an expectation limits them."));
  } else {
    parts.push_back(text(fmt::format("This proves nothing: {}.", no_evidence)));
  }
  for (const Json& phrase : member(variant, "damage_phrases"))
    parts.push_back(text(fmt::format("Damage: {}.", phrase.get<std::string>()), Shade::bad));
  if (!unexercised_.empty())
    parts.push_back(text(fmt::format("No run exercised these invariants: {}.", fmt::join(unexercised_, ", "))));
  if (const std::string why = text_in(variant, "recovery_not_checked_because"); !why.empty())
    parts.push_back(text(fmt::format("Recovery was not checked: {}.", why)));
  if (const std::uint64_t aborted = count_in(variant, "aborted_runs"); aborted > 0)
    parts.push_back(text(counted_noun(aborted, "run") + " gave no result: " + text_in(variant, "aborted_because")));
  return parts;
}

Part RandomFaults::expectations_button() {
  const Part toggle =
      button("expectations", checks_expectations_ ? "Ignore the expectations" : "Include the expectations",
             "Start the search again", [this] {
               checks_expectations_ = !checks_expectations_;
               search_from_first_seed();
             });
  return disabled(toggle, has_expectations_ ? "" : "The scenario has no expectation that a search can check.");
}

// The buttons come before the result, so that they keep their places.
Parts RandomFaults::body() {
  const bool is_complete = state() == State::complete, has_failure = !shrunk_finding(report_).is_null();
  const Part more = button("more", "Keep searching", "Try as many new runs again", [this] { search_on(); });
  Parts parts = introduction();
  parts.push_back(group(Part::Type::buttons, {disabled(more, !is_complete  ? "The search has not reached its end."
                                                             : has_failure ? "A failure has been found."
                                                                           : ""),
                                              expectations_button()}));
  if (has_expectations_)
    parts.push_back(text(checks_expectations_ ? "It also checks the scenario's expectations."
                                              : "It does not check the scenario's expectations.",
                         Shade::quiet));
  if (is_complete)
    parts.push_back(group(Part::Type::card, has_failure ? found_failure() : no_failure(), "Result", "result"));
  return parts;
}

}  // namespace orrery::screens
