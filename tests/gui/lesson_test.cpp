#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>

#include "gui/lesson_window.h"
#include "gui/run_files.h"
#include "models/qt_text.h"
#include "presenters/branches.h"
#include "views/lesson/add_moment.h"
#include "views/lesson/notes_window.h"
#include "views/lesson/step_forms.h"
#include "views/panels/panel_view.h"
#include "views/panels/story_panel.h"
#include "views/window/run_room.h"
#include "window_command.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kElectionQuestion = 2, kMultipleQuestion = 4, kPlacementTask = 5;

QByteArray lessonBytes(const QString& path) {
  QFile file(path);
  REQUIRE(file.open(QIODevice::ReadOnly));
  return file.readAll();
}

void writeLessonBytes(const QString& path, const QByteArray& bytes) {
  QFile file(path);
  REQUIRE(file.open(QIODevice::WriteOnly));
  file.write(bytes);
}

TEST_CASE("Page Down alone gives a lesson, and Page Up shows the same pictures in reverse", "[slow]") {
  LessonWindow one;
  std::vector<QImage> seen{one.picture()};
  while (!one.script().isLast()) {
    one.press(Qt::Key_PageDown);
    one.skip();
    seen.push_back(one.picture());
  }
  // Seven steps, two answers and one solution.
  REQUIRE(seen.size() == 10);
  for (seen.pop_back(); !seen.empty(); seen.pop_back()) {
    one.press(Qt::Key_PageUp);
    INFO("picture " << seen.size());
    CHECK_FALSE(one.script().isPlaying());
    CHECK(looksTheSame(one.picture(), seen.back()));
  }
  for (const QLabel* label : one.room().findChildren<QLabel*>())
    if (label->text().contains("<b>chunks")) CHECK(label->textFormat() == Qt::PlainText);
  CHECK(one.text().startsWith("Votes & <b>chunks</b>"));
}

TEST_CASE("a passage of a lesson plays for a few seconds, however short it is in the run") {
  LessonWindow one;
  one.script().goTo(kElectionQuestion);
  one.press(Qt::Key_PageDown);
  const SceneView& view = *one.room().deck().shown().front();
  REQUIRE(view.scene().time_ns - view.scene().from_ns < 20'000'000);
  one.room().deck().advance(Duration::seconds(1));
  const Instant early = view.session().time();
  one.press(Qt::Key_P);
  one.room().deck().advance(Duration::seconds(1));
  CHECK(view.session().time() == early);
  one.press(Qt::Key_P);
  one.room().deck().advance(Duration::seconds(1));
  CHECK(early < view.session().time());
  CHECK(view.panelSession()->seenUntil() == view.session().time());
  CHECK(one.script().isPlaying());
  CHECK_FALSE(one.text().contains("majority"));
  one.room().deck().advance(Duration::seconds(12));
  CHECK_FALSE(one.script().isPlaying());
  CHECK(one.text().contains("majority"));
}

TEST_CASE("an open question reveals nothing later, except in the notes (long)") {
  LessonWindow one;
  one.script().goTo(kElectionQuestion);
  one.picture();
  const SceneView& view = *one.room().deck().shown().front();
  const Instant asked = view.session().time();
  CHECK(view.panelSession()->reached() == asked);
  CHECK_FALSE(view.panelSession()->file().result());
  CHECK(view.findChild<PanelView*>()->textEquivalent().contains("candidate"));
  const QString answer = answerText(one.script().step().question);
  one.room().setNotesShown(true);
  CHECK(one.room().notes()->text().contains("Answer\n" + answer));
  CHECK(one.room().notes()->text().contains("The ring moves fewer chunks."));
  emit one.room().exploreWanted();
  REQUIRE(one.window.room() != nullptr);
  CHECK(one.window.room()->session().seenUntil() == asked);
  CHECK_FALSE(one.window.room()->story().isVisible());
}

TEST_CASE("questions and tasks of a lesson take number keys, and another seed keeps the step (long)") {
  LessonWindow one;
  one.script().goTo(kMultipleQuestion);
  for (const int key : {Qt::Key_1, Qt::Key_2, Qt::Key_9, Qt::Key_Return}) one.press(key);
  CHECK(one.text().contains("Not quite.\nMost stay where they are."));
  one.press(Qt::Key_PageUp);
  for (const int key : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_2, Qt::Key_Return}) one.press(key);
  CHECK(one.text().contains("Right."));

  one.press(Qt::Key_PageDown);
  REQUIRE(one.script().index() == kPlacementTask);
  one.button("control-2").setFocus();
  one.press(Qt::Key_Space);
  one.skip();
  CHECK(one.window.focusWidget() == &one.button("control-2"));
  CHECK(one.button("control-2").isChecked());
  CHECK(one.text().contains("not met"));
  one.press(Qt::Key_H);
  CHECK(one.text().contains("Which placement"));
  one.press(Qt::Key_1);
  one.skip();
  CHECK(one.script().attempt().options == std::vector<std::size_t>{1, 1});
  CHECK(one.text().contains("The goal is met"));

  one.await([&] { one.press(Qt::Key_N); });
  CHECK(one.script().lesson().seed == 2);
  CHECK(one.script().index() == kPlacementTask);
  CHECK(one.script().isOpen());
}

TEST_CASE("a moment of a branch is added to a new lesson, and a lesson with errors is left alone", "[slow]") {
  const QTemporaryDir folder;
  LessonWindow one;
  one.script().goTo(1);
  one.press(Qt::Key_X);
  RunOrder order = one.window.room()->order();
  order.set << "faults.break-1={ at: 100ms, crash: server-2 }" << "system.server.count=5";
  emit one.window.room()->breakWanted(order, "crash", Instant::at(Duration::milliseconds(100)));
  const auto isBranchComplete = [&] {
    return one.window.room()->branch() == 1 && !one.window.room()->session().isRecording();
  };
  REQUIRE(QTest::qWaitFor(isBranchComplete, test::kPatienceMs));
  RunSession& session = one.window.room()->session();
  one.window.room()->playback().pause();
  session.seek(Instant::at(Duration::milliseconds(450)));
  session.selectNode(session.file().find_node("server-3"));
  session.selectEvent(session.file().events_of(RecordKind::event, kNoName, RecordId{1}, 1).at(0).record.id);
  const std::string fingerprint = session.file().fingerprint();
  const RecordId selected = session.selectedEvent().value_or(RecordId{});

  one.press(Qt::Key_L, Qt::ControlModifier);
  auto* dialog = one.window.findChild<AddMomentDialog*>();
  REQUIRE(dialog != nullptr);
  const QString sentence = "Note: {this} & <b>that</b> # \"too\"", broken = folder.filePath("broken.yaml");
  const QByteArray mistake = "lesson: 1\ntitle: Mine\nsteps:\n  - sya: Hello\n";
  writeLessonBytes(broken, mistake);
  dialog->findChild<QLineEdit*>("say")->setText(sentence);
  dialog->findChild<QLineEdit*>("file")->setText(broken);
  dialog->accept();
  auto* error = dialog->findChild<QPlainTextEdit*>();
  REQUIRE(QTest::qWaitFor([&] { return error->isVisible(); }, test::kPatienceMs));
  CHECK(error->toPlainText().contains("broken.yaml:4"));
  CHECK(lessonBytes(broken) == mistake);
  QSignalSpy added(dialog, &AddMomentDialog::added);
  dialog->findChild<QLineEdit*>("file")->setText(folder.filePath("mine"));
  dialog->accept();
  REQUIRE(test::comes(added));
  CHECK(QDir(folder.path()).entryList(QDir::Files | QDir::Hidden) == QStringList{"broken.yaml", "mine.yaml"});

  one.await([&] { one.window.open(folder.filePath("mine.yaml")); });
  one.script().goTo(1);
  const SceneView& view = *one.room().deck().shown().at(0);
  CHECK(qt(one.script().step().say) == sentence);
  CHECK(view.session().file().fingerprint() == fingerprint);
  CHECK(view.scene().time_ns == 450'000'000);
  CHECK(view.scene().panel == "election");
  CHECK(view.scene().highlight.nodes == std::vector<std::string>{"server-3"});
  CHECK(RecordId{view.scene().highlight.event} == selected);

  QSignalSpy failed(&one.window, &MainWindow::failed);
  one.window.open(broken);
  REQUIRE(test::comes(failed));
  CHECK(one.window.failure().contains("broken.yaml:4"));
  CHECK(one.window.showsLesson());
}

TEST_CASE("a step is appended to a lesson without changing the rest of its text") {
  run_file::Head head;
  head.seed = 7;
  const MomentStep step{.say = "Look", .scenario = "a/b", .stop = "end"};
  const auto appended = [&](const std::string& text) {
    return withLessonStep(text, "T", head, step).value_or("error");
  };
  const auto block = [](const std::string& indentation, const std::string& newline = "\n") {
    const std::string next = newline + indentation + "  ";
    return indentation + "- run: { scenario: a/b, seed: 7 }" + next + "stop: end" + next + "view: stage" + next +
           "say: Look";
  };
  const std::string flow = "{ run: { scenario: a/b, seed: 7 }, stop: end, view: stage, say: Look }";
  CHECK(appended("") == "lesson: 2\ntitle: T\nsteps:\n" + block("  ") + "\n");
  CHECK(appended("lesson: 1") == "lesson: 1\n\nsteps:\n" + block("  "));
  CHECK(appended("lesson: 1\nsteps:\n- say: A # why\n\n# Last\ntitle: B\n") ==
        "lesson: 1\nsteps:\n- say: A # why\n" + block("") + "\n\n# Last\ntitle: B\n");
  CHECK(appended("lesson: 1\r\nsteps:\r\n    - say: |\r\n        # A\r\n") ==
        "lesson: 1\r\nsteps:\r\n    - say: |\r\n        # A\r\n" + block("    ", "\r\n") + "\r\n");
  CHECK(appended("lesson: 1\nsteps: []\n") == "lesson: 1\nsteps: [" + flow + "]\n");
  CHECK(appended("lesson: 1\nsteps: [{ say: A }, # ]\n  ]\n") ==
        "lesson: 1\nsteps: [{ say: A }, " + flow + ", # ]\n  ]\n");
  for (const char* text : {"orrery: 1\n", "lesson: [", "lesson: 1\nsteps: { a: b }\n", "lesson: 1\nsteps: text\n"})
    CHECK(appended(text) == "error");
}

TEST_CASE("one command writes a picture of every step of a lesson, and options that do not apply are refused (long)") {
  const QTemporaryDir folder;
  const auto shoot = [&](const std::string& step) {
    return test::run_command(test::built_file("gui/orrery-window"),
                             {kSampleLesson, "--step", step, "--screenshot", folder.filePath("s.png").toStdString()},
                             {{"ORRERY_PROGRAM", ORRERY_PROGRAM}});
  };
  CHECK(shoot("all").exit_code == 0);
  const test::Outcome beyond = shoot("8");
  CHECK(beyond.exit_code == 2);
  CHECK_THAT(beyond.err, Catch::Contains("the lesson has 7 steps"));
  CHECK(QDir(folder.path()).entryList(QDir::Files).join(u' ') ==
        "s-01.png s-02.png s-03.png s-03a.png s-04.png s-05.png s-05a.png s-06.png s-06a.png s-07.png");
  CHECK(readCommand({kSampleLesson, "--step", "3", "--answer", "--seed", "2"}).has_value());
  for (const std::vector<std::string>& wrong : {std::vector<std::string>{kSampleLesson, "--seek", "1s"},
                                                {kSampleLesson, "--step", "0"},
                                                {kSampleLesson, "--step", "all"},
                                                {"lessons", "--seed", "2"},
                                                {"sharding/first-rebalance", "--step", "2"}})
    CHECK_FALSE(readCommand(wrong).has_value());
}

}  // namespace
}  // namespace orrery::gui
