// How the readers of arrivals and samples report to the scenario loader. They are called from inside the grammar of
// values, which returns only the value.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/input/recognised_input.h"

namespace orrery {

struct Trace;

// RecognisedInput::unit of a column whose values name their own units, such as 12ms.
inline constexpr const char* kUnitInEachValue = "as in each value";

struct InputReport {
  RecognisedInput input;
  std::vector<std::string> warnings;
  std::shared_ptr<const Trace> trace;  // of arrivals
  Duration median;                     // of samples
};

// Collects the reports of the files that this thread reads while it is the innermost collector.
class InputCollector {
 public:
  InputCollector();
  InputCollector(const InputCollector&) = delete;
  InputCollector& operator=(const InputCollector&) = delete;
  ~InputCollector();

  static void add(InputReport report);
  const std::vector<InputReport>& reports() const { return reports_; }

 private:
  std::vector<InputReport> reports_;
  InputCollector* outer_;
};

// "1 row", "2 rows"
std::string counted_noun(std::size_t count, std::string_view noun);
// To four significant digits, in a unit that suits it: "21.7 ms", "12.6 h".
std::string rounded_text(Duration duration);

}  // namespace orrery
