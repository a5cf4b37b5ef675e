#include "study/weak_points/limit_values.h"

#include <catch2/catch.hpp>

namespace orrery::weak_points {

TEST_CASE("the other values of a limit are round, ascending and within its range") {
  const Parameter workers = or_no_limit("unlimited", {"workers", ParameterType::integer, "1", "2..100", ""});
  const LimitValues unlimited = limit_values(workers, "unlimited").value_or(LimitValues());
  CHECK(unlimited.lower == std::vector<std::string>{"2", "4", "8", "16", "32", "64"});
  CHECK_FALSE(unlimited.higher);
  const LimitValues seven = limit_values(workers, "7").value_or(LimitValues());
  CHECK(seven.lower == std::vector<std::string>{"2", "4"});
  CHECK(seven.higher == "32");
}

TEST_CASE("an unset limit is above every value, and a choice is no limit") {
  const Parameter deadline{"deadline", ParameterType::duration, "none", "500ms..2s", ""};
  CHECK(limit_values(deadline, "none").value_or(LimitValues()).lower == std::vector<std::string>{"500ms", "1s", "2s"});
  CHECK_FALSE(limit_values({"order", ParameterType::choice, "fifo", "fifo|lifo", ""}, "fifo"));
}

}  // namespace orrery::weak_points
