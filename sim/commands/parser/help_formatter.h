// How help is laid out: as wide as the page, in the words that the rest of the command uses.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

namespace orrery::cli {

// Commands of these groups get a line together in the program's help.
inline constexpr const char* kBuildGroup = "Build and test";
inline constexpr const char* kHelpGroup = "Get help";

class HelpFormatter final : public CLI::Formatter {
 public:
  HelpFormatter();

  std::string make_description(const CLI::App* app) const override;
  std::string make_help(const CLI::App* app, std::string name, CLI::AppFormatMode mode) const override;
  // With every command and option, which make_help() abridges for the program itself.
  std::string make_full_help(const CLI::App* app, std::string name, const std::string& footer) const;
  std::string make_footer(const CLI::App*) const override { return {}; }  // make_help() writes it
  std::string make_subcommand(const CLI::App* command) const override;
  std::string make_option_opts(const CLI::Option* option) const override;
  std::string make_option_desc(const CLI::Option* option) const override;
};

}  // namespace orrery::cli
