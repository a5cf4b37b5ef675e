// The two invariants of the ledger, for lost and for repeated work. A checker that sees a loss in another way reports
// under the same name.
#pragma once

#include <string_view>

namespace orrery {

inline constexpr std::string_view kNoLostWrites = "no-lost-writes";
inline constexpr std::string_view kNoLostWritesClaim =
    "An acknowledged write is never lost: each store that it is owed to still holds it or has replaced it, and it "
    "eventually reaches each consumer. Later reads that bypass caches and read models return at least its version";
inline constexpr std::string_view kNoLostWritesCounts =
    "every write that the ledger accounts for, and every response for a key that has an acknowledged write";

inline constexpr std::string_view kNoDuplicateWrites = "no-duplicate-writes";
inline constexpr std::string_view kNoDuplicateWritesClaim =
    "No store applies a write twice, and no service or consumer repeats a side effect, whichever retry, redelivery or "
    "subscription carries it";

}  // namespace orrery
