// Runs one submission through the stages of an exercise.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "run/request_name.h"
#include "run/result.h"
#include "study/fuzz/shrink.h"
#include "teaching/challenge/design.h"
#include "teaching/exercise/exercise.h"
#include "teaching/exercise/sandbox.h"
#include "teaching/exercise/unpack.h"

namespace orrery::exercise {

// Why a run earns no points; empty if it does. The first line is a summary.
std::string failure_reason(const RunResult& result, bool gives_hints);

struct StageGrade {
  const Stage* stage = nullptr;
  Verdict verdict = Verdict::held;    // undecided: the machine, not the submission, may be at fault
  bool is_packaging_problem = false;  // undecided, because a program that the stage needs was not found

  // Of the first seed that does not hold:
  std::optional<std::uint64_t> seed = {};
  bool is_private = false;
  std::string reason = {};  // its first line is a summary
  // Why a design failed, without any time, figure or name that the student chose. Equal causes have equal texts.
  std::string cause = {};
  std::string why = {};  // of a design: when the harm occurred, and its mechanism; `reason` has it too
  std::optional<fuzz::Shrunk> example = {};
  std::optional<RequestName> request = {};  // the one that the grader names in the example
  bool can_shrink = false;                  // false once the example is shrunk
  std::filesystem::path example_file = {};  // set by GradeFolder::save()

  std::string summary = {};  // the first line of the reason; if a design passed, the figures of its first seed

  bool is_watchable() const { return verdict == Verdict::held || example.has_value(); }
  std::int64_t points() const { return verdict == Verdict::held ? stage->points : 0; }
};

struct DesignReport {
  std::int64_t price = 0, budget = 0;
  std::vector<challenge::Problem> problems;  // with any, every stage fails
  std::string problems_text;                 // a line for each, with the name of the student's file
  std::vector<std::string> parts = {};       // the name of each part in use, once for each use
  std::vector<std::string> notes = {};       // as in challenge::Design
  std::string without_forbidden = {};        // a sentence on what it would earn without its forbidden changes
};

struct Grade {
  Submission submission;
  Unpacked unpacked;
  std::vector<StageGrade> stages = {};
  std::optional<DesignReport> design = {};  // in a challenge, unless there is a packaging problem

  std::int64_t points() const;
  std::int64_t points_max() const;
  // Undecided if any stage is, since the points are then not final.
  Verdict verdict() const;
  bool is_packaging_problem() const;
};

struct GradeSettings {
  std::optional<experiment::Seeds> private_seeds = {};
  unsigned jobs = 1;
  std::function<void(const Grade&)> on_stage = {};  // after each stage
  // Called after unpacking. If it fills in the stages and returns true, none is run.
  std::function<bool(Grade&)> restore = {};
  // Once this holds, grade() returns early, with a grade that means nothing.
  bool (*is_cancelled)() = [] { return false; };
};

// Grades programs. The error is the exercise's or the machine's, as text to show with its final newline. The grade
// refers to the exercise.
tl::expected<Grade, std::string> grade(const Exercise& exercise, const Submission& submission, const Sandbox& sandbox,
                                       const GradeSettings& settings);
// Binds the stage's groups to the programs in the sandbox, for the runs that this process then starts. The error is one
// line.
tl::expected<void, std::string> bind_stage(const Stage& stage, const Unpacked& unpacked, const Sandbox& sandbox);
// The sandbox must still hold the submission.
void shrink_failure(StageGrade& failed, const Unpacked& unpacked, const Sandbox& sandbox,
                    const GradeSettings& settings);

}  // namespace orrery::exercise
