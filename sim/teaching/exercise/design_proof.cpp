#include "teaching/exercise/design_proof.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "teaching/challenge/mistakes.h"
#include "teaching/challenge/solutions.h"
#include "teaching/exercise/grade_design.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace {

std::string error_at_key(const challenge::Challenge& challenge, std::string_view key, std::string text) {
  const YamlNode root = parse_map(challenge.source).value_or(YamlNode());
  const YamlEntry* entry = root.find(key);
  Reporter reporter;
  reporter.add_source(challenge.path, challenge.source);
  reporter.error(entry != nullptr ? entry->key_place : Place(), std::move(text));
  return reporter.errors().str();
}

// Completes "the solution 'NAME'". Empty if it passes.
std::string why_not_passed(const Grade& graded) {
  if (graded.design && !graded.design->problems.empty())
    return "is not allowed: " + graded.design->problems.front().text;
  for (const StageGrade& one : graded.stages)
    if (one.verdict != Verdict::held)
      return fmt::format("does not pass the stage {}: {}", in_quotes(one.stage->id), one.summary);
  return {};
}

class Prover {
 public:
  Prover(const Exercise& exercise, const GradeSettings& settings)
      : exercise_(exercise), challenge_(*exercise.challenge), settings_(settings) {}

  Proof run() && {
    proof_.errors = challenge::mistakes_of(challenge_);
    check_start();
    check_solutions();
    return std::move(proof_);
  }

 private:
  // Null after an error.
  const Grade* add_grade(std::string name, const std::string& text, const GradeSettings& settings) {
    auto graded = grade_design(exercise_, text, settings);
    if (!graded) {
      proof_.errors += graded.error();
      return nullptr;
    }
    graded->submission.name = std::move(name);
    return &proof_.grades.emplace_back(*std::move(graded));
  }

  void check_start() {
    const Grade* start = add_grade("start", challenge_.start, {.jobs = settings_.jobs});
    if (start == nullptr) return;
    if (start->points() == start->points_max())
      proof_.errors +=
          error_at_key(challenge_, "start", "the start already earns all points, so there is nothing to solve");
    for (const StageGrade& one : start->stages)
      if (!one.is_watchable())
        proof_.errors += error_at_key(
            challenge_, "stages",
            fmt::format("the start must run to the end of the stage {}. {}", in_quotes(one.stage->id), one.summary));
  }

  void check_solutions() {
    const std::string file = challenge::solutions_file(challenge_);
    if (std::error_code error;
        !std::filesystem::exists(file, error) && (frozen_revision(exercise_) || is_shipped(exercise_))) {
      proof_.warnings =
          fmt::format("{}: warning: this copy has no solutions, so only its start was checked\n", challenge_.path);
      return;
    }
    const auto solutions = challenge::read_solutions(challenge_);
    if (!solutions) {
      proof_.errors += solutions.error();
      return;
    }
    for (const challenge::Solution& one : *solutions)
      if (const Grade* graded = add_grade("solution " + one.name, one.design.text, settings_))
        if (const std::string why = why_not_passed(*graded); !why.empty())
          proof_.errors += fmt::format("{}:{}: error: the solution {} {}\n", file, one.line, in_quotes(one.name), why);
    check_best_price(*std::ranges::min_element(*solutions, {}, [](const auto& one) { return one.design.price; }));
  }

  void check_best_price(const challenge::Solution& cheapest) {
    if (cheapest.design.price == challenge_.best_price) return;
    proof_.errors += error_at_key(challenge_, "best_price",
                                  fmt::format("best_price is {}, but the cheapest solution, {}, costs {}",
                                              challenge_.best_price, in_quotes(cheapest.name), cheapest.design.price));
  }

  const Exercise& exercise_;
  const challenge::Challenge& challenge_;
  const GradeSettings& settings_;
  Proof proof_;
};

}  // namespace

Proof prove_challenge(const Exercise& exercise, const GradeSettings& settings) {
  return Prover(exercise, settings).run();
}

std::string proof_text(const Proof& proof) {
  std::string text;
  for (const Grade& graded : proof.grades) {
    text += fmt::format("  {}: {} of {} points, price {}\n", graded.submission.name, graded.points(),
                        graded.points_max(), graded.design ? graded.design->price : 0);
    for (const StageGrade& one : graded.stages)
      text += fmt::format("    {} {}{}. {}\n", one.stage->id, status_of(one),
                          one.seed ? fmt::format(" at seed {}", *one.seed) : "", one.summary);
  }
  return text;
}

}  // namespace orrery::exercise
