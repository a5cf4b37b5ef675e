#include "base/input/input_report.h"

#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery {
namespace {

thread_local InputCollector* innermost_input_collector = nullptr;

}  // namespace

InputCollector::InputCollector() : outer_(std::exchange(innermost_input_collector, this)) {}

InputCollector::~InputCollector() { innermost_input_collector = outer_; }

void InputCollector::add(InputReport report) {
  if (innermost_input_collector != nullptr) innermost_input_collector->reports_.push_back(std::move(report));
}

std::string counted_noun(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string rounded_text(Duration duration) {
  const double seconds = duration.seconds();
  if (seconds >= 3600 * 48) return fmt::format("{:.1f} days", seconds / 86400);
  if (seconds >= 3600) return fmt::format("{:.4g} h", seconds / 3600);
  if (seconds >= 1 || seconds == 0) return fmt::format("{:.4g} s", seconds);
  return seconds >= 1e-3 ? fmt::format("{:.4g} ms", seconds * 1e3) : fmt::format("{:.4g} us", seconds * 1e6);
}

std::string input_line(const RecognisedInput& input) {
  const bool is_arrivals = input.use == "arrivals";
  std::string line = fmt::format("{}: {}, {}; {} ", input.file, input.format, counted_noun(input.rows, "row"),
                                 counted_noun(input.count, is_arrivals ? "arrival" : "sample"));
  if (input.use == "sizes")
    line += "of sizes";
  else if (is_arrivals && input.low == Duration())
    line += "over " + rounded_text(input.high);
  else
    line += fmt::format("from {} to {}", rounded_text(input.low), rounded_text(input.high));
  line += input.column.empty() ? "; " : fmt::format("; column {}, ", in_quotes(input.column));
  line += "unit: " + input.unit;
  for (const std::string& note : input.notes) line += "; " + note;
  return line;
}

}  // namespace orrery
