// Calls as a client of a replicated store makes them.
#pragma once

#include "parts/protocol/service_call.h"

namespace orrery::test {

inline ServiceCall store_call(NodeId client, OperationNumber number, const Operation& operation,
                              std::int32_t attempt = 1, OperationNumber answered_to = 0) {
  const Origin origin{client, number, answered_to};
  return {.from = {number, static_cast<std::uint32_t>(attempt)},
          .origin = origin,
          .idempotency_key = idempotency_key(origin),
          .operation = operation,
          .attempt = attempt};
}

}  // namespace orrery::test
