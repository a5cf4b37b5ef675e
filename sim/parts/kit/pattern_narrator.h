// Narration that a pattern derives from several Records. A single event has its sentence in its DomainEvent.
#pragma once

#include <optional>
#include <string>

#include "base/core/recent_records.h"
#include "base/core/sink.h"

namespace orrery {

class PatternNarrator {
 public:
  struct Told {
    Instant time;
    NodeId node = kNoNode;
    std::string text;  // follows the node's name
  };

  explicit PatternNarrator(RecordKind kind) : kind_(kind) {}
  virtual ~PatternNarrator() = default;

  RecordKind kind() const { return kind_; }  // of the Records that it follows; never is_traffic()
  // Called before `next` is narrated, while a sentence is pending. Returns it if it is complete.
  virtual std::optional<Told> settle(const Record& next) = 0;
  // The same at the end of the run.
  virtual std::optional<Told> settle() = 0;
  // Called after `record` is narrated. `recent` holds it and its predecessors. True if it begins a sentence.
  virtual bool follow(const Record& record, const RecentRecords& recent) = 0;

 private:
  RecordKind kind_;
};

}  // namespace orrery
