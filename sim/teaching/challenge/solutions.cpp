#include "teaching/challenge/solutions.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/migration/migration.h"
#include "teaching/challenge/edits.h"

namespace orrery::challenge {

namespace {

// Removes the separator and what follows it from the text, and returns what followed.
std::string_view cut_at(std::string_view& text, std::string_view separator) {
  const std::size_t at = text.find(separator);
  if (at == std::string_view::npos) return {};
  const std::string_view rest = ascii::trimmed(text.substr(at + separator.size()));
  text = ascii::trimmed(text.substr(0, at));
  return rest;
}

Solution read_solution(const Challenge& challenge, const YamlEntry& entry, Reporter& reporter) {
  Solution solution{entry.key, entry.key_place.line, design_of(challenge, challenge.start)};
  if (entry.value.items.empty()) reporter.error(entry.key_place, "expected a list of steps");
  for (const YamlNode& step : entry.value.items) {
    const EditedText text =
        step.is_text() ? with_step(challenge, solution.design, step.text)
                       : tl::unexpected("expected a step such as 'timeout at web -> stock', found " + found_text(step));
    if (!text) {
      reporter.error(step.place, text.error());
      break;
    }
    solution.design = design_of(challenge, *text);
  }
  return solution;
}

}  // namespace

tl::expected<std::vector<Solution>, std::string> read_solutions(const Challenge& challenge) {
  const auto text = file_text(solutions_file(challenge));
  if (!text) return tl::unexpected(text.error());
  Reporter reporter;
  reporter.add_source(solutions_file(challenge), *text);
  const YamlNode root = ascii::trimmed(*text).empty() ? empty_map() : parse_yaml(*text, reporter).value_or(empty_map());
  if (root.entries.empty() && !reporter.has_errors())
    reporter.error(root.place, "expected the names of solutions, each with a list of steps");
  std::vector<Solution> solutions;
  solutions.reserve(root.entries.size());
  for (const YamlEntry& entry : root.entries) solutions.push_back(read_solution(challenge, entry, reporter));
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  return solutions;
}

EditedText with_step(const Challenge& challenge, const Design& design, std::string_view step) {
  if (const std::string_view given = cut_at(step, "="); !given.empty()) {
    // A file of solutions has no version, and so may belong to a challenge of format 1.
    const auto [path, value] = migration::migrated_override(design.tree, {std::string(step), std::string(given)});
    return with_value(challenge, design, {path, flow_yaml(value_node(value))});
  }
  std::string_view number = cut_at(step, "(");
  if (number.ends_with(')')) number.remove_suffix(1);
  const Spot spot = read_spot(cut_at(step, " at "));
  const auto part = std::ranges::find(challenge.parts, step, &Part::id);
  if (part == challenge.parts.end())
    return tl::unexpected(fmt::format("the challenge has no part {}", in_quotes(step)));
  const auto choices = choices_for(challenge, design, *part, spot);
  if (!choices) return tl::unexpected(choices.error());
  const std::int64_t position = number.empty() ? 1 : read_integer(number).value_or(0);
  if (position < 1 || position > std::ssize(*choices))
    return tl::unexpected(fmt::format("the step must end with a choice from (1) to ({})", choices->size()));
  return with_part(challenge, design, *part, (*choices)[static_cast<std::size_t>(position - 1)]);
}

}  // namespace orrery::challenge
