// The invariants all-shown, all-relayed and all-handled: every committed change reaches the read model, the relay's
// topic or the event handler.
//
// A change that has not arrived when the run ends is
//   lost       if a later change overtook it on an ordered route, if the consumer is stuck for good, or if nothing as
//              old as it has moved for longer than a healthy path explains
//   in doubt   if it has not moved since the faults ended, but a timeout may still release it
//   in flight  otherwise
// A message from a publisher counts as committed once a broker has stored it and its operation has succeeded.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "kit/checked_nodes.h"
#include "kit/checker.h"
#include "kit/node_kind.h"
#include "patterns/cqrs/path_health.h"
#include "services/data/commit_history.h"

namespace orrery {

class ChangesArrive final : public Checker {
 public:
  // The group is of read models, relays, or event handlers whose source is not an event store.
  explicit ChangesArrive(const CheckedGroup& group);

  std::string name() const override;
  std::string claim() const override;
  std::string counts() const override { return "every committed change that has arrived or is lost"; }
  std::vector<NodeId> also_observes() const override;
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  // What has reached one instance, or the whole group if its instances share the work.
  struct Destination {
    std::vector<std::optional<Instant>> arrived = {};  // by index in the commit history
    FlatTable<Instant> messages = {};                  // by operation
    FlatTable<bool> dropped = {};                      // by operation: an increment that the view took for a duplicate
    std::optional<std::int64_t> poison = {};           // the entity whose changes fail
    bool is_stuck = false;                             // for good
  };
  struct Instance {
    Record latest = {};
    std::vector<Record> rebuilt = {};  // arrivals in a view that is not served yet
    std::optional<Instant> behind_since = {};
  };
  struct Message {
    std::int64_t operation = 0;
    Instant stored;
  };
  struct Tally {
    std::int64_t lost = 0;
    std::int64_t stalled = 0;
  };

  void follow_instance(std::size_t instance, const Record& record);
  void follow_path(const Record& record);
  bool is_on_path(const Record& stored) const;
  void arrive(Destination& destination, const Record& record);
  std::optional<Instant> arrival(const Destination& destination, std::size_t change) const;
  std::vector<bool> find_overtaken(const Destination& destination, Instant end) const;
  void tally_changes(std::size_t number, Instant end, Tally& tally);
  void tally_messages(const Destination& destination, Instant end, Tally& tally);
  bool is_catching_up(std::size_t number, Instant end) const;
  void judge(std::size_t number, Instant end);

  const std::string group_;
  const bool is_of_relays_;
  const bool is_of_handlers_;
  const EventPath path_;
  const bool shares_work_;
  const bool keeps_key_order_;
  // The settings give up delivery across crashes. view-is-fold reports that loss while the faults go on.
  const bool loses_at_crashes_;
  const Instant deployed_;  // nothing is expected earlier
  CheckedNodes instances_;
  CheckedNodes stores_;
  PathHealth health_;
  CommitHistory commits_;
  std::vector<Instant> relayed_;   // by index in the commit history: when a relay on the path last published it
  bool is_relay_stuck_ = false;    // one on the path; all-relayed reports that
  std::vector<Message> messages_;  // in the order in which brokers stored them
  FlatTable<bool> stored_;         // by operation
  FlatTable<bool> succeeded_;      // by operation
  std::vector<Destination> destinations_;
  std::vector<Instance> states_;
};

}  // namespace orrery
