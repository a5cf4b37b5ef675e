#include "study/fuzz/example_file.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/output/digest.h"
#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/input_names.h"
#include "study/experiment/report/report.h"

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

}  // namespace

std::string example_name(const ScenarioText& original, std::string_view variant, const Failure& failure) {
  const std::string stem = file_word(fs::path(original.name).stem().string());
  std::vector<std::string> parts{stem.empty() ? "scenario" : stem, std::string(variant), file_word(failure.name)};
  std::erase(parts, "");
  return fmt::format("{}.yaml", fmt::join(parts, "-"));
}

tl::expected<fs::path, std::string> add_example(output::OutputFolder& out, const std::string& name,
                                                const Shrunk& example, std::string_view options) {
  const fs::path file = out.free_name(name);
  const fs::path folder = out.path() / file.parent_path();
  InputRenames names;
  for (const auto& [named, input] : named_inputs(example.scenario)) {
    if (input.kind == InputKind::platform) {
      std::error_code error;
      names[named] = fs::relative(fs::absolute(input.path), fs::absolute(folder), error).string();
      if (error) return tl::unexpected(fmt::format("cannot find {}: {}", input.path.string(), error.message()));
      continue;
    }
    const auto content = output::file_content(input.path);
    if (!content) return tl::unexpected(fmt::format("cannot read {}", input.path.string()));
    names[named] = fmt::format("data/{}-{}.{}", file_word(input.path.stem().string()),
                               output::digest_of(*content).substr(0, 8), file_word(input.path.extension().string()));
    out.add(file.parent_path() / names[named], *content);
  }
  std::string text = example.scenario.text;
  if (!names.empty()) {
    YamlNode root = parse_map(text).value_or(empty_map());
    rename_inputs(root, names);
    for (YamlEntry& entry : root.entries)
      if (entry.value.text.ends_with('\n')) entry.value.text.pop_back();
    text = document_yaml(root);
  }
  out.add(file, fmt::format("# orrery run {}{} --seed {}\n{}", experiment::shell_word(file.filename().string()),
                            options, example.seed, text));
  return out.path() / file;
}

}  // namespace orrery::fuzz
