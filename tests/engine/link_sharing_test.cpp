// How messages of all sizes share links, and what faults do to those that are under way.
#include <cmath>
#include <map>

#include "platform_fixture.h"
#include "support/suite.h"
#include "support/test_world.h"

using namespace orrery;
using namespace orrery::literals;
using namespace orrery::test;
using namespace orrery::testing;

namespace {

constexpr double kUplink = 1e6, kLatency = 2e-3;  // of small_zone()

struct Sending {
  Duration at;
  std::uint32_t from = 0, to = 0;
  Bytes size = 0;
  Transport transport = Transport::stream;
};

// Four nodes that send what they are told.
class Senders {
 public:
  explicit Senders(const std::vector<Sending>& plan, std::uint64_t seed = 1) : world(4, options(seed)) {
    for (std::uint32_t node = 0; node < 4; ++node) {
      world.node(node).ordered = [this, plan](Context& ctx, const Order&) {
        const Sending& sending = plan[next_];
        ctx.send(NodeId{sending.to}, Note{static_cast<std::int64_t>(next_), sending.size}, sending.transport);
        ++sent;
      };
      world.node(node).noted = [this](Context&, NodeId, const Note& note) {
        REQUIRE(arrivals.emplace(static_cast<std::size_t>(note.number), world.world().now().seconds()).second);
      };
    }
    for (std::size_t i = 0; i < plan.size(); ++i)
      world.at(plan[i].at, [this, i, from = NodeId{plan[i].from}](WorldControl& control) {
        next_ = i;
        if (control.is_up(from)) control.order(from, Order{});
      });
  }

  // On all that these nodes send.
  void disturb(Duration begin, Duration end, const std::vector<NodeId>& from, const LinkCondition& condition) {
    world.at(begin, [=](WorldControl& control) {
      const ConditionId id = control.add_condition("test", from, {kA, kB, kC, NodeId{3}}, condition);
      control.schedule(Instant::at(end), [&control, id] { control.remove_condition(id); });
    });
  }

  TestWorld world;
  std::map<std::size_t, double> arrivals;
  std::size_t sent = 0;

 private:
  static TestWorld::Options options(std::uint64_t seed) {
    TestWorld::Options options;
    options.seed = seed;
    options.platform = small_zone();
    options.host_names = {"a", "b", "c", "d"};
    return options;
  }
  std::size_t next_ = 0;
};

std::vector<Sending> random_plan(RandomStream& random, double largest) {
  std::vector<Sending> plan(100);
  Duration time;
  for (Sending& sending : plan) {
    time += Duration::from_seconds(random.uniform() * largest / kUplink / 8);
    const auto from = static_cast<std::uint32_t>(random.below(4));
    sending = {time, from, static_cast<std::uint32_t>((from + 1 + random.below(3)) % 4),
               static_cast<Bytes>(100 * std::pow(largest / 100, random.uniform()))};
  }
  return plan;
}

// When each message is sent if the first of each connection gets its max-min fair rate, by progressive filling.
std::vector<double> fluid_ends(const std::vector<Sending>& plan) {
  std::vector<double> ends(plan.size(), -1), done(plan.size());
  double now = 0;
  while (std::ranges::count(ends, -1) > 0) {
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> rising;  // by uplink and downlink
    double step = 1e9;
    for (std::size_t i = 0; i < plan.size(); ++i) {
      if (plan[i].at.seconds() > now + 1e-12)
        step = std::min(step, plan[i].at.seconds() - now);
      else if (ends[i] < 0)
        rising.try_emplace({plan[i].from, 4 + plan[i].to}, i);
    }
    std::map<std::size_t, double> rates;
    std::vector<double> room(8, kUplink);
    while (!rising.empty()) {
      std::map<std::uint32_t, double> users;
      for (const auto& [links, i] : rising)
        for (const std::uint32_t link : {links.first, links.second}) ++users[link];
      double rise = kUplink;
      for (const auto& [link, count] : users) rise = std::min(rise, room[link] / count);
      for (const auto& [link, count] : users) room[link] -= rise * count;
      for (const auto& [links, i] : rising) rates[i] += rise;
      std::erase_if(rising,
                    [&](const auto& one) { return std::min(room[one.first.first], room[one.first.second]) < 1e-3; });
    }
    for (const auto& [i, rate] : rates) step = std::min(step, (static_cast<double>(plan[i].size) - done[i]) / rate);
    now += step;
    for (const auto& [i, rate] : rates) {
      done[i] += rate * step;
      if (done[i] > static_cast<double>(plan[i].size) - 1e-3) ends[i] = now;
    }
  }
  return ends;
}

LinkCondition limited_to(double bandwidth, const std::string& shared_link = {}) {
  LinkCondition condition;
  condition.bandwidth = bandwidth;
  condition.shared_link = shared_link;
  return condition;
}

LinkCondition losing(double loss) {
  LinkCondition condition;
  condition.loss = loss;
  return condition;
}

}  // namespace

TEST_CASE("random traffic over several bottlenecks arrives as max-min fairness says, by every method (sampled)") {
  for (std::uint64_t seed = 1; seed <= last_seed(30); ++seed)
    for (const double largest : {6e4, 2e5, 1e7})
      in_child([&] {
        CAPTURE(seed, largest);
        RandomStream random(seed, 0);
        const std::vector<Sending> plan = random_plan(random, largest);
        Senders senders(plan);
        senders.world.run(1000_s);
        const std::vector<double> ends = fluid_ends(plan);
        double error = 0, total = 0;
        for (std::size_t i = 0; i < plan.size(); ++i) {
          error += std::abs(senders.arrivals.at(i) - kLatency - ends[i]);
          total += ends[i] - plan[i].at.seconds();
        }
        // A fluid has no segments.
        REQUIRE(error < 0.03 * total + static_cast<double>(plan.size()) * kSegmentBytes / kUplink);
      });
}

TEST_CASE("under random faults each message ends once, and a stream keeps its order (sampled)") {
  for (std::uint64_t seed = 1; seed <= last_seed(200); ++seed)
    in_child([&] {
      CAPTURE(seed);
      RandomStream random(seed, 1);
      std::vector<Sending> plan = random_plan(random, 5e5);
      for (Sending& sending : plan) sending.transport = static_cast<Transport>(random.below(4) % 3);
      Senders senders(plan, seed);
      LinkCondition cut;
      cut.cut = true;
      const std::vector<LinkCondition> conditions{
          cut, losing(1), losing(0.05), limited_to(1e5), limited_to(2e5, "uplink"), losing(0.6)};
      const bool has_crashes = seed % 2 == 0;
      for (int fault = 0; fault < 8; ++fault) {
        const Duration begin = Duration::from_seconds(3 * random.uniform());
        const Duration end = begin + Duration::from_seconds(random.uniform());
        const NodeId node{static_cast<std::uint32_t>(random.below(4))};
        if (fault > 2 || !has_crashes) {
          senders.disturb(begin, end, {node}, conditions[random.below(conditions.size())]);
          continue;
        }
        senders.world.at(begin, [=](WorldControl& world) { fault == 0 ? world.kill(node) : world.crash(node); });
        senders.world.at(end, [=](WorldControl& world) { world.restart(node, true); });
      }
      senders.world.run(100_s);
      REQUIRE(senders.arrivals.size() + senders.world.keeper.of(RecordKind::dropped).size() == senders.sent);
      std::map<std::pair<std::uint32_t, std::uint32_t>, double> latest;
      for (std::size_t i = 0; i < plan.size(); ++i) {
        if (plan[i].transport != Transport::stream || (has_crashes && !senders.arrivals.contains(i))) continue;
        const double arrival = senders.arrivals.at(i);
        REQUIRE(arrival >= plan[i].at.seconds() + static_cast<double>(plan[i].size) / kUplink);
        REQUIRE(std::exchange(latest[{plan[i].from, plan[i].to}], arrival) <= arrival);
      }
    });
}

TEST_CASE("a limit slows a transfer that is under way, for as long as it lasts") {
  for (const Bytes size : {65'000, 66'000})
    in_child([&] {
      Senders senders({{0_s, 0, 1, size}});
      senders.disturb(10_ms, 110_ms, {kA}, limited_to(1e5));
      senders.world.run(1_s);
      REQUIRE(senders.arrivals.at(0) == Approx(static_cast<double>(size) / kUplink + 0.09 + kLatency));
    });
}

TEST_CASE("pairs share a limit that has a name, and one takes over what the other leaves") {
  for (const Bytes size : {30'000, 60'000, 600'000})
    in_child([&] {
      Senders senders({{1_s, 0, 1, size}, {1_s, 2, 3, 2 * size}});
      senders.disturb(0_s, 100_s, {kA, kC}, limited_to(1e5, "uplink"));
      senders.world.run(100_s);
      const double alone = static_cast<double>(size) / 1e5;
      REQUIRE(senders.arrivals.at(0) == Approx(1 + 2 * alone + kLatency).margin(0.03));
      REQUIRE(senders.arrivals.at(1) == Approx(1 + 3 * alone + kLatency));
    });
}

TEST_CASE("a transfer continues where a partition stopped it") {
  in_child([] {
    Senders senders({{0_s, 0, 1, 2'000'000}});
    LinkCondition cut;
    cut.cut = true;
    senders.disturb(1_s, 1500_ms, {kA}, cut);
    senders.world.run(10_s);
    // Slow start adds a few round trips.
    REQUIRE(senders.arrivals.at(0) == Approx(2 + 0.2 + 0.4 + kLatency + 0.01).margin(0.009));
  });
}

TEST_CASE("a datagram is lost with any of its segments, and a transfer is repaired") {
  for (const Bytes size : {1'000, 1'461, 65'000, 66'000})
    in_child([&] {
      constexpr std::int64_t kCount = 2000;
      std::vector<Sending> plan{{1_s, 0, 2, 5'000'000, Transport::transfer}};
      for (std::int64_t i = 0; i < kCount; ++i) plan.push_back({10_s + 100_ms * i, 0, 1, size, Transport::datagram});
      Senders senders(plan);
      senders.disturb(0_s, 300_s, {kA}, losing(0.02));
      senders.world.run(300_s);
      const double survives = std::pow(0.98, std::max(1.0, static_cast<double>(size) / kSegmentBytes));
      REQUIRE(static_cast<double>(senders.arrivals.size() - 1) ==
              Approx(kCount * survives).margin(4 * std::sqrt(kCount * survives * (1 - survives))));
      REQUIRE(senders.arrivals.at(0) > 6.05);
    });
}

TEST_CASE("a burst of datagrams overflows the buffer, and a stream waits on a link that is reported as saturated") {
  in_child([] {
    Senders senders(std::vector<Sending>(1000, {0_s, 0, 1, 1024, Transport::datagram}));
    senders.world.run(2_s);
    REQUIRE(senders.arrivals.size() == 256 + 1);  // the first needs no buffer
    REQUIRE(senders.world.keeper.of(RecordKind::dropped).back().c ==
            static_cast<std::int64_t>(drop_reason::buffer_full.id()));
  });
  in_child([] {
    Senders senders(std::vector<Sending>(1000, {0_s, 0, 1, 1000}));
    senders.world.run(2_s);
    REQUIRE(senders.arrivals.at(999) == Approx(1 + kLatency));
    const std::vector<Record> events = senders.world.keeper.of(RecordKind::event);
    REQUIRE(events.size() == 2);
    REQUIRE((events[0].name == life_cycle::kLinkSaturated.id() && events[0].time == at(250_ms)));
    REQUIRE((events[1].name == life_cycle::kLinkRecovered.id() && events[1].time == at(1250_ms)));
  });
}

TEST_CASE("a short burst on an idle link is not delayed, and a longer one approaches its true time without a jump") {
  in_child([] {
    Senders senders(std::vector<Sending>(300, {0_s, 0, 1, 1}));  // of 1 us each
    senders.world.run(1_s);
    REQUIRE(senders.arrivals.at(99) == Approx(kLatency + 1e-6));
    for (std::size_t i = 100; i < 300; ++i) REQUIRE(senders.arrivals.at(i) - senders.arrivals.at(i - 1) < 2.1e-6);
    REQUIRE(senders.arrivals.at(199) == Approx(kLatency + 200e-6));
  });
}

TEST_CASE("a small message waits for half a segment of a busy connection, whatever that one's message size") {
  for (const Bytes size : {kBulkThreshold, kBulkThreshold + 1})
    in_child([&] {
      std::vector<Sending> plan(200, {0_s, 0, 1, size});
      RandomStream random(1, 2);
      for (std::int64_t i = 1; i <= 1000; ++i)
        plan.push_back({10_ms * i + Duration::from_seconds(5e-3 * random.uniform()), 2, 1, 200});
      Senders senders(plan);
      senders.world.run(20_s);
      double total = 0;
      for (std::size_t i = 200; i < plan.size(); ++i) total += senders.arrivals.at(i) - plan[i].at.seconds() - kLatency;
      REQUIRE(total / 1000 == Approx((730 + 200) / kUplink).epsilon(0.05));
    });
}

TEST_CASE("the end of a limit speeds up what has its turn, even a single segment") {
  for (const Bytes size : {1460, 1461})
    in_child([&] {
      Senders senders({{100_ms, 0, 1, size}, {100_ms, 2, 3, size}});
      senders.disturb(0_s, 1100_ms, {kA, kC}, limited_to(100, "uplink"));
      senders.world.run(60_s);
      REQUIRE(senders.arrivals.at(0) + senders.arrivals.at(1) ==
              Approx(2 * (1.1 + kLatency) + static_cast<double>(2 * size - 100) / kUplink));
    });
}
