// Learners, blocking syncs and trailing logs on fake contexts, and connected majorities under cuts.
#include <bit>

#include <catch2/catch.hpp>

#include "engine/faults/fault.h"
#include "parts/data/key_value.h"
#include "parts/raft/checks/network_cuts.h"
#include "patterns/leader_election/raft_server.h"
#include "support/store_call.h"

namespace orrery::test {

namespace {

// The only voter of two servers, as their leader.
struct SoleVoter : Server {
  explicit SoleVoter(Texts texts) : Server(2, with(texts)) {
    lead();
    node.complete_sync();
  }
  void join(raft::JoinAs as) { node.order(raft::kAddServer, kN2, static_cast<std::int64_t>(as)); }
  // Whether the write commits without another server.
  bool commits_alone() {
    node.receive(NodeId{77}, store_call(NodeId{77}, ++writes, {KeyValueStore::kPut, 1, 1}));
    bool is_answered = false;
    while (!node.ctx.syncs_asked.empty() || !node.ctx.works_asked.empty()) {
      node.ctx.syncs_asked.empty() ? node.complete_work() : node.complete_sync();
      is_answered = is_answered || !node.sent<ServiceAnswer>().empty();
    }
    return is_answered;
  }
  OperationNumber writes = 0;
};

}  // namespace

TEST_CASE("a server that joins as a voter counts towards the quorum at once") {
  SoleVoter leader({{"initial_members", "1"}});
  leader.join(raft::JoinAs::voter);
  CHECK_FALSE(leader.commits_alone());
}

TEST_CASE("a learner gets the log without a vote, and is promoted only when it is in sync") {
  SoleVoter leader({{"initial_members", "1"}});
  leader.join(raft::JoinAs::learner);
  CHECK(leader.node.sent<raft::AppendEntries>().size() == 1);
  CHECK(leader.commits_alone());
  leader.node.order(raft::kPromoteLearner, kN2);
  CHECK(leader.node.recorded(raft::kOrderRefused));
  leader.node.receive(kN2, raft::AppendEntriesReply{1, true, 3});
  leader.node.order(raft::kPromoteLearner, kN2);
  CHECK_FALSE(leader.node.recorded(raft::kOrderRefused));
  CHECK_FALSE(leader.commits_alone());
}

TEST_CASE("a learner does not campaign") {
  Server learner(2);
  auto batch = std::make_shared<raft::Batch>();
  const NodeId voters[] = {kN2};
  batch->entries.push_back(
      std::make_shared<const raft::Entry>(raft::Entry::change(1, raft::Configuration(voters).with_learner(kN1))));
  learner.node.receive(kN2, raft::AppendEntries{1, {}, 0, batch});
  learner.node.fire(raft::kElectionTimeout);
  CHECK(is_follower(learner.node));
}

TEST_CASE("with blocking_sync, a leader is silent until a long sync has ended") {
  const bool blocks = GENERATE(true, false);
  Server leader(3, Server::with({{"blocking_sync", blocks ? "true" : "false"}}));
  leader.lead();
  leader.node.fire(raft::kHeartbeat);
  CHECK(leader.node.sent<raft::AppendEntries>().empty() == blocks);
  leader.node.complete_sync();
  CHECK(leader.node.sent<raft::AppendEntries>().empty() != blocks);
}

TEST_CASE("trailing_logs keeps entries behind a snapshot, also over a restart") {
  SoleVoter leader({{"initial_members", "1"}, {"snapshot_after", "10"}, {"trailing_logs", "4"}});
  for (int i = 0; i < 9; ++i) REQUIRE(leader.commits_alone());
  CHECK(leader.node.ctx.storage().first("log") == 6);
  leader.node.crash();
  leader.node.restart();
  CHECK(leader.node.ctx.storage().first("log") == 7);
}

TEST_CASE("connected majorities under random partitions are those that a search of all subsets finds") {
  constexpr std::uint32_t kServers = 7;
  RunInfo info;
  std::vector<NodeId> servers;
  for (std::uint32_t i = 0; i < kServers; ++i) {
    info.nodes.push_back({"n" + std::to_string(i), "group", "raft", "host"});
    servers.push_back(NodeId{i});
  }
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    RandomStream random(seed, "test", "cuts");
    NetworkCuts cuts;
    cuts.on_start(info, servers);
    std::vector<std::uint64_t> pairs;
    for (std::int64_t n = random.between(1, 12); n > 0; --n) {
      const auto from = static_cast<std::size_t>(random.between(0, kServers - 1));
      const std::size_t to = (from + static_cast<std::size_t>(random.between(1, kServers - 1))) % kServers;
      pairs.push_back(std::uint64_t{1} << from | std::uint64_t{1} << to);
      Record fault{};
      fault.kind = RecordKind::fault_began;
      fault.a = static_cast<std::int64_t>(Name("partition").id());
      RecordBatch::Described described{fault.id, {}};
      described.description.add("from", info.nodes[from].name);
      described.description.add("to", info.nodes[to].name);
      cuts.follow(fault, {{}, {&described, 1}});
    }
    std::uint64_t expected = 0;
    for (std::uint64_t set = 0; set < 1u << kServers; ++set)
      if (std::popcount(set) >= 4 &&
          std::ranges::none_of(pairs, [&](std::uint64_t pair) { return (set & pair) == pair; }))
        expected |= set;
    INFO("seed " << seed);
    CHECK(cuts.in_connected_set((1u << kServers) - 1, 4) == expected);
  }
}

}  // namespace orrery::test
