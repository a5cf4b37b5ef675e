// Batches of several settings in the window: full grids, and the search for the best settings.
#include <QClipboard>
#include <QComboBox>
#include <QTabWidget>
#include <QTableWidget>

#include "gui/batch_window.h"
#include "views/compare/factor_row.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"

namespace orrery::gui {
namespace {

// A request arrives every 10 ms, so a service time of 25 ms needs three workers.
constexpr const char* kTunedQueue = R"(orrery: 1
title: A queue
result: A request took {mean latency of user}.
run_for: 1s
system:
  user: { kind: client, arrivals: constant rate=100/s, calls: { web: { timeout: 5s } } }
  web: { kind: service, workers: 1, service_time: 45ms }  # my note
)";

struct TuningWindow : BatchWindow {
  void click(const QString& text) {
    for (QPushButton* button : page().findChildren<QPushButton*>())
      if (button->isVisible() && button->text().remove(u'&') == text) return button->click();
    FAIL("no button " << text.toStdString());
  }
  void fillLastRow(const QString& setting, const QString& values) {
    FactorRow* row = page().findChildren<FactorRow*>().last();
    row->choose(setting);
    row->findChild<QLineEdit*>("values")->setText(values);
  }
  void openScenario() {
    window.open(path);
    REQUIRE(test::comes(opened));
  }
  void fillForm(const QString& question) {
    emit window.room()->variationWanted();
    fillLastRow("system.web.workers", "1, 2, 3");
    click("Add a setting");
    fillLastRow("system.web.service_time", "25ms, 45ms");
    page().findChild<QComboBox*>("question")->setCurrentText(question);
    page().findChild<QSpinBox*>()->setValue(5);
    page().findChild<QSpinBox*>("budget")->setValue(60);
  }
  QComboBox& objective(int index) { return *page().findChildren<QComboBox*>("objective").at(index); }
  void run(const QString& button = "Run") {
    click(button);
    finish();
    REQUIRE(label("Error details").toStdString().empty());
  }
  void open(const QString& button) {
    opened.clear();
    click(button);
    REQUIRE(test::comes(opened));
  }
  QString text() { return window.desk().editor()->draft().text(); }
  static QString textWith(int workers) {
    return QString(kTunedQueue).replace("workers: 1", QString("workers: %1").arg(workers)).replace("45ms", "25ms");
  }

  QString path = write("queue.yaml", kTunedQueue);
};

TEST_CASE("the winner of a tuned batch is watched as a copy, and applied as one step of Undo", "[slow]") {
  TuningWindow one;
  one.openScenario();
  one.fillForm("Find the best settings");
  one.run();
  CHECK_THAT(one.answer().toStdString(), Catch::Contains("workers 3") && Catch::Contains("25"));
  const auto* plots = one.page().findChild<QTabWidget*>("plots");
  CHECK(QTest::qWaitFor([&] { return 3 * plots->height() > 2 * plots->parentWidget()->height(); }, test::kPatienceMs));
  one.click("Copy as options");
  CHECK(QGuiApplication::clipboard()->text() == "--set system.web.workers=3 --set system.web.service_time=25ms");

  const ScenarioEditor* own = one.window.desk().editor();
  one.open("Watch a run");
  CHECK(one.window.desk().editor() != own);
  CHECK(one.text().contains("workers: 3"));
  one.escape();
  one.open("Apply to the scenario");
  CHECK(one.window.desk().editor() == own);
  CHECK(one.text() == TuningWindow::textWith(3));
  one.window.desk().tools().undo->trigger();
  CHECK(one.text() == kTunedQueue);
}

TEST_CASE("a cancelled search names no winner, and resumes to the cheapest settings within a bound (long)") {
  TuningWindow one;
  one.openScenario();
  one.fillForm("Find the best settings");
  one.page().findChild<QLineEdit*>("values")->setText("1 to 8 by 1");
  one.page().findChild<QSpinBox*>("budget")->setValue(150);
  one.objective(0).setCurrentIndex(one.objective(0).findText("system.web.workers"));
  one.page().findChild<QLineEdit*>("bound")->setText("30 ms");
  one.click("Run");
  one.click("Cancel");
  CHECK_FALSE(one.page().batch().results().hasFinalists());
  one.run("Resume");
  one.open("Apply to the scenario");
  CHECK(one.text() == TuningWindow::textWith(3));
}

TEST_CASE("an experiment file with two objectives shows its Pareto plot, and so do its stored results", "[slow]") {
  TuningWindow one;
  one.window.open(one.write("front.experiment.yaml", R"(experiment: 1
scenario: queue.yaml
set: { system.web.service_time: 25ms }
vary: [{ system.web.workers: [1, 2, 3, 4] }]
minimise: [system.web.workers, mean latency of user]
seeds: 1..3
budget: 60
)"));
  REQUIRE(one.window.showsBatch());
  one.finish();
  const QString answer = one.answer(), saved = one.folder.filePath("saved");
  CHECK(answer.contains("Pareto"));
  REQUIRE(one.page().batch().save(saved).isEmpty());
  one.window.open(saved);
  CHECK(one.answer() == answer);
  CHECK(one.page().findChild<QTabWidget*>("plots")->tabText(2).contains("Pareto"));

  one.page().findChild<QTableWidget*>()->selectRow(1);
  one.open("Apply to the scenario");
  CHECK(one.text() == TuningWindow::textWith(2));
  one.window.desk().tools().undo->trigger();
  CHECK(one.text() == kTunedQueue);
}

TEST_CASE("a grid of two settings of a draft names both, and opens a run with both", "[slow]") {
  TuningWindow one;
  one.openScenario();
  one.opened.clear();
  one.window.desk().edit(QString(kTunedQueue).replace("constant", "poisson").toStdString());
  REQUIRE(test::comes(one.opened));
  one.fillForm("Compare all values");
  one.run();
  CHECK_THAT(one.answer().toStdString(), Catch::Contains("workers") && Catch::Contains("service"));
  one.opened.clear();
  emit one.page().runWanted(one.page().batch().orderOf(2, 1));
  REQUIRE(test::comes(one.opened));
  CHECK(one.text().contains("workers: 2, service_time: 25ms"));
}

TEST_CASE("an incomplete form says what it lacks, and starts nothing") {
  TuningWindow one;
  one.openScenario();
  const auto refusal = [&] {
    one.click("Run");
    CHECK_FALSE(one.page().batch().isRunning());
    return one.label("Error details");
  };
  one.fillForm("Find the largest value that meets a target");
  CHECK(refusal().contains("one setting"));
  one.click("Remove");
  one.page().findChild<QComboBox*>("question")->setCurrentText("Find the best settings");
  one.objective(0).clearEditText();
  CHECK(refusal().contains("objective"));
  one.fillLastRow("system.web.count", "");
  CHECK(refusal().contains("values of system.web.count"));
}

}  // namespace
}  // namespace orrery::gui
