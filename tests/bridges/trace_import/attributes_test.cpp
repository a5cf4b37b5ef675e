// The table of attributes, and its copy in the manual.
#include "bridges/trace_import/reading/attributes.h"

#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "support/golden_text.h"

namespace orrery::trace_import {

TEST_CASE("each key gives one attribute, and the preferred key wins in any order") {
  std::set<std::string_view> keys;
  std::set<Attribute> attributes;
  for (const AttributeRow& row : attribute_rows()) {
    CHECK(attributes.insert(row.attribute).second);
    Attributes forwards, backwards;
    const auto own = words(row.keys);
    for (const std::string_view key : own) {
      CHECK(keys.insert(key).second);
      forwards.add(key, key);
    }
    for (auto key = own.rbegin(); key != own.rend(); ++key) backwards.add(*key, *key);
    CHECK(forwards[row.attribute] == own.front());
    CHECK(backwards[row.attribute] == own.front());
  }
}

TEST_CASE("the manual lists the attributes that the import reads") {
  const std::string path = ORRERY_SOURCE_DIR "/docs/model/traces.md", header = "| Attribute | Use |\n|---|---|\n";
  std::string table = header;
  for (const AttributeRow& row : attribute_rows())
    table += fmt::format("| `{}` | {} |\n", fmt::join(words(row.keys), "`, `"), row.use);
  std::string page = test::file_text(path);
  const std::size_t start = page.find(header);
  REQUIRE(start != std::string::npos);
  test::check_golden_text(path, page.replace(start, page.find("\n\n", start) + 1 - start, table));
}

}  // namespace orrery::trace_import
