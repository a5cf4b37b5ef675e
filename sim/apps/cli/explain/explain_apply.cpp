#include "apps/cli/explain/explain_apply.h"

#include <filesystem>

#include <fmt/format.h>

#include "apps/cli/dispatch/named_output.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/input_names.h"
#include "teaching/exercise/command_output.h"

namespace orrery::cli {

namespace {

EditedText relocated_text(ScenarioText scenario, const std::filesystem::path& folder) {
  InputRenames names;
  for (const auto& [name, input] : named_inputs(scenario)) {
    std::error_code error;
    if (std::filesystem::equivalent(input.path, folder / name, error)) continue;
    names[name] = std::filesystem::relative(input.path, folder, error).string();
    if (error) return tl::unexpected(fmt::format("cannot find {}: {}", input.path.string(), error.message()));
  }
  if (names.empty()) return scenario.text;
  YamlNode root = parse_map(scenario.text).value_or(empty_map());
  rename_inputs(root, names);
  scenario.text = with_tree(scenario.text, root).value_or("");
  scenario.directory = folder.string();
  if (!load_scenario_text(scenario))
    return tl::unexpected(
        fmt::format("the input files cannot be named from {}: write the file beside the scenario", folder.string()));
  return scenario.text;
}

}  // namespace

EditedText write_repaired(const std::string& path, const ScenarioText& source, const LoadOptions& options) {
  EditedText text = editing::with_overrides(source, options).and_then([&](std::string edited) {
    ScenarioText repaired = source;
    repaired.text = std::move(edited);
    return relocated_text(std::move(repaired), (std::filesystem::path(".") / path).parent_path());
  });
  if (!text) return tl::unexpected("cannot apply the remedy: " + text.error());
  if (const auto written = write_new_output(path, *text); !written) return tl::unexpected(written.error());
  return text;
}

tl::expected<std::string, std::string> unified_diff(const ScenarioText& before, const std::string& after,
                                                    const std::string& after_name) {
  output::ScratchFolder scratch;
  exercise::CommandLine command{"LC_ALL=C", "diff", "-u", "-L", before.name, "-L", after_name};
  for (const auto& [name, text] : {std::pair("before", &before.text), std::pair("after", &after)}) {
    const auto file = scratch.file(name);
    if (!file) return tl::unexpected(file.error());
    if (const auto written = output::write_file(*file, *text); !written) return tl::unexpected(written.error());
    command.push_back(file->string());
  }
  const exercise::CommandOutput diff = exercise::command_output(command);
  if (!diff.has_succeeded && !diff.text.starts_with("--- ")) return tl::unexpected(diff.first_line());
  return diff.text;
}

}  // namespace orrery::cli
