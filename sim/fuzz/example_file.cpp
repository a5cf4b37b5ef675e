#include "fuzz/example_file.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/input_files.h"
#include "core/words.h"
#include "experiment/digest.h"
#include "experiment/report.h"
#include "fuzz/yaml_writer.h"
#include "kit/program_binding.h"

namespace orrery::fuzz {

namespace fs = std::filesystem;

namespace {

// Letters, digits and single hyphens.
std::string file_word(std::string_view text) {
  constexpr std::size_t kLongest = 80;
  std::string word;
  for (const char c : text.substr(0, kLongest)) {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0)
      word += c;
    else if (!word.empty() && word.back() != '-')
      word += '-';
  }
  if (word.ends_with('-')) word.pop_back();
  return word;
}

// A file is named by a whole value, or by an argument such as `file=x.csv`.
void rename_inputs(YamlNode& node, const std::map<std::string, std::string, std::less<>>& names) {
  for (YamlNode& item : node.items) rename_inputs(item, names);
  for (YamlEntry& entry : node.entries) rename_inputs(entry.value, names);
  if (const auto whole = names.find(node.text); whole != names.end()) {
    node.text = whole->second;
    return;
  }
  for (const auto& [name, renamed] : names)
    for (const std::string_view quote : {"", "\"", "'"}) {
      const std::string old_text = fmt::format("={1}{0}{1} ", name, quote);
      node.text += ' ';
      if (const std::size_t at = node.text.find(old_text); at != std::string::npos)
        node.text.replace(at, old_text.size(), fmt::format("={} ", renamed));
      node.text.pop_back();
    }
}

}  // namespace

std::string example_name(const ScenarioText& original, std::string_view variant, const Failure& failure) {
  const std::string stem = file_word(fs::path(original.name).stem().string());
  std::vector<std::string> parts{stem.empty() ? "scenario" : stem, std::string(variant), file_word(failure.name)};
  std::erase(parts, "");
  return fmt::format("{}.yaml", fmt::join(parts, "-"));
}

tl::expected<void, std::string> write_whole_file(const fs::path& file, std::string_view content) {
  std::error_code error;
  if (file.has_parent_path()) fs::create_directories(file.parent_path(), error);
  if (error)
    return tl::unexpected(fmt::format("cannot create the folder {}: {}", file.parent_path().string(), error.message()));
  const fs::path partial = fmt::format("{}.{}.part", file.string(), ::getpid());
  std::ofstream stream(partial, std::ios::binary);
  stream << content;
  stream.close();
  if (stream)
    fs::rename(partial, file, error);
  else
    error.assign(errno, std::generic_category());
  if (stream && !error) return {};
  std::error_code ignored;
  fs::remove(partial, ignored);
  return tl::unexpected(fmt::format("cannot write {}: {}", file.string(), error.message()));
}

tl::expected<void, std::string> write_example(const Shrunk& example, const fs::path& file) {
  std::map<std::string, NamedInput> inputs;
  {
    const InputHook hook([&](NamedInput& input) { inputs.emplace(input.name, input); });
    load_scenario_text(example.scenario);
  }
  const fs::path folder = file.has_parent_path() ? file.parent_path() : ".";
  std::map<std::string, std::string, std::less<>> names;
  for (const auto& [name, input] : inputs) {
    if (input.kind == InputKind::platform) {
      std::error_code error;
      names[name] = fs::relative(fs::absolute(input.path), fs::absolute(folder), error).string();
      if (error) return tl::unexpected(fmt::format("cannot find {}: {}", input.path.string(), error.message()));
      continue;
    }
    const auto content = experiment::file_content(input.path);
    if (!content) return tl::unexpected(fmt::format("cannot read {}", input.path.string()));
    names[name] = fmt::format("data/{}-{}.{}", file_word(input.path.stem().string()),
                              experiment::digest_of(*content).substr(0, 8), file_word(input.path.extension().string()));
    if (auto written = write_whole_file(folder / names[name], *content); !written) return written;
  }
  std::string text = example.scenario.text;
  if (!names.empty()) {
    Reporter reporter;
    reporter.add_source({}, text);
    YamlNode root = parse_yaml(text, reporter).value_or(empty_map());
    for (YamlEntry& entry : root.entries) {
      if (entry.key != "story") rename_inputs(entry.value, names);
      if (entry.value.text.ends_with('\n')) entry.value.text.pop_back();
    }
    text = document_yaml(root);
  }
  return write_whole_file(
      file, fmt::format("# orrery run {}{} --seed {}\n{}", experiment::shell_word(file.filename().string()),
                        binding_options(), example.seed, text));
}

}  // namespace orrery::fuzz
