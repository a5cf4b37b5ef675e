// What the requests of one handler did: their calls, and whose fault their errors were.
#pragma once

#include <cstdint>
#include <vector>

#include "bridges/trace_import/limits/limits.h"
#include "bridges/trace_import/model/cases.h"
#include "bridges/trace_import/model/operations.h"

namespace orrery::trace_import::model {

// One attempt of a call, as its callee gets it.
struct Arrival {
  const RecordedCall* call = nullptr;
  bool has_timeout = false;  // the draft gives its caller a timeout

  std::int64_t latency() const { return call->at_callee.length() - call->queued; }
};

struct Request {
  enum class Outcome : std::uint8_t { ok, failed_before_calls, failed_in_call, failed_after_calls };
  const RecordedCall* call = nullptr;
  std::int64_t latency = 0;  // without its wait for a worker
  std::vector<Use> uses = {};
  Outcome outcome = Outcome::ok;

  Case as_case() const;
};

// Adds the calls for which the draft has no room to `left_out`. Their time becomes their caller's own.
std::vector<Request> read_requests(const std::vector<Arrival>& arrivals, const Operations& operations,
                                   const Limits& limits, std::int64_t& left_out);

// If the callee's span is lost, its calls are lost too. Such a request must not count as one without calls.
bool is_lost(const RecordedCall& call);
// For a message, this is the whole time to publish it.
std::int64_t transit_of(const RecordedCall& call);
// The call and all calls below it.
std::int64_t calls_in(const RecordedCall& call);

}  // namespace orrery::trace_import::model
