// Program nodes in the window: choosing the file, keeping it for branches, and running again after it is saved.
#include <algorithm>
#include <functional>
#include <string>

#include <QFile>
#include <QLabel>
#include <QSaveFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "presenters/program_choices.h"
#include "support/locations.h"
#include "views/window/main_window.h"
#include "views/window/program_bar.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

struct WindowWithProgram {
  WindowWithProgram() {
    save("s.yaml", "orrery: 1\ntitle: Mine\nrun_for: 1s\nsystem:\n  server: { kind: program, count: 2 }\n");
    saveProgram("print('first')");
    ProgramChoices::instance().setChooser([this](const QString& group) {
      asked << group;
      return folder.filePath("mine.py");
    });
    window.show();
  }
  // As many editors do: by replacing the file.
  void save(const QString& name, const QByteArray& text) const {
    QSaveFile file(folder.filePath(name));
    REQUIRE((file.open(QIODevice::WriteOnly) && file.write(text) == text.size() && file.commit()));
  }
  void saveProgram(const QByteArray& statement) const {
    save("mine.py", "from orrery import Node\nclass Mine(Node):\n    def on_start(self): " + statement + "\n");
  }
  // The last line of the story of the run that `start` leads to.
  std::string lastLineAfter(const std::function<void()>& start) {
    QSignalSpy opened(&window, &MainWindow::roomOpened);
    start();
    REQUIRE(test::comes(opened));
    REQUIRE(QTest::qWaitFor([&] { return !window.room()->session().isRecording(); }, test::kPatienceMs));
    return window.room()->session().file().all_notes(100).back().text;
  }
  bool comesToShow(const QString& text) {
    const auto shows = [&](const QLabel* label) { return label->isVisible() && label->text().contains(text); };
    return QTest::qWaitFor([&] { return std::ranges::any_of(window.findChildren<QLabel*>(), shows); },
                           test::kPatienceMs);
  }

  QTemporaryDir folder;
  QStringList asked;
  MainWindow window{ORRERY_PROGRAM};
};

TEST_CASE_METHOD(WindowWithProgram,
                 "a chosen program stays with the branches of its scenario and no other file (long)") {
  CHECK(lastLineAfter([&] { window.open(folder.filePath("s.yaml")); }) == "prints: first");
  RunOrder order = window.room()->order();
  order.seed = 2;
  CHECK(lastLineAfter([&] { window.runAgain(order); }) == "prints: first");
  CHECK(asked == QStringList{"server"});

  REQUIRE(QFile::copy(QString::fromStdString(window.room()->session().file().path()), folder.filePath("r.orrery")));
  CHECK(lastLineAfter([&] { window.open(folder.filePath("r.orrery")); }) == "prints: first");
  CHECK(asked.size() == 1);
  CHECK(ProgramChoices::instance().chosen().empty());
  saveProgram("print('second')");
  CHECK(lastLineAfter([&] { window.runAgain(order); }) == "prints: second");
  CHECK(asked.size() == 2);
  CHECK(comesToShow("another version of the program"));
}

TEST_CASE_METHOD(WindowWithProgram, "saving a program offers a rerun, which shows the program's error (long)") {
  WindowCommand command;
  command.subject = folder.filePath("s.yaml");
  command.nodes << "server=" + folder.filePath("mine.py");
  CHECK(lastLineAfter([&] { window.carryOut(command); }) == "prints: first");
  saveProgram("1 / 0");
  REQUIRE(comesToShow("mine.py has changed"));
  const auto rerun = [&] { window.findChild<ProgramBar*>()->findChild<QToolButton*>()->click(); };
  CHECK(lastLineAfter(rerun) == "error: ZeroDivisionError: division by zero (mine.py, line 3)");
  CHECK(comesToShow("Program error in server-1"));
  CHECK(asked.isEmpty());
}

}  // namespace
}  // namespace orrery::gui
