// The editor in the window: opened, run, saved and left.
#include "views/editor/editor_desk.h"

#include <QDir>
#include <QStandardPaths>
#include <QFile>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QSettings>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

#include "gui/patience.h"
#include "gui/run_files.h"
#include "gui/texts.h"
#include "models/templates.h"
#include "presenters/branches.h"
#include "views/build/edit_column.h"
#include "views/build/stage_builder.h"
#include "views/compare/batch_room.h"
#include "views/compare/runs_chart.h"
#include "views/editor/code_edit.h"
#include "views/editor/find_bar.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/chapters.h"
#include "views/panels/event_log.h"
#include "views/stage/stage.h"
#include "views/window/gallery.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

struct Window {
  explicit Window(const RunOrder& order = {"leader-election/first-election", 1, {}, {}}) {
    QSettings().clear();
    window.desk().guard();
    window.desk().questions() = {[this](const QString& suggested) {
                                   proposed = QFileInfo(suggested).fileName();
                                   return fileName;
                                 },
                                 [this](const QString&) {
                                   ++asked;
                                   return answer;
                                 },
                                 [this](const QString&) { return writesOver; }, [this](const QString&) {
                                   ++asked;
                                   return answer;
                                 }};
    window.resize(1400, 900);
    window.show();
    window.runScenario(order);
    wait();
  }
  // Until the next room is there and its run complete.
  void wait() {
    REQUIRE(test::comes(opened));
    opened.clear();
    while (room().session().isRecording()) QTest::qWait(10);
  }
  RunRoom& room() { return *window.room(); }
  ScenarioEditor& editor() { return *window.desk().editor(); }
  void press(QWidget& widget, int key, Qt::KeyboardModifiers modifiers = {}) {
    QTest::keyClick(&widget, static_cast<Qt::Key>(key), modifiers);
  }
  void replace(const QString& before, const QString& after) {
    const auto at = static_cast<int>(editor().code().toPlainText().indexOf(before));
    REQUIRE(at >= 0);
    editor().code().replace(at, static_cast<int>(before.size()), after);
  }
  void crash(const QString& node, const QString& at) {
    RunOrder order = room().order();
    order.set << QString("faults.break-%1={ at: %2, crash: %3 }").arg(order.set.size() + 1).arg(at, node);
    emit room().breakWanted(order, "crash", Instant::start());
    wait();
  }
  QString text() { return editor().draft().text(); }
  std::size_t nodes() { return room().session().file().info().nodes.size(); }

  QString fileName, proposed;
  QMessageBox::StandardButton answer = QMessageBox::Cancel;
  bool writesOver = false;
  int asked = 0;
  MainWindow window{ORRERY_PROGRAM};
  QSignalSpy opened{&window, &MainWindow::roomOpened};
};

TEST_CASE("E opens the palette and Ctrl+E the text, which takes keys only while it has the focus", "[slow]") {
  Window one;
  one.press(one.room().stage(), Qt::Key_E);
  CHECK(one.window.builder().column().isVisible());
  CHECK_FALSE(one.editor().isVisible());
  one.press(one.room().stage(), Qt::Key_E, Qt::ControlModifier);
  REQUIRE(one.window.focusWidget() == &one.editor().code());
  const QString before = one.text();
  one.press(one.editor().code(), Qt::Key_E);
  CHECK(one.text() == "e" + before);
  CHECK(QTest::qWaitFor([&] { return one.window.isWindowModified(); }, test::kPatienceMs));
  one.press(one.editor().code(), Qt::Key_Z, Qt::ControlModifier);
  one.press(one.editor().code(), Qt::Key_Return, Qt::ControlModifier);
  one.wait();
  CHECK_FALSE(one.window.isWindowModified());
  one.press(*one.window.focusWidget(), Qt::Key_Space);
  CHECK(one.room().playback().isPlaying());
  CHECK(one.text() == before);

  // Behind another page, its keys do nothing.
  emit one.room().variationWanted();
  REQUIRE(one.window.showsBatch());
  for (const Qt::Key key : {Qt::Key_E, Qt::Key_E, Qt::Key_M}) one.press(one.window.batchRoom()->chart(), key);
  CHECK_FALSE((one.editor().isVisible() || one.window.builder().column().isVisible()));
  CHECK(one.text() == before);
}

TEST_CASE("faults, knobs and the seed go into the text, and the saved file gives the run on the stage (long)") {
  const QTemporaryDir folder;
  Window one;
  const QString original = one.room().scenarioText();
  one.crash("server-1", "300ms");
  CHECK(one.window.isWindowModified());
  RunOrder order = one.room().order();
  order.set << "system.server.count=5";
  order.seed = 7;
  emit one.room().runWanted(order);
  one.wait();
  one.fileName = folder.filePath("mine.yaml");
  const auto savesTheStage = [&] {
    one.press(one.room().stage(), Qt::Key_S, Qt::ControlModifier);
    return test::MadeRun(one.fileName.toStdString()).session()->file().fingerprint() == one.room().session().file().fingerprint();
  };
  CHECK(savesTheStage());
  CHECK(test::textOf(one.fileName).contains("# The first timeout expires"));
  one.crash("server-2", "500ms");
  CHECK(savesTheStage());
  // An earlier branch is an edit too, and Undo leads back.
  emit one.room().branchChosen(1);
  one.wait();
  CHECK(savesTheStage());
  for (int step = 0; step < 4; ++step) {
    one.press(one.room().stage(), Qt::Key_Z, Qt::ControlModifier);
    one.wait();
    CHECK(savesTheStage());
  }
  CHECK(one.text() == original);
  CHECK(one.asked == 0);
}

TEST_CASE("a fault that is injected while the text is ahead of the stage keeps what was typed") {
  Window one;
  one.window.desk().setTextShown(true);
  one.replace("    count: 3", "    count: 5");
  one.crash("server-1", "300ms");
  CHECK(one.nodes() == 5);
  CHECK(one.text().contains("crash: server-1"));
  CHECK(one.room().scenarioText() == one.text());
}

TEST_CASE("unsaved edits survive a crash of the window, and are offered once (long)") {
  const QDir drafts(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + "/orrery/drafts");
  QDir(versionFolder()).removeRecursively();
  QString edited;
  {
    Window crashed;
    crashed.crash("server-1", "300ms");
    crashed.editor().draft().finishCheck();
    edited = crashed.text();
    // A window that is still open keeps its draft.
    CHECK(DraftBackup::orphan() == nullptr);
    REQUIRE(drafts.entryList({"*.json"}).size() == 1);
    QFile::copy(drafts.filePath(drafts.entryList({"*.json"}).front()), drafts.filePath("left.json"));
  }
  Window one({"circuit-breaker/first-trip", 1, {}, {}});
  one.answer = QMessageBox::Open;
  one.window.desk().offerRecovery();
  one.window.desk().offerRecovery();
  CHECK(one.asked == 1);
  CHECK(storedVersions().at(0).label() == "With a crash · Recovered after a crash");
  REQUIRE(QTest::qWaitFor([&] { return one.room().scenarioText() == edited; }, test::kPatienceMs));
  CHECK(one.window.isWindowModified());
  CHECK(DraftBackup::orphan() == nullptr);
  one.answer = QMessageBox::Discard;
  one.window.showGallery();
  CHECK(drafts.entryList({"*.json"}).isEmpty());
}

TEST_CASE("Ctrl+F finds in the editor's text wherever the focus is, but for views that search themselves") {
  Window one;
  one.window.desk().setTextShown(true);
  auto& bar = *one.editor().findChild<FindBar*>();
  one.room().stage().setFocus();
  one.press(one.room().stage(), Qt::Key_F, Qt::ControlModifier);
  CHECK(one.window.room() != nullptr);
  CHECK(bar.isVisible());
  CHECK(bar.isAncestorOf(one.window.focusWidget()));
  bar.close();
  REQUIRE(one.room().bringToFront("log"));
  auto& log = *one.room().findChild<EventLogView*>();
  one.room().findChild<LogView*>()->setCurrentWidget(&log);
  auto& table = *log.findChild<QTableView*>();
  table.setFocus();
  one.press(table, Qt::Key_F, Qt::ControlModifier);
  CHECK_FALSE(bar.isVisible());
  CHECK(log.isAncestorOf(one.window.focusWidget()));
  CHECK(qobject_cast<QLineEdit*>(one.window.focusWidget()) != nullptr);
  // And again in the field itself.
  one.press(*one.window.focusWidget(), Qt::Key_F, Qt::ControlModifier);
  CHECK_FALSE(bar.isVisible());
  one.window.desk().close();
  one.room().stage().setFocus();
  one.press(one.room().stage(), Qt::Key_F, Qt::ControlModifier);
  CHECK(one.window.room() == nullptr);
  REQUIRE(one.window.gallery() != nullptr);
}

TEST_CASE("edits wait where the editor is closed, and are there when it opens again") {
  Window one;
  one.window.desk().setTextShown(true);
  one.replace("    count: 3", "    count: 5");
  one.window.desk().close();
  CHECK(one.editor().isModified());
  CHECK_FALSE(one.editor().isVisible());
  one.window.desk().setTextShown(true);
  CHECK(one.editor().code().toPlainText().contains("    count: 5"));
}

TEST_CASE("Ctrl+Return runs the draft unsaved, and the editor goes on in the new room with its undo") {
  Window one;
  const std::size_t before = one.nodes();
  one.window.desk().setTextShown(true);
  one.replace("    count: 3", "    count: 5");
  one.press(one.editor().code(), Qt::Key_Return, Qt::ControlModifier);
  one.wait();
  CHECK(one.nodes() == before + 2);
  CHECK(one.room().scenarioText().contains("count: 5"));
  CHECK(one.room().branches().name(one.room().branch()) == "Servers = 5");
  REQUIRE(one.window.desk().isOpen());
  CHECK(one.editor().isVisible());
  CHECK(one.editor().isModified());
  CHECK(one.window.isWindowModified());
  // Another seed is of the draft too.
  RunOrder next = one.room().order();
  next.seed = 2;
  emit one.room().runWanted(next);
  one.wait();
  CHECK(one.nodes() == before + 2);
  CHECK(one.room().session().file().head().seed == 2);
  for (int step = 0; step < 2; ++step) one.press(one.editor().code(), Qt::Key_Z, Qt::ControlModifier);
  CHECK(one.text().contains("    count: 3"));
  CHECK_FALSE(one.editor().isModified());
}

TEST_CASE("edits that were run are edits still, where the editor is closed and opened again") {
  Window one;
  one.window.desk().setTextShown(true);
  one.replace("    count: 3", "    count: 5");
  one.press(one.editor().code(), Qt::Key_Return, Qt::ControlModifier);
  one.wait();
  one.window.desk().close();
  CHECK(one.window.isWindowModified());
  one.window.desk().setTextShown(true);
  CHECK(one.editor().isModified());
  one.answer = QMessageBox::Cancel;
  CHECK_FALSE(one.window.desk().mayLeave());
  CHECK(one.asked == 1);
}

TEST_CASE("what the command line sets is in the text, and is no unsaved edit") {
  Window one({"leader-election/first-election", 3, {}, {"system.server.count=5"}});
  CHECK((one.text().contains("    count: 5") && one.text().contains("seed: 3")));
  CHECK_FALSE(one.editor().isModified());
  const std::string fingerprint = one.room().session().file().fingerprint();
  one.editor().run();
  one.wait();
  CHECK(one.room().order().set.isEmpty());
  CHECK(one.room().session().file().fingerprint() == fingerprint);
}

TEST_CASE("typing reruns the system at the same playhead, and keeps the focus", "[slow]") {
  Window one;
  one.room().session().seek(Instant::at(Duration::milliseconds(400)));
  one.window.desk().setTextShown(true);
  one.replace("    count: 3", "    count: 5");
  one.wait();
  CHECK(one.nodes() == 5);
  CHECK(one.room().session().time() == Instant::at(Duration::milliseconds(400)));
  CHECK(one.window.focusWidget() == &one.editor().code());
}

TEST_CASE("a draft with a mistake does not run, and the room stays", "[slow]") {
  Window one;
  one.window.desk().setTextShown(true);
  RunRoom* room = &one.room();
  one.replace("    count: 3", "    count: many");
  one.press(one.editor().code(), Qt::Key_Return, Qt::ControlModifier);
  QTest::qWait(200);
  CHECK(&one.room() == room);
  CHECK(one.opened.isEmpty());
}

TEST_CASE("a scenario of the library is saved under a name of one's own, and from then on there") {
  const QTemporaryDir folder;
  Window one;
  one.window.desk().setTextShown(true);
  const QString library = one.editor().draft().fileName();
  const QString before = test::textOf(library);
  one.replace("    count: 3", "    count: 5");
  one.press(one.editor().code(), Qt::Key_S, Qt::ControlModifier);
  CHECK(one.editor().isModified());
  one.fileName = folder.filePath("mine.yaml");
  one.press(one.editor().code(), Qt::Key_S, Qt::ControlModifier);
  CHECK_FALSE(one.editor().isModified());
  CHECK(test::textOf(library) == before);
  CHECK(test::textOf(one.fileName).contains("count: 5"));
  // The next time without a question; its runs are of the new file.
  const QString mine = one.fileName;
  one.fileName.clear();
  one.replace("    count: 5", "    count: 1");
  one.press(one.editor().code(), Qt::Key_S, Qt::ControlModifier);
  CHECK(test::textOf(mine).contains("count: 1"));
  one.editor().run();
  one.wait();
  CHECK(one.room().order().scenario == mine);
  CHECK(one.window.desk().isOpen());
}

TEST_CASE("a scenario that got another title is saved under another name") {
  Window one;
  one.window.desk().setTextShown(true);
  CHECK_FALSE(one.window.desk().save());
  CHECK(one.proposed == "first-election.yaml");
  one.replace("title: \"Leader election: three Raft servers choose a leader\"", "title: \"My shop, in the rain\"");
  CHECK_FALSE(one.window.desk().save());
  CHECK(one.proposed == "my-shop-in-the-rain.yaml");
}

TEST_CASE("F1 on a word of the text says what it means, and Escape leads back to the text (long)") {
  Window one({"circuit-breaker/first-trip", 1, {}, {}});
  one.window.desk().setTextShown(true);
  CodeEdit& code = one.editor().code();
  const auto explained = [&](const QString& word) {
    QTextCursor cursor = code.textCursor();
    cursor.setPosition(static_cast<int>(code.toPlainText().indexOf(word)) + 1);
    code.setTextCursor(cursor);
    one.press(code, Qt::Key_F1);
    auto* page = one.editor().findChild<QPlainTextEdit*>("explanation");
    REQUIRE(QTest::qWaitFor([&] { return page->isVisible(); }, test::kPatienceMs));
    const QString text = page->toPlainText();
    one.press(*page, Qt::Key_Escape);
    CHECK_FALSE(page->isVisible());
    return text;
  };
  CHECK(explained("wait_open").contains("breaker.wait_open: a setting of call"));
  CHECK(explained("constant").contains("at fixed intervals"));
  // Of a figure the key is told.
  CHECK(explained("2s\n").contains("breaker.wait_open"));
}

TEST_CASE("a scenario of one's own begins with one that is valid, and runs as it stands (long)") {
  Window one;
  for (const Template& each : templates()) {
    INFO(each.file.toStdString());
    one.window.openDraft(draftOf(each));
    REQUIRE(one.window.desk().isOpen());
    REQUIRE(one.editor().draft().check().isValid());
    CHECK(one.editor().draft().check().found.empty());
    one.wait();
    const auto result = one.room().session().file().result();
    REQUIRE(result);
    for (const ExpectationFinding& found : result->expectations) CHECK(found.finding.verdict == Verdict::held);
  }
}

TEST_CASE("a file that was changed by someone else is written over only where that is wanted") {
  const QTemporaryDir folder;
  Window one;
  one.window.desk().setTextShown(true);
  one.fileName = folder.filePath("mine.yaml");
  REQUIRE(one.window.desk().saveAs());
  QFile file(one.fileName);
  REQUIRE(file.open(QIODevice::Append));
  file.write("# theirs\n");
  file.close();
  one.replace("    count: 3", "    count: 5");
  CHECK_FALSE(one.window.desk().save());
  CHECK(test::textOf(one.fileName).contains("# theirs"));
  one.writesOver = true;
  CHECK(one.window.desk().save());
  CHECK_FALSE(test::textOf(one.fileName).contains("# theirs"));
}

TEST_CASE("unsaved edits are asked for before they are lost, and kept where that is the answer") {
  Window one;
  one.window.desk().setTextShown(true);
  
  one.replace("    count: 3", "    count: 5");
  one.window.showGallery();
  CHECK(one.asked == 1);
  CHECK(one.window.room() != nullptr);
  CHECK_FALSE(one.window.close());
  CHECK(one.asked == 2);
  one.answer = QMessageBox::Discard;
  one.window.showGallery();
  CHECK(one.window.room() == nullptr);
  CHECK(one.window.desk().editor() == nullptr);
}

TEST_CASE("a wish for the editor is forgotten where the run for it fails") {
  Window one;
  one.window.showGallery();
  QSignalSpy failed(&one.window, &MainWindow::failed);
  emit one.window.gallery()->editWanted("leader-election/no-such-one");
  REQUIRE(test::comes(failed));
  one.window.runScenario({"leader-election/first-election", 1, {}, {}});
  one.wait();
  CHECK_FALSE(one.window.desk().isOpen());
}

TEST_CASE("a scenario of the gallery is run with its editor open", "[slow]") {
  Window one;
  one.window.showGallery();
  emit one.window.gallery()->editWanted("leader-election/first-election");
  one.wait();
  CHECK(one.window.desk().isOpen());
  CHECK(one.window.builder().column().isVisible());
}

TEST_CASE("the stage keeps its room beside the editor at any width, and gets the rest back") {
  Window one;
  for (const int width : {1280, 1600, 1920}) {
    one.window.resize(width, 900);
    one.window.desk().setTextShown(true);
    QTest::qWait(1);
    INFO("width " << width);
    CHECK(one.room().stage().width() >= width * 45 / 100);
    CHECK(one.editor().width() >= 300);
    one.window.desk().close();
    QTest::qWait(1);
    CHECK(one.room().stage().width() == width);
  }
}

// A scenario of one's own whose first run fails.
struct Broken {
  Broken(const QString& before, const QString& after) {
    QString text = test::scenarioText("leader-election/first-election");
    REQUIRE(text.contains(before));
    path = folder.filePath("mine.yaml");
    QFile file(path);
    REQUIRE(file.open(QIODevice::WriteOnly));
    file.write(text.replace(before, after).toUtf8());
  }
  QTemporaryDir folder;
  QString path;
};

TEST_CASE("a scenario with mistakes is opened in the editor all the same, mended there and run (long)") {
  const Broken broken("    count: 3", "    cuont: 3");
  Window one;
  one.window.showGallery();
  QSignalSpy failed(&one.window, &MainWindow::failed);
  emit one.window.gallery()->editWanted(broken.path);
  REQUIRE(test::comes(failed));
  CHECK(one.window.room() == nullptr);
  REQUIRE(one.window.desk().isOpen());
  CHECK(one.editor().isVisible());
  CHECK_FALSE(one.editor().draft().check().isValid());
  one.press(one.editor().code(), Qt::Key_Return, Qt::ControlModifier);
  CHECK(one.window.room() == nullptr);
  one.replace("    cuont: 3", "    count: 3");
  one.press(one.editor().code(), Qt::Key_Return, Qt::ControlModifier);
  one.wait();
  REQUIRE(one.window.room() != nullptr);
  CHECK(one.window.desk().isOpen());
  CHECK(one.editor().isVisible());
  CHECK(one.window.isWindowModified());
}

TEST_CASE("a scenario with mistakes opens in the editor, and the way back leads to the gallery (long)") {
  const Broken broken("    count: 3", "    cuont: 3");
  Window one;
  one.window.showGallery();
  QSignalSpy failed(&one.window, &MainWindow::failed);
  one.window.runScenario({broken.path, 1, {}, {}});
  REQUIRE(test::comes(failed));
  REQUIRE(one.window.desk().isOpen());
  CHECK(one.editor().isVisible());
  CHECK_FALSE(one.editor().draft().check().isValid());
  one.press(one.editor().code(), Qt::Key_G, Qt::ControlModifier);
  CHECK(one.window.desk().editor() == nullptr);
  CHECK(one.window.gallery()->isVisible());
}

TEST_CASE("the command opens a scenario with mistakes where its editor is asked for, and refuses it otherwise") {
  const Broken broken("    count: 3", "    cuont: 3");
  const std::string path = broken.path.toStdString();
  CHECK(readCommand({path, "--view", "editor"}).has_value());
  CHECK_FALSE(readCommand({path}).has_value());
  CHECK_FALSE(readCommand({path, "--view", "editor", "--screenshot", "out.png"}).has_value());
  CHECK_FALSE(readCommand({path + ".gone", "--view", "editor"}).has_value());
  // It is the option that is wrong.
  CHECK_FALSE(readCommand({"leader-election/first-election", "--view", "editor", "--variant", "none"}).has_value());
}

}  // namespace
}  // namespace orrery::gui
