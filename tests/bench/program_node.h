// What a step of a Python node costs, against the pipes that carry it. Figures are CPU seconds of all processes.
#pragma once

namespace orrery::bench {

// One round trip to a Python loop that decodes a line of the protocol and encodes an answer.
double bare_round_trip();
// One step of two Python nodes that pass a message back and forth, with the engine and the library.
double python_node_step();

}  // namespace orrery::bench
