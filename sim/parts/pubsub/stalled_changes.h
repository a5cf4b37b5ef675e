// The part of no-lost-writes that needs patience: a change that the ledger finds pending at a consumer may never
// arrive. Such a change is
//   a violation  if the consumer is stuck for good, or if nothing as old as it has moved for longer than a healthy
//                path explains
//   in doubt     if it has not moved since the faults ended, but a timeout may still release it
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/delivery_invariants.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/data_report.h"
#include "parts/pubsub/path_health.h"

namespace orrery {

class StalledChanges final : public DataChecker {
 public:
  // The group is of read models, relays, consumers, subscribers or event handlers.
  explicit StalledChanges(const CheckedGroup& group);

  std::string name() const override { return std::string(kNoLostWrites); }
  std::string claim() const override { return std::string(kNoLostWritesClaim); }
  std::string counts() const override { return std::string(kNoLostWritesCounts); }
  std::vector<NodeId> also_observes() const override { return health_.nodes(); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override { latest_.time = end; }
  void read(const DataReport& report) override;

 private:
  std::string changes_text(std::int64_t count) const;
  void follow_work(const Record& record, std::size_t instance);
  bool is_catching_up() const;

  const std::string group_;
  const ConsumerRole::Effect effect_;
  const EventPath path_;
  const bool can_fail_;         // at an event, without a fault on the path
  const bool stops_at_poison_;  // a view fails only at a poison change, and this one never gives that up
  const Instant deployed_;      // nothing is expected earlier
  CheckedNodes instances_;
  PathHealth health_;
  Record latest_ = {};                                // of the instances; at the end, with the time of the end
  std::vector<std::optional<Instant>> behind_since_;  // by instance
  Instant active_;                                    // the time of the instances' latest Record
  std::int64_t open_calls_ = 0;
  std::map<NodeId, Instant> joining_;  // the instances that wait for a rebalance, and since when
  bool knows_backlog_ = false;         // otherwise the source keeps it, with the events that wait for a redelivery
  bool is_stuck_ = false;              // for good
  bool is_relay_stuck_ = false;        // one upstream, whose own checker reports that
};

}  // namespace orrery
