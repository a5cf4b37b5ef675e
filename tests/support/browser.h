// Headless Chromium, for the tests of exported pages.
#pragma once

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <sstream>
#include <string>
#include <vector>

#include "support/command.h"

namespace orrery::test {

// The first Chromium on PATH, or an empty string.
inline std::string find_browser() {
  const char* path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "" : path);
  for (std::string folder; std::getline(folders, folder, ':');)
    for (const char* name : {"chromium", "chromium-browser"}) {
      const auto program = std::filesystem::path(folder) / name;
      if (::access(program.c_str(), X_OK) == 0 && std::filesystem::is_regular_file(program)) return program.string();
    }
  return {};
}

// A browser test starts with `if (skip_without_browser()) return;`. CTest recognises the printed line and reports the
// test as skipped. If ORRERY_CI is set, the test fails instead.
[[nodiscard]] inline bool skip_without_browser() {
  if (!find_browser().empty()) return false;
  if (std::getenv("ORRERY_CI") != nullptr) FAIL("ORRERY_CI is set, but Chromium is not on PATH");
  std::cout << "SKIPPED: Chromium is not on PATH\n";
  return true;
}

// The DOM of a local page after its scripts have run. `size` is WIDTH,HEIGHT in pixels; `fragment` includes the '#'.
inline std::string rendered_page(const std::string& path, const std::string& size, const std::string& fragment = "") {
  std::vector<std::string> arguments{"--headless", "--disable-gpu", "--dump-dom", "--window-size=" + size,
                                     "--user-data-dir=" + path + ".profile"};
  // Chromium refuses to start its sandbox as root.
  if (::geteuid() == 0) arguments.emplace_back("--no-sandbox");
  arguments.push_back("file://" + path + fragment);
  const Outcome outcome = run_command(find_browser(), arguments);
  INFO(outcome.err);
  REQUIRE(outcome.exit_code == 0);
  return outcome.out;
}

}  // namespace orrery::test
