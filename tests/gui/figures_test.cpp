// The window keeps one measure and one verdict in its badge, its chart and its batches.
#include <QAction>
#include <catch2/catch.hpp>

#include "gui/batch_window.h"
#include "support/locations.h"
#include "views/build/timeline_layer.h"
#include "views/common/look.h"
#include "views/common/verdict_button.h"
#include "views/editor/code_edit.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"

namespace orrery::gui {
namespace {

TEST_CASE("a long verdict is wrapped, and every control of the top bar stays in sight") {
  GalleryWindow one;
  one.window.runScenario({"sharding/first-rebalance", 1, {}, {}});
  REQUIRE(one.settles());
  auto* badge = one.window.room()->findChild<VerdictButton*>();
  one.window.room()->session().setCovered(false);
  badge->setText(
      "✗ 2 goals missed; database lost 17 commits; 1,204 requests failed and 31 hung; 743 requests were late; "
      "worker fell up to 12 s behind; database had no primary for 8.1 s");
  const QWidget& bar = *badge->parentWidget();
  for (const int width : {1366, 1024}) {
    one.window.resize(width, 768);
    REQUIRE(
        QTest::qWaitFor([&] { return bar.width() == width && badge->size() == badge->sizeHint(); }, test::kPatienceMs));
    CHECK(badge->height() > badge->fontMetrics().height());
    for (const Pill* button : bar.findChildren<Pill*>())
      if (button->isVisible()) CHECK(bar.rect().contains(QRect(button->mapTo(&bar, QPoint()), button->size())));
  }
}

TEST_CASE("the chart and the text of a changed example lack its demonstration", "[slow]") {
  GalleryWindow one;
  one.window.runScenario({"ambassador/retry-storm", 1, "no-budget", {"system.ambassador.calls.backend.timeout=2s"}});
  REQUIRE(one.settles());
  one.window.desk().open();
  REQUIRE(one.settles());
  QStringList labels;
  for (const TimelineLayer::Item& item : one.window.room()->findChild<TimelineLayer*>()->items()) labels << item.label;
  CHECK(labels.filter("at most 40%").isEmpty());
  const QString text = one.window.desk().editor()->draft().text();
  CHECK(text.section("# Changed example.", 1).contains("at_most: 40%"));
  CHECK_FALSE(text.section("# Changed example.", 0, 0).contains("at_most: 40%"));
  CHECK(labels.filter("fails").isEmpty());
}

TEST_CASE("a typed change of an example keeps the cursor, and one Undo restores the original", "[slow]") {
  GalleryWindow one;
  one.window.runScenario({"circuit-breaker/first-trip", 1, {}, {}});
  REQUIRE(one.settles());
  ScenarioEditor& editor = *one.window.desk().editor();
  const QString original = editor.draft().text();
  REQUIRE(editor.code().find("workers: 1"));
  editor.code().moveCursor(QTextCursor::EndOfLine);
  editor.code().insertPlainText("0");
  editor.run();
  CHECK(editor.draft().text().contains("# Changed example."));
  CHECK(QTest::qWaitFor([&] { return one.window.room()->scenarioText() == editor.draft().text(); }, test::kPatienceMs));
  editor.code().textCursor().insertText("0");
  CHECK(editor.draft().text().contains("    workers: 100\n"));
  editor.code().undo();
  editor.code().undo();
  CHECK(editor.draft().text() == original);
}

TEST_CASE("a batch and its runs keep the measure of the scene", "[slow]") {
  BatchWindow one;
  one.window.runScenario(
      {QString::fromStdString(ORRERY_SOURCE_DIR "/tests/run/outcome/systems/orders.yaml"), 1, {}, {}});
  REQUIRE(one.settles());
  const Metric* metric = one.window.room()->claims().at(0)->metric;
  REQUIRE(metric->harm == Harm::backlog);
  emit one.window.room()->variationWanted();
  one.page().chooseSetting("system.buyer.arrivals");
  one.vary("poisson rate=20/s, poisson rate=160/s", 1);
  one.finish();
  const auto& results = one.page().batch().results();
  CHECK_THAT(results.experiment.measures.at(0).text, Catch::Contains(std::string(metric->name)));
  one.opened.clear();
  one.click(1, results.runs.at(0).at(1).at(0));
  REQUIRE(test::comes(one.opened));
  REQUIRE(one.settles());
  CHECK(one.window.room()->claims().at(0)->metric == metric);
}

}  // namespace
}  // namespace orrery::gui
