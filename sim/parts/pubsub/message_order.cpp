#include "parts/pubsub/message_order.h"

#include <algorithm>

#include "parts/events/cqrs_events.h"

namespace orrery::pubsub {

void MessageOrder::on_record(const Record& record, const TopicLogs& logs) {
  if (const auto began = cqrs::kRelayBegan.in(record)) followed_[record.node] = logs.group_of(began->store);
  const CommitHistory::Update update = commits_.follow(record);
  if (update.kind == CommitHistory::Update::appended || update.kind == CommitHistory::Update::attributed)
    for (std::uint32_t number = update.commit; number < commits_.commits().size(); ++number) add_commit(number);
  while (of_messages_.size() < logs.messages().size())
    of_messages_.push_back(commit_of(logs.messages()[of_messages_.size()], logs));
}

// Several replicas may report one commit.
void MessageOrder::add_commit(std::uint32_t number) {
  const Commit& commit = commits_.commits()[number];
  if (commit.origin.operation == 0) return;
  std::vector<std::uint32_t>& caused =
      caused_[CommitHistory::key_of(commits_.first_of_group(commit.store), commit.entity, commit.origin.operation)];
  const auto is_same = [&](std::uint32_t other) { return commits_.commits()[other].version == commit.version; };
  if (commit.form != Commit::Form::replicated || std::ranges::none_of(caused, is_same)) caused.push_back(number);
}

// The messages of one operation and key are matched with its commits in turn.
std::uint32_t MessageOrder::commit_of(const TopicLogs::Message& message, const TopicLogs& logs) {
  if (message.broker == kNoNode) return kNoCommit;
  const auto relay = followed_.find(message.producer);
  const NodeId store = relay != followed_.end() ? relay->second : logs.group_of(message.producer);
  const auto caused = caused_.find(CommitHistory::key_of(store, message.key, message.operation));
  if (caused == caused_.end()) return kNoCommit;
  const std::uint64_t id = CommitHistory::key_of(message.broker, static_cast<std::int64_t>(caused->first));
  const std::size_t earlier = published_.contains(id) ? *published_.find(id) : 0;
  published_.set(id, earlier + 1);
  return caused->second[std::min(earlier, caused->second.size() - 1)];
}

bool MessageOrder::advance(Progress& progress, const TopicLogs::Message& message, const TopicLogs& logs) const {
  const std::uint32_t commit = message.number < of_messages_.size() ? of_messages_[message.number] : kNoCommit;
  const NodeId source = commit == kNoCommit ? message.producer : commits_.commits()[commit].store;
  const std::int64_t sequence = commit == kNoCommit ? message.sequence : commit;
  std::int64_t& latest = progress.sequence[{source, message.key}];
  latest = std::max(latest, sequence);
  if (commit != kNoCommit || message.broker == kNoNode) return sequence == latest;
  Instant& began = progress.began[{logs.group_of(source), message.key}];
  const bool is_overtaken = logs.succeeded(message.operation) <= began && message.published < began;
  began = std::max(began, message.published);
  return sequence == latest && !is_overtaken;
}

}  // namespace orrery::pubsub
