#include "scenario/expectations/window_reader.h"

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "engine/faults/fault_times.h"

namespace orrery {

void WindowReader::read_during() {
  const YamlNode* during = draft_.fields.node("during");
  if (during == nullptr) return;
  draft_.out.during = draft_.expected_of.references.window(*during);
  if (!draft_.out.during) return;
  check_instant_of(draft_.out.during->begin, during->place);
  check_instant_of(draft_.out.during->end, during->place);
}

void WindowReader::check_instant_of(const InstantExpression& instant, Place place) {
  if (draft_.expected_of.faults == nullptr) return;
  const auto wrong = check_instant(instant, *draft_.expected_of.faults);
  if (!wrong) return;
  draft_.load.reporter.error(place, *wrong);
  has_times_ = false;
}

void WindowReader::read_when() {
  read_during();
  if (draft_.fields.has("during")) {
    draft_.refuse("'during'", {"after", "within"});
    return;
  }
  for (const auto& [one, other] : {std::pair{"after", "within"}, std::pair{"within", "after"}})
    if (draft_.fields.has(one) && !draft_.fields.has(other))
      draft_.load.reporter.error(draft_.fields.place_of(one), fmt::format("'{}' requires '{}'", one, other));
  if (const YamlNode* after = draft_.fields.node("after")) {
    draft_.out.after = draft_.expected_of.references.instant(*after);
    if (draft_.out.after) check_instant_of(*draft_.out.after, after->place);
  }
  draft_.out.within = draft_.fields.value<Duration>("within");
}

void WindowReader::check_window(const Metric& metric) {
  if (!metric.is_final || !draft_.out.during) return;
  draft_.load.reporter.error(
      draft_.fields.place_of("during"),
      fmt::format("'during' cannot be used with '{}', which describes the end of the run", metric.name),
      "remove 'during'");
}

void WindowReader::warn_if_late() {
  const InstantExpression* begin = draft_.out.during  ? &draft_.out.during->begin
                                   : draft_.out.after ? &*draft_.out.after
                                                      : nullptr;
  if (!has_times_ || begin == nullptr || !can_be_told(*begin)) return;
  const std::vector<Fault> faults =
      draft_.expected_of.faults != nullptr ? *draft_.expected_of.faults : std::vector<Fault>();
  const Instant run_end = Instant::at(draft_.expected_of.run_for);
  const std::string run_for = duration_text(draft_.expected_of.run_for);
  if (earliest(*begin, faults) >= run_end) {
    draft_.load.reporter.warning(draft_.fields.place(), fmt::format("{} refers to a time after the end of the run ({})",
                                                                    draft_.fields.what(), run_for));
    return;
  }
  const InstantExpression& last = draft_.out.during ? draft_.out.during->end : *begin;
  if (!can_be_told(last)) return;
  const Duration within = draft_.out.during ? Duration() : draft_.out.within.value_or(Duration());
  const Instant end = latest(last, faults);
  if (end > run_end || within > run_end - end)
    draft_.load.reporter.warning(draft_.fields.place(),
                                 fmt::format("{} may stay undecided: its window extends past the end of the run ({})",
                                             draft_.fields.what(), run_for));
}

// Where a fault is wrong, only what counts from the start of the run.
bool WindowReader::can_be_told(const InstantExpression& instant) const {
  return draft_.expected_of.faults != nullptr || instant.fault.empty();
}

}  // namespace orrery
