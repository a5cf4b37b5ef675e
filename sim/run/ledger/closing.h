// Gives each obligation that is open at the end of the run its outcome.
#pragma once

#include "run/ledger/sagas.h"
#include "run/ledger/tracer.h"

namespace orrery::ledger {

DataReport close_book(Book& book, Findings findings, const Sagas& sagas, Tracer& tracer, const RunInfo& info);

}  // namespace orrery::ledger
