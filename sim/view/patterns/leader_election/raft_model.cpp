#include "view/patterns/leader_election/raft_model.h"

#include <algorithm>

#include "parts/raft/raft_events.h"
#include "parts/raft/raft_messages.h"

namespace orrery::picture {

namespace {

bool grants_vote(const run_file::Event& event, const Record& campaign) {
  if (event.record.kind != RecordKind::delivered || event.record.node != campaign.node) return false;
  const MessageType& reply = campaign.name == raft::kPreVoteStarted.id() ? message_type<raft::PreVoteReply>
                                                                         : message_type<raft::RequestVoteReply>;
  if (event.record.name != reply.name.id()) return false;
  const Description description = event.description();
  return description.value_of("granted") == "yes" && description.value_of("term") == std::to_string(campaign.a);
}

}  // namespace

std::vector<Name> RaftModel::events() {
  using namespace raft;
  return {kEntryAppended,     kEntryRecalled,    kEntryApplied,    kLogTruncated,        kLogRecalled,
          kSnapshotInstalled, kSnapshotSent,     kSnapshotTaken,   kVoteGranted,         kCampaignStarted,
          kPreVoteStarted,    kCampaignTimedOut, kBecameLeader,    kSteppedDown,         kQuorumLost,
          kTransferStarted,   kTransferAborted,  kChangeCommitted, kConfigurationAdopted};
}

void RaftModel::follow(const Record& record) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  const auto changed = [&]() -> Log& { return logs_[record.node].change(record.id); };
  if (record.kind == RecordKind::restarted && record.a == 0) changed() = {};
  if (record.kind != RecordKind::event) return;
  if (is(raft::kEntryAppended) || is(raft::kEntryRecalled)) return append(changed(), record.a, record.b);
  if (is(raft::kEntryApplied)) {
    changed().applied = record.a;
    return;
  }
  records_.add(record, is(raft::kSnapshotSent) || is(raft::kChangeCommitted) ? record.peer : record.node);
  if (is(raft::kVoteGranted)) {
    votes_.push_back(record);
  } else if (is(raft::kLogTruncated)) {
    changed().last = record.a;
  } else if (is(raft::kLogRecalled)) {
    Log& recalled = changed();
    recalled.last = record.a;
    recalled.applied = record.b;
  } else if (is(raft::kSnapshotInstalled)) {
    // Section 7: only a log that agrees with the snapshot keeps its later entries.
    Log& replaced = changed();
    if (term_of(replaced, record.a) != record.b) {
      replaced = {};
      append(replaced, record.a, record.b);
    }
    replaced.applied = record.a;
  }
}

std::size_t RaftModel::stretch_of(const Log& log, std::int64_t entry) const {
  std::size_t found = log.stretch;
  while (found != 0 && stretches_[found].first > entry) found = stretches_[found].previous;
  return found;
}

void RaftModel::append(Log& log, std::int64_t entry, std::int64_t term) {
  log.stretch = stretch_of(log, entry - 1);
  log.last = entry;
  if (stretches_[log.stretch].term == term) return;
  stretches_.push_back({entry, term, log.stretch});
  log.stretch = stretches_.size() - 1;
}

std::int64_t RaftModel::term_of(const Log& log, std::int64_t entry) const {
  return entry > log.last ? 0 : stretches_[stretch_of(log, entry)].term;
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
      const bool is_own = event.record.name == raft::kVoteGranted.id() && event.record.node == campaign.node &&
                          event.record.peer == campaign.node;
      if (is_own || grants_vote(event, campaign)) ballots.arrived.try_emplace(event.record.peer, event.record.id);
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
