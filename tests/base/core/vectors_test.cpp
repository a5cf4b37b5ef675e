#include <cstdlib>
#include <filesystem>

#include <catch2/catch.hpp>

#include "support/locations.h"

namespace fs = std::filesystem;

TEST_CASE("the directory that ORRERY_VECTORS names holds files that some test replays", "[.more-vectors]") {
  const char* more = std::getenv("ORRERY_VECTORS");
  REQUIRE(more != nullptr);
  const fs::path known = fs::path(ORRERY_SOURCE_DIR) / "tests" / "vectors";
  int replayed = 0;
  for (const auto& file : fs::recursive_directory_iterator(known))
    if (file.path().extension() == ".jsonl" && fs::exists(more / fs::relative(file.path(), known))) ++replayed;
  INFO("a file such as " << more << "/sharding/redis-slots.jsonl");
  CHECK(replayed > 0);
}
