// A view is what its source has written, up to where it has come: each change once, none skipped, in the order of its
// entity.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "kit/checked_nodes.h"
#include "kit/checker.h"
#include "patterns/cqrs/stored_log.h"

namespace orrery {

// Reads what the sources store (stored_log.h), `projected` and `projected_anew` of the read models (cqrs_events.h); of
// a view of a topic the latter alone. Put to the test by each change that a view takes in. Each entity of a view is
// told once.
class ViewIsFold final : public Checker {
 public:
  ViewIsFold(std::vector<NodeId> views, std::vector<NodeId> sources);

  std::string name() const override { return "view-is-fold"; }
  std::string claim() const override;
  std::string counts() const override { return "every change that a read model applies"; }
  void on_start(const RunInfo& info) override { views_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  // What a view has passed must be in it.
  void on_finish(Instant end) override;

 private:
  struct View {
    std::size_t source = 0;
    std::int64_t passed = -1;  // the highest position that it has taken in
    std::int64_t kept = 0;     // after a crash, or built anew: what is before this position is in it, told or not
    std::map<std::int64_t, std::int64_t> versions;  // by entity
    Record latest;
  };
  void project(std::size_t view, const Record& record);
  void check_count(std::size_t view, const Record& record);

  CheckedNodes views_;
  CheckedNodes sources_;
  std::vector<StoredLog> stored_;                           // by source
  std::vector<View> shown_;                                 // by view
  std::set<std::pair<std::size_t, std::int64_t>> told_of_;  // view and entity
};

}  // namespace orrery
