#include "apps/cli/dispatch/run_progress.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "apps/cli/common/progress_line.h"
#include "base/text/words.h"
#include "run/child_process.h"

namespace orrery::cli {

namespace {

using ProgressClock = std::chrono::steady_clock;

ProgressClock::time_point command_began, progress_shown;

bool is_progress_due() {
  constexpr std::chrono::milliseconds kPause(100);
  const auto now = ProgressClock::now();
  if (now - progress_shown < kPause) return false;
  progress_shown = now;
  return true;
}

// A single run counts by its simulated time.
double share_done(const LaunchProgress& runs) {
  return std::min(1.0, std::max<double>(runs.done, console_state->runs_simulated) / static_cast<double>(runs.started));
}

void show_for_terminal(const LaunchProgress& runs) {
  constexpr std::chrono::seconds kSilence(1);
  const auto now = ProgressClock::now();
  if (ProgressLine::is_in_use() || now - std::max(command_began, console_state->written.load()) < kSilence) return;
  if (!is_progress_due()) return;
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now - command_began).count();
  // After a second launch, nobody knows how many more will follow.
  show_progress_line(runs.launches == 1 ? fmt::format("{:.0f}%, {} of {} runs, {} s", 100 * share_done(runs), runs.done,
                                                      runs.started, seconds)
                                        : fmt::format("{} runs so far, {} s", runs.done, seconds));
}

void show_for_program(const LaunchProgress& runs) {
  if (is_progress_due())
    complain_text(
        fmt::format("{{\"runs\":{},\"planned\":{},\"share\":{:.3f}}}\n", runs.done, runs.started, share_done(runs)));
}

}  // namespace

void show_run_progress(const Command& command) {
  if (!command.progress.is_shown) return;
  command_began = ProgressClock::now();
  if (!command.has("--progress")) {
    if (::isatty(STDERR_FILENO) == 1) observe_launches(show_for_terminal);
  } else if (command.progress.writes_own_lines == nullptr) {
    ProgressLine::silence_all();
    observe_launches(show_for_program);
  }
}

}  // namespace orrery::cli
