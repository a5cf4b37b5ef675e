#include "reference/manual.h"

#include <catch2/catch.hpp>

#include "support/golden_text.h"

TEST_CASE("the generated pages of the manual are current") {
  for (const auto& [path, text] : orrery::reference::manual_pages())
    orrery::test::check_golden_text(ORRERY_SOURCE_DIR "/docs/" + path, text);
}
