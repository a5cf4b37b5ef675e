// The ledger's state: an entry for each operation that is not settled, and the histories of the stores' keys.
#pragma once

#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/slab.h"
#include "parts/data/journal.h"
#include "run/ledger/losses.h"
#include "run/ledger/progress.h"

namespace orrery::ledger {

inline Write write_of(const Record& invoked) {
  const auto request = invoked.as<records::Invoked>();
  return {.operation = request.operation,
          .name = invoked.name,
          .key = request.key,
          .invoked = invoked.time,
          .record = invoked.id};
}

// Counts one more. Returns its entry for the caller to describe if it is the earliest of its kind, or else nullptr.
DataAnomaly* count_anomaly(std::vector<DataAnomaly>& anomalies, Anomaly anomaly, Instant time,
                           const std::string& involves = {});

// A store has applied the operation.
struct Application {
  std::uint32_t account = 0;
  NodeId store = kNoNode;     // as Write::store
  std::uint32_t history = 0;  // of the key, in Book::keys or Book::stamps
  Lineage lineage = 0;
  std::optional<KeyHistory::Place> place = {};  // nothing in a leaderless store, or if another entry has it
  std::int64_t timestamp = 0;                   // in a leaderless store
  std::vector<std::int64_t> retries = {};       // the timestamps of its other attempts there
  bool is_confirmed = false;
  bool is_deletion = false;
  bool is_counted = false;  // as an acknowledged write
};

// The operation's event is owed to a reader.
struct Obligation {
  static constexpr std::int32_t kByBroker = -1;

  NodeId reader = kNoNode;
  NodeId producer = kNoNode;
  std::int32_t application = kByBroker;  // that put the event into a store's feed
  bool is_published = true;              // false: its producer has not given it to the broker
  std::optional<Handling> handling = {};
  NodeId handler = kNoNode;
  Instant time = {};  // of the handling
  RecordId record = {};

  bool is_settled() const { return handling && handling != Handling::set_aside && handling != Handling::discarded; }
};

// One of several events that an operation causes for a reader.
struct Event {
  NodeId reader = kNoNode;
  std::int64_t id = 0;
  bool is_handled = false;  // otherwise it is owed; the reader may know it by another id
  friend bool operator==(const Event&, const Event&) = default;
};

struct Entry {
  enum class State : std::uint8_t { open, acknowledged, failed, unknown };

  Write write;
  NodeId client = kNoNode;
  State state = State::open;
  Instant moved;  // when it was last applied, acknowledged or handled
  Origin cause;   // of a step: the request or event
  bool has_written_in_step = false;
  std::uint32_t unsettled = 0;  // of the obligations
  std::uint32_t holds = 0;      // steps that can still publish it after its acknowledgement
  std::vector<Application> applications;
  std::vector<Obligation> obligations;      // by reader
  std::vector<Event> events;                // for readers that may get several
  std::vector<const GroupSpec*> unwritten;  // servers behind which a store should have applied it
  NodeId dual_writer = kNoNode;             // the service that is to write it elsewhere after its commit
};

template <class History>
struct Histories {
  // The account is the home of the store.
  std::uint32_t number_of(std::uint32_t account, std::int64_t key) {
    if (const std::uint32_t* known = find(account, key)) return *known;
    if (numbers.size() <= account) numbers.resize(account + 1);
    numbers[account].set(static_cast<std::uint64_t>(key), static_cast<std::uint32_t>(all.size()));
    all.emplace_back();
    accounts.push_back(account);
    return static_cast<std::uint32_t>(all.size() - 1);
  }
  const std::uint32_t* find(std::uint32_t account, std::int64_t key) const {
    return account < numbers.size() ? numbers[account].find(static_cast<std::uint64_t>(key)) : nullptr;
  }

  std::vector<FlatTable<std::uint32_t>> numbers;  // by account and key
  std::deque<History> all;
  std::vector<std::uint32_t> accounts;  // of each
};

// A view that has lost its disk, or is rebuilt, must read again what it had. Only the number of those events is known.
struct Rereading {
  std::int64_t left = 0;
  bool is_served = true;     // false while the former view still is
  FlatTable<bool> has = {};  // by operation
};

struct NodeState {
  Instant started = Instant::max();           // for the first time
  std::optional<Instant> subscribed = {};     // of a reader: it is not owed what began before
  std::vector<std::int32_t> partitions = {};  // to which it has subscribed
  std::optional<bool> is_saved = {};          // its subscription, ever; nothing if the source does not say
  bool is_down = false, is_abandoned = false, has_lost_disk = false;
  bool has_written = false;  // of a client; other nodes number their requests by themselves
  bool is_stuck = false;     // a reader whose position its source has deleted
  std::int64_t backlog = 0;  // of a reader: obligations that it has not handled
  std::int64_t kept = 0;     // settled entries whose event it has processed
  std::unique_ptr<Rereading> rereading = {};
  std::unique_ptr<Progress> progress = {};  // of a reader
  Instant whole_until = Instant::start();   // of a view: when it last began to read again without lacking anything
  Instant disk_lost = Instant::start();     // the latest time
  Record crash = {};                        // the latest

  bool lacks_events() const { return rereading != nullptr && rereading->is_served && rereading->left > 0; }
};

struct Book {
  explicit Book(const SystemGraph& system);

  // nullptr if the operation is settled, or was never a client's.
  Entry* find(const Origin& origin) {
    const std::uint32_t* slot = slots.find(static_cast<std::uint64_t>(origin.operation));
    return slot != nullptr && entries[*slot].client == origin.client ? &entries[*slot] : nullptr;
  }
  Entry& add_entry(NodeId client, const Write& write);
  // Whether the store applies this version of a key for the first time. Its replicas and replays repeat it.
  bool is_news(std::uint32_t account, std::uint32_t history, const StoredEvent& event);
  // A migration has copied a settled write into a store whose readers are now owed it. Returns nullptr if the write was
  // never a client's.
  Entry* reopen(const StoredEvent& copy, Application application, Instant now, RecordId record);
  // Whether some store behind the server has applied the operation.
  bool is_written(const Entry& entry, const GroupSpec& server) const;
  // After the audit.
  bool holds(const Application& application) const;
  // A client that still waits may retry.
  bool is_open(const Entry& entry) const {
    return entry.state == Entry::State::open && entry.write.invoked >= nodes[index(entry.client)].crash.time;
  }
  // Counts the applications of an entry that has ended without success.
  void count_unacknowledged(const Entry& entry);
  // Returns its entry if it is the earliest of its kind, or else nullptr.
  DataAnomaly* add_anomaly(std::uint32_t account, Anomaly anomaly, const Write& write, const Record& act,
                           const RunInfo& info);
  // Counts an anomaly of the write. Returns its entry, which lacks only the text, as count_anomaly does.
  DataAnomaly* add_damage(std::uint32_t account, Anomaly anomaly, const std::string& involves, const Write& write,
                          const Record& act);
  bool is_rereading() const { return std::ranges::any_of(nodes, &NodeState::lacks_events); }

  Topology topology;
  Losses losses{topology};
  std::vector<DataAccount> accounts;  // `kept` is filled in at the end
  std::vector<Write> first_kept;      // by account, of a consumer
  std::int64_t acknowledged = 0, acknowledged_by_accounts = 0;
  Slab<Entry> entries;
  FlatTable<std::uint32_t> slots;  // by operation
  Histories<KeyHistory> keys;
  Histories<StampHistory> stamps;
  std::vector<NodeState> nodes;
  FlatTable<std::uint32_t> depths;  // for is_news(): by account and history, of the latest lineage
};

}  // namespace orrery::ledger
