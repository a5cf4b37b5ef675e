// What `orrery gui` does with a lesson's options: --step, --answer, --notes and --screenshot.
#pragma once

#include <functional>

namespace orrery::gui {

class MainWindow;
struct WindowCommand;

// Applies --step, --answer and --notes once the lesson is open. A step that it lacks is reported as a failure.
void applyLessonOptionsLater(MainWindow& window, const WindowCommand& command);
// Of the open lesson's step, or of all steps. Calls `done` with the exit code.
void takeLessonScreenshots(MainWindow& window, const WindowCommand& command, const std::function<void(int)>& done);

}  // namespace orrery::gui
