#include "lesson_options.h"

#include <algorithm>

#include <QEventLoop>
#include <QTimer>

#include "commands/common/console.h"
#include "models/save_file.h"
#include "views/lesson/lesson_room.h"
#include "views/lesson/notes_window.h"
#include "views/lesson/scene_deck.h"
#include "views/lesson/scene_view.h"
#include "views/window/main_window.h"
#include "window_command.h"

namespace orrery::gui {

namespace {

bool saveLessonPicture(MainWindow& window, const QString& path) {
  LessonRoom& room = *window.lesson();
  do {
    // The notes' preview follows after 50 ms.
    QEventLoop loop;
    QTimer::singleShot(room.notes() != nullptr ? 100 : 5, &loop, &QEventLoop::quit);
    loop.exec();
  } while (!std::ranges::all_of(room.deck().shown(), &SceneView::isReady));
  const QString error = saveImage(path, room.notes() != nullptr ? room.notes()->grab() : window.grab());
  if (!error.isEmpty()) cli::complain(error.toStdString(), "gui");
  return error.isEmpty();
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
  if (!command.showsAllSteps) return done(saveLessonPicture(window, command.screenshot) ? 0 : kBadInput);
  LessonScript& script = window.lesson()->script();
  for (std::size_t step = 0; step < script.lesson().steps.size(); ++step) {
    const QString stem = command.screenshot.chopped(4) + QStringLiteral("-%1").arg(step + 1, 2, 10, QLatin1Char('0'));
    script.goTo(step);
    if (!saveLessonPicture(window, stem + QLatin1String(".png"))) return done(kBadInput);
    if (!script.isOpen()) continue;
    script.goTo(step, true);
    if (!saveLessonPicture(window, stem + QLatin1String("a.png"))) return done(kBadInput);
  }
  done(window.failure().isEmpty() ? 0 : kBadInput);
}

}  // namespace orrery::gui
