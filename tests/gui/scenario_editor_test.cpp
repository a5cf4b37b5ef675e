#include "views/editor/scenario_editor.h"

#include <algorithm>



#include <QFile>
#include <QLabel>

#include <QSignalSpy>
#include <QTest>

#include "gui/golden_picture.h"
#include "gui/texts.h"

#include "views/common/look.h"
#include "views/editor/code_edit.h"

namespace orrery::gui {
namespace {

struct Editor {
  explicit Editor(const QString& scenario) : editor(scenario, test::scenarioText(scenario), {}) {
    editor.resize(720, 860);
    editor.show();
    QTest::qWait(1);
  }
  QString text() { return editor.code().toPlainText(); }
  void type(const QString& words) { QTest::keyClicks(&editor.code(), words); }
  void check() {
    editor.draft().finishCheck();
    QTest::qWait(1);
  }
  void replace(const QString& before, const QString& after) {
    const auto at = static_cast<int>(text().indexOf(before));
    REQUIRE(at >= 0);
    editor.code().replace(at, static_cast<int>(before.size()), after);
  }
  QString state() const {
    for (const QLabel* label : editor.findChildren<QLabel*>())
      if (label->accessibleName() == "Errors") return label->text();
    return {};
  }

  ScenarioEditor editor;
};

TEST_CASE("an action and typing are undone alike, and a text that is as it was is not modified") {
  Editor one("leader-election/leader-crash");
  const QString before = one.text(), after = QString(before).replace("    count: 5", "    count: 7");
  one.editor.replaceText(after);
  one.editor.code().moveCursor(QTextCursor::End);
  one.type("# mine");
  QTest::keyClick(&one.editor.code(), Qt::Key_Z, Qt::ControlModifier);
  CHECK(one.text() == after);
  CHECK(one.editor.isModified());
  one.editor.replaceText(QString(before).replace("\n", "\r\n"));
  CHECK_FALSE(one.editor.isModified());
}

TEST_CASE("mistakes are counted and stand under their lines, and a key goes to the next") {
  Editor one("leader-election/leader-crash");
  CHECK(one.state() == "✓ valid");
  const double height = one.editor.code().document()->size().height();
  one.replace("    count: 5", "    cuont: 5");
  one.replace("heartbeat: 50ms", "heartbeat: 50");
  one.check();
  CHECK(one.state() == "✗ 2 errors");
  CHECK(one.editor.code().document()->size().height() == height);
  one.editor.code().moveCursor(QTextCursor::Start);
  one.editor.showMistake(true);
  CHECK(one.editor.code().textCursor().blockNumber() + 1 == 19);
  one.editor.showMistake(true);
  CHECK(one.editor.code().textCursor().blockNumber() + 1 == 22);
  one.editor.showMistake(true);
  CHECK(one.editor.code().textCursor().blockNumber() + 1 == 19);
  one.editor.showMistake(false);
  CHECK(one.editor.code().textCursor().blockNumber() + 1 == 22);
  one.editor.code().undo();
  one.editor.code().undo();
  one.check();
  CHECK(one.state() == "✓ valid");
}

TEST_CASE("warnings stand beside mistakes, and are counted apart") {
  Editor one("leader-election/leader-crash");
  one.replace("at: 2s", "at: 20s");
  one.check();
  CHECK(one.state().startsWith("⚠"));
  const auto warnings = one.editor.draft().check().found.size();
  one.replace("    count: 5", "    cuont: 5");
  one.check();
  CHECK(one.state().startsWith("✗ 1 error, ⚠"));
  CHECK(one.editor.draft().check().found.size() == warnings + 1);
  CHECK_FALSE(one.editor.draft().check().isValid());
}

TEST_CASE("a draft with a mistake does not run: it shows the mistake") {
  Editor one("leader-election/leader-crash");
  QSignalSpy wanted(&one.editor, &ScenarioEditor::runWanted);
  one.replace("    count: 5", "    count: many");
  one.editor.run();
  CHECK(wanted.isEmpty());
  CHECK(one.editor.code().textCursor().blockNumber() + 1 == 19);
  one.editor.code().undo();
  one.editor.run();
  CHECK(wanted.count() == 1);
}

TEST_CASE("a draft runs by itself after a pause, once for each text, if it is valid (long)") {
  Editor one("leader-election/leader-crash");
  QSignalSpy wanted(&one.editor, &ScenarioEditor::runWanted);
  
  one.replace("    count: 5", "    count: 7");
  REQUIRE(wanted.wait(60'000));
  CHECK(one.editor.draft().check().text.contains("count: 7"));
  QTest::qWait(1000);
  CHECK(wanted.count() == 1);
  one.replace("    count: 7", "    count: many");
  QTest::qWait(1200);
  CHECK(wanted.count() == 1);
}

TEST_CASE("lines are indented as the one before, by spaces") {
  Editor one("leader-election/leader-crash");
  one.editor.code().setPlainText("system:\n  server:");
  one.editor.code().moveCursor(QTextCursor::End);
  QTest::keyClick(&one.editor.code(), Qt::Key_Return);
  one.type("kind: raft");
  QTest::keyClick(&one.editor.code(), Qt::Key_Return);
  one.type("x");
  QTest::keyClick(&one.editor.code(), Qt::Key_Tab);
  CHECK(one.text() == "system:\n  server:\n    kind: raft\n    x ");
}

TEST_CASE("single keys are text in the editor") {
  Editor one("leader-election/leader-crash");
  for (const int key : {Qt::Key_E, Qt::Key_N, Qt::Key_Space, Qt::Key_Period, Qt::Key_PageDown, Qt::Key_Home}) {
    QKeyEvent press(QEvent::ShortcutOverride, key, Qt::NoModifier);
    press.ignore();
    QApplication::sendEvent(&one.editor.code(), &press);
    CHECK(press.isAccepted());
  }
  QKeyEvent command(QEvent::ShortcutOverride, Qt::Key_F8, Qt::NoModifier);
  command.ignore();
  QApplication::sendEvent(&one.editor.code(), &command);
  CHECK_FALSE(command.isAccepted());
}

TEST_CASE("the editor looks as it was reviewed: text, and errors under their lines") {
  for (const bool dark : {false, true}) {
    Look::instance().setDark(dark);
    Editor one("circuit-breaker/first-trip");
    one.replace("    kind: client", "    kind: cleint");
    one.replace("run_for: ", "run_for: 1 ");
    one.check();
    QTest::qWait(20);
    one.editor.code().setCursorWidth(0);
    test::check_picture(one.editor.grab().toImage().convertToFormat(QImage::Format_RGB32),
                        dark ? "editor-dark" : "editor-light");
  }
  Look::instance().setDark(false);
}

}  // namespace
}  // namespace orrery::gui
