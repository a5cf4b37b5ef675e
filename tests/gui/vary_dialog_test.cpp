// A setting varied over seeds from the window, with real runs.
#include "views/compare/vary_dialog.h"

#include <algorithm>

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTest>

#include "gui/patience.h"
#include "support/command.h"
#include "views/compare/runs_chart.h"

namespace orrery::gui {
namespace {

struct Varied {
  Varied() {
    dialog.resize(900, 640);
    dialog.show();
  }
  QString answer() const {
    for (const QLabel* label : dialog.findChildren<QLabel*>())
      if (!label->accessibleName().isEmpty()) return label->text();
    return {};
  }
  void run(const QString& values, int seeds) {
    dialog.findChild<QLineEdit*>(QStringLiteral("values"))->setText(values);
    dialog.findChild<QSpinBox*>()->setValue(seeds);
    QTest::mouseClick(dialog.findChild<QPushButton*>(), Qt::LeftButton);
  }

  VaryDialog dialog{QStringLiteral(ORRERY_PROGRAM),
                    {QStringLiteral("leader-election/first-election"), 1, {}, {QStringLiteral("run_for=1s")}},
                    {{"system.server.election_timeout", "Election timeout", {"75ms..150ms", "150ms..300ms"}, {}, {}}},
                    nullptr};
};

TEST_CASE("the window varies a knob over seeds, and a click on a run asks for it beside the median one") {
  Varied varied;
  QSignalSpy ended(&varied.dialog.batch(), &SeedBatch::ended);
  varied.run(QStringLiteral("75ms..150ms, 150ms..300ms"), 10);
  CHECK(varied.dialog.batch().isRunning());
  REQUIRE(test::comes(ended));
  CHECK(ended.first().first().toString() == QString());
  CHECK(varied.dialog.batch().done() == 20);
  CHECK(varied.answer().contains(QStringLiteral("longer with 150ms..300ms than with 75ms..150ms")));

  QSignalSpy wanted(&varied.dialog, &VaryDialog::pairWanted);
  RunsChart& chart = varied.dialog.chart();
  const auto& runs = varied.dialog.batch().figures(0)[1];
  const auto longest =
      *std::max_element(runs.begin(), runs.end(), [](const auto& a, const auto& b) { return a.figure < b.figure; });
  QTest::mouseClick(&chart, Qt::LeftButton, {}, chart.placeOf(1, longest).toPoint());
  REQUIRE(wanted.count() == 1);
  const auto median = wanted.first()[0].value<RunOrder>(), run = wanted.first()[1].value<RunOrder>();
  CHECK(run.seed == longest.seed);
  CHECK(median.seed != longest.seed);
  const QStringList set{QStringLiteral("run_for=1s"), QStringLiteral("system.server.election_timeout=150ms..300ms")};
  CHECK(run.set == set);
  CHECK(median.set == set);
}

TEST_CASE("a batch of the window's that was cancelled keeps what was finished, and says what is wrong with a value") {
  Varied varied;
  SeedBatch& batch = varied.dialog.batch();
  QSignalSpy ended(&batch, &SeedBatch::ended), grew(&batch, &SeedBatch::grew);
  varied.run(QStringLiteral("75ms..150ms, 150ms..300ms"), 2000);
  while (batch.done() < 3) REQUIRE(grew.wait(test::kPatienceMs));
  QTest::mouseClick(varied.dialog.findChild<QPushButton*>(), Qt::LeftButton);
  REQUIRE(test::comes(ended));
  CHECK(batch.done() < batch.total());
  CHECK(varied.answer().endsWith(QStringLiteral("The batch was cancelled.")));

  ended.clear();
  varied.run(QStringLiteral("soon"), 2);
  REQUIRE(test::comes(ended));
  CHECK(varied.answer().contains(QStringLiteral("soon")));
}

}  // namespace
}  // namespace orrery::gui
