// Runs something in a child process: SimGrid's engine can be made only once in a process, and a run that dies must not
// take the command with it. The parent must not have made an engine of its own.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "run/result.h"

namespace orrery {

struct RunError {
  enum class Kind {
    input,          // a mistake of the user's that only the run could see
    died,           // the child broke off by itself: a bug
    stopped,        // it was ended from outside, or the system had no room for it
    output_closed,  // whoever read the output does so no more
  };
  Kind kind = Kind::died;
  std::string text;  // of an input error as `body` gave it; otherwise one line
  int signal = 0;    // what ended the child; 0: no signal did
};

using RunBody = std::function<tl::expected<RunResult, std::string>()>;

// Calls `body` in a child and hands back what it returned there. What the child writes to the terminal appears as it
// writes it. Blocks until the child has ended.
tl::expected<RunResult, RunError> launch(const RunBody& body);

// The number of processors on which this process may run, which is the default number of jobs. At least 1.
unsigned available_processors();

// Like launch(), for the bodies numbered 0 to `count` - 1, with `jobs` (at least 1) running at a time. `tell` gets each
// result, in the order of the numbers or as soon as it exists. If it returns false, the remaining runs are killed. So
// they are once `is_cancelled` holds, which is checked after every signal and before each result is passed on.
using BodyOf = std::function<RunBody(std::size_t number)>;
using TellRun = std::function<bool(std::size_t number, tl::expected<RunResult, RunError> result)>;
// in_turns: like in_order, for bodies that print. Each needs its own process and calls await_turn() once.
enum class Telling { in_order, at_once, in_turns };
// shared: a child carries out several short runs, which saves most of their cost. It calls its own copy of `body_of`,
// which must therefore depend only on the number. A body may be started twice, so it must write nothing: after the
// first run that needs SimGrid's engine, that run and all later ones get a process each.
// forked: the bodies may call share_start().
enum class Processes { one_each, shared, forked };
void launch_all(std::size_t count, unsigned jobs, const BodyOf& body_of, const TellRun& tell,
                Telling telling = Telling::in_order, bool (*is_cancelled)() = nullptr,
                Processes processes = Processes::one_each);

// For a body of Processes::forked. Its process waits here, and each run that has the same start goes on in a copy of
// it. Returns the number of the run that this copy must finish. That is always `own` in the browser.
std::size_t share_start(std::size_t own, const std::function<bool(std::size_t number)>& has_same_start);

// Blocks a body until `tell` has had all earlier results, and returns their variants and stories. Not in the browser.
std::vector<RunResult> await_turn();

}  // namespace orrery
