// Feeds with holes, and the outbox that relays take from.
#include <catch2/catch.hpp>

#include "parts/data/feed.h"
#include "parts/data/outbox.h"
#include "support/fake_context.h"
#include "support/instant.h"

namespace orrery::test {

namespace {

using namespace literals;
using At = FeedHoles::Rule::At;

// A node with the events 0, 1, 2 ... of the entities 0, 1, 0, 1 ..., of which some positions are empty.
class Source final : public Node {
 public:
  explicit Source(std::set<std::int64_t> holes) : holes_(std::move(holes)) {}
  void on_start(Context& ctx) override { feed_.grow_to(ctx, 10); }
  void on_message(Context& ctx, const Envelope& envelope) override { outbox_.on_message(ctx, envelope); }
  void on_timer(Context&, TimerId) override {}

 private:
  const std::set<std::int64_t> holes_;
  Feed feed_{[this](Context&, std::int64_t from, std::int64_t count, Feed::Page& page) {
    for (std::int64_t position = from; position < from + count; ++position) {
      if (holes_.contains(position)) continue;
      page.events.push_back({.what = Name("put"), .key = position % 2});
      page.places.push_back({position, {}});
    }
  }};
  Outbox outbox_{feed_};
};

using Positions = std::vector<std::int64_t>;

struct Outboxes {
  FakeRun run{{"store", "relay-1", "relay-2"}};
  FakeNode store{run, NodeId{0}, [] { return std::make_unique<Source>(std::set<std::int64_t>{3}); }};
  Positions take(std::uint32_t relay, const TakeUnsent& asked) {
    store.receive(NodeId{relay}, asked);
    return store.sent<Unsent>().back().second.positions;
  }
};

}  // namespace

TEST_CASE("a reader that remembers holes looks at them again, until they are filled or too old") {
  FeedHoles holes({At::remember, 1_s});
  holes.follow(0, {{0, {}}, {3, {}}, {5, {}}}, at(10_s), at(10_s));
  CHECK(holes.positions() == Positions{1, 2, 4});
  holes.follow(6, {{2, {}}, {6, {}}}, at(10500_ms), at(10500_ms));
  CHECK(holes.positions() == Positions{1, 4});
  holes.follow(7, {{8, {}}}, at(11100_ms), at(11100_ms));
  CHECK(holes.positions() == Positions{7});
}

TEST_CASE("a reader that goes by the time in the events takes a hole beside an old one for old") {
  const std::vector<FeedPlace> late{{1, at(8_s)}};
  FeedHoles by_event({At::remember, 1_s, true}), by_own_clock({At::remember, 1_s, false});
  by_event.follow(0, late, at(10_s), at(10_s));
  by_own_clock.follow(0, late, at(10_s), at(10_s));
  CHECK(by_event.size() == 0);
  CHECK(by_own_clock.positions() == Positions{0});
}

TEST_CASE("what lies in an outbox is given to every relay until it is marked, or to one where it is locked") {
  Outboxes none;
  none.store.start();
  CHECK(none.take(1, {1, 4}) == Positions{0, 1, 2, 4});
  CHECK(none.take(2, {2, 4}) == Positions{0, 1, 2, 4});
  none.store.receive(NodeId{1}, MarkSent{{0, 1, 2, 4}});
  CHECK(none.take(2, {3, 4}) == Positions{5, 6, 7, 8});

  Outboxes locked;
  locked.store.start();
  CHECK(locked.take(1, {1, 4, {}, 1_s}) == Positions{0, 1, 2, 4});
  CHECK(locked.take(2, {2, 4, {}, 1_s}) == Positions{5, 6, 7, 8});

  Outboxes shared;
  shared.store.start();
  CHECK(shared.take(1, {1, 4, {2, 0}}) == Positions{0, 2, 4, 6});
  CHECK(shared.take(2, {2, 4, {2, 1}}) == Positions{1, 5, 7, 9});
}

}  // namespace orrery::test
