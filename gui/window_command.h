// What `orrery gui` is asked on its command line.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <QSize>
#include <QString>
#include <QStringList>

#include <tl/expected.hpp>

#include "apps/cli/common/exit_code.h"
#include "base/core/time.h"
#include "run/request_name.h"

namespace orrery::gui {

struct WindowCommand {
  QString subject;         // a scenario, a run file, an experiment or results; empty: the gallery
  bool isNew = false;      // an empty system, in place of the gallery
  bool isRunFile = false;  // of the subject
  bool isBatch = false;  // the subject is an experiment or results
  bool isLesson = false;  // the subject is a lesson, or a folder of lessons
  bool isChallenge = false;
  bool isTraces = false;
  QString design;  // a file to open and check in the challenge
  std::uint64_t step = 1;  // of a lesson, from 1
  bool showsAllSteps = false, showsAnswer = false, showsNotes = false;
  std::uint64_t seed = 1;
  QString variant;
  QStringList set;  // "path=value"
  QStringList nodes;  // "server=mine.py"
  QString compare;  // a run file to show beside the subject, which is then one too
  std::optional<Instant> seek;
  QString view;        // brought to the front; a Panel's id, "stage" or "editor"; empty: as it was left
  QString screenshot;  // PNG, or SVG of the stage alone; empty: the window is shown
  QString gif;         // a film from `seek` to `until`, of `view` alone where one is named
  std::optional<Instant> until;
  QSize size;  // in pixels; empty: as it was left
  bool dark = false;
  bool present = false;
  QString diagram;  // its id; empty: the scenario's choice
  QString follow;   // the node whose request is followed
  std::optional<RequestName> request;
  bool isDiagramOnly = false, isNarrationHidden = false;

  // It writes a file and leaves, without a display.
  bool isPicture() const { return !screenshot.isEmpty() || !gif.isEmpty(); }
};

inline constexpr int kBadInput = static_cast<int>(cli::ExitCode::bad_input);

struct CommandError {
  std::string text;  // to show, with its final newline
  int exitCode = 0;  // 0: help was asked for, and belongs on standard output
};

// Everything that can be found wrong before a window opens is found here: names, files, combinations.
// It also protects the files that the command reads (apps/cli/dispatch/file_rules.h).
tl::expected<WindowCommand, CommandError> readCommand(const std::vector<std::string>& arguments);

}  // namespace orrery::gui
