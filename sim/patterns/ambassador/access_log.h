// An ambassador's access log and its statistics: one line at the end of every request, and counts by how they ended.
#pragma once

#include <array>
#include <cstdint>

#include "base/core/context.h"
#include "parts/calls/ambassador_events.h"
#include "parts/protocol/service_call.h"

namespace orrery::ambassador {

enum class RequestEnd : std::uint8_t { answered, failed, timed_out, overflowed };

// What a line says.
struct AccessLine {
  RequestEnd end = RequestEnd::answered;
  Origin origin;
  NodeId endpoint = kNoNode;  // whose answer ended it
  std::int64_t attempts = 0;
  Duration took;  // from its arrival
};

class AccessLog {
 public:
  void on_begin() { ++active_; }
  // Writes the line and counts it.
  void on_end(Context& ctx, const AccessLine& line);
  void show(Context& ctx) const;

  std::int64_t active() const { return active_; }

 private:
  std::int64_t active_ = 0;
  std::array<std::int64_t, kWaysToEnd> ended_ = {};
};

}  // namespace orrery::ambassador
