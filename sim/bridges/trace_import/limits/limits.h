// The limits and call policies that traces show. A false limit is worse than none, so whatever lacks clear evidence
// stays assumed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/core/time.h"
#include "bridges/trace_import/basis.h"
#include "bridges/trace_import/recording.h"

namespace orrery::trace_import {

struct ServiceLimits {
  TextId service = 0;
  // Of each instance. A request holds its worker during its calls. Without a value, no limit was found.
  Based<std::optional<std::int64_t>> workers = {};
};

// The values of a call's `retry`.
struct InferredRetry {
  Based<std::int64_t> max_attempts = {};
  Duration backoff_base = {}, backoff_cap = {};
  std::string jitter = "none";
  std::string reason = {};  // for the backoff and the jitter, which are inferred
};

// The policies of all calls from one service to another.
struct CallLimits {
  TextId caller = 0, callee = 0;
  Based<std::optional<Duration>> timeout = {};
  std::optional<InferredRetry> retry = {};
  // The size of a pool that all requests of one instance of the caller share. It replaces the steps' `at_once`.
  Based<std::optional<std::int64_t>> bulkhead = {};
  Based<bool> is_optional = {};  // the caller succeeds although the call fails
};

// A time in which the calls to a service failed or hung far more often than otherwise.
struct RecordedIncident {
  TextId service = 0;
  std::size_t period = 0;  // a position in Recording::periods
  Interval time = {};
  std::int64_t calls = 0;  // that failed or hung
};

struct Limits {
  std::vector<ServiceLimits> services;  // in the order of their ids
  std::vector<CallLimits> calls;        // in the order of the caller's and the callee's id
  std::vector<RecordedIncident> incidents;

  // For a service or call that the recording lacks, all values are assumed.
  ServiceLimits of_service(TextId service) const;
  CallLimits of_call(TextId caller, TextId callee) const;
};

// Also sets `queued`, `queued_before`, `held`, `is_retry` and `is_disturbed` in the recording.
Limits infer_limits(Recording& recording);

}  // namespace orrery::trace_import
