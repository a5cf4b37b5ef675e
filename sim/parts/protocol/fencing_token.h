// A leader's fencing token, as the body of a write (Kleppmann, "How to do distributed locking", 2016). A store keeps
// the highest token of each election that came with a successful write, and rejects writes with a lower one.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/core/name.h"
#include "parts/protocol/operation.h"

namespace orrery {

struct FencingToken {
  std::int64_t election = 0;  // tokens of different elections are not compared
  std::int64_t token = 0;     // > 0; greater for each later leader
};

inline StoredValue fencing_token(std::string_view election, std::int64_t token) {
  return StoredValue::of(FencingToken{static_cast<std::int64_t>(Name(election).id()), token});
}

// A rejection is a conflict, so proxies pass it on and callers do not retry it. Redirect::epoch is the highest token.
inline Result stale_token_result(std::int64_t highest) { return {AnswerStatus::conflict, 0, 0, {kNoNode, highest}}; }
inline bool is_stale_token(const Result& result) {
  return result.status == AnswerStatus::conflict && result.redirect.epoch > 0;
}

}  // namespace orrery
