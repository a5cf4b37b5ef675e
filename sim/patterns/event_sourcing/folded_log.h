// The state of every entity after the commits of one event store.
#pragma once

#include <map>
#include <span>
#include <string>

#include "parts/data/commit_history.h"
#include "parts/events/aggregate.h"

namespace orrery {

class FoldedLog {
 public:
  explicit FoldedLog(std::span<const Commit> log = {}) {
    for (const Commit& commit : log) apply(commit);
  }

  // Returns the state of the commit's entity after it.
  Result apply(const Commit& commit) {
    const EventDomain& domain = *find_event_domain(commit.name);
    Aggregate& entity = entities_.try_emplace(commit.entity, domain, domain.schemas).first->second;
    entity.evolve(commit.event());
    return entity.read(commit.entity);
  }
  // The business rule that the entity breaks after the commit, or an empty text. It skips a domain without rules.
  std::string fault_after(const Commit& commit) {
    const auto fault = find_event_domain(commit.name)->fault;
    return fault == nullptr ? std::string() : fault(apply(commit));
  }

 private:
  std::map<std::int64_t, Aggregate> entities_;
};

}  // namespace orrery
