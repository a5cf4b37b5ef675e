// Optimistic locking: a write is carried out only where nobody has written since the row was read.
#include "parts/kit/pattern.h"
#include "patterns/optimistic_locking/row_writer.h"
#include "patterns/optimistic_locking/versioned_row.h"
#include "parts/data/key_value.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_events.h"

namespace orrery {
namespace {

const std::vector<NodeKind>& kinds() {
  static const Parameters no_parameters;
  static const std::vector<NodeKind> kinds{
      {.name = "versioned-row",
       .pattern = "optimistic-locking",
       .help = "In-memory store of one row with a version number; rejects a write if the row has changed since the "
               "writer read it",
       .parameters = &no_parameters,
       .fields = {VersionedRow::kVersion},
       .events = {VersionedRow::kWriteConflicted, service::kErrorAnswered},
       .messages = message_types<ServiceAnswer, HealthReport>(),
       .make = [](const ParameterValues&) { return std::make_unique<VersionedRow>(); },
       .server = ServerRole{.operations =
                                [](const ParameterValues&) {
                                  return std::vector<Name>{KeyValueStore::kGet, KeyValueStore::kPut};
                                }},
       .store = StoreRole{},
       .risks = {{LossCause::erased, 70, Risk::kCrash, "", "", "erased", "keeps its row in memory"}}},
      {.name = "row-writer",
       .pattern = "optimistic-locking",
       .help = "Client that reads one row and writes it back on condition that the row is unchanged; retries if "
               "another client wrote first",
       .parameters = &RowWriter::parameters,
       .events = RowWriter::events,
       .messages = message_types<ServiceCall>(),
       .make = RowWriter::make,
       .contradiction = RowWriter::contradiction,
       .misfit = RowWriter::misfit,
       .has_operations = true,
       .caller =
           CallerRole{.routing = Routing::own_rule,
                      .sends = [](const ParameterValues&,
                                  const Call&) { return std::vector<Name>{KeyValueStore::kGet, KeyValueStore::kPut}; },
                      .has_all_policies = false,
                      .policies = RowWriter::kPolicies}}};
  return kinds;
}

}  // namespace

// These kinds serve the experiments on backoff. Without an explanation, they are not listed as a pattern.
const Pattern& optimistic_locking_pattern() {
  static const Pattern pattern{.name = "optimistic-locking", .kinds = kinds()};
  return pattern;
}

}  // namespace orrery
