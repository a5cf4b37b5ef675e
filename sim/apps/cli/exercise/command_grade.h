// The declaration of `orrery grade`.
#pragma once

#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/dispatch/other_programs.h"
#include "apps/cli/dispatch/shared_options.h"
#include "apps/cli/exercise/command_exercise.h"

namespace orrery::cli {

struct GradeOptions {
  std::string exercise;
  Words submissions;
  std::string folder;  // for the grades
  Words stages;        // their ids; empty: all
  std::string worksheet;
  Words work;  // the students' files from "Download all work"
  std::string course;
  std::string private_seeds;  // a checked range; empty: none
  unsigned jobs = 0;          // 0: one per processor
  bool regrade = false, no_sandbox = false, no_shrink = false, json = false;
};

[[gnu::weak]] ExitCode grade_command(const GradeOptions& options);
[[gnu::weak]] void withdraw_grade_reports(const Command& command, const Words& surplus);

inline constexpr const char* kGradeExamples = R"(Examples:
  orrery grade circuit-breaker my-breaker/solution.py
  orrery grade my-challenge.yaml design.yaml
  orrery grade sharding class/* --private-seeds 7001..7020 --out grades
  orrery grade lunch-rush download.zip --work saved-work/ --course site

A class also gets a report, and a download gets feedback files. Repeat the command to resume an interrupted class.
Exit codes: 0 all stages passed, 1 a stage failed, 2 bad input or no sandbox, 4 undecided or a packaging problem.)";

// In a class, one student's wrong file must not stop the grading of the others.
inline FileKinds kinds_submitted(const GradeOptions& options) {
  if (options.submissions.size() != 1 || is_folder(options.submissions.front())) return {};
  const FileKind task = kind_of(exercise::exercise_file(options.exercise));
  if (task == FileKind::unknown) return {};
  return {task == FileKind::challenge ? FileKind::scenario : FileKind::program};
}

inline Command declare_grade(GradeOptions& options) {
  Command command{.name = "grade",
                  .group = kTeaching,
                  .about = "Grade programs for an exercise, or designs for a challenge",
                  .footer = kGradeExamples,
                  .progress = {.is_shown = true}};
  add_exercise(command, "exercise", options.exercise).required();
  command
      .argument("submission", options.submissions,
                "Programs, designs, folders, zip or tar files, or a download of Moodle or Canvas")
      .required()
      .reads_kinds_of([&options](const std::string&) { return kinds_submitted(options); });
  command.option("--stage", "ID,...", options.stages, "Run only these stages, and record no grade")
      .repeated()
      .comma_separated();
  command.flag("--no-shrink", options.no_shrink, "Do not shrink the scenarios of failed stages");
  add_seeds(command, "--private-seeds", options.private_seeds,
            "Seeds to run after the public ones, such as 7001..7020");
  command.flag("--regrade", options.regrade, "Also run unchanged submissions again, and accept fewer points")
      .excludes("--stage");
  command.option("--worksheet", "FILE", options.worksheet, "Moodle's grading worksheet, to fill in as moodle.csv")
      .reads()
      .excludes("--stage");
  command
      .option("--work", "FILE...", options.work,
              "Files from \"Download all work\", or folders or archives of them, for the class report")
      .repeated(Arity::list)
      .reads()
      .excludes("--stage");
  command
      .option("--course", "PATH", options.course,
              "The site or course file of the students' saved work (default: the shipped course)")
      .reads({FileKind::course_file})
      .excludes("--stage");
  command.option("-o,--out,--output", "DIR", options.folder, "Folder for the results (default results/grades/EXERCISE)")
      .writes(Writes::folder);
  add_jobs(command, options.jobs);
  command.flag("--json", options.json, "Print the grades as one JSON document");
  command.flag("--no-sandbox", options.no_sandbox, "Run submissions with your own rights; only for code you trust");
  command.withdraw_report = withdrawal_in_tools(withdraw_grade_reports);
  return command;
}

}  // namespace orrery::cli
