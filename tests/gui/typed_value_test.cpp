// Every action first commits the field that is being typed, and the keys never go to a hidden widget.
#include <QDoubleSpinBox>

#include "gui/working_user.h"
#include "views/editor/code_edit.h"
#include "views/stage/stage.h"

namespace orrery::gui {
namespace {

TEST_CASE("Save, Back and closing take the value that is being typed in any field", "[slow]") {
  using Case = std::pair<std::string, std::string>;
  const auto [field, action] =
      GENERATE(Case("form", "close"), Case("knob", "save"), Case("knob", "back"), Case("seed", "save"));
  INFO(field << ", " << action);
  WorkingUser user;
  user.answer = QMessageBox::Save;
  user.open(user.ownFile);
  field == "form" ? user.typeWorkers("12") : user.push("Settings");
  if (field == "seed") user.type(user.find<QLineEdit>("Seed"), "12");
  if (field == "knob") user.type(user.find<QDoubleSpinBox>("Workers"), "12");
  if (action == "save") user.press(Qt::Key_S, Qt::ControlModifier);
  if (action == "back") user.push("‹ Back");
  if (action == "close") CHECK(user.window->close());
  CHECK(test::textOf(user.ownFile).contains(field == "seed" ? "seed: 12" : "workers: 12"));
}

TEST_CASE("a refused value shows its error and stops every action, until Escape drops it", "[slow]") {
  const std::string field = GENERATE("form", "knob", "seed");
  INFO(field);
  WorkingUser user;
  user.open(user.ownFile);
  if (field == "form") {
    user.typeWorkers("many");
  } else {
    user.push("Settings");
    field == "seed" ? user.type(user.find<QLineEdit>("Seed"), "x")
                    : user.type(user.find<QDoubleSpinBox>("Workers"), "1");
  }
  user.push("‹ Back");
  REQUIRE(user.window->room() != nullptr);
  CHECK_THAT(labelsOf(*user.window), Catch::Contains(field == "form"   ? "many"
                                                     : field == "seed" ? "A seed is a whole number"
                                                                       : "from 2 to 400"));
  user.press(Qt::Key_S, Qt::ControlModifier);
  user.press(Qt::Key_G, Qt::ControlModifier);
  user.click(user.window->room()->stage());
  CHECK_FALSE(user.window->close());
  REQUIRE(user.window->room() != nullptr);
  CHECK(storedVersions().empty());
  user.press(Qt::Key_Escape);
  settleLayouts();
  CHECK(user.text() == kOwnShop);
  user.push("‹ Back");
  CHECK(user.window->room() == nullptr);
}

TEST_CASE("Undo takes back only the value that was being typed", "[slow]") {
  WorkingUser user;
  user.open(user.ownFile);
  user.typeWorkers("5");
  user.press(Qt::Key_Return);
  user.wait();
  user.typeWorkers("6");
  user.push("Undo");
  CHECK(user.text().contains("workers: 5"));
}

TEST_CASE("Check shows the error of a typed value, and grades only what is on the screen", "[slow]") {
  WorkingUser user;
  user.open(user.challengeFile);
  const ChallengeSession& session = user.window->challengeRoom()->session();
  user.typeWorkers("400");
  user.push("Check");
  user.press(Qt::Key_Return, Qt::ControlModifier);
  user.wait();
  CHECK(session.work().grade.isEmpty());
  CHECK_FALSE(user.find<QLabel>("error/system.web.workers").text().isEmpty());
  user.type(user.find<QLineEdit>("system.web.workers"), "3");
  user.push("Check");
  CHECK(session.work().graded.contains("workers: 3"));

  user.push("YAML");
  user.find<CodeEdit>("Text of the design").insertPlainText("# Typed\n");
  user.push("‹ Back");
  CHECK(storedVersions().at(0).draft.text.contains("# Typed"));
}

TEST_CASE("switching the theme leaves the keys working", "[slow]") {
  WorkingUser user;
  user.find<QAbstractButton>("Leader election").setFocus();
  user.push("Leader election");
  for (const bool isDark : {true, false, true}) {
    user.press(Qt::Key_D);
    CHECK(Look::instance().isDark() == isDark);
    CHECK(user.window->focusWidget() == &user.window->room()->stage());
  }
  CHECK(user.window->gallery()->query().isEmpty());
}

TEST_CASE("a hidden widget that takes the focus has to give it back", "[slow]") {
  WorkingUser user;
  user.open(user.ownFile);
  user.typeWorkers("2");
  const QWidget* field = user.window->focusWidget();
  user.window->gallery()->focusSearch();
  settleLayouts();
  CHECK(user.window->focusWidget() == field);
  user.window->gallery()->focusSearch();
  user.window->desk().close();
  settleLayouts();
  CHECK(user.window->focusWidget() == &user.window->room()->stage());
}

}  // namespace
}  // namespace orrery::gui
