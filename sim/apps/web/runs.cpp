// Runs a scenario, and puts results into words.
#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/common/loading.h"
#include "apps/web/handlers.h"
#include "apps/web/open_run.h"
#include "base/core/value_text.h"
#include "parts/kit/program_binding.h"
#include "patterns/registry.h"
#include "run/badge.h"
#include "run/bottleneck.h"
#include "run/checks.h"
#include "run/comparisons.h"
#include "run/expectation_text.h"
#include "run/launch.h"
#include "run/report_data.h"
#include "run/report_end.h"
#include "run/run.h"
#include "run/run_file/writer.h"
#include "view/cards/phrases.h"
#include "view/claim/consequence.h"
#include "view/comparison/changed_example.h"
#include "view/request_trace.h"

namespace orrery::web {
namespace {

// Reports progress, and stops a run that has too many events. Unlike a time limit, it stops on every machine alike.
class RunMeter final : public Sink {
 public:
  explicit RunMeter(double most_events) : most_events_(most_events) {}

  void on_start(const RunInfo& info) override { info_ = &info; }
  void on_batch(const RecordBatch& batch) override {
    constexpr double kEventsPerReport = 20'000;
    if (batch.records.empty() || !error_.empty()) return;
    const Record& last = batch.records.back();
    const auto events = static_cast<double>(static_cast<std::uint64_t>(last.id));
    if (events < reported_ + kEventsPerReport) return;
    reported_ = events;
    report_progress(last.time.seconds() / info_->end.seconds());
    if (events <= most_events_) return;
    error_ = fmt::format(
        "This run is too large for a browser: it passed {:g} million events at {} of {}. Shorten run_for, "
        "lower the load, or save the scenario for orrery run.",
        most_events_ / 1e6, to_text(last.time.since_start()), exact_text(info_->end.since_start()));
    info_->stop();
  }

  const std::string& error() const { return error_; }

 private:
  const RunInfo* info_ = nullptr;
  double most_events_, reported_ = 0;
  std::string error_;
};

std::vector<RunResult> results_of(const Json& request) {
  std::vector<RunResult> results;
  for (const Json& result : request.at("results")) results.push_back(required(result_from_json(result)));
  return results;
}

// What the user's latest change did; empty if there was none. `before` has the earlier run's order and result.
std::string consequence_of(const Json& request, const scene::FinishedRun& shown) {
  if (!request.contains("before")) return {};
  const Json& given = request.at("before");
  const scene::FinishedRun before{scenario_of(given), required(result_from_json(given.at("result")))};
  if (!scene::is_change_of(before.result, shown.result)) return {};
  return scene::consequence_text(before, shown, shown_run().file, shown_claim());
}

}  // namespace

Json on_run(const Json& request) {
  const Scenario scenario = scenario_of(request);
  for (const Group& group : scenario.groups)
    if (is_program(*group.kind) && bound_program(group.name) == nullptr)
      throw std::runtime_error(
          fmt::format("Line {}: '{}' is a program, and the page runs no programs but those of an exercise. Save "
                      "the scenario for orrery run.",
                      group.line, group.name));
  const Outline outline = outline_of({&scenario, 1});
  const auto outcome = launch([&]() -> tl::expected<RunResult, std::string> {
    RunMeter meter(request.value("mostEvents", 1e18));
    RunRequest run{scenario.seed, {}, {&meter}, &outline};
    if (request.contains("until")) run.until = Instant::nanoseconds(request["until"].get<std::int64_t>());
    auto result = run_file::run_traced(scenario, run, request.value("trace", ""), run_file::EventForm::packed);
    if (!meter.error().empty()) return tl::unexpected(meter.error());
    if (result && !result->run_file_error.empty()) return tl::unexpected(result->run_file_error);
    return result;
  });
  if (!outcome) throw std::runtime_error(outcome.error().text);
  return {{"result", to_json(*outcome)}, {"verdict", verdict_text(verdict_of(*outcome))}};
}

// `results` has that of the request's variant, then those of the other variants that have run.
Json on_verdict(const Json& request) {
  const Scenario scenario = scenario_of(request);
  const Outline outline = outline_of({&scenario, 1});
  const std::vector<RunResult> results = results_of(request);
  const std::string consequence = consequence_of(request, {scenario, results.at(0)});

  const std::vector own{outline.faults.reworded(results[0])};
  // A comparison has no figures until the other variant has run.
  const auto comparisons = results.size() < scenario.variants.size() ? std::vector<ExpectationFinding>()
                                                                     : find_comparisons({&scenario, 1}, results);
  RunResult checked = results[0];
  checked.expectations.insert(checked.expectations.end(), comparisons.begin(), comparisons.end());
  const Badge badge = badge_of(scenario, checked);
  const bool has_prose = all_held(find_comparisons(required(cli::load_each(text_of(request), {}, {})), results));
  std::string sentence = scenario.result.texts.empty() ? "" : findings_instead_of(scenario.result, results[0]);
  // The line below the scene has no room for the circumstances. The details have them.
  if (const std::size_t end = sentence.find(". "); end != std::string::npos) sentence.resize(end + 1);
  if (sentence.empty() && has_prose) sentence = joined_sentence_text(scenario.result, results);
  if (sentence.empty()) sentence = sentence_text(outline.sentence, own, has_prose, outline.faults);
  const std::vector<Finding> findings = findings_of(own, comparisons);
  Json checks = Json::array();
  for (const Finding& one : std::span(findings).subspan(1))
    checks.push_back({{"verdict", verdict_text(one.verdict)},
                      {"text", scene::phrase::with_plain_invariants(outline.faults.claim(one.figure))}});
  return {{"sentence", sentence},
          {"checks", std::move(checks)},
          {"consequence", consequence},
          {"hasHarm", has_harm(scenario, results[0])},
          {"hasRequests", view::requestNear(shown_run().file, RecordId{1}, std::nullopt).has_value()},
          {"badge", {{"light", static_cast<int>(badge.light)}, {"text", badge.text}}},
          {"acceptLine", HarmNames(own).accept_line()},
          {"isSetAside", view::hasOriginalSetAside(scenario.source)},
          {"data", load_text(own, {}) + data_text(own, DataDetail::brief, {}) + unmodelled_text(own, {})}};
}

}  // namespace orrery::web
