#include "apps/cli/common/manual_files.h"

#include <system_error>

#include "base/input/installation.h"

namespace orrery::cli {

std::filesystem::path manual_folder() {
  return is_installed() ? manual_contents().parent_path() : shipped_scenarios().parent_path() / "docs";
}

std::filesystem::path manual_contents() {
  const std::filesystem::path home = shipped_scenarios().parent_path();
  const std::filesystem::path book = home / (is_installed() ? "manual" : "build/manual") / "index.html";
  std::error_code error;
  return std::filesystem::exists(book, error) ? book : home / "docs/README.md";
}

}  // namespace orrery::cli
