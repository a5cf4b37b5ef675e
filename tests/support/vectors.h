// Data recorded from real systems, one JSON object a line, in tests/vectors/<folder>/<name>.jsonl. The environment
// variable ORRERY_VECTORS can name a directory of more files of the same names: they are replayed as well.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include <fmt/format.h>
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "support/locations.h"

namespace orrery::test {

inline std::vector<std::filesystem::path> vector_files(std::string_view name) {
  std::vector<std::filesystem::path> files{std::filesystem::path(ORRERY_SOURCE_DIR) / "tests" / "vectors" / name};
  if (const char* more = std::getenv("ORRERY_VECTORS"))
    if (const auto file = std::filesystem::path(more) / name; std::filesystem::exists(file)) files.push_back(file);
  return files;
}

// Calls `replay` with each line's object: "sharding/redis-slots.jsonl". What it finds different it says as a text, an
// empty one where it finds nothing, or it has no result and checks by itself. Returns how many lines there were.
template <class Replay>
int replay_vectors(std::string_view name, Replay replay) {
  int lines = 0;
  for (const std::filesystem::path& path : vector_files(name)) {
    std::ifstream file(path);
    REQUIRE(file);
    std::string line;
    for (int number = 1; std::getline(file, line); ++number) {
      if (line.empty()) continue;
      ++lines;
      const std::string place = fmt::format("{}:{}", path.string(), number);
      const nlohmann::json object = nlohmann::json::parse(line);
      if constexpr (std::is_void_v<decltype(replay(object))>) {
        INFO(place);
        replay(object);
      } else {
        const std::string difference = replay(object);
        if (!difference.empty()) FAIL_CHECK(place + ": " + difference);
      }
    }
  }
  return lines;
}

}  // namespace orrery::test
