#include "apps/cli/upgrade/command_upgrade.h"

#include <filesystem>

#include <fmt/format.h>

#include "base/output/output_file.h"
#include "scenario/document/text_file.h"
#include "scenario/migration/migration.h"
#include "teaching/catalog.h"

namespace orrery::cli {

namespace {

bool is_frozen(const std::filesystem::path& file) {
  std::error_code error;
  for (auto path = std::filesystem::absolute(file, error); path.has_relative_path(); path = path.parent_path())
    if (std::filesystem::exists(path.parent_path() / teaching::kFrozenFile, error)) return true;
  return false;
}

// Returns whether the file has changed. The error is one or more whole lines.
tl::expected<bool, std::string> upgrade_file(const std::string& file) {
  Reporter reporter;
  const auto refused = [&](Place place, std::string why) {
    reporter.error(place, std::move(why));
    return tl::unexpected(reporter.errors().str());
  };
  const auto text = read_text_file(file);
  reporter.add_source(file, text.value_or(""));
  if (!text) return refused({0, text.error().line, text.error().column}, text.error().text);
  const std::optional<YamlNode> root = parse_yaml(*text, reporter);
  if (!root || reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  if (migration::is_current(*root)) return false;
  if (!migration::is_format_1(*root))
    return refused(root->place, "this is no scenario, experiment, lesson, exercise or challenge of format 1 or 2");
  if (is_frozen(file))
    return refused({}, fmt::format("a frozen exercise must not change, and it opens as it is; to upgrade it anyway, "
                                   "remove its {}",
                                   teaching::kFrozenFile));
  const EditedText upgraded = migration::migrated_text(*text, std::filesystem::path(file).parent_path().string());
  if (!upgraded) return refused({}, upgraded.error());
  if (const auto written = output::write_file(file, *upgraded); !written) return refused({}, written.error());
  return true;
}

}  // namespace

ExitCode upgrade(const UpgradeOptions& options) {
  ExitCode code = ExitCode::held;
  for (const std::string& file : options.files) {
    const auto has_changed = upgrade_file(file);
    if (has_changed) {
      print(fmt::format("{}: {} format 2\n", file, *has_changed ? "upgraded to" : "already has"));
    } else {
      complain_text(has_changed.error());
      code = ExitCode::bad_input;
    }
  }
  return code;
}

}  // namespace orrery::cli
