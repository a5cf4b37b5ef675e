#include "presentation/patterns/ballots.h"

#include <algorithm>
#include <bit>
#include <optional>

#include <fmt/format.h>

#include "patterns/leader_election/log_events.h"
#include "patterns/registry.h"
#include "run_file/looks.h"
#include "services/election/election_events.h"

namespace orrery::gui {

namespace {

// Of a campaign that goes on for longer the first replies are counted.
constexpr std::uint64_t kLongestCampaign = 50'000;

std::optional<std::int64_t> termOf(const run_file::Event& event) {
  const Description description = event.description();
  for (const auto& [part, value] : description.items())
    if (part == election::kTerm.text()) return std::stoll(std::string(value));
  return std::nullopt;
}

}  // namespace

void BallotReader::decorate(NodeGlyph& glyph, NodeId node, const run_file::Frame& frame) {
  glyph.ballots = of(node, frame);
  // A pre-candidate only asks whether it could win.
  if (!glyph.ballots.empty() && glyph.caption != election::kPreCandidate.text())
    glyph.caption +=
        fmt::format(", {} of {} votes", std::count(glyph.ballots.begin(), glyph.ballots.end(), Ballot::granted),
                    glyph.ballots.size());
}

std::vector<Ballot> BallotReader::of(NodeId node, const run_file::Frame& frame) {
  const run_file::NodeState& state = frame.state.nodes.at(index(node));
  const run_file::ShownField* role = state.field(election::kRole.id());
  const run_file::ShownField* term = state.field(election::kTerm.id());
  if (role == nullptr || term == nullptr || role->value == election::kFollower.value()) return {};
  // Which of a program's messages are votes is not known.
  const NodeKind* kind = find_node_kind(events_.file().info().nodes[index(node)].kind);
  if (kind != nullptr && kind->make_host != nullptr) return {};
  RecordId began = role->event;
  RecordId until = frame.event;
  if (role->value == election::kLeader.value()) {
    const auto roles = events_.file().latest_of(RecordKind::state, election::kRole.id(), node, role->event, 2);
    if (roles.size() < 2 || roles[1].record.a != election::kCandidate.value()) return {};
    if (frame.time - role->since > role->since - roles[1].record.time) return {};
    began = roles[1].record.id;
  }
  Count& count = counts_[node];
  if (count.began != began || count.read > until) {
    count = {began, began, {}};
    // Nobody is asked for the vote that one gives oneself, and before an election there is none to be written.
    count.ballots[node] = role->value == election::kPreCandidate.value() ? Ballot::granted : Ballot::open;
  }
  countOn(count, node, term->value, until);
  for (const run_file::MessageUnderWay& message : frame.messages) {
    const MessageType* type = message.from == node ? find_message(message.name) : nullptr;
    if (type != nullptr && type->look == MessageLook::vote) count.ballots.try_emplace(message.to, Ballot::open);
  }
  std::vector<Ballot> ballots;
  for (const auto& [voter, ballot] : count.ballots) ballots.push_back(ballot);
  // Whoever is cut off may never be seen to be asked, and is a member all the same: a bit for each.
  const auto adopted =
      events_.file().latest_of(RecordKind::event, replicated_log::kConfigurationAdopted.id(), node, until, 1);
  const int members = adopted.empty() ? 0 : std::popcount(static_cast<std::uint64_t>(adopted.front().record.c));
  ballots.resize(std::max(ballots.size(), static_cast<std::size_t>(members)), Ballot::open);
  return ballots;
}

void BallotReader::countOn(Count& count, NodeId node, std::int64_t term, RecordId until) {
  const std::uint64_t last = std::min(number(until), number(count.began) + kLongestCampaign);
  for (std::uint64_t id = number(count.read) + 1; id <= last; ++id) {
    const run_file::Event* event = events_.find(RecordId{id});
    if (event == nullptr) break;
    const Record& record = event->record;
    if (record.kind == RecordKind::event) {
      if (record.node == node && record.peer == node && record.name == election::kVoteGranted.id())
        count.ballots[node] = Ballot::granted;
      continue;
    }
    if (!isMessage(record.kind) || (record.node != node && record.peer != node)) continue;
    const MessageType* type = find_message(record.name);
    if (type == nullptr) continue;
    if (record.peer == node && type->look == MessageLook::vote) count.ballots.try_emplace(record.node, Ballot::open);
    if (record.node != node || record.kind == RecordKind::dropped || type->look != MessageLook::vote_reply) continue;
    // A reply to an earlier campaign says nothing about this one.
    if (run_file::is_refusal(*event))
      count.ballots[record.peer] = Ballot::refused;
    else if (termOf(*event).value_or(term) >= term)
      count.ballots[record.peer] = Ballot::granted;
  }
  count.read = std::max(count.read, RecordId{last});
}

}  // namespace orrery::gui
