// Money that leaves an account reaches another or comes back, and does so once. Money that stays in transit for ever is
// no violation: `money_in_transit` counts it.
//
// A transfer is named by the operation that sent the money. An event handler's credit is an operation of its own, which
// event_calls_begun links to the transfer. The two halves of a transfer may be in different stores.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/system_graph.h"

namespace orrery {

class ConservedMoney final : public Checker {
 public:
  // Who reports what.
  struct Parties {
    std::set<NodeId> stores;     // event stores: their debits and credits
    std::set<NodeId> handlers;   // event handlers: the transfer that each credit belongs to
    std::set<NodeId> debiting;   // handlers that read other stores: the debits that they are delivered
    std::set<NodeId> crediting;  // handlers whose saga writes to other stores: the credits that succeed
    std::set<NodeId> unlinked;   // other consumers, whose credits name no transfer
  };
  static Parties parties_in(const SystemGraph& system);
  // Whether the event handler runs transfers on a store that is not an event store.
  static bool needs_history(const ParameterValues& handler);

  // `judged`: the event store, or the event handlers, whose credits this checker reports on.
  explicit ConservedMoney(const std::vector<NodeId>& judged)
      : ConservedMoney(judged, {{judged.begin(), judged.end()}, {}, {}, {}, {}}) {}
  ConservedMoney(std::vector<NodeId> judged, Parties parties)
      : judged_(std::move(judged)), parties_(std::move(parties)) {}

  std::string name() const override { return "conserved-money"; }
  std::string claim() const override {
    return "Transfers never create money: a debited amount is credited or refunded at most once";
  }
  std::string counts() const override { return "every credit or refund of a transfer"; }
  std::vector<NodeId> also_observes() const override;
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override {
    judged_.on_start(info);
    history_.on_start(info.nodes);
  }
  void on_batch(const RecordBatch& batch) override;

 private:
  using Operation = std::pair<NodeId, OperationNumber>;
  struct Cause {  // the event that a handler is making calls for
    Operation transfer;
    std::int64_t event = 0, amount = 0;
  };
  struct Credit {
    Operation transfer;
    std::int64_t account = 0, amount = 0;
  };
  struct Amounts {
    std::int64_t stored = 0;    // debited, according to event stores
    std::int64_t reported = 0;  // debited, according to handlers
    std::int64_t credited = 0;
    std::int64_t in_transit() const { return std::max(stored, reported) - credited; }
  };

  void on_store(const Record& record);
  void on_handler(const Record& record);
  // Adds the event to its transfer, or with `sign` -1 takes it out. Returns what is left in transit.
  std::int64_t add(const StoredEvent& event, std::int64_t sign);
  void judge(const Record& record, std::int64_t account, std::int64_t left);

  CheckedNodes judged_;
  const Parties parties_;
  CommitHistory history_{CommitHistory::Index::none};
  std::map<NodeId, Cause> causes_;       // by handler
  std::map<Operation, Credit> credits_;  // by the handler's operation
  std::set<std::int64_t> debits_seen_;   // events that `debiting` handlers have reported
  std::map<Operation, Amounts> transfers_;
  bool has_doubted_ = false;
};

}  // namespace orrery
