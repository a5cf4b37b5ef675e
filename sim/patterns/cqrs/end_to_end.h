// The invariant end-to-end: a write that was confirmed to a client is stored, published and shown exactly once.
//
// It applies to a read model that deduplicates and follows one replicated or sharded store, directly or through relays.
// A relay delivers at least once, so it may publish a write again after a fault; the read model must then ignore it.
#pragma once

#include <memory>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/pubsub/changes_arrive.h"
#include "parts/pubsub/event_path.h"

namespace orrery {

class EndToEnd final : public DataChecker {
 public:
  // nullptr where the settings do not promise it. The group is of read models.
  static std::unique_ptr<Checker> make(const CheckedGroup& group);

  EndToEnd(const CheckedGroup& group, const EventPath& path, std::vector<NodeId> clients);

  std::string name() const override { return "end-to-end"; }
  std::string claim() const override {
    return "Each write that is confirmed to a client is stored, published and shown exactly once; only a fault may "
           "make a relay publish it again";
  }
  std::string counts() const override { return "every confirmed write that a read model shows"; }
  std::vector<NodeId> also_observes() const override;
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;
  void read(const DataReport& report) override;

 private:
  void follow_client(const Record& record);
  void follow_event(const Record& record);
  void judge(const Record& confirmed, Instant end, bool are_changes_lost);

  const std::vector<NodeId> client_nodes_;
  CheckedNodes clients_, stores_, relays_, views_;
  ChangesArrive arrivals_;  // tells lost changes from those in flight
  Instant end_;
  bool has_fault_struck_ = false;
  FlatTable<bool> writes_;              // by operation: invoked and not yet confirmed
  std::vector<Record> confirmed_;       // their `ok`
  FlatTable<std::uint64_t> stored_;     // by operation: its change, a digest of entity and version
  FlatTable<bool> published_;           // by change and relay
  FlatTable<bool> ever_published_;      // by change
  std::vector<FlatTable<bool>> shown_;  // by view and change
  FlatTable<bool> ever_shown_;          // by change
};

}  // namespace orrery
