#include "patterns/leader_election/election_traffic.h"

#include <algorithm>

#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"
#include "parts/raft/raft_messages.h"
#include "patterns/leader_election/classic/classic_messages.h"

namespace orrery {

namespace {

constexpr NameId kElectionMessages[] = {
    raft::RequestVote::name.id(),          raft::RequestVoteReply::name.id(),  raft::PreVote::name.id(),
    raft::PreVoteReply::name.id(),         election::BullyElection::name.id(), election::BullyAnswer::name.id(),
    election::BullyCoordinator::name.id(), election::RingElection::name.id(),  election::RingElected::name.id()};

bool is_election_message(NameId name) { return std::ranges::count(kElectionMessages, name) > 0; }

bool sends_election_messages(const NodeKind& kind) {
  return std::ranges::any_of(kind.messages,
                             [](const MessageType* type) { return is_election_message(type->name.id()); });
}

class ElectionTraffic final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override {
    return (kind == RecordKind::delivered || kind == RecordKind::dropped) && is_election_message(name);
  }
  bool reads_traffic() const override { return true; }
  void on_record(const Record& record) override { messages_.add(record.time); }
  std::optional<double> figure(std::string_view, std::string_view) const override { return messages_.total(); }

 private:
  Count messages_{window()};
};

constexpr Metric kOfElectionTraffic[] = {
    {.name = "election_messages",
     .unit = MetricUnit::count,
     .help = "Number of election messages, counted at the receiver when they are delivered or dropped. Raft: vote and "
             "pre-vote requests and their replies. Bully: Election, Answer and Coordinator. Ring: Election and "
             "Elected. Heartbeats and the ring's acknowledgements are not counted",
     .caption = {"election message~[ in ]", Aggregation::total, Better::lower}}};

}  // namespace

constinit const MetricFamily election_traffic_metrics{"an election among themselves", sends_election_messages,
                                                      kOfElectionTraffic, make_measure<ElectionTraffic>};

}  // namespace orrery
