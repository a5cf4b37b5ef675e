#include "scenario/editing/completion.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QTest>
#include <catch2/catch.hpp>

#include "gui/texts.h"
#include "views/editor/code_edit.h"

namespace orrery::gui {
namespace {

// At the place of the @.
std::string offeredIn(QString text) {
  const qsizetype cursor = text.indexOf(u'@');
  QStringList all;
  text.remove(cursor, 1);
  for (const editing::Completion& one : editing::completionsAt(text.toStdString(), text.left(cursor).toStdString()).all)
    all << QString::fromStdString(one.text).trimmed();
  return all.join(u' ').toStdString();
}

TEST_CASE("completion offers the keys of the section, kind, call or fault that the cursor is in") {
  CHECK(offeredIn("title: A\nrun@") == "run_for:");
  CHECK(offeredIn("network: { preset: lan, ba@ }") == "bandwidth:");
  CHECK(offeredIn("system:\n  a:\n    arr@\n    kind: client\n") == "arrivals:");
  CHECK(offeredIn("system:\n  a: { kind: client }\n\n  b: { kind: raft, arr@").empty());
  CHECK(offeredIn("system:\n  a:\n    calls:\n      b: { retry: { max_attempts: 3 }, bre@") == "breaker:");
  CHECK(offeredIn("system:\n  a:\n    calls:\n      b:\n        retry:\n          max_at@") == "max_attempts:");
  CHECK(offeredIn("faults:\n  - { at: 1s, slow: a }\n  - { at: 2s, cra@") == "crash:");
  CHECK(offeredIn("faults:\n- at: 1s\n  slow: a\n  fac@") == "factor:");
}

TEST_CASE("completion offers kinds, words, forms, groups and metrics as values") {
  CHECK(offeredIn("system:\n  a:\n    kind: mqtt@") == "mqtt-broker mqtt-client");
  CHECK(offeredIn("network:\n  preset: @") == "lan wan");
  CHECK(offeredIn("system:\n  a: { kind: client, arrivals: cons@ }") == "constant");
  CHECK(offeredIn("faults:\n  - { crash: @ }\nsystem:\n  a: { kind: client }\n  b: { kind: raft }") == "a b");
  CHECK(offeredIn("expect:\n  - { metric: lost_m@") == "lost_messages");
}

TEST_CASE("completion offers the zones and regions of the network") {
  const QString own =
      QStringLiteral("network: { zones: { east: {}, west: {} } }\nsystem:\n  a: { kind: raft }\nfaults:\n  - { %1 }");
  CHECK(offeredIn(own.arg(u"crash: @")) == "a zone east zone west");
  CHECK(offeredIn(own.arg(u"crash: a in @")) == "east west");
  CHECK(offeredIn(own.arg(u"loss: zone east -> outside e@")) == "east");
  CHECK(offeredIn("network: { preset: wan }\nfaults:\n  - { crash: region us@") == "us-east us-west");
  CHECK(offeredIn("network: { preset: wan, regions: [us-east, eu-central], conditions: [{ link: zone @") ==
        "eu-central us-east");
}

TEST_CASE("completion leaves prose alone, and takes a text that breaks off anywhere (long)") {
  CHECK(offeredIn("story: >\n  It goes: { so\n  run@").empty());
  CHECK(offeredIn("story: >\n  It goes: { so\nrun@") == "run_for:");
  CHECK(offeredIn("# run@").empty());
  CHECK(offeredIn("}]},: :\nrun@") == "run_for:");
  const std::string text = test::scenarioText("circuit-breaker/cascade").toStdString();
  for (std::size_t end = 0; end <= text.size(); ++end)
    REQUIRE(editing::completionsAt(text.substr(0, end), text.substr(0, end)).typed <= end);
}

TEST_CASE("typing narrows what is offered, and Return takes it") {
  CodeEdit edit;
  edit.show();
  REQUIRE(QTest::qWaitForWindowActive(&edit));
  edit.complete();
  QAbstractItemView* offers = edit.findChild<QCompleter*>()->popup();
  REQUIRE(offers->isVisible());
  QTest::keyClicks(offers, "ru");
  CHECK(offers->model()->rowCount() == 1);
  QTest::keyClick(offers, Qt::Key_Return);
  CHECK(edit.toPlainText().toStdString() == "run_for: ");
  CHECK_FALSE(offers->isVisible());
}

}  // namespace
}  // namespace orrery::gui
