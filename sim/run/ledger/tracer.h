// Follows each write through its hops: what it has changed, how often, and where it was dropped.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "run/ledger/audit.h"
#include "run/ledger/copies.h"
#include "run/ledger/mirrors.h"
#include "run/ledger/recent.h"

namespace orrery::ledger {

// In a system without hops or copies, it only counts repetitions.
class Tracer {
 public:
  Tracer(Book& book, const World& world);

  void on_start(const RunInfo& info) { info_ = &info; }
  // What the node is doing now.
  Record act(NodeId node) const { return {world_.now(), world_.current_event(), {}, RecordKind::event, node}; }

  Flows::Position find(const Origin& origin) { return flows_.find(origin); }
  // Whether another attempt at the same step answers for the operation's message. A broker keeps only one of them.
  bool is_superseded(const Origin& origin, const Obligation& obligation);

  void began(const Record& invoked);
  void step_began(const StepOperation& step) { flows_.join(step); }
  void acknowledged(const Origin& origin);
  // The attempt whose effect a store has recognised in this one.
  std::optional<Origin> earlier_attempt(const Origin& origin);

  // `place`: in the key's history, unless that had the write already. Returns how often its origin has had this effect.
  std::int64_t applied(NodeId store, const StoredEvent& event, std::uint32_t history,
                       std::optional<KeyHistory::Place> place);
  void stamped(NodeId store, const Origin& origin, const Operation& operation, bool is_confirmed);
  void handled(NodeId reader, const StoredEvent& event, Handling handling, bool is_repeated);
  void arrived(NodeId node, const Origin& origin);
  // A side effect that is no retry.
  void had_effect(NodeId service, const Origin& origin);
  void intended(NodeId target, const Origin& origin);
  void mirrored(NodeId node, const Mirroring& mirroring);
  void hindered(const Origin& origin, const Obstacle& obstacle);
  void failed(const FailedStep& step);
  void refused(NodeId reader, const StoredEvent& event);
  // After the audit: the operation can still reach the account, so the keys of its flow have not settled there.
  void pending(const Origin& origin, std::uint32_t account, Findings& findings);

  // Adds the anomalies and the differences to the accounts.
  void close(Findings& findings);

 private:
  using Places = boost::container::small_vector<KeyHistory::Place, 1>;

  // A repetition that leaves the row as it was is counted, but is no anomaly.
  void count_repetition(NodeId store, const Write& write, bool is_harmless);
  void add_change(NodeId node, const StoredEvent& event, Change change, bool is_effective);
  // Counts the effect if another subscription has had it too. Only effects with the same `scope` are compared.
  void count_multiplied(NodeId node, Flows::Position at, std::int64_t scope, const KeyHistory* history = nullptr,
                        std::optional<KeyHistory::Place> place = {});
  void conclude(Flow& flow);

  Book& book_;
  const World& world_;
  const RunInfo* info_ = nullptr;
  Flows flows_{book_};
  Copies copies_{book_.topology};
  Mirrors mirrors_;
  Recent<Places> effects_;             // by identity, store and key
  Recent<std::int64_t> last_stamped_;  // by leaderless store and key: the identity of the latest confirmed write
  std::set<std::uint32_t> reached_;    // services that have had a side effect
};

}  // namespace orrery::ledger
