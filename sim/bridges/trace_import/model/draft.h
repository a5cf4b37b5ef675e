// A scenario that was drafted from traces, as typed values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/core/time.h"
#include "bridges/trace_import/basis.h"
#include "bridges/trace_import/limits/limits.h"
#include "bridges/trace_import/recording.h"

namespace orrery::trace_import {

// A distribution that is linear between its points. One point is a constant, and no point is no time at all.
struct DraftTime {
  struct Point {
    int per_mille = 0;
    std::int64_t nanoseconds = 0;
  };
  std::vector<Point> points;
};

struct DraftStep {
  enum class Kind : std::uint8_t { call, work, error, sequence, parallel, one_of };
  Kind kind = Kind::sequence;
  std::string group = {}, operation = {};  // of a call
  DraftTime time = {};                     // of work; for a call, its time in transit
  std::size_t site = 0;                    // identifies a call until it has its group and operation
  double error_rate = 0;                   // of an error
  std::vector<DraftStep> steps = {};
  std::int64_t times_min = 1, times_max = 1;
  std::int64_t at_once = 0;  // 0: not set
  std::int64_t weight = 0;   // of an alternative of one_of
  double chance = 1;
  bool is_awaited = true, ignores_failure = false;
  std::string note = {};  // for the comment
};

struct DraftHandler {
  std::string name;  // its key under `handles`
  // The recorded operation. Several handlers can share one, for example after recursion. A subscriber's handler that
  // only passes the message to its service has none.
  std::optional<TextId> operation = {};
  std::int64_t requests = 0;  // the recorded ones from which it was drafted
  Based<DraftTime> service_time = {};
  double error_rate = 0;
  std::vector<DraftStep> steps = {};
};

struct DraftCall {
  std::string group;
  CallLimits limits = {};
};

// An operation that a client sends. Its recorded requests are the roots of traces.
struct DraftShare {
  std::string name;
  TextId operation = 0;
  double share = 0;
};

struct DraftGroup {
  enum class Kind : std::uint8_t { client, service, database, topic, subscriber };
  Kind kind = Kind::service;
  std::string name = {}, label = {};  // the label is empty if the recorded name is a valid name
  TextId service = 0;                 // the recorded one; for a client, the service or topic that it calls
  Based<std::int64_t> count = {1};
  Based<std::optional<std::int64_t>> workers = {};
  std::vector<DraftCall> calls = {};
  std::vector<DraftHandler> handlers = {};
  std::string topic = {};               // the group to which a subscriber subscribes
  Based<std::string> arrivals = {};     // of a client, in the scenario language
  std::vector<std::string> loads = {};  // the arrivals that a knob offers
  double rate = 0;                      // of a client, in requests per second
  std::vector<DraftShare> mix = {};
};

struct Draft {
  std::string title;
  std::int64_t traces = 0;
  Duration run_for = {};
  double calls_per_second = 0;     // in the whole system, which determines the cost of a run
  std::vector<DraftGroup> groups;  // clients first, and then callers before their callees where possible
  std::vector<Tally> tallies;      // what the draft leaves out or simplifies

  double rate() const;  // of all clients, in requests per second
};

using TraceList = std::vector<const RecordedTrace*>;
// Those from which a draft is made. A load test inflates times, and an incident distorts them, so such traces only fill
// gaps.
TraceList typical_traces(const Recording& recording);

// The recording must have a trace, and must have been through infer_limits().
Draft make_draft(const Recording& recording, const Limits& limits);

// The text of the scenario file.
std::string draft_yaml(const Draft& draft);

}  // namespace orrery::trace_import
