// Sends random keys and mouse events to a window, its dialogs and its menus, as the window system would.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <random>

#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QPointer>

#include "views/window/main_window.h"

class QFileDialog;

namespace orrery::test {

// Prints each action to stderr before performing it, so the output survives a crash. The seed fixes the random numbers,
// but what they choose from also depends on when child processes finish.
class RandomUser {
 public:
  struct Setup {
    QDir folder;                        // the only one that dialogs are told to write to
    QStringList files;                  // answers to "Open"
    std::function<bool()> isOnSubject;  // whether the page under test is shown
    std::function<void()> openSubject;  // brings it back
  };

  RandomUser(gui::MainWindow& window, Setup setup, std::uint64_t seed);

  // Performs the actions, then closes all dialogs and menus. Quit starts the window's subject again.
  void perform(int actions);
  int actionsOnSubject() const { return actionsOnSubject_; }

 private:
  void onTimer();
  void finish();
  // False if the next action has to wait.
  bool chooseAction();
  void chooseIn(QWidget& top);
  QWidget& chooseWindow();
  bool isStarting() const;

  void answer(QFileDialog& dialog);
  void pressShortcut(QWidget& top);
  void changePage();
  void pressKey(QWidget& top);
  void typeText(QWidget& top);
  void useMouse(QWidget& top);
  void clickButton(QWidget& top);
  void chooseFromMenuBar();
  void resize(QWidget& top);

  QPoint aimAt(QWidget& widget);
  void queueKey(QWidget& top, QKeyCombination key, const QString& text = {});
  void queueMouse(QWidget& widget, QPoint at, QEvent::Type type, Qt::MouseButton button,
                  Qt::KeyboardModifiers modifiers = {});
  void queueClick(QWidget& widget, QPoint at, Qt::MouseButton button = Qt::LeftButton,
                  Qt::KeyboardModifiers modifiers = {});
  void log(const QString& action) const;

  int below(qsizetype limit) { return static_cast<int>(random_() % static_cast<std::uint64_t>(limit)); }
  bool chance(int percent) { return below(100) < percent; }
  template <class T>
  T pick(const QList<T>& items) {
    return items[below(items.size())];
  }

  gui::MainWindow& window_;
  Setup setup_;
  std::uint64_t seed_;
  std::mt19937_64 random_;
  QEventLoop loop_;
  // Of the current action. One of them may open a dialog and return late; the rest are then sent inside its event loop.
  std::deque<std::function<void()>> events_;
  QPointer<QWidget> target_;  // chosen for the next action, and being activated
  QElapsedTimer waiting_;     // valid while the user waits for a run to start
  int done_ = 0, wanted_ = 0, actionsOnSubject_ = 0;
  int timestampMs_ = 0;
  Qt::MouseButtons held_;
};

}  // namespace orrery::test
