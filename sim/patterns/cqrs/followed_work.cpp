#include "patterns/cqrs/followed_work.h"

#include <algorithm>

#include "parts/consumer/consumer.h"
#include "parts/deployment/phase.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/fence.h"
#include "parts/pubsub/broker_events.h"

namespace orrery::cqrs {

FollowedWork::FollowedWork(const RunInfo& info, const SystemGraph::Groups& groups) {
  commits_.on_start(info);
  for (const GroupSpec* group : groups) add_readers(*group);
}

void FollowedWork::add_readers(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const EventPath path(values, group.count());
  const bool is_filtered = std::ranges::any_of(path.topics, &EventPath::Topic::is_filtered);
  const bool is_shared = shares_work(*group.kind, values) && !path.is_paired;
  for (std::size_t position = 0; position < group.nodes.size(); ++position) {
    const NodeId node = group.nodes[position];
    Reader& reader = readers_[is_shared ? group.nodes.front() : node];
    reader.is_shared = is_shared;
    reader.is_view = is_view(*group.kind);
    if (group.kind->name == "event-handler" && has_event_log(*event_source(values)->kind))
      reader.store = event_source(values)->nodes.front();
    readers_by_node_[node] = &reader;
    if (effect_of(*group.kind) == ConsumerRole::Effect::calls) {
      reader.begins = Instant::at(values.duration("begins_at"));
      reader.skips_earlier = starts_at_latest(values);
    }
    for (const GroupSpec* store : is_filtered ? SystemGraph::Groups() : path.stores) {
      commits_.add_origin(node, store->nodes.front());
      for (std::size_t i = 0; i < store->nodes.size(); ++i)
        if (!path.is_paired || i == position % store->nodes.size()) reader.commits_from.insert(store->nodes[i]);
    }
    if (path.has_publishers) add_producers(reader, path);
    reads_messages_ = reads_messages_ || path.has_publishers;
  }
}

// A Record does not name a message's topic, so a producer counts only if it uses no other topic of the broker.
void FollowedWork::add_producers(Reader& reader, const EventPath& path) {
  const EventPath::Topic& topic = path.topics.front();
  reader.broker = topic.broker->nodes.front();
  const auto is_elsewhere = [&](const Link& link) {
    return link.to == topic.broker && link.publishes() && !is_same_topic(*topic.broker, topic.name, link.topic);
  };
  for (const GroupSpec* producer : path.system->publishers_to(*topic.broker))
    if (std::ranges::none_of(producer->links, is_elsewhere))
      reader.messages_from.insert(producer->nodes.begin(), producer->nodes.end());
}

void FollowedWork::add_items(const Record& record) {
  if (const Commit* commit = commits_.follow(record)) {
    if (commit->form == Commit::Form::event)
      items_by_number_.set(CommitHistory::key_of(commit->store, commit->position), items_.size());
    items_by_commit_.push_back(items_.size());
    items_.push_back({commit->time, commit->store, kNoNode, static_cast<std::uint32_t>(commits_.all().size() - 1)});
  } else if (const auto stored = pubsub::kMessageStored.in(record); stored && reads_messages_) {
    const NodeId broker = commits_.first_of_group(record.node);
    const std::uint64_t key = CommitHistory::key_of(broker, stored->operation);
    if (items_by_number_.contains(key)) return;  // a further copy
    items_by_number_.set(key, items_.size());
    items_.push_back({record.time, stored->producer, broker});
  }
}

std::optional<Instant> FollowedWork::on_record(const Record& record) {
  add_items(record);
  if (record.kind != RecordKind::event) return std::nullopt;
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  const auto given_up = consuming::kDeadLettered.in(record);
  const bool is_by_source = given_up && !readers_by_node_.contains(record.node);
  const auto found = readers_by_node_.find(is_by_source ? given_up->party : record.node);
  if (found == readers_by_node_.end()) return std::nullopt;
  Reader& reader = *found->second;
  if (deployment::changes_vacancy(record.name) && !reader.is_shared)
    reader.begins = is(deployment::kVacant) ? Instant::max() : record.time;
  if (const auto begun = consuming::kMessageBegun.in(record)) begun_[record.node] = begun->number;

  std::optional<Instant> since;
  const auto finish_number = [&](NodeId source, std::int64_t number) {
    const std::size_t* item = items_by_number_.find(CommitHistory::key_of(source, number));
    if (item != nullptr) since = finish(*item, reader);
  };
  const auto item_of = [&](const Commit& commit) {
    return items_by_commit_[static_cast<std::size_t>(&commit - commits_.all().data())];
  };
  const auto finish_commit = [&](const Commit* commit) {
    if (commit != nullptr) since = finish(item_of(*commit), reader);
  };
  const auto fate_of = [&](const Commit& commit) { return reader.commits.fate_of(ranked(item_of(commit))); };
  if (is(kProjected) || is(kRecovered)) finish_commit(commits_.find(record.node, record.as<Projected>(), fate_of));
  const auto done = consuming::kMessageDone.in(record);
  if (!done && !given_up) return since;
  if (reader.store != kNoNode) {
    finish_number(reader.store, done ? done->number : given_up->subject);
  } else if (done) {
    finish_number(reader.broker, done->operation);
    if (!reader.is_view) finish_commit(commits_.find(record.node, done->operation, done->key, done->number));
  } else if (!is_by_source) {
    finish_number(reader.broker, given_up->operation);
    finish_commit(commits_.find(record.node, given_up->operation, given_up->subject, begun_[record.node]));
  }
  return since;
}

std::optional<Instant> FollowedWork::finish(std::size_t item, Reader& reader) const {
  ReaderProgress& progress = items_[item].broker == kNoNode ? reader.commits : reader.messages;
  if (!progress.finish(ranked(item)) || reader.begins == Instant::max()) return std::nullopt;
  return std::max(items_[item].time, reader.begins);
}

bool FollowedWork::is_waiting(std::size_t number, const Reader& reader) const {
  const Item& item = items_[number];
  if (reader.skips_earlier && item.time < reader.begins) return false;
  if (item.broker == kNoNode ? commits_.all()[item.commit].is_erased() : item.broker != reader.broker) return false;
  if (item.broker == kNoNode && !reader.is_view && is_fence(commits_.all()[item.commit].entity)) return false;
  const bool is_commit = item.broker == kNoNode;
  return (is_commit ? reader.commits : reader.messages).fate_of(ranked(number)) == FollowedCommits::Fate::pending &&
         (is_commit ? reader.commits_from : reader.messages_from).contains(item.origin);
}

std::optional<Instant> FollowedWork::oldest_unfinished(NodeId node) {
  const auto found = readers_by_node_.find(node);
  if (found == readers_by_node_.end() || found->second->begins == Instant::max()) return std::nullopt;
  Reader& reader = *found->second;
  while (reader.next < items_.size() && !is_waiting(reader.next, reader)) ++reader.next;
  if (reader.next == items_.size()) return std::nullopt;
  return std::max(items_[reader.next].time, reader.begins);
}

}  // namespace orrery::cqrs
