#include "commands/export/commands.h"

#include "commands/export/course_file.h"
#include "commands/export/lesson_commands.h"
#include "exercise/exercise.h"
#include "lesson/format.h"

namespace orrery::cli {

const Tools* all_tools() {
  static constexpr Tools kTools{.batch = batch,
                                .rerun = rerun,
                                .explain = explain_command,
                                .fuzz = fuzz_scenario,
                                .shrink = shrink_run,
                                .exercise = exercise_command,
                                .grade = grade_command,
                                .replay = replay,
                                .export_any = export_any,
                                .describe_lesson = describe_lesson,
                                .validate_lessons = validate_lessons,
                                .describe_experiment = describe_experiment,
                                .validate_experiment = validate_experiment,
                                .describe_exercise = describe_exercise,
                                .validate_exercise = validate_exercise,
                                .exercise_rows = exercise_rows,
                                .lesson_format = lesson::file_format,
                                .exercise_format = exercise::file_format,
                                .validate_challenge = validate_challenge,
                                .challenge_rows = challenge_rows,
                                .challenge_format = challenge::file_format,
                                .validate_course = validate_course,
                                .course_format = course_format,
                                .weak_points = weak_points_command,
                                .run_gate = run_gate,
                                .import_traces = import_command};
  return &kTools;
}

}  // namespace orrery::cli
