// The lines that a group has exchanged with its program, and their replay in fresh processes, which finds
// nondeterminism and state that nodes share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"
#include "parts/program/program_process.h"

namespace orrery::program {

struct Step {
  NodeId node = kNoNode;
  std::size_t life = 0;  // numbers the starts of all nodes of the group, from 0
  Instant time = {};
  RecordId event = {};
  std::int64_t number = 0;  // from 1
  std::string line = {};
  std::string answer = {};
};

// What the step is about: "timer tick", "message vote from server-2".
std::string handling_text(std::string_view line);

class Transcript {
 public:
  // Steps beyond a limit on memory are not kept.
  void add(const Step& step, std::string_view answer);

  struct Finding {
    const Step* step;
    Mistake mistake;
  };
  // Nothing if the program answers as it did. `hello` is the first line of each process.
  std::optional<Finding> replay(const BoundProgram& program, std::string_view hello) const;

 private:
  std::vector<Step> steps_;
  std::size_t bytes_ = 0;
};

}  // namespace orrery::program
