// How a service answers, in a word.
#pragma once

#include "parts/protocol/service_call.h"

namespace orrery::test {

inline constexpr auto kOk = AnswerStatus::ok;
inline constexpr auto kFailed = AnswerStatus::failed;
inline constexpr auto kRejected = AnswerStatus::rejected;

}  // namespace orrery::test
