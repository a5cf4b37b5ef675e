#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <catch2/catch.hpp>

#include "gui/gallery_window.h"
#include "study/builder/system_sketch.h"
#include "view/text_metrics.h"
#include "views/common/pill.h"
#include "views/common/settings_dialog.h"
#include "views/stage/action_card.h"
#include "views/stage/stage.h"

namespace orrery::gui {
namespace {

TEST_CASE("a card's button grows to hold a long label") {
  QWidget room, stage(&room);
  auto* card = new ActionCard(room, stage);
  for (const char* label : {"Crash", "Reconfigure the calls from recommendations to the product database"})
    card->addRow({card->addAction(label)}, ActionCard::Style::outlined);
  const auto buttons = card->findChildren<QAbstractButton*>();
  CHECK(buttons[1]->sizeHint().height() >= buttons[0]->sizeHint().height() + card->fontMetrics().lineSpacing());
}

TEST_CASE("a form's labels leave out the keys that all paths share") {
  const auto labelsOf = [](const char* first, const char* second) {
    QWidget parent;
    const Parameter setting{"setting", ParameterType::text, "", "", "help"};
    const SettingsDialog dialog(parent, "Title", {{first, setting}, {second, setting}}, {});
    QStringList labels;
    for (const QLabel* label : dialog.findChildren<QLabel*>())
      if (label->buddy() != nullptr) labels << label->text();
    return labels.join(" | ").toStdString();
  };
  CHECK(labelsOf("calls.db.timeout", "calls.db.retry.max_attempts") == "Timeout | Retry: max attempts");
  CHECK(labelsOf("calls.db.timeout", "calls.db2.timeout") == "Db: timeout | Db2: timeout");
  CHECK(labelsOf("key", "keys") == "Key | Keys");
}

TEST_CASE("a fault is injected from a form, which stays open on an error") {
  GalleryWindow one;
  one.window.runScenario({"leader-election/first-election", 1, {}, {"run_for=1s"}});
  REQUIRE(one.settles());
  RunRoom& room = *one.window.room();
  room.session().seek(Instant::at(Duration::milliseconds(100)));
  room.session().selectNode(room.session().file().find_node("server-1"));
  REQUIRE(room.stage().actOnSelection());
  for (const char* label : {"&Other fault…", "Slowdown…"}) {
    const auto actions = room.findChildren<QAction*>();
    const auto action = std::ranges::find(actions, QString(label), &QAction::text);
    REQUIRE(action != actions.end());
    (*action)->trigger();
  }
  auto* dialog = room.findChild<SettingsDialog*>();
  REQUIRE(dialog != nullptr);
  for (QMenu* menu : room.findChildren<QMenu*>()) menu->hide();
  one.opened.clear();
  dialog->findChild<QLineEdit*>("factor")->setText("much");
  dialog->accept();
  CHECK(dialog->error().contains("much"));
  dialog->findChild<QLineEdit*>("factor")->setText("7");
  dialog->accept();
  REQUIRE(test::comes(one.opened));
  CHECK_THAT(one.window.room()->textAsRun().toStdString(), Catch::Contains("slow: server-1, factor: 7"));
}

TEST_CASE("a figure and its unit stay on one line") {
  CHECK(picture::wrapped_lines("after 161 ms.", picture::text_width("after 161") + 1, {}) ==
        std::vector<std::string>{"after", "161 ms."});
}

TEST_CASE("only an empty system invites a drop, and a faulty one does not") {
  const auto invites = [](const std::string& groups) {
    return builder::isBlank(
        {scenario_text_as("orrery: 1\ntitle: Mine\nrun_for: 1s\nsystem: " + groups, "mine.yaml"), {}});
  };
  CHECK(invites("{}"));
  CHECK_FALSE(invites("{ web: { kind: servise } }"));
  CHECK_FALSE(invites("{ web: {"));
}

}  // namespace
}  // namespace orrery::gui
