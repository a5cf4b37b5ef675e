#include <catch2/catch.hpp>

#include "scenario/load.h"
#include "scenario/stored_text.h"

namespace orrery::test {

namespace {

std::string with_mosquitto(const std::string& settings) {
  return kHead + "system:\n  bus: { kind: mqtt-broker, like: mosquitto,\n    " + settings + " }\n";
}

Diagnostic only_error_of(const std::string& text, const LoadOptions& options = {}) {
  const auto scenario = try_load(text, options);
  REQUIRE_FALSE(scenario);
  INFO(scenario.error().str());
  REQUIRE(scenario.error().size() == 1);
  return scenario.error().front();
}

}  // namespace

TEST_CASE("a harmless setting, or a value that equals what the model does, is accepted in silence") {
  for (const char* setting :
       {"log_dest: [file, syslog]", "max_queued_bytes: 0", "autosave_on_changes: no", "max_inflight_messages: 20",
        "persistent_client_expiration: none", "max_queued_bytes: 0, left_out: max_queued_bytes"}) {
    const Scenario scenario = load(with_mosquitto(setting));
    CHECK(texts_of(scenario.warnings).empty());
    CHECK(scenario.caveats.empty());
  }
}

TEST_CASE("a setting that is not modelled is refused with the nearest one, and with the line to paste") {
  const Diagnostic error =
      only_error_of(with_mosquitto("max_queued_bytes: 9, max_inflight_messages: 1, left_out: [max_inflight_messages]"));
  CHECK(error.line == 6);
  CHECK_THAT(error.text, Catch::Matchers::StartsWith("'max_queued_bytes' is not modelled"));
  CHECK_THAT(error.note, Catch::Contains("'max_queued_messages'") &&
                             Catch::Matchers::EndsWith("left_out: [max_inflight_messages, max_queued_bytes]"));
  CHECK(only_error_of(with_mosquitto("count: 1"), {"", {{"system.bus.max_queued_bytes", "9"}}}).file == "--set");
}

TEST_CASE("a setting that is left out becomes a caveat") {
  for (const Scenario& scenario :
       {load(with_mosquitto("max_queued_bytes: 9, left_out: [max_queued_bytes]")),
        load(with_mosquitto("max_queued_bytes: 9"), {"", {{"system.bus.left_out", "[max_queued_bytes]"}}})}) {
    CHECK(texts_of(scenario.warnings).empty());
    REQUIRE(scenario.caveats.size() == 1);
    CHECK_THAT(scenario.caveats.front().text, Catch::Matchers::StartsWith("`max_queued_bytes` is left out"));
  }
}

TEST_CASE("left_out may name only a setting that is not modelled, and that some variant sets") {
  for (const char* settings : {"left_out: [max_queued_bytes]", "persistence: true, left_out: [persistence]",
                               "log_dest: stdout, left_out: log_dest", "left_out: { a: b }"})
    CHECK_THAT(only_error_of(with_mosquitto(settings)).text, Catch::Matchers::StartsWith("left_out: "));
  const std::string text = with_mosquitto("left_out: [max_queued_bytes]") +
                           "variants:\n  - { id: plain }\n  - { id: small, set: { system.bus.max_queued_bytes: 9 } }\n";
  CHECK(load(text, {"plain", {}}).caveats.empty());
  CHECK(load(text, {"small", {}}).caveats.size() == 1);
}

TEST_CASE("a stored scenario is marked only if it has a setting that is now refused") {
  const std::string valid = with_mosquitto("count: 1"), wrong = with_mosquitto("count: many");
  CHECK(stored_text(valid) == valid);
  CHECK(stored_text(wrong) == wrong);
  const std::string marked = stored_text(with_mosquitto("max_queued_bytes: 9"));
  CHECK(load(marked).warnings.size() == 1);
  CHECK(stored_text(marked) == marked);
  const LoadOptions options{"", {{"system.bus.max_queued_bytes", "9"}}};
  CHECK(load(stored_text(valid, options), options).caveats.size() == 1);
}

}  // namespace orrery::test
