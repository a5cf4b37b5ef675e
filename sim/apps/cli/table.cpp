#include "apps/cli/table.h"

#include <memory>

#include "apps/cli/batch/command_batch.h"
#include "apps/cli/batch/command_rerun.h"
#include "apps/cli/describe/command_describe.h"
#include "apps/cli/describe/command_list.h"
#include "apps/cli/exercise/command_exercise.h"
#include "apps/cli/exercise/command_grade.h"
#include "apps/cli/explain/command_explain.h"
#include "apps/cli/export/command_export.h"
#include "apps/cli/fuzz/command_fuzz.h"
#include "apps/cli/fuzz/command_shrink.h"
#include "apps/cli/gui/command_gui.h"
#include "apps/cli/help/command_completion.h"
#include "apps/cli/help/command_help.h"
#include "apps/cli/import/command_import.h"
#include "apps/cli/inspect/command_diff.h"
#include "apps/cli/inspect/command_log.h"
#include "apps/cli/inspect/command_state.h"
#include "apps/cli/inspect/command_why.h"
#include "apps/cli/replay/command_replay.h"
#include "apps/cli/run/command_run.h"
#include "apps/cli/script/script_commands.h"
#include "apps/cli/upgrade/command_upgrade.h"
#include "apps/cli/validate/command_schema.h"
#include "apps/cli/validate/command_validate.h"
#include "apps/cli/weak_points/command_weak_points.h"

namespace orrery::cli {

namespace {

void add_progress_option(Command& command) {
  static bool is_read_by_dispatcher = false;
  const ShownProgress& progress = command.progress;
  if (progress.is_shown)
    command.flag("--progress",
                 progress.writes_own_lines != nullptr ? *progress.writes_own_lines : is_read_by_dispatcher,
                 progress.help);
}

// `body` is null in a program that lacks it (dispatch/other_programs.h).
template <class Options>
void add_row(std::vector<Command>& table, Command (*declare)(Options&), ExitCode (*body)(const Options&)) {
  const auto options = std::make_shared<Options>();
  Command& command = table.emplace_back(declare(*options));
  command.storage = options;
  add_progress_option(command);
  if (body != nullptr) command.body = [options, body] { return body(*options); };
}

}  // namespace

std::vector<Command> all_commands() {
  std::vector<Command> table;
  add_row(table, declare_run, run_command);
  add_row(table, declare_explain, explain_command);
  add_row(table, declare_weak_points, weak_points_command);
  add_row(table, declare_batch, batch);
  add_row(table, declare_rerun, rerun);
  add_row(table, declare_fuzz, fuzz_scenario);
  add_row(table, declare_shrink, shrink_run);
  add_row(table, declare_gui, open_window);
  add_row(table, declare_list, list);
  add_row(table, declare_describe, describe);
  add_row(table, declare_import, import_command);
  add_row(table, declare_validate, validate);
  add_row(table, declare_upgrade, upgrade);
  add_row(table, declare_schema, schema);
  add_row(table, declare_export, export_any);
  add_row(table, declare_log, log);
  add_row(table, declare_why, why);
  add_row(table, declare_state, state);
  add_row(table, declare_replay, replay);
  add_row(table, declare_diff, diff);
  add_row(table, declare_exercise, exercise_command);
  add_row(table, declare_grade, grade_command);
  for (Command& command : script_commands()) table.push_back(std::move(command));
  add_row(table, declare_completion, completion);
  add_row(table, declare_help, help);
  return table;
}

}  // namespace orrery::cli
