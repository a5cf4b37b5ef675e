#include "presentation/glyphs.h"

#include <algorithm>

#include "gui/run_files.h"
#include "presentation/patterns/breaker_history.h"
#include "presentation/ribbon.h"
#include "services/calls/call_events.h"
#include "support/text.h"

namespace orrery::gui {
namespace {

using namespace literals;
using test::has;

struct Crash {
  test::MadeRun run{"leader-election/leader-crash", {"--until", "3s"}};
  std::unique_ptr<RunSession> session = run.session();
  Marks marks{session->file()};
  GlyphReader reader{session->file(), marks};

  NodeId node(const std::string& name) const { return *session->file().find_node(name); }
  NodeGlyph glyph(const std::string& name) const { return reader.glyphOf(node(name), session->frame()); }
};

TEST_CASE("a leader, a follower, a node that is down and one that never started look different") {
  Crash crash;
  CHECK_FALSE(crash.glyph("server-2").hasStarted);
  CHECK(crash.glyph("server-2").caption == "not started");
  crash.session->seek(Instant::at(1_s));
  CHECK(crash.glyph("server-2").standing == Standing::in_charge);
  CHECK(crash.glyph("server-2").term == 1);
  CHECK(crash.glyph("server-2").caption == "leader");
  CHECK(crash.glyph("server-1").standing == Standing::serving);
  crash.session->seek(Instant::at(2100_ms));
  CHECK(crash.glyph("server-2").standing == Standing::down);
  CHECK_FALSE(crash.glyph("server-2").term);
  CHECK(crash.glyph("server-2").caption == "down");
}

TEST_CASE("a candidate's votes are counted one by one, and a leader keeps them for a while") {
  const test::MadeRun run("leader-election/first-election");
  const auto session = run.session();
  const Marks marks(session->file());
  const GlyphReader reader(session->file(), marks);
  const auto first = [&](const char* event) {
    return session->file()
        .events_of(RecordKind::event, Name(std::string_view(event)).id(), RecordId{1}, 1)
        .at(0)
        .record;
  };
  const Record campaign = first("campaign_started"), leader = first("became_leader");
  std::vector<std::int64_t> counts;
  for (std::uint64_t event = number(campaign.id); event <= number(leader.id) + 4; ++event) {
    session->seekEvent(RecordId{event});
    const std::vector<Ballot> ballots = reader.glyphOf(leader.node, session->frame()).ballots;
    const std::int64_t granted = std::count(ballots.begin(), ballots.end(), Ballot::granted);
    if (counts.empty() || counts.back() != granted) counts.push_back(granted);
    if (event == number(leader.id)) {
      CHECK(ballots.size() == 3);
      CHECK(granted == leader.b);
    }
  }
  CHECK(std::is_sorted(counts.begin(), counts.end()));
  CHECK(counts.front() == 0);
  CHECK(counts.back() >= 2);
  session->seek(session->reached());
  CHECK(reader.glyphOf(leader.node, session->frame()).ballots.empty());
  // Back again: what was counted later counts no more.
  session->seekEvent(campaign.id);
  const std::vector<Ballot> again = reader.glyphOf(leader.node, session->frame()).ballots;
  CHECK(std::count(again.begin(), again.end(), Ballot::granted) == 0);
}

TEST_CASE("a service that answers with errors looks as if it refuses") {
  const test::MadeRun run("circuit-breaker/first-trip");
  const auto session = run.session();
  const Marks marks(session->file());
  const GlyphReader reader(session->file(), marks);
  const NodeId database = *session->file().find_node("database-1");
  session->seek(Instant::at(1_s));
  CHECK(reader.glyphOf(database, session->frame()).standing == Standing::serving);
  session->seek(Instant::at(3_s));
  CHECK(reader.glyphOf(database, session->frame()).standing == Standing::refusing);
  session->seek(Instant::at(7_s));
  CHECK(reader.glyphOf(database, session->frame()).standing == Standing::serving);
}

TEST_CASE("an election timer is an arc that runs out") {
  Crash crash;
  crash.session->seek(Instant::at(2050_ms));
  const auto early = crash.reader.timerOf(crash.node("server-4"), crash.session->frame());
  crash.session->seek(Instant::at(2150_ms));
  const auto late = crash.reader.timerOf(crash.node("server-4"), crash.session->frame());
  REQUIRE(early);
  REQUIRE(late);
  CHECK(early->name == "election-timeout");
  CHECK(early->left > late->left);
  CHECK(early->remaining - late->remaining == 100_ms);
  CHECK_FALSE(crash.reader.timerOf(crash.node("server-2"), crash.session->frame()));
}

TEST_CASE("the text equivalent of the stage says who leads, who is down and what is in force") {
  Crash crash;
  crash.session->seek(Instant::at(2500_ms));
  const std::string text = crash.reader.describe(crash.session->frame());
  CHECK(has(text, "At 2.500 s"));
  CHECK(has(text, "server-4 leader of term 2"));
  CHECK(has(text, "server-2 down"));
  CHECK(has(text, "crash of server-2"));
  CHECK(has(crash.reader.describe(crash.node("server-2"), crash.session->frame()), "down since 2.000 s"));
}

TEST_CASE("a breaker that an operator holds open refuses in every picture") {
  const test::MadeRun byHand("circuit-breaker/by-hand", {"--variant", "by-hand", "--until", "21s"});
  const auto session = byHand.session();
  const run_file::RunFile& file = session->file();
  const Marks marks(file);
  const GlyphReader reader(file, marks);
  const NodeId payments = *file.find_node("payments-1");
  session->seek(Instant::at(15_s));
  CHECK(reader.glyphOf(payments, session->frame()).standing == Standing::refusing);
  CHECK(reader.glyphOf(payments, session->frame()).caption == "breaker forced-open");
  session->seek(Instant::at(20900_ms));
  CHECK(reader.glyphOf(payments, session->frame()).standing == Standing::serving);

  // The lifeline of the space-time diagram.
  const Ribbons ribbons(file, calls::kBreaker.id());
  const RibbonPiece* piece = pieceAt(ribbons.of(payments), Instant::at(15_s));
  REQUIRE(piece != nullptr);
  CHECK(piece->standing == Standing::refusing);
  CHECK(std::any_of(marks.all().begin(), marks.all().end(), [&](const Mark& mark) {
    return mark.kind == MarkKind::role && mark.node == payments && mark.tone == Tone::failing;
  }));

  // Its own panel.
  const BreakerHistory history(file);
  REQUIRE(history.lanes().size() == 1);
  std::vector<BreakerState> states;
  for (const BreakerPiece& one : history.lanes().front().pieces) states.push_back(one.state);
  CHECK(states == std::vector{BreakerState::closed, BreakerState::forced_open, BreakerState::closed});
  CHECK(history.lanes().front().pieces[1].why == "by admin command");
}

TEST_CASE("a breaker that is open refuses, and a slow node is shown as slow") {
  const test::MadeRun trip("circuit-breaker/first-trip");
  const auto session = trip.session();
  const Marks marks(session->file());
  const GlyphReader reader(session->file(), marks);
  const NodeId caller = *session->file().find_node("caller-1");
  CHECK(reader.glyphOf(caller, session->frame()).standing == Standing::down);
  const auto changes = session->file().changes(caller, Name("breaker").id(), RecordId{1}, session->last());
  REQUIRE(changes.size() >= 3);
  session->seekEvent(changes[1].record.id);
  CHECK(reader.glyphOf(caller, session->frame()).standing == Standing::refusing);
  CHECK(reader.glyphOf(caller, session->frame()).caption == "breaker open");
  session->seekEvent(changes[2].record.id);
  CHECK(reader.glyphOf(caller, session->frame()).standing == Standing::undecided);

  const test::MadeRun slow("ambassador/slow-replica", {"--variant", "per-try", "--until", "11s"});
  const auto later = slow.session();
  const Marks faults(later->file());
  const GlyphReader glyphs(later->file(), faults);
  later->seek(Instant::at(10500_ms));
  CHECK(glyphs.glyphOf(*later->file().find_node("backend-3"), later->frame()).isSlow);
  CHECK_FALSE(glyphs.glyphOf(*later->file().find_node("backend-2"), later->frame()).isSlow);
}

}  // namespace
}  // namespace orrery::gui
