// How old the answers to reads are, by the identity and the real-time order of the writes that they return.
//
// A put is identified by its value; any other write by its version. Write B is newer than write A if
//   - B began after a client had seen A, in its acknowledgement or in a read; or
//   - neither began after the other was seen, and B has the higher version.
// Versions can lie: a clock runs behind, or a new primary reuses a number. Once the history of a key shows that, the
// second rule no longer applies to the writes seen so far.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/packed_rows.h"
#include "base/core/record.h"

namespace orrery {

class SystemGraph;

struct ReadAge {
  std::int64_t key = 0;
  std::int64_t versions = 0;  // writes after the returned one, up to the newest that a client had seen before the read
  Duration age;               // since when a client had seen the first of these; 0 where there was none
  bool is_of_own = false;     // the reader has written the key before
  bool misses_own = false;    // and its write is newer than the answer
  bool is_repeated = false;   // the reader has read a write of the key before
  bool goes_back = false;     // and that write is newer than the answer
  std::int64_t own_version = 0, read_version = 0;  // of the writes that it misses
  Instant began = {};
};

// By node, the number of its history. The writes of different stores are unrelated, so only nodes that share data share
// a history.
std::vector<std::uint32_t> histories_of_nodes(const SystemGraph& system);

// Takes the Records of the operations of one history, in their order.
class ReadAges {
 public:
  // Has a result for the `ok` of a read that returns a write, or that began after a write of its key was seen.
  std::optional<ReadAge> follow(const Record& record);
  // What the client has written and read so far no longer counts as its own.
  void end_session(NodeId client) { ++sessions_[client]; }

 private:
  using Step = std::int64_t;  // counts the Records of operations, from 1
  static constexpr std::size_t kNoWrite = std::numeric_limits<std::size_t>::max();

  struct Write {
    std::int64_t version = 0;  // the highest, if a retry has stored it again
    std::int64_t value = 0;
    Step begun = 0;  // 0: unknown
    Step seen = -1;  // first; -1 for the state before any write
    Instant seen_at = {};
  };
  struct Key {
    bool is_newer(const Write& write, const Write& than) const;
    // The indexes of all writes that are newer than `write`, in the order in which they were seen.
    std::vector<std::size_t> newer_than(std::size_t write) const;

    std::vector<Write> writes;                                   // in the order in which they were seen
    std::vector<std::pair<std::int64_t, std::size_t>> versions;  // sorted: version and index of a write
    std::size_t deletion = kNoWrite;                             // the newest
    Step contradicted = 0;                                       // when its versions last proved false
    bool has_puts = false, has_updates = false;                  // an update, such as add, computes its value
  };
  struct Open {
    Instant invoked;
    Step begun = 0;
    NameId name = kNoName;
    std::int64_t key = 0;
    std::int64_t session = 0;
  };

  void begin(const Record& invoked);
  // The write that an `ok` shows, which is added if nobody has seen it yet.
  std::size_t identify(Key& key, const Open& operation, const Record& ok);
  ReadAge age_of(const Key& key, const Open& read, std::size_t returned) const;
  // Whether the session had read or made the write before `read` began. kNoWrite: any write of the key.
  bool knew(const Open& read, bool by_reading, std::size_t write) const;

  Step step_ = 0;
  FlatTable<Open> open_;                     // by client and operation
  std::map<NodeId, std::int64_t> sessions_;  // by client: how many have ended
  std::unordered_map<std::int64_t, Key> keys_;
  // By value and key: when the first such put began, their number, and the index of their write or -1.
  PackedMap<2, 3> puts_;
  // By the arguments of knew(): since when.
  FlatTable<Step> known_keys_;
  PackedMap<4> known_writes_;
};

}  // namespace orrery
