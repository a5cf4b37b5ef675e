#include "study/moves/catalogue.h"

#include <filesystem>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "support/golden_text.h"

namespace orrery::moves {

TEST_CASE("each move has an id of its own") {
  for (const Move& move : catalogue()) CHECK(find_move(move.id) == &move);
  CHECK(find_move("no-such-move") == nullptr);
}

TEST_CASE("each move has signs, a short drawback, a lesson and a row in the reference") {
  const std::string reference = test::file_text(ORRERY_SOURCE_DIR "/docs/repair/remedies.md");
  for (const Move& move : catalogue()) {
    INFO(move.id);
    CHECK(!move.signs.empty());
    CHECK(words(move.drawback).size() <= 10);
    CHECK(std::filesystem::exists(fmt::format("{}/scenarios/{}.yaml", ORRERY_SOURCE_DIR, move.lesson)));
    CHECK(reference.find(fmt::format("| [{}](../../scenarios/{}.yaml) | `{}` |", move.name, move.lesson, move.id)) !=
          std::string::npos);
  }
  const auto is_row = [](std::string_view line) { return line.starts_with("| ["); };
  CHECK(std::ranges::count_if(parts_between(reference, "\n"), is_row) == std::ssize(catalogue()));
}

}  // namespace orrery::moves
