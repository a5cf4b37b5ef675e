// Gives each obligation that is open at the end of the run its outcome.
#pragma once

#include "ledger/sagas.h"
#include "ledger/tracer.h"

namespace orrery::ledger {

DataReport close_book(Book& book, Findings findings, const Sagas& sagas, Tracer& tracer, const RunInfo& info);

}  // namespace orrery::ledger
