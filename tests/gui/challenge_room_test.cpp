#include "views/challenge/challenge_room.h"

#include <QCryptographicHash>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QScrollArea>
#include <catch2/catch.hpp>

#include "gui/analysed_window.h"
#include "models/qt_text.h"
#include "models/save_file.h"
#include "screens/small_challenge.h"
#include "views/challenge/cause_panel.h"
#include "views/editor/code_edit.h"
#include "views/stage/stage.h"
#include "views/window/gallery.h"
#include "views/window/gallery_card.h"

namespace orrery::gui {
namespace {

using screens::kSmallChallenge;

struct ChallengeWindow : GalleryWindow {
  ChallengeWindow() {
    REQUIRE(saveFile(path, kSmallChallenge).isEmpty());
    window.open(path);
    wait();
  }
  ChallengeRoom& room() { return *window.challengeRoom(); }
  void wait() {
    INFO(window.failure().toStdString());
    REQUIRE(window.challengeRoom() != nullptr);
    REQUIRE(QTest::qWaitFor([this] { return !room().isBusy(); }, test::kPatienceMs));
    QTest::qWait(1);
  }
  QAbstractButton* button(const QString& text) {
    for (auto* one : room().findChildren<QAbstractButton*>())
      if (one->text() == text) return one;
    throw std::runtime_error("no button " + text.toStdString());
  }
  void click(const QString& text) {
    button(text)->click();
    QTest::qWait(1);
    wait();
  }
  bool shows(const QString& text) {
    return std::ranges::any_of(room().findChildren<QLabel*>(), [&](const QLabel* label) {
      return label->isVisible() && label->text().simplified().contains(text);
    });
  }
  void dropOn(const QString& part, NodeId node) {
    QWidget* tile = button(part);
    settleLayouts();
    Stage& stage = room().viewer().scene()->stage();
    const QPoint at = tile->mapFromGlobal(stage.mapToGlobal(stage.placeOf(node).value_or(QRectF()).center().toPoint()));
    QTest::mousePress(tile, Qt::LeftButton);
    QMouseEvent move(QEvent::MouseMove, at, tile->mapToGlobal(at), Qt::NoButton, Qt::LeftButton, {});
    QCoreApplication::sendEvent(tile, &move);
    QTest::mouseRelease(tile, Qt::LeftButton, {}, at);
    wait();
  }

  QTemporaryDir folder;
  QString path = folder.filePath("rush.yaml");
};

TEST_CASE("a challenge is solved by a drop, and its work survives leaving the page", "[slow]") {
  ChallengeWindow one;
  CHECK(one.room().viewer().order().seed == 7);
  one.click("Check");
  CHECK(one.shows("20 of 100"));
  one.click("Hint 1 of 2");
  CHECK(one.shows("Look at web."));
  CHECK_FALSE(one.shows("Tune it."));
  one.dropOn("Tuning", NodeId{1});
  CHECK(one.shows("1 of 2"));
  CHECK(one.shows("Outdated"));
  CHECK_FALSE(one.shows("20 of 100"));
  CHECK_FALSE(one.shows("The queue is gone."));
  one.click("Check");
  CHECK(one.shows("100 of 100"));
  one.click("Start again");

  one.window.showGallery();
  CHECK(one.window.challengeRoom() == nullptr);
  one.window.open(one.path);
  one.wait();
  CHECK(one.shows("Look at web."));
  one.window.restore(storedVersions().at(0));
  one.wait();
  CHECK(one.shows("The queue is gone."));
  one.room().findChild<QAbstractButton*>("item/tuning/web")->click();
  one.wait();
  one.click("Remove");
  CHECK(one.shows("0 of 2"));
}

TEST_CASE("Passed describes the present design, and the best one can be saved and restored", "[slow]") {
  ChallengeWindow one;
  const auto card = [&] {
    const challenge::Challenge task = challenge::read_challenge(one.path.toStdString()).value();
    return progressText(task, storedWork(task)).toStdString();
  };
  one.dropOn("Tuning", NodeId{1});
  CHECK(card() == "Started");
  one.click("Check");
  const QString passing = one.room().session().work().text, file = one.folder.filePath("design.yaml");
  CHECK(card() == "✓ Passed at price 1");
  CHECK_FALSE(one.shows("Your best design"));
  one.click("Start again");
  CHECK(card() == "Edited since this check · best: 100");
  one.click("Check");
  CHECK(card() == "20 of 100 points · best: 100 points");
  CHECK(one.shows("Your best design passed at price 1"));
  one.room().saveDesign(file, ChallengeRoom::Design::best);
  CHECK(challenge::file_text(file.toStdString()).value() == passing.toStdString());
  one.click("Restore");
  CHECK(one.shows("100 of 100"));
  CHECK(card() == "✓ Passed at price 1");

  one.window.showGallery();
  REQUIRE(saveFile(one.path, QByteArray(kSmallChallenge).replace("rate=60/s", "rate=600/s")).isEmpty());
  CHECK(card() == "Not checked · earlier: 100 points");
  one.window.open(one.path);
  one.wait();
  one.click("Start again");
  one.click("Check");
  CHECK(one.shows("before the challenge changed"));
  one.click("Restore");
  CHECK(one.room().session().work().text == passing);
  CHECK(card() == "20 of 100 points");
}

TEST_CASE("a challenge's prose changes no mark and hides no work", "[slow]") {
  ChallengeWindow one;
  one.dropOn("Tuning", NodeId{1});
  one.click("Check");
  const QString passing = one.room().session().work().text;
  one.window.showGallery();
  QByteArray text = QByteArray("# Week 2\n") + kSmallChallenge;
  const auto publish = [&](const char* before, const char* after) {
    REQUIRE(saveFile(one.path, text.replace(before, after)).isEmpty());
    const challenge::Challenge task = challenge::read_challenge(one.path.toStdString()).value();
    CHECK(storedWork(task).text == passing);
    return progressText(task, storedWork(task)).toStdString();
  };
  CHECK(publish("Look at web.", "Look at the web.") == "✓ Passed at price 1");
  CHECK(publish("Serve everyone.", "Serve all.") == "✓ Passed at price 1");
  CHECK(publish("title: Rush", "title: Rush hour") == "✓ Passed at price 1");
  const QString first = std::exchange(one.path, one.folder.filePath("moved.yaml"));
  CHECK(publish("title: Busy", "title: Crowded") == "✓ Passed at price 1");
  one.window.open(one.path);
  one.wait();
  CHECK(one.shows("You passed every stage"));

  one.window.showGallery();
  one.path = first;
  CHECK(publish("seeds: 7..7", "seeds: 7..8") == "Not checked · earlier: 100 points");
  one.window.open(one.path);
  one.wait();
  CHECK(one.shows("The challenge has changed since this check."));
  CHECK_FALSE(one.shows("You passed every stage"));
}

TEST_CASE("a card has a mark only for the design that Save gives") {
  const challenge::Challenge task = screens::small_challenge();
  const QString passing = qt(task.start).replace("100ms", "5ms");
  const QJsonObject passed{{"points", 100}, {"price", 1}};
  const auto card = [&](const QString& text, const QString& graded, const QJsonObject& grade) {
    return progressText(task, {text, 0, grade, graded, stagesDigest(task), checkedDesign(task, passing, passed)})
        .toStdString();
  };
  CHECK(card(passing + "# A comment\n", passing, passed) == "✓ Passed at price 1");
  CHECK(card(passing + "x", passing, passed) == "Edited since this check · best: 100");
  CHECK(card(passing + "x", passing + "x", {{"points", 0}}) == "0 of 100 points · best: 100 points");
  CHECK(card(passing, passing + "x", {{"points", 0}}) == "Edited since this check · best: 100");
}

TEST_CASE("the settings of version 0.4.0 open, and claim a pass only for the design that passed") {
  const challenge::Challenge task = challenge::read_challenge_text(kSmallChallenge, "rush.yaml").value();
  const QString start = qt(task.start), passing = QString(start).replace("100ms", "5ms");
  const auto digest = [](const QByteArray& text) {
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex().left(16));
  };
  const auto opened = [&](const QString& text, const QStringList& earlier) {
    QSettings settings;
    settings.clear();
    settings.beginGroup("challenge-" + digest("rush/Rush"));
    const QVariantMap values{
        {"text", text},
        {"earlier", earlier},
        {"hints", 1},
        {"bestPoints", 100},
        {"bestPrice", 1},
        {"source", digest(kSmallChallenge)},
        {"grade", QByteArray(R"({"status": "passed", "points": 100, "price": 1})")},
        {"graded",
         "{ orrery: 1, title: Rush, run_for: 4s, system: { users: { kind: client, arrivals: poisson rate=2/s, calls: "
         "{ web: { timeout: 1s } } }, web: { kind: service, workers: 1, service_time: 5ms } } }"}};
    for (const QString& key : values.keys()) settings.setValue(key, values[key]);
    REQUIRE(storeWork(task, storedWork(task)).isEmpty());
    const ChallengeWork work = storedWork(task);
    CHECK((work.text == text && work.hintsShown == 1 && work.best.points == 100));
    return work;
  };
  CHECK(progressText(task, opened(passing, {start})).toStdString() == "✓ Passed at price 1");
  CHECK(opened(start, {start, passing}).best.text == passing);
  CHECK(progressText(task, opened(start, {start, passing})).toStdString() == "Edited since this check · best: 100");
  CHECK(progressText(task, opened(start, {})).toStdString() == "Edited since this check · earlier: 100");
}

TEST_CASE("a challenge names a forbidden change, never runs it, and saves and opens the text as typed", "[slow]") {
  ChallengeWindow one;
  const RunOrder before = one.room().viewer().order();
  auto* code = one.room().findChild<CodeEdit*>();
  REQUIRE(code->find("100ms"));
  code->insertPlainText("1ms");
  const QString typed = code->toPlainText(), file = one.folder.filePath("design.yaml");
  one.room().saveDesign(file);
  one.wait();
  CHECK(one.shows(QString("YAML, line %1:").arg(code->textCursor().blockNumber() + 1)));
  CHECK(one.room().viewer().order() == before);
  one.click("Start again");
  one.window.open(file);
  one.wait();
  CHECK(code->toPlainText() == typed);
  CHECK(one.room().session().isChecked());
  CHECK(one.room().session().work().points() == 0);
  one.room().saveDesign(one.path);
  CHECK(challenge::read_challenge(one.path.toStdString()).has_value());
}

TEST_CASE("the form of a challenge keeps a setting within its range, and charges for it") {
  ChallengeWindow one;
  one.click("Settings");
  const auto enter = [&](const QString& value) {
    auto* line = one.room().findChild<QLineEdit*>("system.web.workers");
    line->selectAll();
    QTest::keyClicks(line, value);
    QTest::keyClick(line, Qt::Key_Return);
    one.wait();
  };
  enter("400");
  CHECK(one.room().findChild<QLabel*>("error/system.web.workers") != nullptr);
  enter("4");
  CHECK(one.shows("3 of 2: 1 too much"));
}

TEST_CASE("in a challenge, Analyse gives causes and no remedies", "[slow]") {
  ChallengeWindow one;
  one.click("Analyse");
  const CausePanel& panel = *one.room().findChild<CausePanel*>();
  REQUIRE(QTest::qWaitFor([&] { return !panel.isBusy(); }, test::kPatienceMs));
  CHECK_THAT(labelsOf(panel), Catch::Contains("How: ") && Catch::Contains("Finding the remedy is your task."));
  CHECK(panel.findChildren<CardFrame*>().isEmpty());
}

TEST_CASE("a challenge that is open twice loses neither design") {
  QSettings().clear();
  QDir(versionFolder()).removeRecursively();
  const challenge::Challenge task = challenge::read_challenge_text(kSmallChallenge, "rush.yaml").value();
  ChallengeSession first(ORRERY_PROGRAM, task), second(ORRERY_PROGRAM, task);
  first.edit(qt(task.start + "# first\n"));
  second.edit(qt(task.start + "# second\n"));
  CHECK(storedWork(task).text == second.work().text);
  CHECK(storedVersions().at(0).draft.text == first.work().text);
  CHECK(storedVersions().at(0).label() == "From another window");
}

TEST_CASE("Next follows the course after a shipped challenge", "[slow]") {
  ChallengeWindow one;
  one.window.open("challenges/lunch-rush");
  one.wait();
  one.room().driver().perform([](screens::Editor& editor) {
    editor.choose("tile/circuit-breaker");
    editor.drop({{"app", "ratings"}});
  });
  one.click("Check");
  const teaching::ListedItem next =
      teaching::next_in_course(teaching::ItemType::challenge, "lunch-rush").value_or(teaching::ListedItem());
  CHECK(one.shows(qt("Next: the exercise “" + next.title)));
  one.button("Next ›")->click();
  REQUIRE(QTest::qWaitFor([&] { return one.window.challengeRoom() == nullptr; }, test::kPatienceMs));
  CHECK(one.window.gallery()->shelf() == "exercises/circuit-breaker");
}

TEST_CASE("the start screen leads to each shipped challenge", "[slow]") {
  GalleryWindow one;
  one.window.showGallery();
  one.window.gallery()->showShelf(screens::kChallengeShelf);
  const auto cards = one.window.gallery()->findChild<QScrollArea*>()->findChildren<GalleryCard*>();
  REQUIRE(cards.size() == std::ssize(challenge::shipped_challenges()));
  cards.first()->click();
  CHECK(QTest::qWaitFor([&] { return one.window.challengeRoom() != nullptr; }, test::kPatienceMs));
}

}  // namespace
}  // namespace orrery::gui
