// Reads the time that an expectation covers: `during`, or `after` and `within`.
#pragma once

#include "scenario/expectations/expectation_draft.h"

namespace orrery {

class WindowReader {
 public:
  explicit WindowReader(const ExpectationDraft& draft) : draft_(draft) {}

  void read_during();
  // Also accepts `after` and `within`.
  void read_when();
  // Refuses a window for a metric that describes the end of the run.
  void check_window(const Metric& metric);
  // Warns of a window that reaches beyond the run.
  void warn_if_late();

 private:
  void check_instant_of(const InstantExpression& instant, Place place);
  bool can_be_told(const InstantExpression& instant) const;

  const ExpectationDraft& draft_;
  bool has_times_ = true;  // false once an instant has been reported as wrong
};

}  // namespace orrery
