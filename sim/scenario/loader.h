// From the text of a scenario file to a validated Scenario, or everything that is wrong with it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/diagnostics.h"
#include "scenario/document/yaml_tree.h"
#include "scenario/scenario.h"

namespace orrery {

struct LoadOptions {
  std::string variant;                                         // empty: the scenario as it stands, without variants
  std::vector<std::pair<std::string, std::string>> overrides;  // path, value: applied after the variant, in order
  bool tells_warnings = false;  // beside errors; a scenario without errors has its own in any case
};

// A scenario file that was read already, or that never was a file.
struct ScenarioText {
  std::string text;
  std::string shown_name;       // in messages: "leader-crash.yaml"
  std::string name;             // Scenario::name
  std::string path;             // Scenario::path; empty where there is no file
  std::string directory = ".";  // where relative names in it start
};

// The text of a file, or of a `pattern/name` of the library, unread.
tl::expected<ScenarioText, Diagnostics> read_scenario_text(std::string_view path_or_name);
// The text as if it stood in the file, or the scenario of the library, that is named: one that is not there yet is a
// file to be. Relative names in the text start where that file is.
ScenarioText scenario_text_as(std::string text, std::string_view path_or_name);

// `path_or_name` is a file, or a `pattern/name` of the library. Every variant is validated, also those not chosen,
// unless one is chosen and has overrides. All mistakes are reported at once. Throws nothing and writes nothing.
tl::expected<Scenario, Diagnostics> load_scenario(std::string_view path_or_name, const LoadOptions& options = {});
tl::expected<Scenario, Diagnostics> load_scenario_text(const ScenarioText& text, const LoadOptions& options = {});

// A text that is loaded more than once: parsed once.
class ParsedScenario {
 public:
  explicit ParsedScenario(const ScenarioText& text);

  tl::expected<Scenario, Diagnostics> load(const LoadOptions& options = {}) const;
  // Every variant, in their order. Where there is none, or `options` names one, that one alone.
  tl::expected<std::vector<Scenario>, Diagnostics> load_each(const LoadOptions& options = {}) const;
  // The path of a setting with a manifest's names replaced by the declared ones.
  std::string declared_path(std::string_view path) const;
  // Equal for two texts that differ only in prose, comments, knobs and spelling, and so give the same runs and
  // verdicts. Empty if the text is not valid YAML.
  std::string definition() const;
  // From now on it has no knobs.
  void drop_knobs();
  // From now on its sentence is made of these figures, such as `p99 latency of client`. A mistake in one is told as that
  // of the option --measure.
  void ask_for(const std::vector<std::string>& figures);

 private:
  ScenarioText text_;
  Reporter reporter_;             // has what is wrong with the YAML
  std::optional<YamlNode> root_;  // nothing where the text cannot be understood
};

// "path=value" as `--set` takes it; an error says what was expected.
tl::expected<std::pair<std::string, std::string>, Diagnostic> parse_override(std::string_view text);

}  // namespace orrery
