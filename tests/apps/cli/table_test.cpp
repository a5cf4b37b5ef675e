// The table of commands: its declarations are complete, and the reference is what they say.
#include "apps/cli/table.h"

#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "apps/cli/dispatch/help_text.h"
#include "apps/cli/dispatch/parser.h"
#include "apps/cli/run/command_run.h"
#include "support/golden_text.h"
#include "support/text.h"

namespace orrery::cli {
namespace {

constexpr const char* kReferenceHead = R"(# Commands

<!-- Generated. To update, run the cli tests with ORRERY_UPDATE_GOLDENS=1. -->

`orrery help COMMAND` prints the same options, with examples. The column Files says what an option reads or writes;
[Output files](../look-up/files.md#output-files) has the rule for each kind of output.

## Exit codes

| Code | Meaning |
| --- | --- |
| 0 | All checks held |
| 1 | An expectation or an invariant failed |
| 2 | Bad input or usage, or an output could not be written |
| 3 | A bug in Orrery |
| 4 | The result could not be decided |

## Progress

A command that has the option `--progress` shows its progress on standard error, if that is a terminal. With the option,
it writes JSON Lines there instead. Unless its page gives another form, a line has the finished `runs`, the runs
`planned` so far, and the `share` of them that is done.
)";

std::string files_cell(const Option& option) {
  constexpr const char* kRules[] = {"file", "picture", "report", "new file", "run file", "folder"};
  if (option.rule) return fmt::format("writes a {}", kRules[static_cast<int>(option.rule())]);
  return option.kinds_read ? "reads" : "";
}

std::string table_cell(std::string_view text) {
  std::string cell;
  for (const char letter : text) cell += letter == '|' ? std::string("\\|") : std::string(1, letter);
  return cell;
}

std::string reference_page() {
  std::string page = kReferenceHead;
  for (const Command& command : all_commands()) {
    if (command.passes_arguments_on) continue;
    page += fmt::format("\n## {}\n\n{}.\n\n    {}\n\n| Option | Description | Files |\n| --- | --- | --- |\n",
                        command.name, command.about, command_synopsis(command));
    for (const Option& option : command.options)
      page += fmt::format("| `{}` | {} | {} |\n", table_cell(option_synopsis(option)), table_cell(option.help),
                          files_cell(option));
  }
  return page;
}

RunOptions parsed_run(const Words& arguments) {
  RunOptions options;
  Command command = declare_run(options);
  const auto parsed = parse_arguments(command, arguments);
  INFO((parsed ? "" : parsed.error().text));
  REQUIRE(parsed);
  return options;
}

TEST_CASE("the reference of the commands is generated from their table") {
  test::check_golden_text(ORRERY_SOURCE_DIR "/docs/reference/commands.md", reference_page());
}

TEST_CASE("every command has a body, and options that refer only to each other") {
  for (const Command& command : all_commands()) {
    INFO(command.name);
    CHECK(command.body != nullptr);
    std::set<std::string> spellings;
    for (const Option& option : command.options) {
      INFO(option.names);
      for (const std::string& spelling : option.spellings()) CHECK(spellings.insert(spelling).second);
      for (const std::string& needed : option.needed) CHECK(command.find(needed) != nullptr);
      for (const Option::Conflict& conflict : option.conflicts) CHECK(command.find(conflict.option) != nullptr);
    }
    CHECK(spellings.contains("--seed") == spellings.contains("--seeds"));
  }
}

TEST_CASE("every option that names a file says whether it is read or written") {
  for (const Command& command : all_commands())
    for (const Option& option : command.options) {
      INFO(command.name << " " << option.names);
      // --as names a file only to resolve paths from it.
      if (option.names != "--as" && (option.value_name.ends_with("FILE") || option.value_name == "DIR"))
        CHECK((option.kinds_read != nullptr) != (option.rule != nullptr));
    }
}

TEST_CASE("two dashes end the assignments of --set") {
  const RunOptions options = parsed_run({"--set", "a=1", "b=2", "--", "x.yaml", "--seed", "3"});
  CHECK(options.set == Words{"a=1", "b=2"});
  CHECK(options.scenario == "x.yaml");
  CHECK(options.seed == 3);
  CHECK(parsed_run({"--set", "a=1", "--", "c=3.yaml"}).scenario == "c=3.yaml");
  CHECK(parsed_run({"--", "x.yaml"}).scenario == "x.yaml");
  CHECK(parsed_run({"--set", "a=1", "x.yaml", "y.yaml"}).more_scenarios == Words{"y.yaml"});
}

}  // namespace
}  // namespace orrery::cli
