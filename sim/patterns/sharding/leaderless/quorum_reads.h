// Quorums that overlap: a read that waits for R of N copies meets every write that waited for W of them, where
// R + W > N (Gifford, "Weighted Voting for Replicated Data", SOSP 1979).
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "kit/checked_nodes.h"
#include "kit/checker.h"
#include "kit/client_records.h"
#include "kit/store_operations.h"

namespace orrery {

// Reads the operations of the clients of such a store. Put to the test by every read that is answered.
class QuorumReads final : public Checker {
 public:
  explicit QuorumReads(std::vector<NodeId> clients) : clients_(std::move(clients)) {}

  std::string name() const override { return "quorum-reads"; }
  std::string claim() const override {
    return "If read and write quorums overlap (R + W > N), a read returns a version at least as new as the last one "
           "acknowledged before the read began (Gifford 1979)";
  }
  std::string counts() const override { return "successful reads"; }
  void on_start(const RunInfo& info) override { clients_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records)
      if (clients_.position(record.node)) follow(record);
  }

 private:
  struct Open {
    std::int64_t key = 0;
    bool is_read = false;
    std::int64_t acknowledged = 0;  // the latest version that was when it was begun
    bool is_deletion = false;
  };
  // A version is when it was written, by the wall clock of the node that took it.
  static std::string time_of(std::int64_t version) {
    return to_text(Instant::start() + Duration::nanoseconds(version));
  }
  void follow(const Record& record) {
    if (record.kind == RecordKind::invoked) {
      const auto latest = acknowledged_.find(record.b);
      open_[{record.node, record.a}] = {record.b, record.name == client_history::kGet.id(),
                                        latest == acknowledged_.end() ? 0 : latest->second,
                                        record.name == store_operations::kDelete.id()};
    }
    if (record.kind != RecordKind::ok) return;
    const auto ended = open_.extract({record.node, record.a});
    if (ended.empty()) return;
    const Open& operation = ended.mapped();
    if (!operation.is_read) {
      std::int64_t& latest = acknowledged_[operation.key];
      if (record.b >= latest && operation.is_deletion) deleted_[operation.key] = record.b;
      latest = std::max(latest, record.b);
      return;
    }
    exercise();
    // Of what was deleted nothing may be left but the marker, or not even that.
    const auto deleted = deleted_.find(operation.key);
    const bool is_gone = record.b == 0 && deleted != deleted_.end() && deleted->second == operation.acknowledged;
    if (record.b >= operation.acknowledged || is_gone) return;
    const bool was_deleted = deleted != deleted_.end() && deleted->second == operation.acknowledged;
    violate(record, clients_.name(record.node) + " reads key " + std::to_string(operation.key) + " as of " +
                        time_of(record.b) + ", but the key was " + (was_deleted ? "deleted" : "written") + " at " +
                        time_of(operation.acknowledged));
  }

  CheckedNodes clients_;
  std::map<std::pair<NodeId, std::int64_t>, Open> open_;
  std::map<std::int64_t, std::int64_t> deleted_;       // by key: the version of the latest deletion
  std::map<std::int64_t, std::int64_t> acknowledged_;  // by key: the latest version that a write was answered
};

}  // namespace orrery
