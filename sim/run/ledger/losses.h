// Collects the losses of a run, and explains the first of each sort by the risks of the groups on its path.
#pragma once

#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/metrics/data_report.h"
#include "run/ledger/key_history.h"
#include "run/ledger/topology.h"

namespace orrery::ledger {

// What a group is blamed for if one of its background steps fails or dies.
inline constexpr const char* kDoesNotWait = "reports success before its background step has ended (wait: false)";

struct Loss {
  LossCause cause = LossCause::erased;
  std::uint32_t place = 0;         // the account at which it happened; consumers downstream lose the write too
  NodeId producer = kNoNode;       // who published it, or was to
  std::optional<Record> act = {};  // the event that discarded it, or the crash that ended its background step
  std::optional<std::uint32_t> lacking = {};  // the store that serves the key, if `place` still holds the write
  Instant earliest = {};                      // no event before this can have caused it
};

// The number of lost writes, by the group that lacks them and the time of their acknowledgement.
using LossTimes = std::map<const GroupSpec*, std::map<Instant, std::int64_t>>;

class Losses {
 public:
  explicit Losses(const Topology& topology);

  // Keeps the Records that the risks name.
  void on_record(const Record& record);
  void add(std::uint32_t account, const Loss& loss, const Write& first, std::int64_t count);
  std::vector<DataIncident> of(std::uint32_t account, const RunInfo& info) const;
  const LossTimes& times() const { return times_; }
  // Whether the broker's retention has deleted messages that are as old as this one.
  bool has_expired(const GroupSpec& broker, const Write& write) const;

 private:
  struct Sort {
    Loss loss;
    Write first;
    std::int64_t count = 0;
  };

  DataIncident explain(const Sort& sort, const RunInfo& info) const;
  // The groups whose settings can have allowed the loss.
  std::vector<const GroupSpec*> suspects(const Loss& loss) const;
  // Nothing if the risk does not apply. Otherwise its event, which is nullptr if it needs none.
  // The event can also be one of `source`.
  std::optional<const Record*> evidence(const Risk& risk, const GroupSpec& group, const GroupSpec& source,
                                        const Write& write, Instant earliest = {}) const;
  const Record* find_event(const Risk& risk, const GroupSpec& group, const Write& write, Instant from) const;

  const Topology& topology_;
  LossTimes times_;
  std::vector<std::pair<const Risk*, const NodeKind*>> risks_;              // by rank; nullptr: of any kind
  FlatTable<bool> is_named_;                                                // events
  std::map<std::pair<std::uint32_t, NameId>, std::vector<Record>> events_;  // by account and name
  std::vector<std::map<std::tuple<LossCause, std::uint32_t, std::uint32_t, std::uint32_t>, Sort>> sorts_;  // by account
};

}  // namespace orrery::ledger
