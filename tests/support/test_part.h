// A long test case is hidden, and CMake registers it once for each part of its work (orrery_test_part).
#pragma once

#include <cstdlib>
#include <string>

#include <catch2/catch.hpp>

namespace orrery::test {

// The part that this process tests, such as the name of a pattern.
inline std::string test_part() {
  const char* part = std::getenv("ORRERY_TEST_PART");
  if (part != nullptr) return part;
  FAIL("run this case through ctest, or set ORRERY_TEST_PART");
  return {};
}

}  // namespace orrery::test
