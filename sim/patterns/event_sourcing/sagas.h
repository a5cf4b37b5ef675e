// Which calls of an event handler carry the commands of a built-in saga (event_domain.h).
#pragma once

#include <string>
#include <vector>

#include "parts/events/event_domain.h"
#include "parts/kit/system_graph.h"

namespace orrery::event_sourcing {

// The commands of the domain's reactions, compensations included.
std::vector<Name> saga_commands(const EventDomain& domain);

// The domain whose saga commands the call's target supports. nullptr if there is none, or the call names an operation.
const EventDomain* saga_of(const ParameterValues& handler, const Call& call);

// The built-in sagas of the handler as steps: a handler for each event that has a command.
std::vector<steps::Handler> saga_handlers(const ParameterValues& handler);
// The numbers of their steps. Other calls count from 0 upwards.
inline constexpr std::int64_t kSagaCommand = -1, kSagaCompensation = -2;

// The reason why a saga call of the handler could never send a command; empty if all can.
std::string saga_misfit(const ParameterValues& handler);

}  // namespace orrery::event_sourcing
