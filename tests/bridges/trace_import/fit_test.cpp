// The verdicts of the fit, and which recorded calls count.
#include "bridges/trace_import/fit/fit.h"

#include <catch2/catch.hpp>

#include "bridges/trace_import/fit/report.h"

namespace orrery::trace_import {

TEST_CASE("an operation fits within 20%, and is judged only with enough traces") {
  const auto cell = [](std::int64_t traces, const CallFigures& simulated) {
    return fit_cells(
               {.group = "api", .traces = traces, .recorded = {traces, 0, 100'000, 200'000}, .simulated = simulated})
        .back();
  };
  CHECK(cell(100, {2000, 0, 120'000, 160'000}) == "✓");
  CHECK(cell(100, {2000, 0, 121'000, 158'000}) == "✗ p50 +21%, p99 -21%");
  CHECK(cell(99, {2000, 0, 100'000, 900'000}) == "✓");
  CHECK(cell(29, {2000, 0, 150'000, 200'000}) == "few traces, p50 +50%");
  CHECK(cell(100, {}) == "not simulated");
  // At a true rate of 5%, one recording of 30 calls in five has no error.
  CHECK(cell(30, {2000, 100, 100'000, 200'000}) == "✓");
  CHECK(cell(100, {2000, 100, 100'000, 200'000}) == "✗ errors");
}

TEST_CASE("an operation that the run never reached counts against the fit") {
  ImportReport report;
  report.operations = {{.traces = 50, .recorded = {50, 0, 1, 1}}, {.traces = 3}};
  CHECK(fit_sentence(report) ==
        "The draft is within 20% for 0 of 1 operation at p50. 1 more has fewer than 30 traces.");
}

TEST_CASE("recorded figures leave out incidents and later periods, unless an operation is rare") {
  Recording recording;
  recording.texts = {"", "api", "common", "rare"};
  recording.periods.resize(2);
  const auto add = [&](std::size_t period, TextId operation, std::int64_t latency, bool is_disturbed) {
    RecordedTrace& trace = recording.periods[period].traces.emplace_back();
    trace.root.service = 1;
    trace.root.operation = operation;
    trace.root.at_callee = {0, latency};
    trace.is_disturbed = is_disturbed;
  };
  for (int i = 0; i < 30; ++i) add(0, 2, 10, false);
  add(0, 3, 80, false);
  add(0, 2, 500, true);
  add(1, 2, 600, false);
  add(1, 3, 70, false);
  const std::vector<OperationFit> operations = recorded_operations(recording, {});
  REQUIRE(operations.size() == 2);
  CHECK(operations[0].traces == 30);
  CHECK(operations[0].recorded.p99 == 10);
  CHECK(operations[1].recorded.p50 == 75);  // between the two, as in the draft
}

}  // namespace orrery::trace_import
