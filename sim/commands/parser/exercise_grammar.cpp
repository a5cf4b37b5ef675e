// The options of `orrery exercise` and `orrery grade`.
#include "commands/parser/command_grammar.h"
#include "commands/parser/tools.h"

namespace orrery::cli {

void CommandGrammar::add_exercises() {
  constexpr const char* kGroup = "Learn and teach";
  constexpr const char* kWhich = "The name of an exercise or challenge, or its folder or file";
  ExerciseOptions& options = asked_.exercise;
  CLI::App& exercise = add(kGroup, "exercise", "List the exercises and challenges, or hand one out",
                           [this] { return tools().exercise(asked_.exercise); });
  exercise.add_option("name", options.exercise, kWhich);
  exercise.add_option("folder", options.folder,
                      "Where to write it; your own files and edits are never overwritten. Without it, print the task");
  exercise
      .add_flag("--freeze", options.freeze, "Write a copy to grade with for a whole term; its stages cannot change")
      ->needs("folder");
  CLI::Option* gradescope =
      exercise.add_option("--gradescope", options.gradescope, "Write an autograder for Gradescope to this zip file")
          ->type_name("FILE")
          ->needs("name")
          ->excludes("folder");
  exercise.add_option("--private-seeds", options.private_seeds, "Seeds that the autograder runs after the public ones")
      ->type_name("A..B")
      ->needs(gradescope);
  exercise
      .add_option("--archive", options.portable_archive,
                  "Orrery's portable archive, for the autograder (default: this Orrery's)")
      ->type_name("FILE")
      ->needs(gradescope);
  exercise.footer(
      "Examples:\n  orrery exercise\n  orrery exercise circuit-breaker my-breaker\n"
      "  orrery exercise sharding autumn/sharding --freeze\n"
      "  orrery exercise sharding --gradescope autograder.zip --private-seeds 7001..7020");

  CLI::App& grade = add(kGroup, "grade", "Grade programs for an exercise, or designs for a challenge",
                        [this] { return tools().grade(asked_.exercise); });
  grade.add_option("exercise", options.exercise, kWhich)->required();
  grade
      .add_option("submission", options.submissions,
                  "Programs, designs, folders, zip or tar files, or a download of Moodle or Canvas")
      ->required();
  grade.add_option("--stage", options.stages, "Run only these stages, and record no grade")
      ->type_name("ID,...")
      ->delimiter(',')
      ->allow_extra_args(false);
  grade.add_flag("--no-shrink", options.no_shrink, "Do not shrink the scenarios of failed stages");
  grade.add_option("--private-seeds", options.private_seeds, "Seeds to run after the public ones, such as 7001..7020")
      ->type_name("A..B");
  grade.add_flag("--regrade", options.regrade, "Also run unchanged submissions again, and accept fewer points")
      ->excludes("--stage");
  grade.add_option("--worksheet", options.worksheet, "Moodle's grading worksheet, to fill in as moodle.csv")
      ->type_name("FILE")
      ->excludes("--stage");
  grade.add_option("-o,--out,--output", options.folder, "Folder for the results (default results/grades/EXERCISE)")
      ->type_name("DIR");
  grade.add_option("--jobs", asked_.jobs_text, "Number of parallel runs (default: one per processor)")->type_name("N");
  grade.add_flag("--json", options.json, "Print the grades as one JSON document");
  grade.add_flag("--no-sandbox", options.no_sandbox, "Run submissions with your own rights; only for code you trust");
  grade.footer(
      "Examples:\n"
      "  orrery grade circuit-breaker my-breaker/solution.py\n"
      "  orrery grade my-challenge.yaml design.yaml\n"
      "  orrery grade sharding class/* --private-seeds 7001..7020 --out grades\n\n"
      "Repeat the command to resume an interrupted class.\n"
      "Exit codes: 0 all stages passed, 1 a stage failed, 2 bad input or no sandbox, 4 undecided or a packaging "
      "problem.");
}

}  // namespace orrery::cli
