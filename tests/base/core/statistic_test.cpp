#include "base/core/statistic.h"

#include <catch2/catch.hpp>

namespace orrery {

TEST_CASE("each statistic has one name, which reads back") {
  const auto [text, name, in_words] = GENERATE(table<std::string, std::string, std::string>({
      {"p95.0", "p95", "95th percentile"},
      {"p99.89999999999999", "p99.9", "99.9th percentile"},
      {"p1", "p1", "1st percentile"},
      {"p12", "p12", "12th percentile"},
      {"p33", "p33", "33rd percentile"},
      {"median", "p50", "median"},
      {"p0", "min", "minimum"},
      {"p100", "max", "maximum"},
      {"stddev", "stddev", "standard deviation"},
  }));
  CHECK(statistic_named(text).name() == name);
  CHECK(statistic_named(name).in_words() == in_words);
}

TEST_CASE("a wrong statistic is refused, with a hint that keeps its digits") {
  for (const char* text : {"", "p", "p-5", "p100.1", "p95ms", "p1e99", "p99,9"}) CHECK_FALSE(read_statistic(text));
  for (const auto& [text, hint] : {std::pair("p999", "'p99.9'?)"), {"p(85)", "'p85'?)"}, {"std", "'stddev'?)"}})
    CHECK(read_statistic(text).error().text.ends_with(hint));
}

}  // namespace orrery
