#include "patterns/publish_subscribe_panel.h"

#include <QTest>

#include "gui/patience.h"
#include "gui/reference_runs.h"
#include "support/golden.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct OnTopics {
  OnTopics(const std::string& scenario, const std::string& variant)
      : run("publish-subscribe/" + scenario, {"--variant", variant}) {
    REQUIRE(PublishSubscribePanel::isOffered(*session));
    panel.resize(760, 300);
    panel.show();
    REQUIRE(QTest::qWaitFor([&] { return panel.isReady(); }, test::kPatienceMs));
  }
  // Empty where none is shown.
  QString way() const { return panel.textEquivalent().section("Message ", 1); }

  test::MadeRun run;
  std::unique_ptr<RunSession> session = run.session();
  PublishSubscribePanel panel{*session, nullptr};
};

TEST_CASE("the way of a message that went wrong says why, with each of the three brokers") {
  test::check_golden(ORRERY_SOURCE_DIR "/tests/gui/golden/message_ways.txt", [](const std::string& run) {
    INFO(run);
    OnTopics on(run.substr(0, run.find(' ')), run.substr(run.find(' ') + 1));
    // The picture counts as the run's metrics do.
    const std::map<std::string, QString> words{
        {"lost_messages", "lost"}, {"handled_again", "duplicated"}, {"out_of_order", "out of order"}};
    const RunResult result = on.session->file().result().value();
    for (const MetricFinding& found : result.metrics)
      if (words.contains(found.name) && found.figure > 0)
        CHECK(on.panel.textEquivalent().contains(QString("\n%1 %2\n").arg(*found.figure).arg(words.at(found.name))));
    QTest::keyClick(&on.panel, Qt::Key_M);
    return on.way().toStdString();
  });
}

TEST_CASE("a click on a backlog shows the way of a message from close by, and Escape the topics as they were") {
  OnTopics on("poison-message", "put-aside");
  const TimeSpan whole = on.panel.axis().span();
  QTest::mouseClick(on.panel.viewport(), Qt::LeftButton, {}, QPoint(400, on.panel.rulerHeight() + 10));
  CHECK(on.way().contains("attempt 1: delivered, started, processed, acknowledged"));
  CHECK(on.panel.axis().span().length < whole.length / 10);
  QTest::keyClick(&on.panel, Qt::Key_M);
  on.panel.clearFocus();
  checkPicture(on.panel, "topics_panel");
  QTest::keyClick(&on.panel, Qt::Key_Escape);
  CHECK(on.way().isEmpty());
  CHECK(on.panel.axis().span() == whole);
}

TEST_CASE("messages that will be lost are not given away while what lies ahead is covered") {
  OnTopics on("away-for-too-long", "short");
  on.session->setCovered(true);
  on.session->seek(Instant::at(15_s));  // they wait, and none is too old yet
  QTest::keyClick(&on.panel, Qt::Key_M);
  CHECK_FALSE(on.panel.textEquivalent().contains("lost"));
  on.session->seek(Instant::at(25_s));
  CHECK(on.panel.textEquivalent().contains("lost"));
}

}  // namespace
}  // namespace orrery::gui
