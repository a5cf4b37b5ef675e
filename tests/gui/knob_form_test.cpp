#include "views/common/knob_form.h"

#include <algorithm>

#include <QDoubleSpinBox>
#include <QLabel>
#include <QSignalSpy>

#include <catch2/catch.hpp>

#include "scenario/loader.h"

namespace orrery::gui {
namespace {

struct FormOfKnobs {
  explicit FormOfKnobs(const std::string& name, const std::string& variant = {}) {
    const Scenario scenario = load_scenario(name).value();
    form.setKnobs(
        editing::knobValues(scenario.source, scenario.knobs, variant).value_or(std::vector<editing::KnobValue>()));
  }
  QDoubleSpinBox& openDuration() const {
    const auto all = form.findChildren<QDoubleSpinBox*>();
    const auto found = std::ranges::find(all, QString("Open duration"), &QWidget::accessibleName);
    REQUIRE(found != all.end());
    return **found;
  }

  KnobForm form{QString()};
};

TEST_CASE("a knob's range has its unit beside the figure") {
  const FormOfKnobs one("circuit-breaker/first-trip");
  const QSignalSpy turned(&one.form, &KnobForm::turned);
  CHECK(one.openDuration().suffix() == " ms");
  CHECK(one.openDuration().minimum() == 500);
  CHECK(one.openDuration().maximum() == 5000);
  one.openDuration().setValue(1500);
  REQUIRE(turned.count() == 1);
  CHECK(turned[0][1] == "1500ms");
}

TEST_CASE("a knob of a part that the variant does without says so, and cannot be turned") {
  const FormOfKnobs without("circuit-breaker/cascade", "without-breaker");
  CHECK_FALSE(without.openDuration().isEnabled());
  CHECK(without.openDuration().text() == "–");
  CHECK(std::ranges::count(without.form.findChildren<QLabel*>(), QString("Open duration (no breaker)"),
                           &QLabel::text) == 1);
  CHECK(FormOfKnobs("circuit-breaker/cascade", "with-breaker").openDuration().isEnabled());
}

}  // namespace
}  // namespace orrery::gui
