// An event handler's inbox for any source that has an EventReader. The instances of a group divide the keys. Each
// processes its events in order, saves its positions on its own disk, and retries and parks events itself.
#pragma once

#include <memory>

#include "parts/kit/system_graph.h"
#include "patterns/event_sourcing/event_inbox.h"

namespace orrery::event_sourcing {

// `values` are the event handler's.
std::unique_ptr<EventInbox> make_reader_inbox(const ParameterValues& values, const GroupSpec& source);

}  // namespace orrery::event_sourcing
