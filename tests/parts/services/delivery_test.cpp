#include <algorithm>
#include <map>

#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "parts/data/delivery.h"
#include "support/instant.h"

namespace orrery::test {

namespace {

using namespace literals;
using Fate = Delivery::Fate;
using Refusal = Delivery::Refusal;

std::vector<std::int64_t> positions(const std::vector<Delivery::Handout>& handouts) {
  std::vector<std::int64_t> all;
  for (const Delivery::Handout& handout : handouts) all.push_back(handout.position);
  return all;
}

// One consumer, 1, with room for ten.
struct Subscription : Delivery {
  explicit Subscription(DeliveryRules rules = {}) : Delivery(rules) { join(1, 10); }
  std::vector<Handout> hand_out_all(Duration now = {}) {
    std::vector<Handout> all;
    while (const auto handout = hand_out(at(now))) all.push_back(*handout);
    return all;
  }
  // Messages at positions from 0, with these keys.
  void offer_keys(std::initializer_list<std::int64_t> keys) {
    for (const std::int64_t key : keys) offer(offered++, key);
  }
  std::int64_t offered = 0;
};

using Positions = std::vector<std::int64_t>;

}  // namespace

TEST_CASE("messages go to the consumers in turn, as far as they have room") {
  Subscription subscription;
  subscription.join(2, 2);
  subscription.join(3, 0);
  subscription.offer_keys({0, 0, 0, 0, 0, 0});
  std::vector<std::int64_t> consumers;
  for (const auto& handout : subscription.hand_out_all()) consumers.push_back(handout.consumer);
  CHECK(consumers == std::vector<std::int64_t>{1, 2, 1, 2, 1, 1});
  subscription.join(1, 4);
  subscription.offer_keys({0});
  CHECK(subscription.hand_out_all().empty());
  subscription.join(3, 1);
  CHECK(subscription.hand_out_all().front().consumer == 3);
}

TEST_CASE("what is too old is dropped, unless a consumer has it") {
  Subscription subscription({.keeps_order = true});
  subscription.offer_keys({0, 0, 1, 1, 0});
  const auto first = subscription.hand_out(at({}), 1);
  REQUIRE(first->position == 0);
  CHECK(subscription.drop(4) == Positions{1, 2, 3});
  CHECK(subscription.backlog() == 2);
  CHECK(positions(subscription.hand_out_all()) == Positions{4});
  CHECK(subscription.acknowledge(first->receipt) == Fate::done);
}

TEST_CASE("an acknowledged message is done, and so is everything before the first that is not") {
  Subscription subscription;
  subscription.offer_keys({0, 0, 0});
  const auto handouts = subscription.hand_out_all();
  CHECK(subscription.acknowledge(handouts[1].receipt) == Fate::done);
  CHECK(subscription.settled_to() == 0);
  CHECK(subscription.acknowledge(handouts[0].receipt) == Fate::done);
  CHECK(subscription.settled_to() == 2);
  CHECK(subscription.acknowledge(handouts[0].receipt) == Fate::late);
  CHECK(subscription.refuse(handouts[2].receipt, Refusal::skip, at(1_s)) == Fate::done);
  CHECK(subscription.settled_to() == 3);
  CHECK(subscription.backlog() == 0);
}

TEST_CASE("a message that nobody answers before its deadline is handed out again") {
  Subscription subscription({.deadline = 10_s});
  subscription.offer_keys({0});
  const auto first = subscription.hand_out_all().front();
  CHECK(subscription.due() == at(10_s));
  CHECK(subscription.expire(at(9_s)).empty());
  const auto unanswered = subscription.expire(at(10_s));
  REQUIRE(unanswered.size() == 1);
  CHECK(unanswered.front().handout.receipt == first.receipt);
  CHECK(unanswered.front().fate == Fate::again);
  CHECK(subscription.acknowledge(first.receipt) == Fate::late);
  const auto second = subscription.hand_out_all(10_s).front();
  CHECK(second.attempt == 2);
  CHECK(subscription.acknowledge(second.receipt) == Fate::done);
}

TEST_CASE("a deadline can be moved, from now on, as long as it is not over") {
  Subscription subscription({.deadline = 10_s});
  subscription.offer_keys({0});
  const auto handout = subscription.hand_out_all().front();
  CHECK(subscription.extend(handout.receipt, 10_s, at(8_s)));
  CHECK(subscription.expire(at(17_s)).empty());
  CHECK(subscription.expire(at(18_s)).size() == 1);
  CHECK_FALSE(subscription.extend(handout.receipt, 10_s, at(18_s)));
}

TEST_CASE("only the latest receipt of a message is good where delivery is exactly once, otherwise any") {
  for (const bool is_exactly_once : {true, false}) {
    Subscription subscription({.deadline = 10_s, .is_exactly_once = is_exactly_once});
    subscription.offer_keys({0});
    const auto first = subscription.hand_out_all().front();
    subscription.expire(at(10_s));
    CHECK(subscription.acknowledge(first.receipt) == Fate::late);  // it is not outstanding
    const auto second = subscription.hand_out_all(10_s).front();
    CHECK(subscription.acknowledge(first.receipt) == (is_exactly_once ? Fate::late : Fate::done));
    CHECK(subscription.acknowledge(second.receipt) == (is_exactly_once ? Fate::done : Fate::late));
  }
}

TEST_CASE("pauses double up to their limit, and what fails too often is parked") {
  Subscription subscription({.pause = {1_s, 3_s}, .failures_max = 5});
  subscription.offer_keys({0, 0});
  const auto other = subscription.hand_out_all()[1];
  subscription.acknowledge(other.receipt);
  subscription.leave(1, at(0_s));
  subscription.join(1, 10);
  Duration now;
  for (const Duration pause : {1_s, 2_s, 3_s, 3_s}) {
    CHECK(subscription.hand_out_all(now).empty());
    CHECK(subscription.due() == at(now + pause));
    now += pause;
    subscription.expire(at(now));
    const auto again = subscription.hand_out_all(now);
    REQUIRE(again.size() == 1);
    const bool is_last = again.front().attempt == 5;
    CHECK(subscription.refuse(again.front().receipt, Refusal::retry, at(now)) ==
          (is_last ? Fate::parked : Fate::again));
  }
  CHECK(subscription.settled_to() == 2);
  CHECK(subscription.due() == Instant::max());
}

TEST_CASE("a parked message that is offered anew begins with its first attempt and holds back no position") {
  Subscription subscription({.failures_max = 1});
  subscription.offer_keys({7});
  const auto refused = subscription.hand_out_all().front();
  CHECK(subscription.refuse(refused.receipt, Refusal::park, at(0_s)) == Fate::parked);
  CHECK(subscription.refuse(refused.receipt, Refusal::park, at(0_s)) == Fate::late);
  subscription.offer_parked(0, 7);
  const auto again = subscription.hand_out_all().front();
  CHECK(again.position == 0);
  CHECK(again.attempt == 1);
  CHECK(subscription.settled_to() == 1);
  CHECK(subscription.backlog() == 1);
}

TEST_CASE("where the order of a key is kept a failure calls all later messages of the key back") {
  Subscription subscription({.pause = {1_s, 1_s}, .keeps_order = true});
  subscription.offer_keys({5, 5, 5, 6, 5});
  const auto handouts = subscription.hand_out_all();
  CHECK(positions(handouts) == Positions{0, 1, 2, 3, 4});
  subscription.acknowledge(handouts[0].receipt);
  subscription.acknowledge(handouts[2].receipt);
  CHECK(subscription.refuse(handouts[1].receipt, Refusal::retry, at(0_s)) == Fate::again);
  CHECK(subscription.acknowledge(handouts[4].receipt) == Fate::late);
  CHECK(subscription.acknowledge(handouts[3].receipt) == Fate::done);
  CHECK(subscription.hand_out_all().empty());
  subscription.expire(at(1_s));
  const auto again = subscription.hand_out_all(1_s);
  CHECK(positions(again) == Positions{1, 2, 4});
  CHECK(again[0].attempt == 2);
  CHECK(again[1].attempt == 1);  // it has not failed itself
}

TEST_CASE("messages of one key go to one consumer while any of them is outstanding") {
  Subscription subscription({.keeps_order = true});
  subscription.join(2, 10);
  subscription.offer_keys({5, 5, 6, 6});
  const auto handouts = subscription.hand_out_all();
  CHECK(handouts[0].consumer == handouts[1].consumer);
  CHECK(handouts[2].consumer == handouts[3].consumer);
  CHECK(handouts[0].consumer != handouts[2].consumer);
}

// Whatever happens in whatever order, against a plain list of what became of each message.
TEST_CASE("no message is lost, handed out twice at once, out of order, or beyond a consumer's room") {
  enum class Seen { never, out, done, parked, again };
  std::uint64_t called_back = 0, parked = 0, late = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    RandomStream random(seed, "delivery", "schedule");
    const DeliveryRules rules{.deadline = 10_s,
                              .pause = {random.chance(0.5) ? 0_s : 1_s, 8_s},
                              .failures_max = random.between(0, 4),
                              .keeps_order = random.chance(0.5),
                              .is_exactly_once = random.chance(0.5)};
    Delivery delivery(rules);
    std::map<std::int64_t, std::int64_t> room;
    std::vector<Delivery::Handout> given;
    std::vector<Seen> seen;
    std::vector<std::int64_t> keys, holder;
    Instant now;

    const auto failed = [&](const Delivery::Handout& handout, Fate fate) {
      const auto position = static_cast<std::size_t>(handout.position);
      seen[position] = fate == Fate::parked ? Seen::parked : Seen::again;
      if (fate == Fate::parked) ++parked;
      if (fate == Fate::parked || !rules.keeps_order) return;
      for (std::size_t later = position + 1; later < seen.size(); ++later)
        if (keys[later] == handout.key && (seen[later] == Seen::out || seen[later] == Seen::done)) {
          seen[later] = Seen::again;
          ++called_back;
        }
    };
    const auto take = [&] {
      while (const auto handout = delivery.hand_out(now)) {
        const auto position = static_cast<std::size_t>(handout->position);
        REQUIRE((seen[position] == Seen::never || seen[position] == Seen::again));
        if (rules.keeps_order)
          for (std::size_t earlier = 0; earlier < position; ++earlier) {
            if (keys[earlier] != handout->key) continue;
            REQUIRE((seen[earlier] != Seen::never && seen[earlier] != Seen::again));
            if (seen[earlier] == Seen::out) REQUIRE(holder[earlier] == handout->consumer);
          }
        seen[position] = Seen::out;
        holder[position] = handout->consumer;
        given.push_back(*handout);
        std::int64_t held = 0;
        for (std::size_t place = 0; place < seen.size(); ++place)
          if (seen[place] == Seen::out && holder[place] == handout->consumer) ++held;
        REQUIRE(held <= room.at(handout->consumer));
      }
    };

    for (int step = 0; step < 120; ++step) {
      const std::int64_t consumer = random.between(1, 3);
      switch (random.below(8)) {
        case 0: delivery.join(consumer, room[consumer] = random.between(1, 4)); break;
        case 1:
          if (random.chance(0.3))
            for (const auto& gone : delivery.leave(consumer, now)) failed(gone.handout, gone.fate);
          break;
        case 2: [[fallthrough]];
        case 3:
          keys.push_back(random.between(1, 3));
          seen.push_back(Seen::never);
          holder.push_back(0);
          delivery.offer(static_cast<std::int64_t>(seen.size()) - 1, keys.back());
          break;
        case 4:
          now += Duration::seconds(random.between(0, 5));
          for (const auto& over : delivery.expire(now)) failed(over.handout, over.fate);
          break;
        default: {
          if (given.empty()) break;
          const Delivery::Handout handout = given[random.below(given.size())];
          const auto position = static_cast<std::size_t>(handout.position);
          const bool is_refused = random.chance(0.3);
          const Fate fate = is_refused ? delivery.refuse(handout.receipt, Refusal::retry, now)
                                       : delivery.acknowledge(handout.receipt);
          if (fate == Fate::late) {
            ++late;
            break;
          }
          REQUIRE(seen[position] == Seen::out);
          if (is_refused)
            failed(handout, fate);
          else
            seen[position] = Seen::done;
        }
      }
      take();
      const auto open = std::find_if(seen.begin(), seen.end(),
                                     [](Seen state) { return state != Seen::done && state != Seen::parked; });
      REQUIRE(delivery.settled_to() == open - seen.begin());
    }

    // In the end somebody is there who answers.
    delivery.join(9, room[9] = 1000);
    for (int round = 0; round < 100 && delivery.backlog() > 0; ++round) {
      take();
      for (const Delivery::Handout& handout : given)
        if (delivery.acknowledge(handout.receipt) == Fate::done)
          seen[static_cast<std::size_t>(handout.position)] = Seen::done;
      if (delivery.due() == Instant::max()) continue;
      now = delivery.due();
      for (const auto& over : delivery.expire(now)) failed(over.handout, over.fate);
    }
    INFO("seed " << seed);
    REQUIRE(delivery.backlog() == 0);
    REQUIRE(delivery.settled_to() == static_cast<std::int64_t>(seen.size()));
  }
  CHECK(called_back > 100);
  CHECK(parked > 100);
  CHECK(late > 100);
}

}  // namespace orrery::test
