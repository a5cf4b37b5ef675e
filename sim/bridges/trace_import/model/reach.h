// A run makes each choice independently. A request could thus miss a dependency that every recorded one reached, though
// on different paths. So each entry passes down what it requires, and each handler keeps its part of that.
#pragma once

#include <cstdint>
#include <vector>

#include "bridges/trace_import/model/shape.h"

namespace orrery::trace_import::model {

// A service or an operation that requests reach, directly or not.
struct Dependency {
  TextId service = 0, operation = 0;  // the operation 0 stands for any
  bool is_certain = false;            // all of them reach it; otherwise at least nearly all do
  auto operator<=>(const Dependency&) const = default;
};
// Sorted. A certain dependency is listed in both forms.
using Dependencies = std::vector<Dependency>;

// What the successful requests among these reach.
Dependencies dependencies_of(const std::vector<const RecordedCall*>& requests);
Dependencies common_to(Dependencies first, const Dependencies& second);
Dependencies united(Dependencies first, const Dependencies& second);

// Whether the call is to the dependency, or leads to it.
bool reaches(const RecordedCall& call, const Dependency& dependency);

// The required dependency that a run of the shape would miss most often. Null if it keeps them all.
const Dependency* most_missed(const Shape& shape, const Dependencies& required);

}  // namespace orrery::trace_import::model
