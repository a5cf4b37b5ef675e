#include "view/patterns/leader_election/raft_model.h"

#include <algorithm>

#include "parts/raft/raft_events.h"
#include "parts/raft/raft_messages.h"
#include "view/run_scenario.h"

namespace orrery::picture {

namespace {

bool grants_vote(const run_file::Event& event, const Record& campaign) {
  if (event.record.kind != RecordKind::delivered || event.record.node != campaign.node) return false;
  const MessageType& reply = campaign.name == raft::kPreVoteStarted.id() ? message_type<raft::PreVoteReply>
                                                                         : message_type<raft::RequestVoteReply>;
  if (event.record.name != reply.name.id()) return false;
  const Description description = event.description();
  return description.value_of("granted") == "yes" &&
         description.value_of("term") == std::to_string(campaign.as<raft::InTerm>().term);
}

}  // namespace

RaftModel::RaftModel(const run_file::RunFile& file) {
  std::map<std::string, std::size_t> set_sizes;  // of the groups that hold several sets
  for (const run_file::Link& link : file.links())
    if (const std::size_t size = view::setSizeOf(link); size > 0) set_sizes[link.from] = size;
  const auto& nodes = file.info().nodes;
  for (std::uint32_t i = 0, first = 0; i < nodes.size(); ++i) {
    if (nodes[i].group != nodes[first].group || i - first == set_sizes[nodes[i].group]) first = i;
    sets_.push_back(NodeId{first});
  }
}

std::vector<Name> RaftModel::events() {
  using namespace raft;
  return {kEntryAppended,     kEntryRecalled,    kEntryApplied,    kLogTruncated,        kLogRecalled,
          kSnapshotInstalled, kSnapshotSent,     kSnapshotTaken,   kVoteGranted,         kCampaignStarted,
          kPreVoteStarted,    kCampaignTimedOut, kBecameLeader,    kSteppedDown,         kQuorumLost,
          kTransferStarted,   kTransferAborted,  kChangeCommitted, kConfigurationAdopted};
}

void RaftModel::follow(const Record& record) {
  using namespace raft;
  if (index(record.node) >= sets_.size()) return;
  if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk) follow_log(record);
  if (record.kind != RecordKind::event) return;
  if (kEntryAppended.is(record) || kEntryRecalled.is(record)) return follow_log(record);
  if (const auto applied = kEntryApplied.in(record)) {
    logs_[record.node].change(record.id).applied = applied->index;
    return;
  }
  NodeId subject = record.node;
  if (const auto sent = kSnapshotSent.in(record)) subject = sent->follower;
  if (const auto committed = kChangeCommitted.in(record)) subject = committed->server;
  records_.add(record, subject);
  if (kVoteGranted.is(record)) votes_.push_back(record);
  if (kLogTruncated.is(record) || kLogRecalled.is(record) || kSnapshotInstalled.is(record)) follow_log(record);
}

void RaftModel::follow_log(const Record& record) {
  Log& log = logs_[record.node].change(record.id);
  if (record.kind == RecordKind::restarted) log = {};
  if (const auto recalled = raft::kLogRecalled.in(record)) {
    log.applied = recalled->snapshot_index;
  } else if (const auto snapshot = raft::kSnapshotInstalled.in(record)) {
    log.applied = snapshot->index;
    if (term_of(log, snapshot->index) != snapshot->term) log.received = snapshot->index;
  }
  log.set = set_of(record.node);
  const std::size_t servers = std::ranges::equal_range(sets_, log.set).size();
  const std::size_t position = index(record.node) - index(log.set);
  ServerLogs& history = histories_.try_emplace(log.set, servers, ServerLogs::Keep::all).first->second;
  history.take(record, position);
  log.last = history.last(position).index;
  log.slot = history.last(position).slot;
}

std::int64_t RaftModel::term_of(const Log& log, std::int64_t entry) const {
  if (entry < std::max<std::int64_t>(1, log.received) || entry > log.last) return 0;
  const LogTree& tree = histories_.at(log.set).tree();
  return tree.term(tree.at({log.last, log.slot}, entry)).value_or(0);
}

std::span<const Record> RaftModel::votes_between(Instant from, Instant to) const {
  return {std::ranges::lower_bound(votes_, from, {}, &Record::time),
          std::ranges::upper_bound(votes_, std::max(from, to), {}, &Record::time)};
}

// A reply can be lost, so the voters' own events do not tell this. Messages have no index and are read on demand.
std::int64_t RaftModel::votes_held(const run_file::RunFile& file, const Record& campaign, RecordId now) {
  constexpr std::uint64_t kCampaignEventsMax = 50'000;
  Ballots& ballots = ballots_[campaign.node];
  if (ballots.campaign != campaign.id) ballots = {campaign.id, campaign.id};
  if (const RecordId end{std::min(number(now), number(campaign.id) + kCampaignEventsMax)}; end > ballots.read) {
    for (const run_file::Event& event : file.events(next(ballots.read), number(end) - number(ballots.read))) {
      // A candidate's own vote counts once it is durable; its own pre-vote counts at once.
      const auto vote = raft::kVoteGranted.in(event.record);
      if (vote && event.record.node == campaign.node && vote->candidate == campaign.node)
        ballots.arrived.try_emplace(campaign.node, event.record.id);
      else if (grants_vote(event, campaign))
        ballots.arrived.try_emplace(event.record.as<records::Delivered>().sender, event.record.id);
    }
    ballots.read = end;
  }
  return (campaign.name == raft::kPreVoteStarted.id() ? 1 : 0) +
         std::ranges::count_if(ballots.arrived, [&](const auto& vote) { return vote.second <= now; });
}

double RaftModel::batch_size(const run_file::RunFile& file, RecordId now, Instant time) {
  constexpr std::uint64_t kBlock = 4096;
  constexpr std::int64_t kFlushesMin = 40;
  if (number(now) < kBlock) return 0;
  const RecordId end{number(now) / kBlock * kBlock}, start{number(end) - kBlock};
  const std::optional<run_file::Event> first = file.event(next(start));
  if (!first || time - first->record.time > Duration::seconds(1)) return 0;
  const auto [batch, is_new] = batches_.try_emplace(start, 0);
  if (!is_new) return batch->second;
  std::map<NodeId, std::int64_t> flushes;
  for (const run_file::Event& event : file.events(next(start), kBlock))
    if (event.record.kind == RecordKind::synced && logs_.contains(event.record.node)) ++flushes[event.record.node];
  const auto fastest = std::ranges::max_element(flushes, {}, [](const auto& one) { return one.second; });
  if (fastest != flushes.end() && fastest->second >= kFlushesMin)
    batch->second = static_cast<double>(log(fastest->first, end).last - log(fastest->first, start).last) /
                    static_cast<double>(fastest->second);
  return batch->second;
}

}  // namespace orrery::picture
