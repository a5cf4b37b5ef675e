// The log of an event store: events by their position in the whole, and by their version in the stream that they belong
// to. What it answers to an append is what KurrentDB answers (IndexWriter.CheckCommit), where versions count from 1.
//
//   none --append--> open --truncate--> truncated        its oldest events are gone
//     ^                |
//     |                +--remove--> removed --append--> truncated      all of its events are gone; versions go on
//     |                +--bury----> buried                             and nobody writes to it ever again
//
// An append is all or nothing, and what is appended never changes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/ring.h"
#include "parts/data/state_machine.h"

namespace orrery {

// What an append may expect beside kAnyVersion and the exact version; 0: the stream is empty.
inline constexpr std::int64_t kSomeVersion = -2;  // it exists

// Of what an event says and where it stands; not of whose operation it was.
std::int64_t digest_of(const StoredEvent& event);

class EventLog {
 public:
  enum class Verdict : std::uint8_t {
    appended,
    repeated,  // the same events are there already: nothing is appended, and all is well
    conflict,  // the stream has another version than was expected
    mixed,     // some of the events are there and others are not: an id was used twice
  };
  struct Appended {
    Verdict verdict = Verdict::appended;
    std::int64_t version = 0;   // of the last event appended or found; of a conflict the stream's
    std::int64_t position = 0;  // of that event
  };
  // Events that were appended together, as a disk holds them.
  using Batch = std::vector<StoredEvent>;

  enum class StreamState : std::uint8_t { none, open, truncated, removed, buried };

  // Repeated appends that expect no exact version are found among the latest `ids_kept` events; an exact version finds
  // them always.
  explicit EventLog(std::size_t ids_kept = 1'000'000) : ids_kept_(ids_kept) {}

  // An event is known again by its effect and its place in the append. The log gives the events their versions, and
  // a lineage unless they are copies that have one.
  Appended append(std::int64_t key, std::int64_t expected, Batch events);
  // What was appended last, for a disk; restore() takes it back, in the same order.
  const std::shared_ptr<const Batch>& latest() const { return latest_; }
  void restore(std::shared_ptr<const Batch> batch);

  // Positions count from 0; end() is that of the next event.
  std::int64_t end() const { return static_cast<std::int64_t>(events_.size()); }
  // nullptr where the event was scavenged.
  const StoredEvent* at(std::int64_t position) const { return events_[static_cast<std::size_t>(position)].get(); }

  // A stream that was truncated or deleted on purpose keeps its lineage.
  void for_each_lineage(const StateMachine::LineageVisitor& visit) const {
    for (const auto& [key, stream] : streams_) visit(key, stream.lineage);
  }

  StreamState state(std::int64_t key) const;
  // Of its latest event, also where that is gone; 0: there never was one.
  std::int64_t version(std::int64_t key) const;
  // The oldest version that can be read; version() + 1 where there is none.
  std::int64_t first_version(std::int64_t key) const;
  // first_version() <= version <= version().
  std::int64_t position(std::int64_t key, std::int64_t version) const;

  // Events before `version` (<= version() + 1) cannot be read from their stream any more.
  void truncate(std::int64_t key, std::int64_t version);
  void remove(std::int64_t key) { truncate(key, version(key) + 1); }
  void bury(std::int64_t key);
  // Frees what the stream does not show any more; positions stay as they are. How many events it was.
  std::int64_t scavenge(std::int64_t key);

 private:
  struct Stream {
    std::vector<std::int64_t> positions;  // by version, from 1
    std::int64_t first = 1;
    std::int64_t scavenged_to = 1;  // versions before it are gone
    bool is_buried = false;
    Lineage lineage = 0;
  };
  const Stream* find(std::int64_t key) const;
  // Whether the events are there already, from this position on or, without one, among the latest; nothing where the
  // first of them is not.
  std::optional<Appended> find_again(const Stream& stream, std::int64_t version, const Batch& events) const;
  std::optional<Appended> find_latest(std::int64_t key, const Batch& events) const;

  std::vector<std::shared_ptr<const StoredEvent>> events_;  // by position; each shares its batch
  std::shared_ptr<const Batch> latest_;
  std::map<std::int64_t, Stream> streams_;  // by key
  std::size_t ids_kept_;
  FlatTable<std::int64_t> by_id_;  // positions of the latest events
  Ring<std::uint64_t> ids_;        // of those, the oldest first
};

}  // namespace orrery
