#include "lesson_options.h"

#include <algorithm>

#include <QBuffer>
#include <QEventLoop>
#include <QTimer>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "base/output/output_folder.h"
#include "models/save_file.h"
#include "views/lesson/lesson_room.h"
#include "views/lesson/notes_window.h"
#include "views/lesson/scene_deck.h"
#include "views/lesson/scene_view.h"
#include "views/window/main_window.h"
#include "window_command.h"

namespace orrery::gui {

namespace {

QPixmap lessonPicture(MainWindow& window) {
  LessonRoom& room = *window.lesson();
  do {
    // The notes' preview follows after 50 ms.
    QEventLoop loop;
    QTimer::singleShot(room.notes() != nullptr ? 100 : 5, &loop, &QEventLoop::quit);
    loop.exec();
  } while (!std::ranges::all_of(room.deck().shown(), &SceneView::isReady));
  return room.notes() != nullptr ? room.notes()->grab() : window.grab();
}

// Releases kept no list of the pictures that they wrote.
bool resemblesStepPicture(std::string_view content) { return content.starts_with("\x89PNG"); }

// Orrery chooses these names, so they follow the rules of an output folder. Returns the error, if any.
QString saveEveryStep(MainWindow& window, const std::filesystem::path& named) {
  output::OutputFolder folder(named.has_parent_path() ? named.parent_path() : ".", {.resembles = resemblesStepPicture});
  const auto add = [&](std::size_t step, std::string_view suffix) {
    QBuffer bytes;
    lessonPicture(window).save(&bytes, "PNG");
    folder.add(fmt::format("{}-{:02}{}.png", named.stem().string(), step + 1, suffix), bytes.data().toStdString());
  };
  LessonScript& script = window.lesson()->script();
  for (std::size_t step = 0; step < script.lesson().steps.size(); ++step) {
    script.goTo(step);
    add(step, "");
    if (!script.isOpen()) continue;
    script.goTo(step, true);
    add(step, "a");
  }
  const auto written = folder.commit();
  return written ? QString() : QString::fromStdString(written.error());
}

}  // namespace

void applyLessonOptionsLater(MainWindow& window, const WindowCommand& command) {
  const auto apply = [&window, command] {
    LessonRoom& room = *window.lesson();
    const std::size_t count = room.script().lesson().steps.size();
    if (command.showsNotes) room.setNotesShown(true);
    if (command.step > count)
      return emit room.failed(QObject::tr("--step: the lesson has %1 steps, found %2").arg(count).arg(command.step));
    room.script().goTo(command.step - 1);
    if (!command.showsAnswer) return;
    if (!room.script().isOpen())
      return emit room.failed(QObject::tr("--answer: step %1 has no question or task").arg(command.step));
    room.script().goTo(command.step - 1, true);
  };
  QObject::connect(&window, &MainWindow::lessonOpened, &window, apply, Qt::SingleShotConnection);
}

void takeLessonScreenshots(MainWindow& window, const WindowCommand& command, const std::function<void(int)>& done) {
  if (!window.failure().isEmpty()) return;  // reported through MainWindow::failed
  const QString error = command.showsAllSteps ? saveEveryStep(window, command.screenshot.toStdString())
                                              : saveImage(command.screenshot, lessonPicture(window));
  if (!error.isEmpty()) cli::complain(error.toStdString(), "gui");
  done(error.isEmpty() && window.failure().isEmpty() ? 0 : kBadInput);
}

}  // namespace orrery::gui
