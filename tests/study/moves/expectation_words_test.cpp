// The builder reads and edits an expectation in words as it does a map.
#include <algorithm>

#include <catch2/catch.hpp>

#include "study/builder/references.h"
#include "study/builder/system_builder.h"

namespace orrery::view {
namespace {

const std::string kWordedSystem =
    "orrery: 1\ntitle: A test\nrun_for: 10s\n"
    "system:\n"
    "  latency: { kind: client, calls: { api: { timeout: 1s } } }\n"
    "  api: { kind: service }\n"
    "faults:\n"
    "  - { id: stall, at: 1s, pause: api-1, for: 1s }\n"
    "expect:\n";
const std::string kWordedItems =
    "  - p99 latency of latency during 0s to stall <= 200ms  # agreed\n"
    "  - errors of api-1 == 0\n";
const builder::ScenarioPart kFirstExpectation{builder::ScenarioPart::Type::expectation, "0"};

builder::SystemBuilder wordedSystem() { return {scenario_text_as(kWordedSystem + kWordedItems, "worded.yaml"), {}}; }

std::string expectationsOf(const EditedText& text) {
  if (!text) return text.error();
  CHECK(wordedSystem().with(*text).errors() == std::vector<std::string>());
  return text->substr(text->find("expect:\n") + 8);
}

TEST_CASE("an expectation in words has a form, and stays in words when it is edited") {
  const builder::SystemBuilder system = wordedSystem();
  CHECK(std::ranges::count(builder::partsOf(system.root()), builder::ScenarioPart::Type::expectation,
                           &builder::ScenarioPart::type) == 2);
  const editing::SettingField bound = builder::formOf(system.root(), kFirstExpectation).fields.at(0);
  CHECK(bound.path + " " + bound.value == "at_most 200ms");
  CHECK_THAT(expectationsOf(system.withSetting(kFirstExpectation, {"at_most", "1s"})),
             Catch::Matchers::StartsWith("  - p99 latency of latency during 0s..stall <= 1s  # agreed\n"));
  CHECK_THAT(expectationsOf(system.withSetting(kFirstExpectation, {"during", ""})),
             Catch::Matchers::StartsWith("  - p99 latency of latency <= 200ms  # agreed\n"));
  CHECK_THAT(expectationsOf(system.withSetting(kFirstExpectation, {"hint", "Add workers"})),
             Catch::Contains("at_most: 200ms, hint: Add workers }"));
}

TEST_CASE("an expectation in words follows a renamed group, and goes with what it names") {
  const std::string text = kWordedSystem + kWordedItems;
  const auto renamed = [&](const char* from, const char* to) {
    return with_edit(text, [&](YamlNode& root) { builder::renameGroup(root, from, to); });
  };
  CHECK_THAT(expectationsOf(renamed("latency", "user")), Catch::Contains("p99 latency of user during"));
  CHECK_THAT(expectationsOf(renamed("api", "web")), Catch::Contains("errors of web-1 == 0"));
  const std::string others = "  # agreed\n  - errors of api-1 == 0\n";
  CHECK(expectationsOf(with_edit(text, [](YamlNode& root) { builder::eraseFault(root, "stall"); })) == others);
  CHECK(expectationsOf(with_edit(text, [](YamlNode& root) { builder::eraseUsesOfGroup(root, "latency"); })) == others);
}

}  // namespace
}  // namespace orrery::view
