// Reads the bounds of an expectation: `at_least`, `at_most` and `is`, as figures or as multiples of another variant's.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "scenario/expectations/expectation_draft.h"

namespace orrery {

// Reads one bound in its unit. The figure serves only to check the order of two bounds.
using ReadBound = std::function<tl::expected<double, ValueError>(std::string_view)>;

ReadBound bound_of(MetricUnit unit);
tl::expected<double, ValueError> read_count(std::string_view text);

class BoundReader {
 public:
  explicit BoundReader(const ExpectationDraft& draft) : draft_(draft) {}

  // The bounds of a metric, which can also be multiples.
  void read_metric_bounds(MetricUnit unit);
  // nullptr: in a unit that is not known.
  void read_bounds(const ReadBound& read);
  // `what` names the subject in the message.
  void require_bound(const std::string& what);

 private:
  std::string read_than();
  bool is_other_side() const;
  static tl::expected<double, ValueError> read_factor(std::string_view text);
  void read_none(const ReadBound& read);

  const ExpectationDraft& draft_;
};

}  // namespace orrery
