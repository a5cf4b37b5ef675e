// The domain events that a request's chart marks beside its spans, such as side effects and fallbacks.
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include "run/run_file/run_file.h"

namespace orrery::requests {

// The short text of a common event, or of a span's reason; empty if it has none.
std::string_view label_of(NameId event);

// Refers to the file, which must outlive it. May throw SqliteError.
class RequestEvents {
 public:
  explicit RequestEvents(const run_file::RunFile& file);

  // The later events that have the operation's number, in order. Nodes that call on their own reuse such numbers.
  std::vector<run_file::Event> about(const Record& invoked) const;

 private:
  const run_file::RunFile& file_;
  std::multimap<std::int64_t, RecordId> by_operation_;
};

}  // namespace orrery::requests
