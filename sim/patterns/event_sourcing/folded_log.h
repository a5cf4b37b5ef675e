// The state of every entity after the commits of one event store. The narration, the checker, the Git export and
// pictures read it.
#pragma once

#include <map>
#include <span>
#include <string>

#include "parts/data/commit_history.h"
#include "parts/events/aggregate.h"

namespace orrery {

class FoldedLog {
 public:
  // One entity at one moment.
  struct State {
    const EventDomain* domain = nullptr;  // never null in a state of the log
    Result result;

    std::string text() const { return domain->state_text(result); }
    // The business rule that the entity breaks, or an empty text.
    std::string fault() const { return domain->fault == nullptr ? std::string() : domain->fault(result); }
  };

  Aggregate& entity(const EventDomain& domain, std::int64_t key) {
    return entities_.try_emplace(key, domain, domain.schemas).first->second;
  }
  // Returns the state of the commit's entity after it. A skipped commit leaves that state as it was.
  State apply(const Commit& commit, bool is_skipped = false) {
    const EventDomain& domain = *find_event_domain(commit.name);
    Aggregate& aggregate = entity(domain, commit.entity);
    if (!is_skipped) aggregate.evolve(commit.event());
    return {&domain, aggregate.read(commit.entity)};
  }

  // For a reader of faults only: it skips domains without rules. Takes each update of the store's history, and returns
  // the fault that an appended event leaves.
  std::string fault_after(const CommitHistory& history, CommitHistory::Update update, NodeId store) {
    if (update.kind == CommitHistory::Update::recovered) {
      entities_.clear();
      for (const Commit& kept : history.log(store)) apply(kept);
    }
    if (update.kind != CommitHistory::Update::appended) return {};
    const Commit& commit = history.commits().back();
    return find_event_domain(commit.name)->fault == nullptr ? std::string() : apply(commit).fault();
  }

 private:
  std::map<std::int64_t, Aggregate> entities_;
};

}  // namespace orrery
