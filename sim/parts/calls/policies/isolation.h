// What a timeout does to a blocking call. After Hystrix 1.5 (AbstractCommand).
//
//                             the caller continues     the place in the bulkhead is free
//   thread, interrupted       at the timeout           at the timeout
//   thread, not interrupted   at the timeout           when the call returns
//   semaphore                 when the call returns    at the timeout
//
// In each case the breaker counts a failure at the timeout, and the late response is discarded. Hystrix's timer thread
// ends the command, and with it releases the semaphore (applyHystrixSemantics).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "base/core/flat_table.h"
#include "parts/calls/policies/rows.h"

namespace orrery {

extern const PolicyRows isolation_rows;
std::string contradiction_of_isolation(const ParameterValues& policies);
// Whether an attempt keeps a thread after its timeout.
bool outlives_timeout(const ParameterValues& policies);

// The tries of one caller that have timed out, and on which a thread is still blocked.
class BlockedTries {
 public:
  struct Blocked {
    NodeId peer = kNoNode;
    std::uint32_t slot = 0;  // of the call; valid only if blocks_caller()
    TimerId timer = {};
  };

  explicit BlockedTries(const ParameterValues& policies);

  // If false, the blocked thread is one of the bulkhead's.
  bool blocks_caller() const { return blocks_caller_; }
  // When a try returns even without a response. Instant::max() means never.
  Instant socket_limit(Instant sent, Instant deadline) const;

  // `number` is that of the try.
  void add(Context& ctx, std::int64_t number, Blocked blocked, Instant until);
  std::optional<Blocked> take(Context& ctx, std::int64_t number);
  // These return the numbers of the tries that end.
  std::optional<std::int64_t> on_timer(TimerId timer);
  std::vector<std::int64_t> sent_to(NodeId peer) const;

 private:
  bool blocks_caller_;
  std::optional<Duration> socket_timeout_;
  std::map<std::int64_t, Blocked> blocked_;
  FlatTable<std::int64_t> timers_;
};

}  // namespace orrery
