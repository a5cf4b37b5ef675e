#include "scenario/reference/manual.h"

#include <catch2/catch.hpp>

#include "scenario/reference/starters.h"
#include "support/golden_text.h"

TEST_CASE("the generated pages of the manual are current") {
  for (const auto& [path, text] : orrery::reference::manual_pages())
    orrery::test::check_golden_text(ORRERY_SOURCE_DIR "/docs/" + path, text);
}

TEST_CASE("the table of scenarios on each pattern's page is current") {
  for (const std::string_view starter : orrery::reference::starters()) {
    const std::string pattern(starter.substr(0, starter.find('/')));
    if (pattern == "composed") continue;
    const std::string path = ORRERY_SOURCE_DIR "/docs/patterns/" + pattern + ".md";
    orrery::test::check_golden_text(path,
                                    orrery::reference::with_scenario_table(pattern, orrery::test::file_text(path)));
  }
}

TEST_CASE("a table of scenarios is replaced by one in teaching order") {
  const std::string page = orrery::reference::with_scenario_table(
      "cqrs",
      "# CQRS\n\n## Scenarios\n| [x](../../scenarios/cqrs/rebuild.yaml) | Outdated title |\n"
      "| [x](../../scenarios/cqrs/deleted.yaml) | |\n| [x](../../scenarios/cqrs/checkpoint.yaml) | |\n");
  CHECK(page.starts_with("# CQRS\n\n## Scenarios\n"));
  CHECK(page.find("[checkpoint]") < page.find("[rebuild]"));
  CHECK(page.find("[burst]") < page.find("[checkpoint]"));
  CHECK(page.find("[burst]") != std::string::npos);
  CHECK(page.find("Outdated title") == std::string::npos);
  CHECK(page.find("deleted.yaml") == std::string::npos);
}
