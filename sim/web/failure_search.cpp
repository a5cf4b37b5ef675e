// `orrery fuzz --first`, divided among Workers: each run is a part of the search, and one Worker merges and shrinks.
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/fuzz/parts.h"
#include "editing/branch_scenario.h"
#include "input/input_report.h"
#include "web/handlers.h"

namespace orrery::web {
namespace {

// Opening a search runs the scenario, so the latest one is kept.
const fuzz::Search& search_of(const Json& request) {
  static Json subject;
  static fuzz::Search search;
  const Json& wanted = request.at("search");
  if (subject == wanted) return search;
  fuzz::SearchOptions options{.checks_expectations = wanted.at("expectations")};
  options.shrinks_on = [](const fuzz::Failure&, std::size_t runs) {
    report_progress(static_cast<double>(runs) / fuzz::kShrinkRuns);
    return true;
  };
  search = required(fuzz::Search::open(text_of(wanted), {scenario_of(wanted).variant, {}}, options));
  subject = wanted;
  return search;
}

Json without_failure(const fuzz::VariantReport& report) {
  Json notes = Json::array();
  if (const std::string why = report.why_no_evidence(); !why.empty())
    notes.push_back("This proves nothing: " + why + ".");
  else if (report.invariants.empty() && !report.checks_expectations)
    notes.push_back(
        "This system has no invariants, so the search checked only that it recovers. Failed requests count only if an "
        "expectation limits them.");
  const std::string headline = notes.empty() ? "No failure in " : "No invariant was checked in ";
  for (const std::string& phrase : report.damage_phrases()) notes.push_back("Damage: " + phrase + ".");
  if (const auto names = report.never_exercised(); !names.empty())
    notes.push_back(fmt::format("Never exercised: {}.", fmt::join(names, ", ")));
  if (!report.why_no_recovery.empty()) notes.push_back("Recovery was not checked: " + report.why_no_recovery + ".");
  if (report.aborted > 0)
    notes.push_back(counted_noun(report.aborted, "run") + " gave no result: " + report.why_aborted);
  const std::string runs = counted_noun(report.runs - report.aborted, "run");
  return {{"headline", headline + runs + damage_clause(report.worst_damage())}, {"notes", std::move(notes)}};
}

}  // namespace

Json on_fuzz(const Json& request) {
  const fuzz::Search& search = search_of(request);
  fuzz::Report report = search.empty_report();
  search.run(report, request.at("number"), fuzz::kDefaultRuns);
  return {{"report", Json(fuzz::stored_variant(report.variants.front()))}, {"hasFailed", report.failures() > 0}};
}

Json on_shrink(const Json& request) {
  const fuzz::Search& search = search_of(request);
  fuzz::VariantReport total = search.empty_report().variants.front();
  for (const Json& stored : request.at("reports")) {
    fuzz::VariantReport part;
    fuzz::restore_variant(stored, part);
    if (total.failures.empty()) total.add(part);
  }
  if (total.failures.empty()) return without_failure(total);
  for (fuzz::FailureGroup& group : total.failures) {
    search.find_example(0, group);
    if (!group.example) continue;
    const fuzz::Shrunk& example = *group.example;
    Json notes = Json::array({example.failure.text, fmt::format("The smallest scenario found has {}.",
                                                                counted_noun(example.after.faults, "fault"))});
    if (example.failure.is_expected) notes.push_back("The original scenario expects this violation.");
    return {{"headline", fmt::format("In run {}, {}", total.runs, fuzz::headline(example.failure))},
            {"notes", std::move(notes)},
            {"text", required(gui::withSeed(example.scenario.text, example.seed))},
            {"at", example.failure.time.nanoseconds()}};
  }
  throw std::runtime_error("A run failed, but not again as a scenario file: " + total.failures.front().failure.text);
}

}  // namespace orrery::web
