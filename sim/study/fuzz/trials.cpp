#include "study/fuzz/trials.h"

#include <algorithm>
#include <utility>

#include "engine/world.h"
#include "run/run.h"
#include "scenario/document/yaml_writer.h"
#include "study/fuzz/child.h"

namespace orrery::fuzz {

RunBody judged_body(const Scenario& scenario, std::uint64_t seed, double most_records, const Journal* errors) {
  return quietly(
      [&scenario, seed, most_records] {
        RunRequest request;
        request.seed = seed;
        request.replays_programs = true;
        RecordLimit limit(most_records);
        request.before_run = [&](World& world, FaultInjector&) {
          world.set_tap([&](const Record& record) { limit.check(record, world); });
        };
        return limit.judge(run_scenario(scenario, request));
      },
      errors);
}

Trials::Trials(Draft draft, Failure failure, std::uint64_t records, const ShrinkOptions& options)
    : options_(options),
      best_(std::move(draft)),
      failure_(std::move(failure)),
      original_length_(duration_at(best_.root, "run_for").value_or(Duration())),
      most_records_(records == 0 ? 1e8 : 1e5 + 10 * static_cast<double>(records)) {
  if (failure_.kind == Failure::Kind::expectation)
    can_resize_ = needs_control_ = options.reduces_script && options.runs > 0 && holds_without_faults(best_);
}

bool Trials::is_fixed(const YamlNode& fault) const {
  return failure_.kind == Failure::Kind::expectation && !is_drawn(fault) && !(can_resize_ && verb_of(fault)->lasting);
}

Draft Trials::with_more_time(Draft draft) const {
  const Duration length = duration_at(draft.root, "run_for").value_or(Duration());
  if (is_dated(failure_))
    put_duration(draft.root, "run_for", std::min(original_length_, length * 2 + Duration::seconds(10)));
  return draft;
}

void Trials::count_run() {
  ++runs_;
  if (options_.goes_on && !options_.goes_on(runs_)) is_stopped_ = true;
}

std::optional<Failure> Trials::failure_in(const Outcome& outcome) const {
  if (options_.same && !options_.same(outcome)) return std::nullopt;
  const std::vector<Failure> failures = failures_of(outcome);
  // Candidates keep only the expectation that fails, and its claim changes with their times.
  for (const Failure& found : failures)
    if (found.kind == failure_.kind && (found.name == failure_.name || found.kind == Failure::Kind::expectation))
      return found;
  if (!options_.same) return std::nullopt;
  return failures.empty() ? failure_ : failures.front();
}

std::optional<Failure> Trials::failure_in(const Draft& draft) {
  const auto scenario = draft.load(options_.prepare);
  if (!scenario) return std::nullopt;
  const Outcome outcome = launch(judged_body(*scenario, options_.seed, most_records_));
  count_run();
  return failure_in(outcome);
}

bool Trials::holds_without_faults(Draft draft) {
  std::erase_if(draft.faults, [](const YamlNode& fault) { return !is_operation(*verb_of(fault)); });
  const auto [known, is_new] = controls_.emplace(draft.text().text, false);
  if (!is_new) return known->second;
  const auto scenario = draft.load(options_.prepare);
  if (!scenario) return false;
  const Outcome outcome = launch(judged_body(*scenario, options_.seed, most_records_));
  count_run();
  return known->second = outcome && std::ranges::all_of(outcome->expectations, [](const ExpectationFinding& found) {
                           return found.finding.verdict == Verdict::held;
                         });
}

// A system that has lost a client it needs can fail without any fault. So can a run that is mostly start-up.
bool Trials::fails_for_another_reason(const Draft& candidate) {
  if (needs_control_) return !holds_without_faults(candidate);
  const auto system = [](const Draft& draft) { return flow_yaml(draft.root.find("system")->value); };
  Draft control = candidate;
  const auto is_no_start = [](const YamlNode& fault) { return verb_of(fault)->name != kStartVerb; };
  const bool is_suspect = system(candidate) != system(best_) || failure_.kind == Failure::Kind::outage;
  return is_suspect && std::erase_if(control.faults, is_no_start) > 0 && fails(control);
}

bool Trials::adopt(const std::vector<Draft>& candidates) {
  std::vector<std::pair<const Draft*, std::string>> fresh;
  const std::string current = best_.text().text;
  for (const Draft& candidate : candidates) {
    std::string text = candidate.text().text;
    const bool is_repeated = std::ranges::any_of(fresh, [&](const auto& earlier) { return earlier.second == text; });
    if (text != current && !is_repeated && !tried_.contains(text)) fresh.emplace_back(&candidate, std::move(text));
  }
  if (is_spent()) return false;
  bool is_adopted = false;
  // Results count in order and later ones are discarded, so the number of jobs changes nothing.
  std::map<std::size_t, tl::expected<Scenario, std::string>> loaded;
  launch_all(
      fresh.size(), options_.jobs,
      [&](std::size_t number) -> RunBody {
        const auto& scenario = loaded.emplace(number, fresh[number].first->load(options_.prepare)).first->second;
        if (scenario) return judged_body(*scenario, options_.seed, most_records_);
        return [] { return tl::unexpected(std::string()); };
      },
      [&](std::size_t number, const Outcome& outcome) {
        const auto& [candidate, text] = fresh[number];
        tried_.insert(text);
        if (!loaded.extract(number).mapped()) return true;
        count_run();
        const std::optional<Failure> found = failure_in(outcome);
        if (!found || fails_for_another_reason(*candidate)) return !is_spent();
        best_ = *candidate;
        failure_ = *found;
        is_adopted = true;
        return false;
      });
  return is_adopted;
}

bool Trials::insist(const Draft& candidate) {
  const std::optional<Failure> found = failure_in(candidate);
  if (!found) return false;
  best_ = candidate;
  failure_ = *found;
  return true;
}

bool Trials::fails(const Draft& draft) { return failure_in(draft).has_value(); }

void Trials::probe(const RunBody& body) {
  launch(quietly(body));
  count_run();
}

}  // namespace orrery::fuzz
