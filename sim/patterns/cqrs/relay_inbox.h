// The inbox of a relay.
//
//   reads: outbox    polls the stores for unsent rows, and marks them as sent
//   reads: capture   follows the source's log, as Debezium does, and saves its position on its own disk
#pragma once

#include <memory>

#include "parts/consumer/inbox.h"

namespace orrery {

bool polls_outbox(const ParameterValues& relay);

std::unique_ptr<Inbox> make_relay_inbox(const ParameterValues& relay, bool has_restarted);

}  // namespace orrery
