// Narrates the first event that leaves each aggregate in an invalid state, such as an overdraft.
#pragma once

#include <map>
#include <set>

#include "parts/kit/pattern_narrator.h"
#include "patterns/event_sourcing/folded_log.h"

namespace orrery {

class InvalidStates final : public PatternNarrator {
 public:
  explicit InvalidStates(const RunInfo& info);

  std::optional<Told> settle(const Record& /*next*/) override { return settle(); }
  std::optional<Told> settle() override { return std::exchange(pending_, {}); }
  bool follow(const Record& record, const RecentRecords& recent) override;

 private:
  struct Store {
    FoldedLog aggregates;
    std::set<std::int64_t> narrated;
  };

  CommitHistory history_{CommitHistory::Index::none};
  std::map<NodeId, Store> stores_;
  std::optional<Told> pending_;
};

}  // namespace orrery
