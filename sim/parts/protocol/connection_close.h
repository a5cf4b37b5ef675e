// A server closes one pooled connection, like a TCP segment with FIN or RST. It processes no further request on it.
#pragma once

#include <cstdint>

#include "base/core/message.h"

namespace orrery {

struct ConnectionClose {
  static constexpr Name name{"ConnectionClose"};
  std::int64_t connection = 0;

  void describe(Description& out) const { out.add("connection", connection); }
  TcpConnectionId connection_id() const { return connection; }
};

}  // namespace orrery
