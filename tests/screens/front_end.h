// A front end without a display. It carries out a presenter's jobs in this process, and keeps its other requests.
#pragma once

#include <deque>
#include <set>

#include <catch2/catch.hpp>

#include "base/text/json.h"
#include "run/run.h"
#include "screens/analysis.h"
#include "study/explain/explain.h"
#include "study/fuzz/report.h"
#include "study/weak_points/report_json.h"
#include "study/weak_points/search.h"

namespace orrery::screens {

class FrontEnd {
 public:
  explicit FrontEnd(const std::string& text, Analysis::Use use = Analysis::Use::window) : analysis(use) {
    show({"design.yaml", text});
  }

  void show(const Source& source, bool has_harm = true, int document = 0) {
    shown = {++runs_, document, source, source, false, has_harm};
    analysis.show(shown);
    collect();
  }
  void show_copy(const OpenCopy& copy) { show(copy.source, true, runs_); }
  void open(Analysis::Tab tab) {
    analysis.open(tab);
    collect();
  }
  // A copy, because each view is made anew.
  Part part(std::string_view id) {
    const View view = analysis.view();
    const Part* found = find_part(view, id);
    INFO(id);
    REQUIRE(found != nullptr);
    return *found;
  }
  // Every part, in the order of reading.
  Parts all() {
    const View view = analysis.view();
    Parts flat;
    for (const Parts* parts : {&view.head, &view.body, &view.foot}) flatten(*parts, flat);
    return flat;
  }
  Parts labelled(std::string_view label) {
    Parts found = all();
    std::erase_if(found, [&](const Part& one) { return one.text != label || one.id.empty(); });
    return found;
  }
  std::string words() {
    std::string text;
    for (const Part& one : all()) text += one.text + "\n";
    return text;
  }
  void act(std::string_view id) {
    analysis.act(id);
    collect();
  }
  void click(std::string_view label) {
    const Parts found = labelled(label);
    INFO(label << " in:\n" << words());
    REQUIRE_FALSE(found.empty());
    act(found.front().id);
  }
  // The only request that waits, apart from jobs.
  template <class Wanted>
  Wanted take() {
    REQUIRE(others.size() == 1);
    REQUIRE(std::holds_alternative<Wanted>(others.front()));
    return std::get<Wanted>(std::exchange(others, {}).front());
  }
  // `on_progress` is called after each line of progress.
  void finish_jobs(const std::function<void()>& on_progress = [] {}) {
    while (!jobs.empty()) {
      const StartJob job = jobs.front();
      jobs.pop_front();
      const Json report = report_of(job, [&](const Json& line) {
        analysis.on_progress(job.job, line);
        on_progress();
      });
      analysis.on_report(job.job, report);
      collect();
    }
  }

  Analysis analysis;
  ShownRun shown;
  std::deque<StartJob> jobs;
  std::set<int> cancelled;
  std::vector<Request> others;

 private:
  using Progress = std::function<void(const Json&)>;

  static void flatten(const Parts& parts, Parts& flat) {
    for (const Part& one : parts) {
      flat.push_back(one);
      flatten(one.parts, flat);
    }
  }

  void collect() {
    for (Request& request : analysis.take_requests()) {
      if (const auto* job = std::get_if<StartJob>(&request))
        jobs.push_back(*job);
      else if (const auto* cancel = std::get_if<CancelJob>(&request))
        cancelled.insert(cancel->job);
      else
        others.push_back(std::move(request));
    }
  }

  static Json explained(const StartJob& job, const Progress& progress) {
    explain::Request request{.load = job.source.load_options()};
    request.maps_limits = request.seeks_remedies = job.command == StartJob::Command::remedies;
    request.on_result = [&](const explain::Report& so_far) {
      progress({{"report", parse_json(explain::report_json(so_far))}});
    };
    return parse_json(explain::report_json(explain::explain_scenario(job.source.scenario_text(), request).value()));
  }

  static Json fuzzed(const StartJob& job) {
    // A tenth of the runs shows the same.
    const fuzz::SearchOptions options{.runs = job.runs / 10,
                                      .first_seed = job.first_seed,
                                      .checks_expectations = job.checks_expectations,
                                      .stops_at_first = true,
                                      .shrink_runs = 20};
    const fuzz::Report report = fuzz::search(job.source.scenario_text(), job.source.load_options(), options).value();
    return fuzz::report_json(report, {.file_of = [](const auto&, const auto&) { return fuzz::ExampleFile(); }});
  }

  static Json report_of(const StartJob& job, const Progress& progress) {
    const ScenarioText text = job.source.scenario_text();
    switch (job.command) {
      case StartJob::Command::remedies:
      case StartJob::Command::causes: return explained(job, progress);
      case StartJob::Command::weak_points:
        return weak_points::report_json(weak_points::find_weak_points(text, {job.source.load_options()}).value());
      case StartJob::Command::random_faults: return fuzzed(job);
      case StartJob::Command::seeds: break;
    }
    const Scenario scenario = load_scenario_text(text, job.source.load_options()).value();
    const Outline outline = outline_of({&scenario, 1});
    for (std::uint64_t seed = job.first_seed; seed < job.first_seed + job.runs; ++seed)
      progress(to_json(launch([&] { return run_scenario(scenario, {seed, {}, {}, &outline}); }).value()));
    return {};
  }

  int runs_ = 0;
};

// The run of a source, by the simulator alone.
inline RunResult result_of(const Source& source) {
  const Scenario scenario = load_scenario_text(source.scenario_text(), source.load_options()).value();
  const Outline outline = outline_of({&scenario, 1});
  return launch([&] { return run_scenario(scenario, {scenario.seed, {}, {}, &outline}); }).value();
}

}  // namespace orrery::screens
