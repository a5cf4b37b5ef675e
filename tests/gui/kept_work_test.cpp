// Whatever replaces or leaves a user's work keeps it under "Earlier versions".
#include <random>

#include <QCryptographicHash>

#include "gui/working_user.h"
#include "support/suite.h"

namespace orrery::gui {
namespace {

using VersionNames = std::vector<std::string>;
const std::string kDemoTitle = "Leader election: three Raft servers choose a leader: ";

TEST_CASE("each set of faults is under Continue, even after a look at the original", "[slow]") {
  WorkingUser user;
  user.open(kShippedDemo);
  for (const int time : {300, 400, 500}) user.addCrash(time);
  const QString three = user.text();
  user.chooseRun([](const QList<QAction*>& runs) { return runs.first(); });
  REQUIRE(user.text() != three);
  user.push("‹ Back");
  user.open(kShippedDemo);
  user.addCrash(600);
  user.restart();
  CHECK(user.asked == 0);
  CHECK(user.versionNames() == VersionNames{kDemoTitle + "With a crash · Left without saving",
                                            kDemoTitle + "With three crashes · Before choosing another run"});
  user.push("Continue");
  user.push("With three crashes");
  REQUIRE(QTest::qWaitFor([&] { return user.window->room()->scenarioText() == three; }, test::kPatienceMs));
  CHECK(user.window->room()->runList().accessibleDescription() == "With three crashes");
}

TEST_CASE("looking at runs, variants, versions and an empty system keeps and changes nothing", "[slow]") {
  WorkingUser user;
  user.open(kShippedDemo);
  user.addCrash(300);
  const QString crashed = user.text();
  user.push("‹ Back");
  const Version before = storedVersions().at(0);
  user.push("New system");
  user.push("‹ Back");
  user.open("sharding/first-rebalance");
  user.chooseRun([](const QList<QAction*>& runs) { return runs.last(); });
  user.open(user.ownFile);
  user.open(user.challengeFile);
  user.push("‹ Back");
  user.listVersions(crashed);
  user.restart();
  REQUIRE(storedVersions().size() == 1);
  CHECK((storedVersions()[0].label() == before.label() && storedVersions()[0].timeMs == before.timeMs));
  CHECK(user.asked == 0);
}

TEST_CASE("saving keeps what the file held, and a restored version is an edit of the present file", "[slow]") {
  WorkingUser user;
  user.open(user.ownFile);
  user.typeWorkers("7");
  user.push("Save");
  const QString seven = test::textOf(user.ownFile);
  CHECK(seven.contains("workers: 7"));
  user.typeWorkers("8");
  user.push("‹ Back");
  CHECK(user.asked == 1);
  const auto rows = user.listVersions();
  REQUIRE(rows.size() == 3);
  CHECK((rows[0].text.contains("workers: 8") && rows[0].label.endsWith("Left without saving")));
  CHECK((rows[1].text == seven && rows[1].label.endsWith("Saved as shop.yaml")));
  CHECK((rows[2].title == "My shop" && rows[2].label == "Before shop.yaml was overwritten"));
  user.listVersions(kOwnShop);
  CHECK(test::textOf(user.ownFile) == seven);
  user.press(Qt::Key_S, Qt::ControlModifier);
  CHECK(test::textOf(user.ownFile) == kOwnShop);
}

TEST_CASE("a new system is listed by its title and its groups", "[slow]") {
  WorkingUser user;
  for (const char* title : {"Bakery", "Bank"}) {
    user.push("New system");
    user.window->desk().edit(QString(kOwnShop).replace("My shop", title).toStdString());
    user.wait();
    user.push("‹ Back");
  }
  CHECK(user.versionNames() == VersionNames{"Bank: With users and web · Left without saving",
                                            "Bakery: With users and web · Left without saving"});
}

TEST_CASE("a design is kept when it is checked, saved or replaced", "[slow]") {
  WorkingUser user;
  user.open(user.challengeFile);
  user.typeWorkers("2");
  user.push("Check");
  const QString two = user.text();
  user.window->challengeRoom()->saveDesign(user.saveAs);
  user.typeWorkers("3");
  user.push("Start again");
  user.typeWorkers("4");
  user.listVersions(two);
  CHECK(user.versionNames() == VersionNames{"Rush: Before restoring another version", "Rush: Before Start again",
                                            "Rush: Checked: 20 of 100 · Saved as copy.yaml"});
}

TEST_CASE("if no version can be kept, leaving asks first", "[slow]") {
  WorkingUser user;
  user.open(kShippedDemo);
  user.addCrash(300);
  setVersionFolder(user.ownFile + "/versions");
  user.answer = QMessageBox::Cancel;
  const bool hasClosed = user.window->close();
  setVersionFolder({});
  CHECK_FALSE(hasClosed);
  CHECK(user.asked == 1);
  CHECK(user.window->failure().contains("cannot be kept"));
}

TEST_CASE("the changed runs, designs and marks that version 0.5.0 stored are migrated", "[slow]") {
  WorkingUser user;
  const challenge::Challenge task = challenge::read_challenge(user.challengeFile.toStdString()).value();
  const auto digest = [](const QByteArray& text) {
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex().left(16));
  };
  const QString crashed = test::scenarioText(kShippedDemo) + "seed: 4\n", start = qt(task.start),
                tried = QString(start).replace("workers: 1", "workers: 2"),
                passing = QString(start).replace("100ms", "5ms");
  QSettings settings;
  settings.setValue("keptRuns", QVariantList{QStringList{kShippedDemo, "", "4", crashed, "With seed 4", "Election"}});
  settings.beginGroup("challenge-" + digest("rush/Rush"));
  const QVariantMap values{
      {"text", passing},
      {"earlier", QStringList{start, tried}},
      {"hints", 1},
      {"bestPoints", 100},
      {"bestPrice", 1},
      {"bestText", passing},
      {"bestSource", digest(screens::kSmallChallenge)},
      {"source", digest(screens::kSmallChallenge)},
      {"grade", QByteArray(R"({"status": "passed", "points": 100, "price": 1})")},
      {"graded",
       "{ orrery: 1, title: Rush, run_for: 4s, system: { users: { kind: client, arrivals: poisson rate=2/s, calls: "
       "{ web: { timeout: 1s } } }, web: { kind: service, workers: 1, service_time: 5ms } } }"}};
  for (const QString& key : values.keys()) settings.setValue(key, values[key]);
  CHECK(progressText(task, storedWork(task)) == "✓ Passed at price 1");
  const challenge::Challenge reworded =
      challenge::read_challenge_text(QByteArray(screens::kSmallChallenge).replace("Rush", "Hurry").data(), task.path)
          .value();
  CHECK(progressText(reworded, storedWork(reworded)) == "✓ Passed at price 1");
  CHECK(storedWork(reworded).hintsShown == 1);
  user.restart();
  CHECK_THAT(user.versionNames(), Catch::Matchers::UnorderedEquals(VersionNames{
                                      "Election: With seed 4", "Rush: Checked: 100 of 100", "Rush: Edit 2 of 3"}));
  CHECK_FALSE((QSettings().contains("keptRuns") || settings.contains("earlier")));
  user.listVersions(crashed);
  CHECK(user.window->room()->order().seed == 4);
  user.listVersions(tried);
}

// It notes each text from the screen before the action that must keep it, and knows nothing of the store.
class RandomWorker {
 public:
  explicit RandomWorker(std::uint64_t seed) : random_(seed) {}

  void act() {
    MainWindow& window = *user_.window;
    if (window.challengeRoom() == nullptr && !window.desk().isActive()) return openAnother();
    if (below(2) == 0) change();
    const int action = below(8);
    if (action == 0) return leaving([this] { user_.restart(); });
    if (action == 1) return leaving([this] { user_.push("‹ Back"); });
    if (action == 2) return commit(), leaving([this] { openAnother(); });
    if (action == 3) return restoreOne();
    window.challengeRoom() != nullptr ? actOnDesign(action) : actOnScenario(action);
  }

  void findAll() {
    leaving([this] { user_.restart(); });
    QStringList listed;
    for (const WorkingUser::Row& row : user_.listVersions()) {
      CHECK_FALSE((row.title.isEmpty() || row.label.isEmpty() || listed.contains(row.text)));
      listed << row.text;
    }
    REQUIRE_FALSE(expected_.isEmpty());
    for (const QString& text : expected_) {
      INFO(text.toStdString());
      CHECK(listed.contains(text));
    }
  }

 private:
  int below(qsizetype limit) { return static_cast<int>(random_() % static_cast<std::uint64_t>(limit)); }
  bool isDesign() const { return user_.window->challengeRoom() != nullptr; }

  void openAnother() {
    const int which = below(4);
    if (which < 3) return user_.open(QStringList{kShippedDemo, user_.ownFile, user_.challengeFile}[which]);
    user_.window->openDraft(draftOf(emptyTemplate()));
    user_.window->desk().edit(QString(kOwnShop).replace("My shop", QString("Shop %1").arg(++number_)).toStdString());
    user_.wait();
    isWork_ = true;
  }

  // A value is left in its field, so the next action has to commit it.
  void change() {
    isWork_ = true;
    if (!user_.text().contains("web:")) return user_.addCrash(100 + 3 * ++number_);
    if (isDesign()) user_.window->challengeRoom()->session().edit(user_.text() + QString("# %1\n").arg(++number_));
    user_.wait();
    const QString workers = QString::number(isDesign() ? 1 + below(4) : 2 + ++number_);
    typed_ = user_.text().replace(QRegularExpression("workers: \\d+"), "workers: " + workers);
    user_.typeWorkers(workers);
  }
  // For the actions that are called directly, because they would need a file dialog.
  void commit() {
    if (!typed_.isEmpty()) user_.press(Qt::Key_Return);
    user_.wait();
  }
  void expectShown() {
    expected_ << (typed_.isEmpty() ? user_.text() : std::exchange(typed_, {}));
    isWork_ = false;
  }
  void leaving(const std::function<void()>& act) {
    if (isWork_) expectShown();
    act();
  }

  void restoreOne() {
    QStringList offered = expected_;
    if (isDesign()) offered.removeIf([](const QString& text) { return !text.contains("title: Rush"); });
    if (!offered.isEmpty()) leaving([&] { user_.listVersions(offered[below(offered.size())]); });
    commit();
    typed_.clear();
  }

  void actOnDesign(int action) {
    if (action == 4) return leaving([this] { user_.push("Start again"); });
    if (action == 5) return expectShown(), user_.push("Check");
    commit();
    const QString file = user_.folder.filePath("design.yaml");
    if (action == 6 && QFileInfo::exists(file)) return leaving([&] { user_.open(file); });
    expectShown();
    user_.window->challengeRoom()->saveDesign(file);
  }

  void actOnScenario(int action) {
    if (action < 6) {
      commit();
      const QString before = user_.text();
      typed_.clear();
      user_.chooseRun([this](const auto& runs) { return runs[below(runs.size())]; });
      if (user_.text() != before && std::exchange(isWork_, false)) expected_ << before;
      return;
    }
    expectShown();
    user_.press(Qt::Key_S, Qt::ControlModifier);
    user_.wait();
  }

  WorkingUser user_;
  std::mt19937_64 random_;
  QStringList expected_;
  QString typed_;        // the text with the value that is still in its field
  bool isWork_ = false;  // the user has changed the text since it was last noted
  int number_ = 0;
};

TEST_CASE("random actions and restarts lose no version that was saved, checked or left (swept)", "[slow]") {
  for (std::uint64_t seed = 1; seed <= test::last_seed(10); ++seed) {
    INFO("seed " << seed);
    RandomWorker worker(seed);
    for (int action = 0; action < 20; ++action) worker.act();
    worker.findAll();
  }
}

}  // namespace
}  // namespace orrery::gui
