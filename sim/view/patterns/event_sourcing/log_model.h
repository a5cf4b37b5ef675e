// An event log, the handlers that write it and the subscriptions that read it, at any event. An event store records its
// events. Other stores of accounts or orders record only that an operation committed, so their events are derived.
#pragma once

#include <map>
#include <set>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/kit/system_graph.h"
#include "patterns/event_sourcing/folded_log.h"
#include "patterns/event_sourcing/log_progress.h"
#include "view/patterns/diagrams/timeline.h"
#include "view/patterns/replicas/record_index.h"

namespace orrery::picture::diagrams {

// Of a group whose `data` is kept as events; otherwise nullptr.
const EventDomain* domain_of(const GroupSpec& group);
// "deposited 50", "placed 2000 ct", "shipped"
std::string text_of_event(const StoredEvent& event);
// "account 7"
std::string entity_text(const Commit& commit);

// Refers to the system, which must outlive it.
class LogModel {
 public:
  // An aggregate after one of its events.
  struct State {
    std::string text;
    bool is_invalid = false;
  };
  using Unfinished = event_sourcing::OpenSagas::Totals;
  struct Subscription {
    const GroupSpec* group = nullptr;
    Timeline<std::int64_t> position = {};  // after the furthest event that it has finished
    Timeline<std::int64_t> missed = {};    // deleted before their delivery
    RecordIndex repeated = {}, late = {};
    Tally parked_again = {};
    std::set<std::int64_t> parked = {};  // positions
    event_sourcing::HandledEvents handled = {};
  };
  using Positions = Timeline<std::int64_t>;

  LogModel(const SystemGraph& system, const RunInfo& info, const GroupSpec& store);

  static std::vector<Name> events();
  // Also takes restarts, resumptions, invocations and admin commands. True if the Record concerns the model.
  bool follow(const Record& record);

  const GroupSpec& store() const { return store_; }
  const SystemGraph::Groups& writers() const { return writers_; }
  const std::vector<Subscription>& subscriptions() const { return subscriptions_; }
  std::span<const Commit> log(RecordId now) const;  // by position
  // Of an event of log(now).
  State state_after(const Commit& commit, RecordId now) const;
  std::int64_t behind(const Subscription& subscription, RecordId now) const;
  // Whether the event's writer had come back from a pause just before.
  bool resumed_before(const Commit& commit) const;
  Unfinished unfinished(RecordId now) const { return unfinished_.at(now); }
  std::int64_t longest_replay(RecordId now) const { return longest_replay_.at(now); }
  std::int64_t snapshot_of(std::int64_t key, RecordId now) const { return value_at(snapshot_versions_, key, now); }

  // A crash may since have erased the events at these positions.
  const Positions& snapshots() const { return snapshots_; }
  const Positions& parked() const { return parked_; }
  const Positions& invalid() const { return invalid_; }        // they left their aggregate in an invalid state
  const Positions& duplicates() const { return duplicates_; }  // their operation had appended the same before
  // Under the node that made each Record; those of the store also under their peer.
  const RecordIndex& recorded() const { return recorded_; }
  // The first load of each handler after each of its restarts.
  const RecordIndex& recoveries() const { return recoveries_; }

 private:
  // The log from the start, or from a crash that cut its end off.
  struct Era {
    RecordId since{};
    std::vector<Commit> log = {};
    std::vector<FoldedLog::State> states = {};
  };

  const Era& era_at(RecordId now) const;
  bool follow_store(const Record& record);
  void follow_subscription(const Record& record, Subscription& subscription);
  void derive(Commit commit);
  void append(Commit commit);
  void fold(const Commit& commit, RecordId event);
  void cut_to(std::int64_t length, RecordId since);
  void find_duplicates(std::uint32_t first_commit, RecordId event);

  const GroupSpec& store_;
  SystemGraph::Groups writers_;
  std::vector<Subscription> subscriptions_;
  CommitHistory history_;
  std::vector<Era> eras_;
  FoldedLog aggregates_;
  event_sourcing::OpenSagas sagas_;
  Timeline<Unfinished> unfinished_;
  Timeline<std::int64_t> longest_replay_;
  std::map<std::int64_t, Timeline<std::int64_t>> snapshot_versions_;
  Positions snapshots_, parked_, invalid_, duplicates_;
  std::map<std::tuple<std::int64_t, std::int64_t, NameId>, std::uint32_t> commits_;  // by operation, stream and event
  std::unordered_map<std::int64_t, std::pair<NameId, std::int64_t>> commands_;       // name and value, by operation
  std::set<NodeId> restarted_;
  std::map<NodeId, Timeline<Instant>> resumed_;
  RecordIndex recorded_, recoveries_;
};

}  // namespace orrery::picture::diagrams
