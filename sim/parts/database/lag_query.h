// How a tool reads the replication lag of a database, as from pg_stat_replication. Only a primary responds.
#pragma once

#include "base/core/message.h"

namespace orrery::database {

struct LagQuery {
  static constexpr Name name{"LagQuery"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  Instant asked;  // by the sender's clock
  void describe(Description&) const {}
};

struct LagReport {
  static constexpr Name name{"LagReport"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  Instant asked;
  NodeId standby = kNoNode;  // one that is silent, or else the one that lags most
  Duration lag = {};         // the age of the oldest write that it has not replayed
  bool is_silent = false;    // it does not answer heartbeats
  void describe(Description& out) const { out.add("lag", lag); }
};

}  // namespace orrery::database
