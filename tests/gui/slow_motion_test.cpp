#include "view/slow_motion.h"

#include <map>

#include "gui/run_files.h"
#include "presenters/playback.h"

namespace orrery::gui {
namespace {

using namespace literals;

view::FollowedMessage message(Duration sent, Duration arrives) {
  return {RecordId{}, NodeId{0}, NodeId{1}, kNoName, Instant::at(sent), Instant::at(arrives)};
}

std::int64_t wallMs(const view::PacedStretch& stretch) { return (stretch.to - stretch.from).nanoseconds() / stretch.rate; }

TEST_CASE("a message is on its way for more than a second, and a wait of any length takes half of one") {
  const view::Followed followed{{message(0_ms, 120_us), message(3_ms, 3200_us)},
                          {{view::FollowedWait::For::disk, NodeId{1}, kNoName, Instant::at(120_us), Instant::at(3_ms)}}};
  const std::vector<view::PacedStretch> stretches = view::paceOf(followed);
  REQUIRE(stretches.size() == 3);
  CHECK(wallMs(stretches[0]) == 1'200);
  CHECK(wallMs(stretches[1]) == 500);
  CHECK_FALSE(stretches[1].message);
  CHECK(stretches[1].wait->what == view::FollowedWait::For::disk);
  CHECK(wallMs(stretches[2]) == Approx(1200).margin(8));
}

TEST_CASE("of messages that are under way together the fastest is still seen") {
  const std::vector<view::PacedStretch> stretches = view::paceOf({{message(0_ms, 100_us), message(50_us, 10_ms)}, {}});
  REQUIRE(stretches.size() == 3);
  CHECK(stretches[0].rate == stretches[1].rate);
  CHECK(stretches[2].rate > 50 * stretches[1].rate);
}

TEST_CASE("a gap between messages is never slower than the messages") {
  const std::vector<view::PacedStretch> stretches = view::paceOf({{message(0_ms, 100_us), message(101_us, 220_us)}, {}});
  REQUIRE(stretches.size() == 3);
  CHECK(stretches[1].rate >= stretches[0].rate);
}

// The whole point of slow motion: somebody who watches can count the votes.
TEST_CASE("each vote of a first election is seen on its way for a second, and between them nothing stands still") {
  const test::MadeRun run("leader-election/first-election");
  const auto session = run.session();
  const view::Marks marks(session->file());
  Playback playback(*session, marks);
  playback.setSelfDriven(false);
  playback.setSlowMotion({session->file(), {"campaign_started", "became_leader"}, {}});
  std::map<RecordId, int> frames;  // in which each message was under way
  std::map<RecordId, std::string> names;
  int still = 0, longestStill = 0;
  const auto leader = session->file().events_of(RecordKind::event, Name("became_leader").id(), RecordId{1}, 1).at(0);
  const auto campaign =
      session->file().events_of(RecordKind::event, Name("campaign_started").id(), RecordId{1}, 1).at(0);
  playback.play();
  constexpr int kMost = 60 * 60;  // a minute
  int played = 0;
  for (; played < kMost && session->event() < leader.record.id; ++played) {
    playback.advance(Duration::microseconds(16'667));
    const auto& messages = session->frame().messages;
    for (const auto& message : messages) {
      ++frames[message.ends];
      names[message.ends] = std::string(session->file().name(message.name));
    }
    still = messages.empty() && session->event() > campaign.record.id ? still + 1 : 0;
    longestStill = std::max(longestStill, still);
  }
  CHECK(played < 20 * 60);
  // But for the second in which one reads who stands for election.
  CHECK(longestStill < 2 * 60);
  int votes = 0;
  for (const auto& [message, count] : frames) {
    if (message > leader.record.id) continue;
    INFO(names[message]);
    CHECK(count >= 58);
    votes += names[message].starts_with("RequestVote");
  }
  CHECK(votes >= 3);
}

TEST_CASE("a scenario that names no moments has its faults, and the first of each event of its story") {
  const test::MadeRun run("circuit-breaker/first-trip");
  const auto session = run.session();
  const view::SlowMotion slow(session->file(), {}, {});
  std::vector<std::string> told;
  for (const view::SlowMotion::Moment* moment = slow.after(RecordId{}); moment != nullptr; moment = slow.after(moment->event))
    told.emplace_back(session->file().name(session->file().event(moment->event)->record.name));
  CHECK(std::count(told.begin(), told.end(), "outage") == 2);
  CHECK(std::count(told.begin(), told.end(), "breaker_opened") == 1);
}

TEST_CASE("without moments nothing is slowed down") {
  view::SlowMotion none;
  CHECK(none.at(Instant::at(2_s)) == nullptr);
  CHECK(none.nextChange(Instant::start()) == Instant::max());
}

}  // namespace
}  // namespace orrery::gui
