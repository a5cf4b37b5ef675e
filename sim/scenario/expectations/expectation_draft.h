// An expectation while it is read. The readers of its subject, its window and its bounds each fill in their fields.
#pragma once

#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "scenario/expectations/read_expectations.h"

namespace orrery {

// Refers to the state of the reader that owns it.
struct ExpectationDraft {
  LoadContext& load;
  const ExpectedOf& expected_of;
  const Fields& fields;
  bool is_in_words;  // the user has not written its keys, so messages do not name them
  Expectation& out;

  // Reports each of these keys that the expectation has.
  void refuse(std::string_view beside, const std::vector<std::string_view>& keys) const {
    for (const std::string_view key : keys) {
      if (!fields.has(key)) continue;
      const bool is_window = beside == "'metric'" && (key == "after" || key == "within");
      load.reporter.error(fields.place_of(key), fmt::format("'{}' cannot be used with {}", key, beside),
                          is_window ? "a metric is measured over a window, such as during: 30s..35s" : "");
    }
  }
};

}  // namespace orrery
