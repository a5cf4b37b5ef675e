// From the steps of one request to the innermost thing that it met.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "findings/clues.h"
#include "findings/thresholds.h"

namespace orrery::findings {

// A node's queue.
struct Queue {
  const Clue* clue = nullptr;  // it is set if the length is positive
  std::int64_t length = 0;
  Instant since = {};  // when it became long

  bool is_long() const { return length >= kLongQueue; }
};

struct Evidence;
// The failure of an earlier request, which opened a breaker or held a worker. Only the former can have a trigger
// itself.
using Trigger = std::shared_ptr<const Evidence>;

// Something that a node did for a request, at any depth of its calls.
struct Step {
  enum class Type : std::uint8_t {
    attempt,   // `node` sends it to `peer`, which is kNoNode if the sender does not record that
    refusal,   // `node` refuses it, as `clue` tells
    failure,   // `node` gives up its call to `peer`; `clue` is kCallTimedOut, kCallReset or kCallRefused
    fallback,  // `node` covers the failure before this step
  };
  Type type = Type::attempt;
  NodeId node = kNoNode, peer = kNoNode;
  Instant time = {};
  const Clue* clue = nullptr;
  std::int64_t detail = 0;  // of a refusal, Record::b; of a failure, its timeout in nanoseconds
  Queue queue = {};         // that an attempt or a refusal found
  Trigger trigger = {};     // of that queue or refusal
  bool is_retry = false;
  // When the attempt began, its target was slowed, or else paused, down or cut off.
  enum class Obstacle : std::uint8_t { none, slowness, silence };
  Obstacle obstacle = Obstacle::none;
  Instant rejecting = {};  // of a refusal with a trigger: when `node` began to reject these calls
};

// A refusal by `node`, or a call from `node` to `peer` that failed or took long.
struct Evidence {
  const Clue* clue = nullptr;
  NodeId node = kNoNode, peer = kNoNode;
  Instant from = {}, to = {};
  std::int64_t detail = 0;  // as in Step
  Queue queue = {};
  Trigger trigger = {};
  Instant rejecting = {};            // as in Step
  std::vector<NodeId> callers = {};  // that waited for `node`, the nearest first

  bool is_refusal() const { return clue->stage == Clue::refusal; }
  // A refusal because of earlier failures, such as that of a breaker.
  bool is_rejection() const { return trigger && reacts_to_failures(*clue); }
};

// A breaker's refusal stands for the failure that opened it.
inline Evidence root_of(const Evidence& evidence) {
  return evidence.trigger && !evidence.queue.is_long() ? *evidence.trigger : evidence;
}

inline Instant middle_of(const Evidence& evidence) { return evidence.from + (evidence.to - evidence.from) / 2; }

// Where the request spent most of its time until `end`. The steps must begin with an attempt.
Evidence longest_wait(std::span<const Step> steps, Instant end);
// What made its last call fail; nothing if none did. With `is_covered`, it looks only at those that had a fallback.
std::optional<Evidence> last_failure(std::span<const Step> steps, bool is_covered = false);

}  // namespace orrery::findings
