// A view holds what its stores have committed, up to its position: each change once, none skipped, in entity order.
// A key-value change carries the whole value, so a view that ignores old versions may skip one that was overtaken.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/event_path.h"

namespace orrery {

// Each entity of a view is reported at most once.
class ViewMatchesSource final : public Checker {
 public:
  explicit ViewMatchesSource(const CheckedGroup& group);

  std::string name() const override { return "view-matches-source"; }
  std::string claim() const override;
  std::string counts() const override { return "every change that a read model applies"; }
  std::vector<NodeId> also_observes() const override { return path_.store_nodes(); }
  void on_start(const RunInfo& info) override;
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  // What a view has read past in a store's log must be in it.
  void on_finish(Instant end) override;

 private:
  struct View {
    std::map<NodeId, std::int64_t> passed;  // by store: the highest position that it has applied
    FlatTable<std::int64_t> versions;       // by store and entity: the highest
    Record latest;
  };
  void forget_applied();
  bool may_forget(const Commit& change) const;
  void apply(std::size_t view, const Record& record);
  void check_end(std::size_t view, const Commit& change, Instant end);
  void check_origins(Instant end);
  void check_count(std::size_t view, const Record& record, const Commit* change);
  bool is_first_report(std::size_t view, std::int64_t entity) { return reported_.insert({view, entity}).second; }

  const EventPath path_;
  const bool may_hold_back_;  // a change can wait for long on its way to the topic, while later ones pass
  const bool may_skip_;       // changes can arrive late, and the view is right to ignore them
  CheckedNodes views_;
  CheckedNodes stores_;
  CommitHistory commits_;
  std::size_t commits_kept_ = 0;  // by the latest forget_applied()
  FlatTable<bool> published_;  // with may_skip_: the operations that have a message at the broker
  std::map<std::int64_t, Record> unknown_;  // by entity: the first applied change whose commit was not known
  std::vector<View> shown_;    // by view
  std::set<std::pair<std::size_t, std::int64_t>> reported_;
};

}  // namespace orrery
