#include "views/common/look.h"

#include <cmath>
#include <fstream>

#include <QLabel>
#include <QLayout>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>

#include "gui/patience.h"
#include "gui/run_files.h"
#include "view/theme.h"
#include "views/compare/compare_room.h"
#include "views/panels/charts.h"

namespace orrery::gui {
namespace {

TEST_CASE("only failure is red, and in the dark theme nothing is as vivid") {
  using enum picture::Ink;
  const auto chroma = [](const QColor& colour) { return colour.saturation() * colour.value(); };
  for (const bool isDark : {false, true}) {
    const QColor red = picture::rgb_of({refusing}, isDark);
    for (const picture::Ink ink : {serving, in_charge, undecided, down, slow, good, term, owner})
      for (const picture::Rgb hue : picture::hues_of(ink, isDark)) {
        const bool isReddish = std::abs(std::remainder(QColor(hue).hue() - red.hue(), 360)) < 25;
        if (isReddish) CHECK(2 * chroma(hue) < chroma(red));
        if (isDark) CHECK(chroma(hue) < chroma(red));
      }
  }
}

TEST_CASE("an open dialog has its title as a heading, and follows the theme and the text size") {
  Look& look = Look::instance();
  QMessageBox box(QMessageBox::Warning, "<b>Title", "Text", QMessageBox::Save);
  box.setDefaultButton(QMessageBox::Save);
  box.show();
  const auto* heading = qobject_cast<QLabel*>(box.layout()->menuBar());
  REQUIRE(heading != nullptr);
  CHECK(heading->text() == "<b>Title");
  CHECK(heading->textFormat() == Qt::PlainText);
  for (const bool isChanged : {true, false}) {
    look.setDark(isChanged);
    look.setTextScale(isChanged ? 1.5 : 1);
    QCoreApplication::processEvents();
    CHECK(box.grab().toImage().pixelColor(5, 5) == look.panel());
    CHECK(box.defaultButton()->grab().toImage().pixelColor(6, 12) == look.ink());
    CHECK(heading->palette().color(heading->foregroundRole()) == look.ink());
    CHECK(box.defaultButton()->font().pixelSize() == look.words().pixelSize());
  }
}

TEST_CASE("a dialog dims its window only while it is open, and shows all of a long message") {
  QWidget window;
  window.show();
  const auto lightness = [&] { return window.grab().toImage().pixelColor(5, 5).lightness(); };
  const int before = lightness();
  QMessageBox box(QMessageBox::NoIcon, "Title", QString("A long text. ").repeated(30), QMessageBox::Ok, &window);
  box.setModal(GENERATE(true, false));
  box.setAttribute(Qt::WA_ShowWithoutActivating);
  box.show();
  CHECK(lightness() < before);
  const auto* text = box.findChild<QLabel*>("qt_msgbox_label");
  CHECK(text->wordWrap());
  CHECK(text->height() >= text->heightForWidth(text->width()));
  box.accept();
  CHECK(lightness() == before);
}

TEST_CASE("a comparison leads with the outcome and its chart") {
  const QTemporaryDir folder;
  const std::string scenario = folder.filePath("shop.yaml").toStdString();
  std::ofstream(scenario) << R"(orrery: 1
title: Shop
run_for: 1s
system:
  client: { kind: client, calls: { shop: { timeout: 1s } } }
  shop: { kind: service }
)";
  const test::MadeRun unchecked(scenario);
  std::ofstream(scenario, std::ios::app) << "expect: [{ metric: success_rate, at_least: 90% }]\n";
  const test::MadeRun calm(scenario), broken(scenario, {"--set", "system.shop.error_rate=50%"});
  const auto checkLead = [](const test::MadeRun& left, const test::MadeRun& right, const std::string& lead) {
    auto comparison = Comparison::open(QString::fromStdString(left.path()), QString::fromStdString(right.path()));
    REQUIRE(comparison);
    CompareRoom room(*std::move(comparison), "before", "after");
    room.resize(1366, 768);
    room.show();
    REQUIRE(QTest::qWaitFor([&] { return room.comparison().found().has_value(); }, test::kPatienceMs));
    CHECK_THAT(room.summary().toStdString(),
               Catch::Matchers::StartsWith(lead) && Catch::Contains("Chart: % of requests"));
    CHECK_FALSE(room.findChild<ChartsView*>()->isVisible());
  };
  checkLead(calm, broken, "Worse: failed requests rose from 0 to");
  checkLead(unchecked, broken, "Worse: failed requests rose from 0 to");
  checkLead(broken, calm, "Better: failed requests fell");
  checkLead(broken, broken, "The outcome is the same.");
}

}  // namespace
}  // namespace orrery::gui
