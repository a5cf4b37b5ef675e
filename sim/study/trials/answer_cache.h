// The answers of earlier searches, in the user's cache folder (docs/repair/remedies.md, "Reuse").
#pragma once

#include <memory>

#include "study/trials/runner.h"

namespace orrery::trials {

// nullptr if reuse is switched off, or if the folder cannot be made. A search then only takes longer.
std::unique_ptr<AnswerStore> open_answer_cache();

}  // namespace orrery::trials
