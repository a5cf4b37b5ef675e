#include "apps/cli/dispatch/file_rules.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <limits>

#include <fmt/format.h>

#include "apps/cli/dispatch/named_output.h"
#include "base/input/input_files.h"
#include "base/input/platform_profiles.h"
#include "base/input/platform_text.h"
#include "base/output/interrupt.h"
#include "base/output/junit.h"
#include "base/output/output_folder.h"
#include "base/text/file_reads.h"
#include "base/text/text_encoding.h"
#include "parts/kit/program_binding.h"

namespace orrery::cli {

namespace {

struct NamedOutput {
  std::string option, path;
  Writes rule;
};

// The outputs that exist already, and the command that is to replace them.
struct GuardedOutputs {
  std::string command;
  std::vector<NamedOutput> outputs;
};

GuardedOutputs& guarded_outputs() {
  static GuardedOutputs guarded;
  return guarded;
}

bool is_same_file(const std::filesystem::path& a, const std::filesystem::path& b) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(a, ignored) && std::filesystem::equivalent(a, b, ignored);
}

std::string input_error(const NamedOutput& output, std::string_view article) {
  return fmt::format("{} {} is {} input file: choose another name", output.option, output.path, article);
}

void refuse_to_read_output(const std::filesystem::path& path) {
  for (const NamedOutput& output : guarded_outputs().outputs)
    if (is_same_file(output.path, path))
      output::exit_at_once(static_cast<int>(refuse(guarded_outputs().command, input_error(output, "an"))));
}

void protect_input(const std::filesystem::path& path) {
  refuse_to_read_output(path);
  output::keep_input(path);
}

void protect_named_input(NamedInput& input) {
  protect_input(input.path);
  if (input.kind != InputKind::platform) return;
  const std::string xml =
      prepare_platform_text(read_file_start(input.path, std::numeric_limits<std::size_t>::max()).value_or("")).xml;
  for (const std::string_view name : profile_names(xml)) protect_input(find_profile(input.path, std::string(name)));
}

std::string file_of(const Option& option, const std::string& value) {
  return option.binds_programs ? value.substr(value.find('=') + 1) : value;
}

Words declared_inputs(const Command& command) {
  Words inputs;
  for (const Option& option : command.options)
    for (const std::string& value : option.given)
      if (option.kinds_read) inputs.push_back(value == "-" ? "/dev/stdin" : file_of(option, value));
  return inputs;
}

std::vector<NamedOutput> declared_outputs(const Command& command) {
  std::vector<NamedOutput> outputs;
  for (const Option& option : command.options)
    for (const std::string& value : option.given)
      if (option.rule && value != kStandardOutput)
        outputs.push_back({option.spellings().front(), value, option.rule()});
  return outputs;
}

bool has_folder_output(const Command& command) {
  return std::ranges::any_of(command.options,
                             [](const Option& one) { return one.rule && one.rule() == Writes::folder; });
}

// In `run --junit *.yaml`, the shell makes the first scenario the value of the option.
tl::expected<void, std::string> check_not_document(const NamedOutput& output) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(output.path, ignored)) return {};
  const std::string file = resolved_path(output.path);
  const FileKind kind = kind_of(file);
  // A table is recognised only by its extension, which a report may have too.
  if (kind == FileKind::unknown || (kind == FileKind::table && output.rule == Writes::report)) return {};
  return tl::unexpected(
      fmt::format("{} {} would replace a file that Orrery reads: choose another name", output.option, output.path));
}

tl::expected<void, std::string> check_rule(const Command& command, const NamedOutput& output) {
  if (output.rule == Writes::folder || output.rule == Writes::run_file) return {};
  if (output.rule == Writes::new_file) return check_new_output(output.path);
  // The file may be in a folder that the command has yet to create. Its body then checks the path.
  const bool may_get_folder = has_folder_output(command) && !is_folder(resolved_path(output.path).parent_path());
  if (auto usable = check_output(output.option, output.path); !usable && !may_get_folder) return usable;
  return output.rule == Writes::file ? tl::expected<void, std::string>() : check_not_document(output);
}

// The window starts other commands, which read the files of a lesson or an experiment for it. They guard its picture.
void share_picture(std::vector<NamedOutput>& outputs) {
  constexpr const char* kVariable = "ORRERY_WINDOW_PICTURE";
  if (const auto own = std::ranges::find(outputs, Writes::picture, &NamedOutput::rule); own != outputs.end())
    ::setenv(kVariable, std::filesystem::absolute(own->path).c_str(), 1);
  else if (const char* inherited = std::getenv(kVariable))
    outputs.push_back({"the picture", inherited, Writes::picture});
}

}  // namespace

std::string wrong_input_error(const Command& command) {
  for (const Option& option : command.options)
    for (const std::string& value : option.given) {
      const std::string file = file_of(option, value);
      const FileKinds kinds = option.kinds_read ? option.kinds_read(file) : FileKinds();
      if (std::string error = kinds.empty() ? "" : wrong_kind_error(file, kinds); !error.empty()) return error;
    }
  return {};
}

std::string output_name_error(const Command& command) {
  for (const Option& option : command.options)
    for (const std::string& value : option.given) {
      if (!option.rule || !value.starts_with('-')) continue;
      const std::string name = option.is_argument() ? "the " + option.name() : option.spellings().front();
      if (value != kStandardOutput)
        return fmt::format("{0} is {1}, which looks like an option; for a file of that name, write ./{1}", name, value);
      if (option.rule() == Writes::folder)
        return fmt::format("{} cannot be - (standard output), because a folder is written: give its name", name);
      if (option.rule() == Writes::run_file || option.needs_file)
        return fmt::format("{} cannot be - (standard output), because it cannot be streamed: name a file", name);
      if (command.find("--json") != nullptr && command.has("--json"))
        return fmt::format("{} - and --json contradict each other: both write to standard output", name);
    }
  return {};
}

bool streams_output(const Command& command) {
  return std::ranges::any_of(command.options, [](const Option& option) {
    return option.rule && std::ranges::count(option.given, kStandardOutput) > 0;
  });
}

bool is_junit_report(const std::string& path) {
  constexpr std::size_t kHeadBytes = 4096;
  const std::string head = decode_text(read_file_start(path, kHeadBytes).value_or(""));
  return head.starts_with('<') && head.find("<testsuite") != std::string::npos;
}

void withdraw_earlier_reports(const Command& command) {
  const std::string name = "orrery " + command.name;
  const output::JunitCase unfinished{"the command finishes", output::JunitCase::Result::error,
                                     name + " was refused or interrupted, or is still running", "error"};
  for (const NamedOutput& output : declared_outputs(command)) {
    if (output.rule != Writes::report || !is_junit_report(output.path)) continue;
    if (output::write_file(output.path, output::junit_xml(name, {{name, {unfinished}}}))) continue;
    // On a full disk, the report can still be emptied.
    std::error_code ignored;
    std::filesystem::resize_file(output.path, 0, ignored);
  }
}

tl::expected<void, std::string> protect_files(const Command& command) {
  observe_reads(nullptr);
  const Words inputs = declared_inputs(command);
  std::vector<NamedOutput> outputs = declared_outputs(command);
  for (auto output = outputs.begin(); output != outputs.end(); ++output) {
    for (const std::string& input : inputs)
      if (is_same_file(output->path, input))
        return tl::unexpected(input_error(*output, inputs.size() > 1 ? "an" : "the"));
    for (auto earlier = outputs.begin(); earlier != output; ++earlier)
      if (resolved_path(earlier->path) == resolved_path(output->path))
        return tl::unexpected(fmt::format("{} and {} name the same file", earlier->option, output->option));
    if (auto usable = check_rule(command, *output); !usable) return usable;
  }
  share_picture(outputs);
  if (outputs.empty() && !has_folder_output(command)) return {};

  std::erase_if(outputs, [](const NamedOutput& output) { return !is_same_file(output.path, output.path); });
  guarded_outputs() = {command.name, std::move(outputs)};
  for (const std::string& input : inputs) output::keep_input(input);
  for (const BoundProgram& program : bound_programs())
    for (const std::filesystem::path& file : program.files) protect_input(file);
  observe_reads(refuse_to_read_output);
  static const InputHook hook(protect_named_input);
  return {};
}

}  // namespace orrery::cli
