#include "patterns/event_sourcing/event_log.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/protocol/digest.h"

namespace orrery {

namespace {

std::uint64_t id_of(const StoredEvent& event, std::size_t place) {
  return static_cast<std::uint64_t>(Digest().add(event.effect).add(static_cast<std::int64_t>(place)).value());
}

}  // namespace

std::int64_t digest_of(const StoredEvent& event) {
  const auto what = static_cast<std::int64_t>(event.what.id());
  return Digest().add(what).add(event.key).add(event.version).add(event.value).value();
}

EventLog::Appended EventLog::append(std::int64_t key, std::int64_t expected, Batch events) {
  ORRERY_CHECK(!events.empty(), "an event to append");
  const Stream& stream = streams_[key];
  const auto version = static_cast<std::int64_t>(stream.positions.size());
  const bool is_empty = stream.first > version;
  const Appended conflict{Verdict::conflict, version, 0};
  if (stream.is_buried || (expected == kSomeVersion && is_empty)) return conflict;
  if (expected == kAnyVersion || expected == kSomeVersion) {
    if (const auto again = find_latest(key, events)) return *again;
  } else if (expected != version) {
    if (expected > version) return conflict;
    if (const auto again = find_again(stream, expected + 1, events)) return *again;
    if (expected != 0 || !is_empty) return conflict;
  }
  std::int64_t next = version;
  Lineage lineage = stream.lineage;
  for (StoredEvent& event : events) {
    event.version = ++next;
    event.lineage = lineage = event.lineage != 0 ? event.lineage : next_lineage(lineage, event.origin.operation);
  }
  restore(std::make_shared<const Batch>(std::move(events)));
  return {Verdict::appended, next, end() - 1};
}

void EventLog::restore(std::shared_ptr<const Batch> batch) {
  Stream& stream = streams_[batch->front().key];
  for (std::size_t place = 0; place < batch->size(); ++place) {
    const StoredEvent& event = (*batch)[place];
    const std::uint64_t id = id_of(event, place);
    by_id_.set(id, end());
    ids_.push_back(id);
    stream.positions.push_back(end());
    events_.emplace_back(batch, &event);
  }
  for (; ids_.size() > ids_kept_; ids_.pop_front()) by_id_.take(ids_.front());
  stream.lineage = batch->back().lineage;
  latest_ = std::move(batch);
}

std::optional<EventLog::Appended> EventLog::find_again(const Stream& stream, std::int64_t version,
                                                       const Batch& events) const {
  std::int64_t position = 0;
  for (std::size_t place = 0; place < events.size(); ++place) {
    const auto at_version = static_cast<std::size_t>(version) + place;
    const StoredEvent* there = at_version > stream.positions.size() ? nullptr : at(stream.positions[at_version - 1]);
    if (there == nullptr || there->effect != events[place].effect || there->what != events[place].what)
      return place == 0 ? std::nullopt : std::optional(Appended{Verdict::mixed, version, position});
    position = stream.positions[at_version - 1];
  }
  return Appended{Verdict::repeated, at(position)->version, position};
}

std::optional<EventLog::Appended> EventLog::find_latest(std::int64_t key, const Batch& events) const {
  std::int64_t position = 0;
  for (std::size_t place = 0; place < events.size(); ++place) {
    const std::int64_t* known = by_id_.find(id_of(events[place], place));
    const StoredEvent* there = known == nullptr ? nullptr : at(*known);
    if (there == nullptr || there->key != key)
      return place == 0 ? std::nullopt : std::optional(Appended{Verdict::mixed, version(key), position});
    position = *known;
  }
  return Appended{Verdict::repeated, at(position)->version, position};
}

const EventLog::Stream* EventLog::find(std::int64_t key) const {
  const auto found = streams_.find(key);
  return found == streams_.end() ? nullptr : &found->second;
}

EventLog::StreamState EventLog::state(std::int64_t key) const {
  const Stream* stream = find(key);
  if (stream == nullptr) return StreamState::none;
  if (stream->is_buried) return StreamState::buried;
  if (stream->positions.empty()) return StreamState::none;
  if (stream->first > version(key)) return StreamState::removed;
  return stream->first > 1 ? StreamState::truncated : StreamState::open;
}

std::int64_t EventLog::version(std::int64_t key) const {
  const Stream* stream = find(key);
  return stream == nullptr ? 0 : static_cast<std::int64_t>(stream->positions.size());
}

std::int64_t EventLog::first_version(std::int64_t key) const {
  const Stream* stream = find(key);
  return stream == nullptr ? 1 : stream->first;
}

std::int64_t EventLog::position(std::int64_t key, std::int64_t version) const {
  return find(key)->positions[static_cast<std::size_t>(version) - 1];
}

void EventLog::truncate(std::int64_t key, std::int64_t version) {
  Stream& stream = streams_[key];
  ORRERY_CHECK(version <= static_cast<std::int64_t>(stream.positions.size()) + 1,
               "a version that there is, or the next");
  stream.first = std::max(stream.first, version);
}

void EventLog::bury(std::int64_t key) {
  remove(key);
  streams_[key].is_buried = true;
}

std::int64_t EventLog::scavenge(std::int64_t key) {
  Stream& stream = streams_[key];
  const std::int64_t gone = stream.first - stream.scavenged_to;
  for (; stream.scavenged_to < stream.first; ++stream.scavenged_to)
    events_[static_cast<std::size_t>(stream.positions[static_cast<std::size_t>(stream.scavenged_to) - 1])] = nullptr;
  return gone;
}

}  // namespace orrery
