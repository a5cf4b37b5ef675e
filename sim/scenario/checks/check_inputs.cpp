#include "scenario/checks/check_inputs.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/trace.h"
#include "base/core/value_text.h"

namespace orrery {
namespace {

struct InputMisfit {
  std::string cause, fix;
};

InputMisfit arrivals_misfit(const RecognisedInput& input, const Trace& trace, Duration run_for) {
  const std::string run = fmt::format("run_for ({})", rounded_text(run_for));
  const auto late = static_cast<std::size_t>(
      trace.arrivals.end() - std::ranges::upper_bound(trace.arrivals, run_for, {}, &Trace::Arrival::at));
  if (late == input.count) {
    // The day numbers of the years 2000 to 2063.
    const bool may_be_days = input.unit == "s" && input.low.seconds() > 36526 && input.high.seconds() < 60000;
    return {fmt::format("no arrival is inside {}: the first is {} after the start", run, rounded_text(input.low)),
            may_be_days ? "if these are a spreadsheet's day numbers, format the column as 2024-03-01 12:00:00"
                        : "times that are not dates count from the start of the run: subtract the first time, add "
                          "unit= if they are in another unit, or increase run_for"};
  }
  if (late > 0)
    return {fmt::format("{} ends before {} of its {} arrivals; the last is {} after the start", run, late, input.count,
                        rounded_text(input.high)),
            "increase run_for to replay them all"};
  if (input.count > 1 && input.high.seconds() < run_for.seconds() / 100)
    return {fmt::format("all arrivals are in the first {} of {}", rounded_text(input.high), run),
            input.unit == kUnitInEachValue
                ? "a trace is replayed once; check the units of its values, or reduce run_for"
                : fmt::format("a trace is replayed once; check its unit ({}), or reduce run_for", input.unit)};
  return {};
}

InputMisfit samples_misfit(const InputReport& report, Duration run_for) {
  if (report.median < run_for) return {};
  return {
      fmt::format("the median sample, {}, is not shorter than run_for ({})", rounded_text(report.median),
                  rounded_text(run_for)),
      report.input.unit == kUnitInEachValue
          ? "each value names its own unit; check those units, or increase run_for"
          : fmt::format("its numbers were read in {}; for another unit, add unit=ms or the like", report.input.unit)};
}

}  // namespace

std::vector<RecognisedInput> check_inputs(LoadContext& load, Duration run_for) {
  std::vector<RecognisedInput> inputs;
  for (const auto& [place, report] : load.inputs) {
    const RecognisedInput& input = report.input;
    if (std::ranges::count(inputs, input) > 0) continue;
    inputs.push_back(input);
    const std::string file = in_quotes(input.file) + ": ";
    for (const std::string& warning : report.warnings) load.reporter.warning(place, file + warning);
    if (run_for == Duration::max()) continue;
    const InputMisfit misfit =
        report.trace ? arrivals_misfit(input, *report.trace, run_for) : samples_misfit(report, run_for);
    if (!misfit.cause.empty()) load.reporter.warning(place, file + misfit.cause, misfit.fix);
  }
  return inputs;
}

}  // namespace orrery
