// The election panel in runs with leases, and with the Bully election.
#include <QLabel>

#include "gui/run_files.h"
#include "patterns/candidacies.h"
#include "patterns/election_panel.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct ElectionRun {
  ElectionRun(const std::string& scenario, const std::vector<std::string>& options) : run(scenario, options) {
    REQUIRE(ElectionPanel::isOffered(*session));
    REQUIRE(candidacies.contests().size() == 1);
    panel.resize(700, 260);
    panel.show();
  }
  const Contest& contest() const { return candidacies.contests().front(); }
  std::vector<NodeId> leadersAt(Duration time) const { return candidacies.leadersAt(contest(), Instant::at(time)); }
  std::vector<NodeId> queueAt(Duration time) const { return candidacies.queueAt(contest(), Instant::at(time)); }
  QString leaseAt(NodeId node, Duration time) const { return candidacies.leaseText(node, Instant::at(time)); }
  // The first line above the time axis.
  QString headingAt(Duration time) {
    session->seek(Instant::at(time));
    panel.grab();
    return panel.findChild<QLabel*>()->text();
  }

  test::MadeRun run;
  std::unique_ptr<RunSession> session = run.session();
  Ribbons roles{session->file(), kRoleField.id()};
  Outages outages{session->file()};
  Candidacies candidacies{session->file(), roles, outages};
  ElectionPanel panel{*session, nullptr};
};

TEST_CASE("the election panel shows a crashed leader's lease run down, and the next in the queue take over") {
  const std::string recipe = GENERATE("etcd", "zookeeper", "kubernetes");
  ElectionRun one("leader-election/lease-failover", {"--variant", recipe, "--until", "12s"});
  REQUIRE(one.leadersAt(4900_ms).size() == 1);
  const NodeId first = one.leadersAt(4900_ms).front();
  CHECK(one.headingAt(5500_ms) == "No node of worker believes that it leads");
  const auto secondsLeft = [&](Duration time) { return one.leaseAt(first, time).section(u' ', 0, 0).toDouble(); };
  CHECK(secondsLeft(5500_ms) - secondsLeft(6500_ms) == Approx(1).margin(0.011));
  CHECK(one.leaseAt(first, 11900_ms) == "expired");
  CHECK(one.headingAt(11900_ms).startsWith("Leader: worker-"));
  CHECK(one.panel.textEquivalent().contains("coordinator-3: "));
  CHECK(one.contest().splitBrains.empty());

  const std::vector<NodeId> queue = one.queueAt(5500_ms);
  REQUIRE(queue.size() == (recipe == "kubernetes" ? 0 : 3));
  if (queue.empty()) return;
  CHECK(queue[0] == first);
  CHECK(one.leadersAt(11900_ms) == std::vector{queue[1]});
  CHECK(one.queueAt(11900_ms) == std::vector{queue[1], queue[2]});
}

TEST_CASE("the election panel shows split brain while a paused leader's lease has expired") {
  ElectionRun one("leader-election/fencing-token", {"--variant", "with-fencing"});
  CHECK(one.headingAt(3500_ms).startsWith("Leader: "));
  CHECK(one.headingAt(8_s).startsWith("Split brain, 2 leaders"));
  CHECK(one.headingAt(8_s).contains("lease expired, paused"));
  CHECK(one.headingAt(11_s).startsWith("Leader: "));
  REQUIRE(one.contest().splitBrains.size() == 1);
  CHECK(one.contest().splitBrains[0].to >= Instant::at(9200_ms));
}

TEST_CASE("the election panel shows the election of a relay in a scenario of another pattern") {
  ElectionRun one(ORRERY_SOURCE_DIR "/tests/patterns/leader_election/cases/elected-relay.yaml",
                  {"--variant", "outbox", "--until", "1s"});
  CHECK(one.headingAt(1_s).startsWith("Leader: relay-"));
}

TEST_CASE("the election panel shows the two leaders of a partitioned Bully election, and who follows which") {
  ElectionRun one("leader-election/bully-partition", {"--until", "4s"});
  CHECK(one.headingAt(1_s) == "Leader: server-5");
  CHECK(one.headingAt(3500_ms) == "Split brain, 2 leaders: server-2, server-5");
  CHECK(one.panel.textEquivalent().contains("server-1: follower; leader: server-2"));
  CHECK(one.panel.textEquivalent().contains("server-3: follower; leader: server-5"));
}

}  // namespace
}  // namespace orrery::gui
