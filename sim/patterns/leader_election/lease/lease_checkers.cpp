#include "patterns/leader_election/lease/lease_checkers.h"

#include <fmt/format.h>

#include "parts/election/candidate_events.h"
#include "parts/election/election_settings.h"
#include "parts/election/fenced_task.h"
#include "parts/raft/checks/election_liveness.h"
#include "patterns/leader_election/eventual_goal.h"
#include "patterns/leader_election/lease/stale_writes.h"
#include "patterns/leader_election/single_leader.h"

namespace orrery {

namespace {

// Judges the events of one name that the candidates record.
class CandidateEventChecker : public Checker {
 public:
  void on_start(const RunInfo& info) override { nodes_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) {
      if (record.kind != RecordKind::event || record.name != event_ || !nodes_.position(record.node)) continue;
      exercise();
      judge(record);
    }
  }

 protected:
  CandidateEventChecker(const std::vector<NodeId>& nodes, NameId event) : nodes_(nodes), event_(event) {}
  virtual void judge(const Record& event) = 0;
  std::string name_of(NodeId node) const { return nodes_.name(node); }

 private:
  CheckedNodes nodes_;
  const NameId event_;
};

class TokensIncrease final : public CandidateEventChecker {
 public:
  explicit TokensIncrease(const std::vector<NodeId>& nodes)
      : CandidateEventChecker(nodes, election::kLeadershipAcquired.id()) {}

  std::string name() const override { return "tokens-increase"; }
  std::string claim() const override { return "Each new leader has a higher fencing token than all earlier leaders"; }
  std::string counts() const override { return "each time that a candidate becomes leader"; }

 private:
  void judge(const Record& event) override {
    const std::int64_t token = election::kLeadershipAcquired.of(event).token;
    const std::int64_t highest = election::kLeadershipAcquired.of(highest_).token;
    if (token > highest || (token == highest && event.node == highest_.node))
      highest_ = event;
    else
      violate(event, fmt::format("{} leads with token {}, although {} already had token {}", name_of(event.node), token,
                                 name_of(highest_.node), highest));
  }

  Record highest_ = {};
};

class NoStaleWrites final : public CandidateEventChecker {
 public:
  explicit NoStaleWrites(const std::vector<NodeId>& nodes)
      : CandidateEventChecker(nodes, election::kLeaderWrote.id()) {}

  std::string name() const override { return "no-stale-writes"; }
  std::string claim() const override {
    return "Once a store has accepted a leader's write of a key, it accepts no earlier leader's write of that key";
  }
  std::string counts() const override { return "each write of a leader that a store has acknowledged"; }

 private:
  void judge(const Record& event) override {
    const auto write = election::kLeaderWrote.of(event);
    if (const auto newer = writes_.take(event))
      violate(event, fmt::format("{} overwrote key {} with token {} after the leader with token {} had written it",
                                 name_of(event.node), write.key, write.token, *newer));
  }

  StaleWrites writes_;
};

class LeaseLiveness final : public EventualGoal {
 public:
  LeaseLiveness(const std::vector<NodeId>& nodes, const std::vector<NodeId>& servers, Duration bound)
      : EventualGoal(nodes, bound), leads_(nodes.size()), servers_(servers), coordinator_(servers.size()) {}

  std::string name() const override { return "lease-liveness"; }
  std::string claim() const override {
    return fmt::format(
        "If a candidate and a majority of the coordinator run without faults, a candidate leads within {}",
        to_text(bound()));
  }

 private:
  void on_field(const Record& record, std::size_t node) override {
    if (record.name == kRoleField.id()) leads_[node] = record.as<records::State>().value == election::kLeader.value();
  }
  void on_crash(std::size_t node) override { leads_[node] = false; }
  void add(std::size_t node, NodeId) override {
    ++running_;
    if (leads_[node]) ++leaders_;
  }
  void remove(std::size_t node, NodeId) override {
    --running_;
    if (leads_[node]) --leaders_;
  }
  // A new leader of the coordinator extends all leases.
  bool is_disturbed_by(const Record& record) override {
    const bool is_fault = record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended;
    if (is_fault && record.as<records::Fault>().verb == name_id("outage")) {
      outages_ += record.kind == RecordKind::fault_began ? 1 : -1;
      return true;
    }
    return coordinator_.take(record, servers_) != GroupHealth::Effect::none;
  }
  bool is_possible() const override {
    return running_ > 0 && outages_ == 0 && (leaders_ > 0 || coordinator_.is_able());
  }
  bool is_reached() const override { return leaders_ > 0; }
  std::string failure() const override { return "no candidate leads"; }

  std::vector<bool> leads_;
  std::int64_t running_ = 0, leaders_ = 0, outages_ = 0;
  const CheckedNodes servers_;
  GroupHealth coordinator_;
};

// The lease of a failed leader expires, late by at most as long again. The coordinator may need an election first.
Duration lease_liveness_bound(const election::Settings& settings) {
  const Duration election =
      settings.coordinator == nullptr
          ? Duration::seconds(3)
          : std::min(election_liveness_bound(settings.coordinator->values), Duration::seconds(3600));
  const Duration polls = settings.recipe == election::Recipe::kubernetes ? 5 * settings.retry_period : Duration();
  return 2 * settings.lease_duration + polls + election;
}

}  // namespace

std::vector<std::unique_ptr<Checker>> lease_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  if (!election::has_election(*group.values)) return checkers;
  const election::Settings settings(*group.values);
  checkers.push_back(std::make_unique<SingleLeader>(group.nodes, Duration()));
  checkers.push_back(std::make_unique<TokensIncrease>(group.nodes));
  if (!group.values->calls().empty()) checkers.push_back(std::make_unique<NoStaleWrites>(group.nodes));
  checkers.push_back(std::make_unique<LeaseLiveness>(
      group.nodes, settings.coordinator != nullptr ? settings.coordinator->nodes : std::vector<NodeId>(),
      lease_liveness_bound(settings)));
  return checkers;
}

}  // namespace orrery
