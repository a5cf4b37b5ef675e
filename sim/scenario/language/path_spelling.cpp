#include "scenario/language/path_spelling.h"

#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_edit.h"

namespace orrery {

namespace {

// The first key of `rest`, as it is written there. A shell removes quotes, so the name of an existing handler may have
// dots without them. The longest such name counts.
std::string_view first_written_key(const YamlNode& root, const YamlPath& above, std::string_view rest) {
  std::string_view key = rest.substr(0, find_unquoted(rest, "."));
  const bool is_handler = above.size() == 3 && above[0] == "system" && above[2] == "handles";
  if (const YamlNode* handlers = is_handler ? yaml_at(root, above) : nullptr)
    for (const YamlEntry& entry : handlers->entries)
      if (entry.key.size() > key.size() && (rest == entry.key || rest.starts_with(entry.key + "."))) key = entry.key;
  return key;
}

// Below `deployment`, the keys are those of the group after translate_manifests.
PathSpelling spell_manifest_path(const std::vector<std::string_view>& keys) {
  ManifestPath at;
  for (const std::string_view key : std::span(keys).subspan(3)) at = at.below(key);
  // These keys only enclose some settings of a section, so they cannot stand for all of it.
  if (at.alias != nullptr && (at.path == "deployment" || keys.back() == "behavior" || keys.back() == "spec"))
    at = {fmt::format("{}.{}", at.path, keys.back())};
  PathSpelling out{fmt::format("system.{}.{}", keys[1], at.path), {}, at.alias};
  for (const std::string_view key : parts_between(out.declared, ".")) out.file_keys.emplace_back(key);
  return out;
}

std::string manifest_range(const ManifestName& name, const Parameter& declared) {
  if (const std::size_t dots = declared.range.find(".."); dots != std::string_view::npos)
    return name.from_declared(declared.range.substr(0, dots)) + ".." +
           name.from_declared(declared.range.substr(dots + 2));
  std::vector<std::string> choices;
  for (const std::string_view word : choice_words(declared)) choices.push_back(name.from_declared(word));
  return fmt::format("{}", fmt::join(choices, "|"));
}

}  // namespace

std::string PathSpelling::to_file(std::string_view value) const {
  return given != nullptr ? given->to_declared(value) : std::string(value);
}

std::string PathSpelling::from_file(std::string_view value) const {
  return given != nullptr ? given->from_declared(value) : std::string(value);
}

PathSpelling spell_path(const YamlNode& root, std::string_view path) {
  if (const auto keys = parts_between(path, "."); keys.size() > 3 && keys[0] == "system" && keys[2] == "deployment")
    return spell_manifest_path(keys);
  PathSpelling out;
  for (std::size_t at = 0; at <= path.size();) {
    const std::string_view written = first_written_key(root, out.file_keys, path.substr(at));
    out.file_keys.push_back(without_double_quotes(written));
    out.declared.append(at == 0 ? "" : ".").append(path_key_text(out.file_keys.back()));
    at += written.size() + 1;
  }
  return out;
}

const Parameter* manifest_parameter(const ManifestName& name) {
  struct Converted {
    std::string default_text, range, help;
    Parameter parameter;  // refers to the strings above
  };
  static const auto converted = [] {
    std::map<const ManifestName*, Converted> all;
    for (const ManifestName& row : manifest_names()) {
      const Parameter* declared = row.declared == "count" ? &language::group.find("count")->parameter
                                                          : deployment::settings().find(row.declared);
      if (declared == nullptr) continue;
      Converted& one = all[&row];
      one.default_text = row.from_declared(declared->default_text);
      one.range = manifest_range(row, *declared);
      one.help = fmt::format("Kubernetes' name for {}: {}", row.declared, declared->help);
      one.parameter = {row.spelling, declared->type, one.default_text, one.range,
                       one.help,     kNoEffects,     declared->forms};
      if (!row.unit.empty()) one.parameter.type = ParameterType::number;
    }
    return all;
  }();
  const auto found = converted.find(&name);
  return found != converted.end() ? &found->second.parameter : nullptr;
}

std::string two_spellings_text(std::string_view first, std::string_view second) {
  return fmt::format("{} and {} are two spellings of the same key; remove one", in_quotes(first), in_quotes(second));
}

}  // namespace orrery
