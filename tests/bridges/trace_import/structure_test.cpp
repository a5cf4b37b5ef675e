// The check of a draft's structure catches bugs that are planted in cleaning and in drafting.
#include "bridges/trace_import/fit/structure.h"

#include <functional>

#include <fmt/format.h>
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "bridges/trace_import/cleaning/clean.h"
#include "bridges/trace_import/fit/report.h"
#include "bridges/trace_import/fit/simulation.h"
#include "bridges/trace_import/reading/read_traces.h"

namespace orrery::trace_import {

namespace {

// Ten times a second, web calls cart twice.
Recording shop_recording() {
  std::string text;
  for (int trace = 1; trace <= 40; ++trace) {
    const auto add = [&](int id, int parent, const char* service, const char* kind, int start, int duration) {
      text += fmt::format(R"({{"traceId":"{:x}","id":"{}","parentId":"{}","name":"list","kind":"{}",)"
                          R"("timestamp":{},"duration":{},"localEndpoint":{{"serviceName":"{}"}}}})"
                          "\n",
                          trace, id, parent, kind, 100'000 * trace + start, duration, service);
    };
    add(1, 0, "web", "SERVER", 0, 9000);
    for (const int id : {2, 4}) {
      add(id, 1, "web", "CLIENT", 1500 * id, 2000);
      add(id + 1, id, "cart", "SERVER", 1500 * id + 100, 1800);
    }
  }
  cleaning::Pseudonyms pseudonyms(UnknownWords::kept);
  return clean(read_traces({{"shop.json", text}}).value(), pseudonyms).value();
}

using CleaningBug = std::function<void(std::vector<RecordedTrace>&)>;
using DraftingBug = std::function<void(Draft&)>;

ImportReport checked_with(const CleaningBug& in_cleaning, const DraftingBug& in_drafting) {
  Recording recording = shop_recording();
  if (in_cleaning) in_cleaning(recording.periods.front().traces);
  const Limits limits = infer_limits(recording);
  Draft draft = make_draft(recording, limits);
  if (in_drafting) in_drafting(draft);
  ImportReport report;
  report.operations = recorded_operations(recording, draft);
  const auto run = simulate_operations(draft, "shop.yaml", {}, report.operations, [](double) {});
  REQUIRE(run);
  report.calls = compare_calls(recording, draft, *run);
  return report;
}

std::vector<std::string> call_verdicts(const ImportReport& report) {
  std::vector<std::string> verdicts;
  verdicts.reserve(report.calls.size());
  for (const CallFit& call : report.calls) verdicts.push_back(call_cells(call).front() + " " + call_cells(call).back());
  return verdicts;
}

}  // namespace

TEST_CASE("a right draft agrees with the spans") {
  const ImportReport report = checked_with({}, {});
  CHECK(call_verdicts(report) == std::vector<std::string>{"(entry) → web: list ✓", "web → cart: list ✓"});
  CHECK(structure_sentence(report) == "The draft's rates agree with the spans for 2 of 2 calls.");
}

TEST_CASE("the check catches a cleaning that counts a call twice, although the latency fits") {
  const ImportReport report = checked_with(
      [](std::vector<RecordedTrace>& traces) {
        for (RecordedTrace& trace : traces) trace.root.children.push_back(trace.root.children.back());
      },
      {});
  CHECK(fit_sentence(report).starts_with("The draft is within 20% for 2 of 2"));
  CHECK(import_json(report)["fit"].get<std::string>().starts_with(
      "The draft's rates differ from the spans for 1 of 2 calls, most for web → cart: list (+50%)."));
}

TEST_CASE("the check catches a cleaning that loses calls, or makes them entry points") {
  const ImportReport report = checked_with(
      [](std::vector<RecordedTrace>& traces) {
        for (std::size_t i = 0; i < traces.size(); i += 2)
          traces[i + 1].root = std::exchange(traces[i].root.children, {}).front();
      },
      {});
  CHECK(call_verdicts(report) == std::vector<std::string>{"(entry) → cart: list ✗ not recorded",
                                                          "(entry) → web: list ✗ -50%", "web → cart: list ✗ missing"});
}

TEST_CASE("the check catches a draft with the wrong load") {
  const ImportReport report =
      checked_with({}, [](Draft& draft) { draft.groups.front().arrivals.value = "constant rate=12/s"; });
  CHECK(call_verdicts(report) == std::vector<std::string>{"(entry) → web: list ✗ +20%", "web → cart: list ✗ +20%"});
}

}  // namespace orrery::trace_import
