#include "patterns/leader_election/classic/ranked_checkers.h"

#include <map>
#include <set>

#include <fmt/format.h>

#include "patterns/leader_election/classic/classic_events.h"
#include "patterns/leader_election/eventual_goal.h"
#include "patterns/leader_election/single_leader.h"

namespace orrery {

namespace {

class HighestIdWins final : public EventualGoal {
 public:
  HighestIdWins(const std::vector<NodeId>& nodes, Duration bound)
      : EventualGoal(nodes, bound), ids_(nodes.size()), leaders_(nodes.size(), kNoNode) {}

  std::string name() const override { return "highest-id-wins"; }
  std::string claim() const override {
    return fmt::format(
        "Within {} of the last fault, all running nodes accept the running node with the highest id as leader",
        to_text(bound()));
  }

 private:
  void on_field(const Record& record, std::size_t node) override {
    const std::int64_t value = record.as<records::State>().value;
    if (record.name == election::kElectionId.id()) ids_[node] = value;
    if (record.name == election::kKnownLeader.id()) leaders_[node] = NodeId{static_cast<std::uint32_t>(value)};
  }
  void on_crash(std::size_t node) override {
    ids_[node] = 0;
    leaders_[node] = kNoNode;
  }
  void add(std::size_t node, NodeId id) override {
    running_.emplace(ids_[node], id);
    ++supporters_[leaders_[node]];
  }
  void remove(std::size_t node, NodeId id) override {
    running_.erase({ids_[node], id});
    --supporters_[leaders_[node]];
  }
  bool is_possible() const override { return !running_.empty(); }
  bool is_reached() const override {
    const auto supporters = supporters_.find(running_.rbegin()->second);
    return supporters != supporters_.end() && supporters->second == running_.size();
  }
  std::string failure() const override {
    return fmt::format("not all nodes accept {}, which has the highest id, as leader",
                       nodes().name(running_.rbegin()->second));
  }

  std::vector<std::int64_t> ids_;
  std::vector<NodeId> leaders_;
  std::set<std::pair<std::int64_t, NodeId>> running_;
  std::map<NodeId, std::size_t> supporters_;  // running nodes by their known leader
};

}  // namespace

std::vector<std::unique_ptr<Checker>> ranked_checkers(const CheckedGroup& group) {
  const Duration answer = group.values->duration("answer_timeout");
  // A ring may lose one election to a crash and then needs three laps, in which every hop may time out.
  const Duration bound =
      3 * group.values->duration_range("election_timeout").high + 4 * std::ssize(group.nodes) * answer;
  std::vector<std::unique_ptr<Checker>> checkers;
  // A deposed leader learns of its successor from the announcement, or else from the first heartbeat.
  checkers.push_back(std::make_unique<SingleLeader>(group.nodes, answer + group.values->duration("heartbeat")));
  checkers.push_back(std::make_unique<HighestIdWins>(group.nodes, bound));
  return checkers;
}

}  // namespace orrery
