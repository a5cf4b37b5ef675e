// How calls and the requests of clients end, in the terms of the stage.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "base/core/flat_table.h"
#include "run/run_file/run_file.h"

namespace orrery::scene {

// How a client's request or one attempt of a call ended. All from `timeout` on are failures.
enum class Ending : std::uint8_t { ok, fallback, timeout, error, rejected, conflict, disconnected, breaker, limited };
inline constexpr std::size_t kEndingCount = 9;

struct Endings {
  std::array<std::int64_t, kEndingCount> counts = {};

  void add(Ending ending, std::int64_t count = 1) { counts[static_cast<std::size_t>(ending)] += count; }
  Endings& operator+=(const Endings& other);
  std::int64_t of(Ending ending) const { return counts[static_cast<std::size_t>(ending)]; }
  std::int64_t total() const;
  std::int64_t failed() const { return total() - of(Ending::ok) - of(Ending::fallback); }
  double share(std::int64_t count) const;  // of the total; 0 if that is 0
  double failing() const { return share(failed()); }
  // A service that only declines requests works as it should. Beside other failures, declines count as clients see
  // them.
  Endings without_declines() const;
  // The reason of nearly all failures, or else Ending::error.
  Ending main_failure() const;
};

// False if the span's own node has dropped it, or the run has ended first.
inline bool has_outcome(const Span& span) {
  return span.end != Span::End::unfinished && span.end != Span::End::cancelled && span.end != Span::End::crashed;
}
// The span must have an outcome.
Ending ending_of(const Span& span);

struct EndedRequest {
  RecordId event{};
  Ending ending = Ending::ok;
  Duration latency = {};
};

// A request fails in the way of its last attempt or wait. May throw SqliteError.
class RequestDecoder {
 public:
  // For the requests that end with the Records in (after, last].
  RequestDecoder(const run_file::RunFile& file, RecordId after, RecordId last);

  // Takes the spans in the order of their ends, and returns a value for each such request.
  std::optional<EndedRequest> follow(const Span& span);

 private:
  RecordId after_, last_;
  std::set<std::pair<NodeId, std::int64_t>> degraded_;  // the client and number of each that got a fallback
  FlatTable<Ending> failures_;                          // by the parent of the span that failed
};

}  // namespace orrery::scene
