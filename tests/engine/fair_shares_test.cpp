#include "engine/fair_shares.h"

#include <algorithm>
#include <map>

#include "base/core/random.h"
#include "platform_fixture.h"

using namespace orrery;

namespace {

struct PlainFlow {
  std::vector<FairShares::Hop> route;
  double rate_max = 0, left = 0, rate = 0, reported = 0;
};
using PlainFlows = std::map<FairShares::FlowId, PlainFlow>;

// Progressive filling, flow by flow.
void fill_plainly(PlainFlows& flows, std::vector<double> room) {
  std::vector<PlainFlow*> rising;
  for (auto& [id, flow] : flows) rising.emplace_back(&flow)->rate = 0;
  while (!rising.empty()) {
    std::map<std::uint32_t, double> users;
    double rise = 1e9;
    for (const PlainFlow* flow : rising) {
      rise = std::min(rise, flow->rate_max - flow->rate);
      for (const FairShares::Hop& hop : flow->route) ++users[hop.link];
    }
    for (const auto& [link, count] : users) rise = std::min(rise, room[link] / count);
    for (const auto& [link, count] : users) room[link] -= rise * count;
    for (PlainFlow* flow : rising) flow->rate += rise;
    std::erase_if(rising, [&](const PlainFlow* flow) {
      return flow->rate > flow->rate_max - 1e-9 ||
             std::ranges::any_of(flow->route, [&](const FairShares::Hop& hop) { return room[hop.link] < 1e-9; });
    });
  }
}

PlainFlow random_flow(RandomStream& random, const std::vector<double>& bandwidths) {
  PlainFlow flow{{}, random.chance(0.2) ? 1 + random.uniform() : 100, 1 + 100 * random.uniform()};
  for (std::uint64_t hops = random.below(4); hops > 0; --hops) {
    const auto link = static_cast<std::uint32_t>(random.below(1 + random.below(bandwidths.size())));
    flow.route.push_back({link, bandwidths[link]});
  }
  return flow;
}

}  // namespace

TEST_CASE("classes of flows have the rates and ends that plain progressive filling gives") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    CAPTURE(seed);
    RandomStream random(seed, 0);
    std::vector<double> bandwidths(4 * seed);
    for (double& bandwidth : bandwidths) bandwidth = 10 * static_cast<double>(random.between(1, 5));
    FairShares shares;
    PlainFlows flows;
    double now = 0;
    for (FairShares::FlowId step = 0; step < 100 || !flows.empty(); ++step) {
      if (step < 100) {
        const PlainFlow& flow = flows[step] = random_flow(random, bandwidths);
        shares.add(now, step, flow.route, flow.rate_max, flow.left);
      }
      const auto note = [&](FairShares::FlowId id, double rate) { flows.at(id).reported = rate; };
      const FairShares::End next = shares.solve(now, note).value_or(FairShares::End{});
      fill_plainly(flows, bandwidths);
      const double length = (next.time - now) * (random.chance(0.4) ? 1 : random.uniform());
      REQUIRE(flows.at(next.flow).left == Approx(flows.at(next.flow).rate * (next.time - now)).margin(1e-6));
      for (auto& [id, flow] : flows) {
        REQUIRE(flow.reported == Approx(flow.rate).epsilon(1.01 * FairShares::kRateTolerance));
        flow.left -= flow.rate * length;
        REQUIRE(flow.left > -1e-6);
      }
      now += length;
      if (flows.at(next.flow).left > 1e-6 && random.chance(0.9)) continue;
      REQUIRE(shares.remove(now, next.flow) == Approx(flows.at(next.flow).left).margin(1e-6));
      flows.erase(next.flow);
    }
    CHECK(shares.empty());
  }
}

TEST_CASE("one more flow among thousands reports hardly any other's rate") {
  FairShares shares;
  int reports = 0;
  for (FairShares::FlowId id = 0; id < 6000; ++id) {
    if (id >= 3000) shares.remove(id, id - 3000);
    if (id == 3000) reports = 0;
    shares.solve(id, [&](FairShares::FlowId, double) { ++reports; });
    shares.add(id, id, {{1 + id, 100}, {0, 1}}, 1, 1e6);
    shares.solve(id, [&](FairShares::FlowId, double) { ++reports; });
  }
  CHECK(reports <= 2 * 3000);
}
