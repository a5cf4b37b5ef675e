#include <QMenu>
#include <QScrollBar>
#include <QTest>
#include <QToolButton>
#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "gui/reference_runs.h"
#include "parts/calls/ambassador_events.h"
#include "view/patterns/ambassador/proxy_requests.h"
#include "view/patterns/circuit_breaker/breaker_model.h"
#include "views/panels/panel.h"
#include "views/panels/panel_view.h"

namespace orrery::gui {

using namespace orrery::literals;

namespace {

const test::MadeRun& firstTrip() {
  static const test::MadeRun run("circuit-breaker/first-trip");
  return run;
}

const test::MadeRun& slowReplica() {
  static const test::MadeRun run("ambassador/slow-replica", {"--variant", "per-try", "--set", "run_for=12s"});
  return run;
}

std::vector<std::string> offered(const RunSession& session) {
  std::vector<std::string> ids;
  for (const Panel& panel : panels())
    if (panel.isOffered(session)) ids.push_back(panel.id.toStdString());
  return ids;
}

bool has(const std::vector<std::string>& ids, const char* id) {
  return std::find(ids.begin(), ids.end(), id) != ids.end();
}

std::unique_ptr<PanelView> shownPanel(RunSession& session, std::string_view id, QSize size) {
  const auto kinds = picture::panel_kinds();
  auto view = std::make_unique<PanelView>(session, *std::ranges::find(kinds, id, &picture::PanelKind::id), nullptr);
  view->resize(size);
  view->show();
  REQUIRE(QTest::qWaitFor([&] { return view->isReady(); }, test::kPatienceMs));
  view->clearFocus();
  return view;
}

}  // namespace

TEST_CASE("a panel is offered where the run has its pattern (long)") {
  const auto election = leaderCrash().session();
  const auto breaker = firstTrip().session();
  const auto ambassador = slowReplica().session();
  CHECK(has(offered(*election), "election"));
  CHECK_FALSE(has(offered(*election), "breaker"));
  CHECK_FALSE(has(offered(*election), "ambassador"));
  CHECK(has(offered(*breaker), "breaker"));
  CHECK_FALSE(has(offered(*breaker), "election"));
  CHECK(has(offered(*ambassador), "ambassador"));
  for (const char* always : {"inspector", "why", "log", "spacetime", "charts"}) CHECK(has(offered(*election), always));
}

TEST_CASE("a run whose nodes show their state in words has a panel of states, whatever its pattern") {
  const auto election = leaderCrash().session();
  const auto breaker = firstTrip().session();
  CHECK(has(offered(*election), "states"));
  CHECK(has(offered(*breaker), "states"));
  CHECK_FALSE(has(offered(*slowReplica().session()), "states"));
}

TEST_CASE("a breaker's states follow one another without a gap, and its counts are those of the events") {
  const auto session = firstTrip().session();
  view::BreakerModel history(session->file());
  while (history.readOn(100)) {
  }
  REQUIRE_FALSE(history.lanes().empty());
  bool opened = false;
  for (const view::BreakerLane& lane : history.lanes()) {
    CHECK(lane.periods.front().state == BreakerState::closed);
    for (std::size_t i = 1; i < lane.periods.size(); ++i) {
      CHECK(lane.periods[i - 1].to == lane.periods[i].from());
      CHECK(lane.periods[i - 1].state != lane.periods[i].state);
      opened |= lane.periods[i].state == BreakerState::open;
      if (lane.periods[i].state == BreakerState::open)
        CHECK(lane.periods[i].why.find("reached the threshold, 50%") != std::string::npos);
    }
    std::size_t heard = 0;
    for (const view::CallCounts& counts : history.counts(lane.node)) heard += counts.heard;
    std::size_t expected = 0;
    for (const auto& event :
         session->file().events_of(RecordKind::event, name_id("breaker_heard"), RecordId{1}, 1'000'000))
      if (event.record.node == lane.node) ++expected;
    CHECK(heard == expected);
  }
  CHECK(opened);
}

TEST_CASE("every request of an ambassador has its attempts in order and ends as its last event says") {
  const auto session = slowReplica().session();
  view::ProxyRequests model(session->file());
  while (model.readOn(1000)) {
  }
  const auto requests = model.between(Instant::at(11_s), Instant::at(11500_ms));
  REQUIRE(requests.size() > 10);
  std::size_t retried = 0;
  for (const view::ProxyRequest& request : requests) {
    if (request.outcome.end == view::AttemptEnd::open) continue;
    const Record end = session->file().event(request.outcome.event)->record;
    CHECK(static_cast<std::int64_t>(request.attempts.size()) == end.b);
    CHECK(request.from + Duration::nanoseconds(end.c) == request.outcome.time);
    for (std::size_t i = 0; i < request.attempts.size(); ++i) {
      CHECK(request.attempts[i].number == static_cast<std::int64_t>(i) + 1);
      if (i + 1 == request.attempts.size()) continue;
      ++retried;
      CHECK(request.attempts[i].outcome.end == view::AttemptEnd::timedOut);
      CHECK(request.attempts[i].outcome.time - request.attempts[i].from == 100_ms);
    }
    CHECK(&model.until(request.accepted).back() == &request);
    CHECK(model.arrivalOf(request.outcome.event) == request.accepted);
    CHECK(model.arrivalOf(request.attempts.back().event) == request.accepted);
  }
  CHECK(retried > 0);
  CHECK(model.hosts().size() >= 3);
}

TEST_CASE("the picture of the election's panel") {
  const auto session = leaderCrash().session();
  SharedAxis::of(*session).show({Instant::at(1980_ms), 260_ms});
  const auto elected = session->file().events_of(RecordKind::event, name_id("became_leader"), RecordId{1}, 2).back();
  session->seekEvent(elected.record.id);
  const auto view = shownPanel(*session, "election", {900, 330});
  CHECK(view->textEquivalent().contains("leader, term 2"));
  checkPicture(*view, "election_panel");
}

TEST_CASE("the picture of the breaker's panel, whose caption is drawn over the cover") {
  const auto session = firstTrip().session();
  session->setCovered(true);
  session->seek(Instant::at(3_s));
  checkPicture(*shownPanel(*session, "breaker", {900, 140}), "breaker_panel");
}

TEST_CASE("a click on a backlog shows the way of a message from close by, and Escape the topics as they were (long)") {
  const test::MadeRun run("publish-subscribe/poison-message", {"--variant", "put-aside"});
  const auto session = run.session();
  const auto view = shownPanel(*session, "topics", {760, 300});
  const view::TimeSpan whole = view->axis().span();
  QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, QPoint(400, view->rulerHeight() + 30));
  CHECK(view->textEquivalent().contains("attempt 1: delivered, started, processed, acknowledged"));
  CHECK(view->axis().span().length < whole.length / 10);
  QTest::keyClick(view.get(), Qt::Key_M);
  CHECK(view->textEquivalent().contains("dead-lettered for "));
  QTest::keyClick(view.get(), Qt::Key_Escape);
  CHECK_FALSE(view->textEquivalent().contains("Message "));
  CHECK(view->axis().span() == whole);
}

TEST_CASE("a panel's actions are in its buttons and its menu") {
  const test::MadeRun run("event-sourcing/wrong-balance", {"--variant", "careless", "--until", "5s"});
  const auto session = run.session();
  session->seek(Instant::at(5_s));
  const auto view = shownPanel(*session, "events", {760, 240});
  for (QToolButton* button : view->findChildren<QToolButton*>())
    if (button->text() == "First invalid at version 24") button->click();
  CHECK(session->selectedEvent() == session->file().violations().at(0).event);
  QMenu menu;
  view->fillMenu(menu, std::nullopt);
  for (QAction* action : menu.actions())
    if (action->text().startsWith("Remove version 24")) action->trigger();
  CHECK(view->textEquivalent().contains("; without version 24: "));
}

TEST_CASE("the shards panel fits a low window") {
  const test::MadeRun run("sharding/first-rebalance", {"--variant", "ring"});
  const auto session = run.session();
  CHECK(shownPanel(*session, "sharding", {720, 90})->verticalScrollBar()->maximum() == 0);
}

}  // namespace orrery::gui
