#include "base/input/installation.h"

#include <system_error>

#include "base/input/operating_system.h"

namespace orrery {
namespace {

constexpr std::string_view kSourceScenarios = "source-scenarios";
constexpr std::string_view kInstalledScenarios = "share/orrery/scenarios";

std::filesystem::path prefix() { return own_executable().parent_path().parent_path(); }

std::filesystem::path find_build_directory() {
  std::error_code error;
  // An installation can be staged inside a build tree.
  if (std::filesystem::exists(prefix() / kInstalledScenarios, error)) return {};
  for (std::filesystem::path at = prefix(); at.has_relative_path(); at = at.parent_path())
    if (std::filesystem::is_symlink(at / kSourceScenarios, error)) return at;
  return {};
}

}  // namespace

const std::filesystem::path& own_executable() {
  static const std::filesystem::path executable = os::find_own_executable();
  return executable;
}

const std::filesystem::path& build_directory() {
  static const std::filesystem::path directory = find_build_directory();
  return directory;
}

std::filesystem::path build_script() {
  const std::filesystem::path source = shipped_scenarios().parent_path();
  std::error_code error;
  return std::filesystem::equivalent(source / "build/release", build_directory(), error) ? source / "orrery" : "";
}

std::filesystem::path shipped_scenarios() {
  if (is_installed()) return prefix() / kInstalledScenarios;
  std::error_code error;
  return std::filesystem::read_symlink(build_directory() / kSourceScenarios, error);
}

std::filesystem::path command_program() {
  return is_installed() ? prefix() / "bin/orrery" : build_directory() / "sim/cli/orrery";
}

std::filesystem::path tools_program() {
  return is_installed() ? prefix() / "libexec/orrery-tools" : build_directory() / "sim/tools/orrery-tools";
}

std::filesystem::path window_program() {
  return is_installed() ? prefix() / "bin/orrery-window" : build_directory() / "gui/orrery-window";
}

}  // namespace orrery
