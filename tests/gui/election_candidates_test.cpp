// The election panel's model in runs with leases.
#include "gui/run_files.h"
#include "view/patterns/leader_election/candidacies.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct ElectionRun {
  ElectionRun(const std::string& scenario, const std::vector<std::string>& options) : run(scenario, options) {
    REQUIRE(candidacies.contests().size() == 1);
  }
  const view::Contest& contest() const { return candidacies.contests().front(); }
  std::vector<NodeId> leadersAt(Duration time) const { return candidacies.leadersAt(contest(), Instant::at(time)); }
  std::vector<NodeId> queueAt(Duration time) const { return candidacies.queueAt(contest(), Instant::at(time)); }
  std::string leaseAt(NodeId node, Duration time) const { return candidacies.leaseText(node, Instant::at(time)); }
  std::string headingAt(Duration time) const { return candidacies.leadersText(contest(), Instant::at(time)); }

  test::MadeRun run;
  std::unique_ptr<RunSession> session = run.session();
  view::Ribbons roles{session->file(), kRoleField.id()};
  view::Outages outages{session->file()};
  view::Candidacies candidacies{session->file(), roles, outages};
};

TEST_CASE("the election panel shows a crashed leader's lease run down, and the next in the queue take over") {
  const std::string recipe = GENERATE("etcd", "zookeeper", "kubernetes");
  ElectionRun one("leader-election/lease-failover", {"--variant", recipe, "--until", "12s"});
  REQUIRE(one.leadersAt(4900_ms).size() == 1);
  const NodeId first = one.leadersAt(4900_ms).front();
  CHECK(one.headingAt(5500_ms) == "No node of worker believes that it leads");
  const auto secondsLeft = [&](Duration time) { return std::stod(one.leaseAt(first, time)); };
  CHECK(secondsLeft(5500_ms) - secondsLeft(6500_ms) == Approx(1).margin(0.011));
  CHECK(one.leaseAt(first, 11900_ms) == "expired");
  CHECK(one.headingAt(11900_ms).starts_with("Leader: worker-"));
  CHECK(one.contest().splitBrains.empty());

  const std::vector<NodeId> queue = one.queueAt(5500_ms);
  REQUIRE(queue.size() == (recipe == "kubernetes" ? 0 : 3));
  if (queue.empty()) return;
  CHECK(queue[0] == first);
  CHECK(one.leadersAt(11900_ms) == std::vector{queue[1]});
  CHECK(one.queueAt(11900_ms) == std::vector{queue[1], queue[2]});
}

}  // namespace
}  // namespace orrery::gui
