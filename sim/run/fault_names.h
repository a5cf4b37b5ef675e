// Describes faults to a reader by what they do, not by the ids that a scenario file gives them.
// Results keep the ids, because scripts, the fuzzer and the grader match on them.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>

#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

class FaultNames {
 public:
  FaultNames() = default;
  // Of variants that are shown together, or of one scenario.
  explicit FaultNames(std::span<const Scenario> scenarios);

  // "... within 1 s after leader-dies" -> "... within 1 s after the crash"
  std::string claim(std::string_view text) const;
  // "slow-clock and cut-off" -> "clock drift and partition"
  std::string phase(std::string_view name) const;
  // The result with its claims reworded and its phases labelled, for printing only.
  RunResult reworded(RunResult result) const;

 private:
  struct Words {
    std::string noun;       // "crash"
    std::string reference;  // "the crash"; where there are several, "the crash at 5 s" or "the crash of server-2"
  };
  std::map<std::string, Words, std::less<>> by_id_;
};

}  // namespace orrery
