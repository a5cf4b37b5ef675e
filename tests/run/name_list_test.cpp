#include "run/name_list.h"

#include <vector>

#include <catch2/catch.hpp>

namespace {

std::string listed(const std::vector<std::string>& items) { return orrery::name_list(items); }

}  // namespace

TEST_CASE("three or more consecutive nodes or numbers are a range") {
  CHECK(listed({}).empty());
  CHECK(listed({"api-1", "api-2"}) == "api-1, api-2");
  CHECK(listed({"api-8", "api-9", "api-10", "api-12", "db-13"}) == "api-8 to api-10, api-12, db-13");
  CHECK(listed({"api-1", "api-2 (leader)", "api-3"}) == "api-1, api-2 (leader), api-3");
  CHECK(listed({"0", "1", "2", "7"}) == "0 to 2, 7");
}

TEST_CASE("a list that is too long for a line counts the items that it leaves out") {
  std::vector<std::string> odd;
  for (int i = 1; i < 200; i += 2) odd.push_back("server-" + std::to_string(i));
  CHECK(listed(odd) == "server-1, server-3, server-5, server-7 and 96 more");
  const std::string long_name(60, 'x');
  CHECK(listed({long_name}) == long_name);
  CHECK(listed({long_name, "a-1", "a-2", "a-3"}) == long_name + " and 3 more");
}
