// The declaration of `orrery exercise`.
#pragma once

#include <algorithm>
#include <utility>

#include "apps/cli/dispatch/shared_options.h"
#include "teaching/exercise/catalog.h"

namespace orrery::cli {

struct ExerciseOptions {
  std::string exercise;
  std::string folder;  // to hand it out to
  bool freeze = false;
  std::string gradescope, portable_archive;
  std::string private_seeds;  // a checked range; empty: none
};

// Lists the exercises, prints the task of one, or writes it to a folder.
[[gnu::weak]] ExitCode exercise_command(const ExerciseOptions& options);

inline constexpr const char* kExerciseExamples = R"(Examples:
  orrery exercise
  orrery exercise circuit-breaker my-breaker
  orrery exercise sharding autumn/sharding --freeze
  orrery exercise sharding --gradescope autograder.zip --private-seeds 7001..7020)";

inline Option& add_exercise(Command& command, std::string name, std::string& value) {
  // The name of a shipped exercise may also be that of a pattern, or of the user's folder.
  const auto kinds = [](const std::string& given) {
    const bool is_shipped = std::ranges::count(exercise::shipped_names(), given) > 0;
    return is_shipped ? FileKinds() : FileKinds{FileKind::exercise, FileKind::challenge};
  };
  return command.argument(std::move(name), value, "The name of an exercise or challenge, or its folder or file")
      .reads_kinds_of(kinds)
      .completes([](const Words&) { return exercise::shipped_names(); });
}

inline Command declare_exercise(ExerciseOptions& options) {
  Command command{.name = "exercise",
                  .group = kTeaching,
                  .about = "List the exercises and challenges, or hand one out",
                  .footer = kExerciseExamples,
                  .synonyms = {"challenge"}};
  add_exercise(command, "name", options.exercise);
  command
      .argument("folder", options.folder,
                "Where to write it; your own files and edits are never overwritten. Without it, print the task")
      .writes(Writes::folder);
  command.flag("--freeze", options.freeze, "Write a copy to grade with for a whole term; its stages cannot change")
      .needs("folder");
  command.option("--gradescope", "FILE", options.gradescope, "Write an autograder for Gradescope to this zip file")
      .writes(Writes::file)
      .needs("name")
      .excludes("folder");
  add_seeds(command, "--private-seeds", options.private_seeds, "Seeds that the autograder runs after the public ones")
      .needs("--gradescope");
  command
      .option("--archive", "FILE", options.portable_archive,
              "Orrery's portable archive, for the autograder (default: this Orrery's)")
      .reads()
      .needs("--gradescope");
  return command;
}

}  // namespace orrery::cli
