// Narration that a pattern derives from several Records. A single event has its sentence in its DomainEvent.
#pragma once

#include <optional>
#include <string>

#include "core/recent_records.h"
#include "core/sink.h"

namespace orrery {

class PatternNarrator {
 public:
  struct Told {
    Instant time;
    NodeId node = kNoNode;
    std::string text;  // follows the node's name
  };

  virtual ~PatternNarrator() = default;

  // Called before `next` is narrated. Returns the sentence that the earlier Records complete, if any.
  virtual std::optional<Told> settle(const Record& next) = 0;
  // The same at the end of the run.
  virtual std::optional<Told> settle() = 0;
  // Called after `record` is narrated. `recent` holds it and its predecessors.
  virtual void follow(const Record& record, const RecentRecords& recent) = 0;
};

}  // namespace orrery
