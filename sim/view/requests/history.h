// The operations of clients on one key, and the smallest part of them that is not linearizable.
//
// Omitting a write must not create an anomaly. So a part includes the put of each value that it sees, and the omitted
// writes may still take effect between its operations, wherever their times allow that.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "base/core/record.h"

namespace orrery::requests {

inline constexpr RecordId kNever{~std::uint64_t{0}};

struct Access {
  Record invoked;
  Record ended = {.time = Instant::max(), .id = kNever, .cause = kNoCause, .kind = RecordKind::info};

  bool is_ok() const { return ended.kind == RecordKind::ok; }
  bool has_failed() const { return ended.kind == RecordKind::failed; }
  bool is_read() const;
  std::int64_t operation() const { return invoked.as<records::Invoked>().operation; }
  std::int64_t key() const { return invoked.as<records::Invoked>().key; }
  std::int64_t argument() const { return invoked.as<records::Invoked>().value; }
  std::int64_t result() const { return ended.as<records::Completed>().value; }
  std::int64_t version() const { return ended.as<records::Completed>().version; }
  // What the key holds after it. Nothing if it does not tell.
  std::optional<std::int64_t> value() const;
  // Without a response, a write can take effect at any later time.
  bool precedes(const Access& other) const { return is_ok() && ended.id < other.invoked.id; }
};

using History = std::span<const Access>;  // in the order of invocation
using Part = std::vector<std::size_t>;    // positions in a history

// All its operations are get, put, add or delete.
bool is_of_register(History history);
// An order in which the part's operations can have taken effect, without those that need not have. Nothing if there is
// none. The cost grows with the factorial of the number of concurrent operations in the part.
std::optional<Part> linearization(History history, const Part& part);
// The smallest part that the response to `culprit` makes non-linearizable, in ascending order. It looks at combinations
// of up to three nearby operations with their puts, and is empty if it finds none.
Part smallest_anomaly(History history, std::size_t culprit);

}  // namespace orrery::requests
