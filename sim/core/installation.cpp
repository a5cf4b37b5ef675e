#include "core/installation.h"

#include <system_error>

namespace orrery {
namespace {

constexpr std::string_view kSourceScenarios = "source-scenarios";
constexpr std::string_view kInstalledScenarios = "share/orrery/scenarios";

std::filesystem::path executable_directory() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
}

std::filesystem::path find_build_directory() {
  std::error_code error;
  const std::filesystem::path prefix = executable_directory().parent_path();
  // An installation can be staged inside a build tree.
  if (std::filesystem::exists(prefix / kInstalledScenarios, error)) return {};
  for (std::filesystem::path at = prefix; at.has_relative_path(); at = at.parent_path())
    if (std::filesystem::is_symlink(at / kSourceScenarios, error)) return at;
  return {};
}

}  // namespace

const std::filesystem::path& build_directory() {
  static const std::filesystem::path directory = find_build_directory();
  return directory;
}

std::filesystem::path shipped_scenarios() {
  if (is_installed()) return executable_directory().parent_path() / kInstalledScenarios;
  std::error_code error;
  return std::filesystem::read_symlink(build_directory() / kSourceScenarios, error);
}

std::filesystem::path command_program() {
  return is_installed() ? executable_directory() / "orrery" : build_directory() / "sim/cli/orrery";
}

std::filesystem::path window_program() {
  return is_installed() ? executable_directory() / "orrery-window" : build_directory() / "gui/orrery-window";
}

}  // namespace orrery
