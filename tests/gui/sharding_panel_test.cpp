#include "view/patterns/sharding/key_space.h"

#include <QTest>
#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "gui/reference_runs.h"
#include "parts/sharding/leaderless/token_ring.h"
#include "parts/sharding/sharding_events.h"
#include "presenters/child_run.h"

namespace orrery::gui {

using namespace orrery::literals;

namespace {

std::size_t count(const run_file::RunFile& file, const DomainEvent& event) {
  return file.events_of(RecordKind::event, event.id(), RecordId{1}, 1'000'000).size();
}

double shares(const view::KeySpace& space, Instant time) {
  double sum = 0;
  for (const NodeId shard : space.shards()) sum += space.shareOf(shard, time);
  return sum;
}

}  // namespace

TEST_CASE(
    "the band has all data, in the order of its placement or by shard, and what a new shard takes is told by its "
    "lane (long)") {
  for (const char* variant : {"ring", "modulo"}) {
    const test::MadeRun run("sharding/add-a-shard", {"--variant", variant});
    const auto session = run.session();
    view::KeySpace space(session->file());
    CHECK(std::ranges::is_sorted(space.strips(), {}, [](const view::KeyStrip& strip) { return strip.range.from; }));
    space.setOrder(view::KeySpace::Order::shards);
    const NodeId added = *session->file().find_node("shard-11");
    CHECK(shares(space, Instant::at(1_s)) == Approx(1));
    CHECK(shares(space, Instant::at(3_s)) == Approx(1));
    CHECK(space.shareOf(added, Instant::at(1_s)) == 0);
    CHECK(space.shareOf(added, session->end()) == Approx(1.0 / 11).margin(0.01));
    double top = 0;
    NodeId before = kNoNode;
    std::size_t moved = 0, underWay = 0, blocks = 0;
    for (const view::KeyStrip& strip : space.strips()) {
      CHECK(strip.top == Approx(top).margin(1e-9));
      top = strip.bottom;
      if (strip.first() != before) ++blocks;
      before = strip.first();
      moved += strip.owned.size() - 1;
      if (!strip.moving.empty() && strip.moving.back().to == Instant::max()) ++underWay;
      for (const view::KeyStay& stay : strip.moving) CHECK(stay.from < stay.to);
    }
    CHECK(top == Approx(1));
    CHECK(blocks == 10);
    CHECK(moved + underWay == count(session->file(), sharding::kMoveOrdered));
  }
}

TEST_CASE("a key that has most of its shard's requests is marked where it lies (long)") {
  const test::MadeRun run("sharding/hot-key");
  const auto session = run.session();
  const view::KeySpace space(session->file());
  REQUIRE_FALSE(space.hotSpots().empty());
  const view::HotSpot& spot = space.hotSpots().front();
  CHECK(spot.percent > 50);
  const auto strip = std::ranges::upper_bound(space.strips(), space.placeOf(spot.position), {}, &view::KeyStrip::bottom);
  REQUIRE(strip != space.strips().end());
  CHECK(strip->first() == spot.stay.shard);
}

TEST_CASE(
    "the band of a ring without a leader has the arcs of its nodes, when one has joined and one has left (long)") {
  const test::MadeRun run("sharding/leaderless-ring", {"--set", "system.store.value_size=32KiB", "--set",
                                                       "faults.leaves={ at: 7s, remove-shard: store-3 }"});
  const auto session = run.session();
  const view::KeySpace space(session->file());
  const auto store = [&](int number) { return *session->file().find_node("store-" + std::to_string(number)); };
  // Held against where keys really go.
  const auto checkShares = [&](Instant time, const std::vector<NodeId>& members) {
    constexpr int kKeys = 50'000;
    const TokenRing ring(members);
    std::map<NodeId, double> owned;
    for (int key = 0; key < kKeys; ++key) owned[ring.owners(key, 1).front()] += 1.0 / kKeys;
    for (const NodeId node : space.shards()) CHECK(space.shareOf(node, time) == Approx(owned[node]).margin(0.007));
    CHECK(space.movesAt(time).empty());
  };
  checkShares(Instant::at(1_s), {store(1), store(2), store(3), store(4), store(5)});
  checkShares(Instant::at(3500_ms), {store(1), store(2), store(3), store(4), store(5), store(6)});
  checkShares(session->end(), {store(1), store(2), store(4), store(5), store(6)});
}

TEST_CASE(
    "every request that has ended counts among the waits, also where the run is read while it is written (long)") {
  ChildRun child(ORRERY_PROGRAM, {"sharding/lost-for-good", 1, {}, {"run_for=60s"}});
  QSignalSpy opened(&child, &ChildRun::opened);
  child.start();
  REQUIRE(test::comes(opened));
  auto file = run_file::RunFile::open(child.path().toStdString()).value();
  view::UserWaits waits(file);
  REQUIRE(QTest::qWaitFor(
      [&] {
        file.refresh();
        waits.update();
        return file.completeness() == run_file::Completeness::complete;
      },
      test::kPatienceMs));
  std::int64_t ended = 0, failed = 0;
  for (const view::UserWaits::Wait& wait : waits.all()) {
    ended += wait.count;
    failed += wait.failed;
  }
  const auto all = file.operations(RecordId{1}, next(file.last()));
  CHECK(ended == std::ssize(all) - std::ranges::count(all, "open", &run_file::Operation::outcome));
  CHECK(ended - failed == std::ranges::count(all, "ok", &run_file::Operation::outcome));
  CHECK(failed > 0);
}

TEST_CASE("keys that count up make a range hot, and no range where they are hashed (long)") {
  const auto hotIn = [](const std::string& variant) {
    const test::MadeRun run("sharding/increasing-keys", {"--variant", variant, "--until", "3s"});
    const auto session = run.session();
    view::HotRanges hot(session->file());
    hot.update(view::KeySpace(session->file()));
    return hot.all().size();
  };
  CHECK(hotIn("ranges") >= 12);
  CHECK(hotIn("hashed") == 0);
}

}  // namespace orrery::gui
