// The invariants all-projected, all-relayed and all-handled: every committed change reaches the read model, the relay's
// topic or the consumer. The ledger says which changes are missing.
//
// In every run, a missing change is
//   a violation  if a later change overtook it on an ordered route, if the consumer is stuck for good, or if nothing as
//                old as it has moved for longer than a healthy path explains
//   in doubt     if it has not moved since the faults ended, but a timeout may still release it
// If the scenario asks for the invariant, every change that the ledger finds lost is a violation too.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/data_report.h"
#include "parts/pubsub/path_health.h"

namespace orrery {

class ChangesArrive final : public DataChecker {
 public:
  // The group is of read models, relays, consumers, subscribers or event handlers.
  explicit ChangesArrive(const CheckedGroup& group);

  const std::string& group() const { return group_; }
  // Why the group's settings do not promise the invariant; empty if they do.
  const std::string& unpromised() const { return unpromised_; }
  std::string name() const override;
  std::string claim() const override;
  std::string counts() const override { return "every committed change that has arrived or is lost"; }
  std::vector<NodeId> also_observes() const override { return health_.nodes(); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override { latest_.time = end; }
  void read(const DataReport& report) override;

 private:
  bool concerns(const DataIncident& loss) const;
  std::string changes_text(std::int64_t count) const;
  void follow_work(const Record& record, std::size_t instance);
  bool is_catching_up() const;

  const std::string group_;
  const ConsumerRole::Effect effect_;
  const EventPath path_;
  const bool keeps_key_order_;
  const bool reads_log_;  // of a store, all of it and in order
  // The settings give up delivery across crashes. view-matches-source reports that loss while the faults go on.
  const bool loses_at_crashes_;
  const bool can_fail_;  // at an event, without a fault on the path
  const std::string unpromised_;
  const Instant deployed_;  // nothing is expected earlier
  CheckedNodes instances_;
  PathHealth health_;
  Record latest_ = {};                                // of the instances; at the end, with the time of the end
  std::vector<std::optional<Instant>> behind_since_;  // by instance
  Instant active_;                                    // the time of the instances' latest Record
  std::int64_t open_calls_ = 0;
  std::set<NodeId> joining_;    // the instances that wait for a rebalance
  bool knows_backlog_ = false;  // otherwise the source keeps it, with the events that wait for a redelivery
  bool has_met_poison_ = false;
  bool is_stuck_ = false;        // for good
  bool is_relay_stuck_ = false;  // one upstream; all-relayed reports that
};

}  // namespace orrery
