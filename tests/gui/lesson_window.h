// A window of a projector's size with a lesson open.
#pragma once

#include <algorithm>
#include <cstdlib>
#include <functional>

#include <QAbstractButton>
#include <QSettings>
#include <QTest>

#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "support/locations.h"
#include "views/lesson/lesson_room.h"
#include "views/lesson/scene_deck.h"
#include "views/lesson/scene_view.h"
#include "views/window/main_window.h"

namespace orrery::gui {

inline const std::string kSampleLessonPath = ORRERY_SOURCE_DIR "/tests/gui/sample.lesson.yaml";
inline const char* const kSampleLesson = kSampleLessonPath.c_str();

// Antialiased edges may differ by a rounding step.
inline bool looksTheSame(const QImage& a, const QImage& b) {
  return a == b || std::equal(a.constBits(), a.constBits() + a.sizeInBytes(), b.constBits(),
                              b.constBits() + b.sizeInBytes(), [](int x, int y) { return std::abs(x - y) <= 8; });
}

struct LessonWindow {
  explicit LessonWindow(const QString& subject = kSampleLesson) {
    QSettings().clear();
    window.resize(1366, 768);
    window.show();
    window.activateWindow();
    await([&] { window.open(subject); });
  }

  // Waits for the lesson that `open` asks for.
  void await(const std::function<void()>& open) {
    const QSignalSpy opened(&window, &MainWindow::lessonOpened), failed(&window, &MainWindow::failed);
    open();
    const bool hasEnded = QTest::qWaitFor([&] { return opened.size() + failed.size() > 0; }, 5 * test::kPatienceMs);
    INFO(window.failure().toStdString());
    REQUIRE(hasEnded);
    REQUIRE(failed.isEmpty());
  }

  LessonRoom& room() { return *window.lesson(); }
  LessonScript& script() { return room().script(); }
  void press(int key, Qt::KeyboardModifiers modifiers = {}) {
    QTest::keyClick(window.focusWidget() != nullptr ? window.focusWidget() : &window, static_cast<Qt::Key>(key),
                    modifiers);
  }
  void skip() {
    if (script().isPlaying()) press(Qt::Key_PageDown);
  }
  QAbstractButton& button(const QString& name) {
    auto* found = room().findChild<QAbstractButton*>(name);
    REQUIRE(found != nullptr);
    return *found;
  }
  // The texts of the step, as a screen reader gets them.
  QString text() { return room().accessibleDescription(); }
  QImage picture() {
    const auto areRead = [&] { return std::ranges::all_of(room().deck().shown(), &SceneView::isReady); };
    REQUIRE(QTest::qWaitFor(areRead, test::kPatienceMs));
    QCoreApplication::processEvents();
    return room().grab().toImage();
  }

  MainWindow window{ORRERY_PROGRAM};
};

}  // namespace orrery::gui
