// The run files of the releases were judged by older rules, and keep their verdicts.
#include <array>
#include <filesystem>

#include <zlib.h>
#include <nlohmann/json.hpp>

#include "run/badge.h"
#include "run/checks.h"
#include "run/run_file/closing.h"
#include "run/run_file/sqlite.h"
#include "support/locations.h"
#include "support/traced_run.h"

namespace orrery::run_file {
namespace {

std::string unpacked_bytes(const std::filesystem::path& path) {
  const std::unique_ptr<gzFile_s, int (*)(gzFile)> file(gzopen(path.c_str(), "rb"), gzclose);
  REQUIRE(file != nullptr);
  std::string bytes;
  std::array<char, 4096> block{};
  for (int size = 0; (size = gzread(file.get(), block.data(), block.size())) > 0;)
    bytes.append(block.data(), static_cast<std::size_t>(size));
  return bytes;
}

std::string stored_verdict(const std::string& path) {
  Database database(path, Database::Mode::create);
  Statement query(database, "SELECT value FROM meta WHERE key = 'result'");
  REQUIRE(query.step());
  return nlohmann::json::parse(query.text(0)).at("verdict");
}

TEST_CASE("a run file of each release opens with its verdict, and a red one names its harm as accepted") {
  const test::TemporaryFolder folder;
  int red = 0;
  for (const auto& entry : std::filesystem::directory_iterator(ORRERY_SOURCE_DIR "/tests/compatibility/released")) {
    if (!entry.path().string().ends_with(".orrery.gz")) continue;
    const std::string path = folder.write(entry.path().stem().string(), unpacked_bytes(entry.path()));
    INFO(entry.path().filename());
    const std::string stored = stored_verdict(path);
    const RunFile file = test::open_run(path);
    const RunResult result = file.result().value_or(RunResult());
    CHECK(verdict_text(passes(verdict_of(result)) ? Verdict::held : verdict_of(result)) == stored);
    const Badge badge = badge_of(scenario_of(file).value_or(Scenario()), result);
    if (badge.light != Light::red || stored != "held") continue;
    ++red;
    CHECK_THAT(badge.text, Catch::Contains("passes, with accepted"));
  }
  CHECK(red > 0);
}

}  // namespace
}  // namespace orrery::run_file
