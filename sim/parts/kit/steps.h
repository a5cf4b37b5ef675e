// What a service does for a request, or a consumer for an event: the setting `handles`, or a short form of it.
// parts/calls/step_runner.h executes steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/core/distribution.h"
#include "base/core/name.h"
#include "base/core/random.h"

namespace orrery {

struct GroupSpec;

namespace steps {

struct Step {
  enum class Type : std::uint8_t {
    call,
    work,
    sequence,  // of `steps`, until one does not succeed
    parallel,  // all of `steps` at once
    by_key,    // one of `steps`, by KeyShare
    one_of,    // one of `steps`, drawn by weight
    delay,
    error,  // fails at random
  };
  struct Reaction {
    bool ignores = false;
    std::vector<Step> steps = {};  // are made instead of the rest of the handler
  };

  Type type = Type::sequence;
  std::vector<Step> steps = {};
  std::int64_t times_min = 1, times_max = 1;
  double chance = 1;
  Reaction on_failure = {}, on_refusal = {};
  std::optional<Distribution> work = {};
  std::optional<Distribution> delay = {};  // of a call: the time that each of its requests is in transit
  double error_rate = 0;
  double weight = 1;         // within `one_of`
  std::int64_t at_once = 0;  // limits the steps of `parallel`, or else the repetitions; 0: unset
  bool is_awaited = true;    // false: it runs in the background, with all its repetitions

  // Of a call. What is unset is as in the request or event.
  std::size_t call = 0;  // position under `calls`
  Name operation = {};   // to a broker: the name of the event
  std::optional<std::int64_t> value = {};
  std::function<std::int64_t(RandomStream&, std::int64_t key)> key = {};
  std::int64_t key_stream = 0;  // steps with the same one draw the same keys
  bool is_key_by_key = false;   // the draw depends on the request's key, and not on the request
  std::vector<Step> undo = {};

  // Set by linked_handlers(), or by whoever builds a short form.
  std::int64_t number = 0;      // distinguishes the idempotency keys and the draws of a handler's steps
  bool publishes = false;       // it calls a broker
  bool only_writes = false;     // it is skipped for a query
  bool holds_data = false;      // the response carries its result
  bool has_own_origin = false;  // it is an operation of the caller's own in the history and the ledger
  bool is_of_saga = false;      // its effect must not remain unless the handler succeeds
  // The publishing calls that must follow its write: from when it begins if it is the first write, else once it has
  // succeeded.
  std::vector<std::size_t> announced_by = {};
  bool is_first_write = false;

  bool is_certain() const { return chance == 1 && times_min > 0 && !on_failure.ignores && is_awaited; }
};

// The handler of any operation or event that has none of its own.
inline constexpr Name kOther{"other"};

struct Handler {
  Name name = kOther;
  std::optional<Distribution> service_time = {};
  std::optional<double> error_rate = {};
  Step before_commit = {}, after_commit = {};
  Step before_queue = {}, before_response = {};  // a service's leading and trailing delays
  bool undoes_refusal = true, undoes_failure = true, undoes_timeout = true;

  bool is_saga = false;  // it has a step with `undo`, or one that reacts with steps
  bool has_data_call = false;
};

// nullptr if neither it nor kOther has one.
const Handler* find_handler(std::span<const Handler> handlers, Name name);

// Visits each call, also those of reactions and of `undo`. It is made at most `times` times; `is_certain`: the handler
// cannot succeed without it.
using CallVisitor = std::function<void(const Step& call, std::int64_t times, bool is_certain)>;
void for_each_call(const Handler& handler, const CallVisitor& visit);

// False if the group makes the call, a position under `calls`, only in the background.
bool awaits_call(const GroupSpec& group, std::size_t call);
// Whether the group or one of its handlers or steps has an error_rate above 0.
bool has_error_rate(const GroupSpec& group);

// The group's `handles`, with the role of each step. The targets of its links must have their Reach.
std::vector<Handler> linked_handlers(const GroupSpec& group);

}  // namespace steps
}  // namespace orrery
