// The node kind `database`, with its metrics and admin commands.
#pragma once

#include "engine/faults/fault.h"
#include "parts/kit/metric.h"
#include "parts/kit/node_kind.h"

namespace orrery::database {

NodeKind database_kind();
FaultVerb switchover_verb();
FaultVerb promote_verb();

extern const MetricFamily replication_metrics;
extern const MetricFamily database_metrics;

}  // namespace orrery::database
