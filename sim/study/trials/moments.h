// The moments at which a fault can split a piece of work: just after a commit, or just after an acknowledgement.
//
// A run without faults shows them to the fuzzer's tap. A run with a fault is the same until that strikes, so an
// ordinary fault with an absolute time hits the moment.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "parts/kit/system_graph.h"
#include "study/trials/runner.h"

namespace orrery::trials {

struct Moment {
  std::string node;   // "shop-1"
  Duration at;        // of the strike
  std::string after;  // what the node has just done: "got a response from db"

  bool operator==(const Moment&) const = default;
};
void to_json(nlohmann::ordered_json& json, const Moment& moment);
void from_json(const nlohmann::ordered_json& json, Moment& moment);

using Moments = std::map<std::string, std::vector<Moment>>;  // by group; those of a client's write come first

// The link carries no work of clients. It leads to a coordinator, a controller or a directory.
bool is_for_coordination(const Link& link);

// Its answer is Moments: the first of each kind from `from` on, and only a few for each group. In a group with a
// leader, they are those of a node that leads at the time.
Question moments_question(Duration from);

}  // namespace orrery::trials
