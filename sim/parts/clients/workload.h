// What a client of a key-value service does: which operations, and on which keys. Its `arrivals` are the Pacer's.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/context.h"
#include "base/core/message_size.h"
#include "base/core/parameters.h"
#include "parts/clients/arrivals.h"
#include "parts/clients/client_events.h"
#include "parts/clients/keys.h"
#include "parts/kit/client_records.h"
#include "parts/protocol/operation.h"

namespace orrery {

namespace workload {

using client_history::kAdd;
using client_history::kGet;
using client_history::kPut;

// The streams of random numbers, and so what of a workload changes no draw of the rest.
using client::kArrival;
inline constexpr Name kThink{"think"};
inline constexpr Name kMix{"mix"};
inline constexpr Name kKeys{"keys"};

inline constexpr Name kRequestSizes{"request-size"};  // a random stream

// Of a client: arrivals, keys, mix, request_size.
extern const Parameters parameters;

// `serial` numbers the client's operations, each once. What a put writes no other put of the run writes, so that a read
// tells which put it saw.
Operation next_operation(Context& ctx, const Shares& mix, const Keys& keys, std::int64_t serial);

// The operations with a share in the mix.
std::vector<Name> operations_in(const Shares& mix);

}  // namespace workload

class Workload {
 public:
  // `position` (from 0) of `clients` clients that share the keys. `values` has workload::parameters.
  Workload(const ParameterValues& values, std::int64_t position, std::int64_t clients);

  Bytes next_request_size(Context& ctx) const { return request_size_.next(ctx, workload::kRequestSizes); }
  // As workload::next_operation.
  Operation next(Context& ctx, std::int64_t serial) const;

 private:
  Keys keys_;
  Shares mix_;
  MessageSize request_size_;
};

}  // namespace orrery
