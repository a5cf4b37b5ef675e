// Compares each copy with its source, key by key, and says why they differ.
#pragma once

#include "run/ledger/audit.h"
#include "run/ledger/copies.h"
#include "run/ledger/mirrors.h"

namespace orrery::ledger {

// After all flows are concluded and the losses are counted. Adds `compared` and `differences` to the accounts.
void find_differences(Book& book, const Findings& findings, const Copies& copies, const Mirrors& mirrors,
                      const RunInfo& info);

}  // namespace orrery::ledger
