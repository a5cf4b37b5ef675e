#include "teaching/exercise/design_task.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/ascii.h"
#include "base/text/shell_word.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "teaching/challenge/freedom.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/owners.h"
#include "teaching/challenge/trees.h"

namespace orrery::exercise {

namespace {

constexpr const char* kTaskForm = R"(# {title}

{brief}

## How to work

Change the system so that it passes every stage. Your budget is {budget}. To build with the mouse, and for hints, run:

    orrery gui {argument}

You can also edit `design.yaml` in a text editor. Check it with this command, and then hand in that file:

    orrery grade {argument} design.yaml

To continue with the mouse from that file, add `--design design.yaml` to the first command.

You may use only the parts and settings below. Any other change, or a price above the budget, gives 0 points. The price
of a design is the sum of the prices of its parts and settings.

## Stages

A stage gives its points if, at every seed, the design meets all of its goals and damages no data. Damage is a write
or effect that is lost, repeated, half done, wrong or stale. A goal must hold however the requests turn out that are
still unanswered when the run ends. A failed request counts as too slow, unless the goal says "for successes".
{stages}
## What you may change

Each setting below is written with its path in `design.yaml`. For example, `system.a.calls.b.timeout: 1s` means:

    system:
      a:
        calls:
          b: {{ timeout: 1s }}

A value replaces what the path had, and `none` removes it. If two parts change the same path, combine their changes.
A number in a path counts the items of a list from 1. `orrery describe NAME` explains a setting, such as `timeout`.

You may add the parts in any order, and give other names to the groups that they add. The values are suggestions where
"Your choice" lists them, and a policy in that list, such as `retry`, may have any of its settings. The other values must
stay as they are. A name has lower-case letters, digits and hyphens. It begins with a letter, and does not end in a hyphen
and a number.
{parts}{settings})";

// "- Slowest 1%: `p99 latency of web, at most 500ms`"
std::string goal_line(const YamlNode& goal) {
  std::string figure;
  std::vector<std::string> terms;
  for (const char* key : {"stat", "metric"})
    if (goal.find(key) != nullptr) figure += fmt::format("{} ", text_at(goal, key));
  for (const YamlEntry& entry : goal.entries) {
    if (entry.key == "label" || entry.key == "hint" || entry.key == "stat" || entry.key == "metric") continue;
    std::string key = entry.key == "if_group" ? "only with" : entry.key == "unless_group" ? "only without" : entry.key;
    std::ranges::replace(key, '_', ' ');
    terms.push_back(fmt::format("{} {}", key, flow_text(entry.value)));
  }
  const std::string label = text_at(goal, "label");
  return fmt::format("- {}`{}{}`\n", label.empty() ? "" : label + ": ", figure, fmt::join(terms, ", "));
}

std::string stage_sections(const challenge::Challenge& challenge) {
  std::string text;
  for (const challenge::Stage& stage : challenge.stages) {
    text += fmt::format("\n### {} ({} points)\n\n", stage.title, stage.points);
    for (const YamlNode* goal : items_at(stage.node, "goals")) text += goal_line(*goal);
    text += fmt::format("\nIt runs with:\n\n    seeds: {}\n", experiment::seeds_text(stage.seeds));
    for (const char* key : {"set", "faults", "accept"})
      if (const YamlNode* given = child(stage.node, key)) text += fmt::format("    {}: {}\n", key, flow_text(*given));
  }
  return text;
}

std::string price_sentence(const challenge::Part& part) {
  if (!challenge::is_capacity(part)) return fmt::format("Price {} for each use.", part.price);
  if (part.id == "more-instances") return fmt::format("Price {} for each further instance.", part.price);
  return fmt::format(
      "Price {0} at each instance of the group, for each further multiple of its first number of workers. So doubling\n"
      "the workers of three instances costs {1}.",
      part.price, 3 * part.price);
}

// The keys that a choice sets, without its place. Two choices with the same form are written in the same way.
std::string form_of(const challenge::Choice& choice) {
  std::string form;
  for (const auto& [path, value] : choice.overrides) form += path.substr(path.rfind('.'));
  return form;
}

// Finds how to write each part at each place. Some places exist only after other parts.
class PartRecipes {
 public:
  explicit PartRecipes(const challenge::Challenge& challenge) : challenge_(challenge) {
    for (bases_.push_back(challenge::design_of(challenge, challenge.start)); !bases_.empty(); bases_.pop_front())
      for (const challenge::Part& part : challenge.parts) add_places(bases_.front(), part);
  }

  std::string text() const {
    std::string text;
    for (const challenge::Part& part : challenge_.parts) {
      const auto found = sections_.find(part.id);
      if (found == sections_.end() || found->second.recipes.empty()) continue;
      text += fmt::format("\n### {}{}{}\n\n{}\n", part.name, part.help.empty() ? "" : ": ", part.help,
                          price_sentence(part));
      for (const auto& [place, recipe] : found->second.recipes) text += recipe;
      if (const auto& others = found->second.other_places; !others.empty())
        text += fmt::format("\nOther parts give it further places, where you write it in the same way: {}.\n",
                            fmt::join(others, ", "));
    }
    return text;
  }

 private:
  // A part that adds a group can create places without end.
  static constexpr std::size_t kPartsBeforeMax = 2;

  // Its places are sorted by name, so that the order reveals nothing.
  struct Section {
    std::map<std::string, std::string> recipes;
    std::set<std::string> other_places;
    std::set<std::string> forms;  // of the recipes that can be copied to another place
  };

  // Every combination would make the task hundreds of lines longer.
  static bool is_worth_combining(const challenge::Design& base, const challenge::Part& part, const Section& section) {
    if (std::ranges::count(base.placed, &part, &challenge::Placed::part) > 0) return false;
    return base.placed.size() < kPartsBeforeMax || section.recipes.empty() || !part.spots.empty();
  }

  void add_places(const challenge::Design& base, const challenge::Part& part) {
    Section& section = sections_[part.id];
    std::map<std::string, std::string> found;
    for (const challenge::Choice& choice :
         choices_for(challenge_, base, part).value_or(std::vector<challenge::Choice>())) {
      const bool is_movable = part.move != nullptr && (is_capacity(part) || only_sets_values(base.tree, choice));
      // A second use can go further than the first, as with shards.
      const bool is_repeat =
          !is_movable && base.placed.size() == 1 && base.placed[0].part == &part && base.placed[0].spot == choice.spot;
      const std::string place = choice.spot.text() + (is_repeat ? " again" : "");
      if (section.recipes.contains(place) || section.other_places.contains(place)) continue;
      const bool is_needed = is_repeat || found.contains(place) ||
                             (is_movable ? base.placed.empty() || !section.forms.contains(form_of(choice))
                                         : is_worth_combining(base, part, section));
      if (is_movable && !is_needed) section.other_places.insert(place);
      // Further instances let other parts fit.
      if (!is_needed && !is_capacity(part)) continue;
      const auto edited = challenge::with_part(challenge_, base, part, choice);
      if (!edited) continue;
      if (is_needed) found[place] += recipe(base, part, choice);
      if (is_movable) section.forms.insert(form_of(choice));
      if (base.placed.size() >= kPartsBeforeMax) continue;
      if (challenge::Design design = design_of(challenge_, *edited); design.is_allowed())
        bases_.push_back(std::move(design));
    }
    section.recipes.merge(found);
  }

  std::string recipe(const challenge::Design& base, const challenge::Part& part,
                     const challenge::Choice& choice) const {
    std::string text = fmt::format("\n    # {}\n", choice.text);
    for (const challenge::Placed& needed : base.placed) text += fmt::format("    # First add: {}\n", needed.text());
    for (const auto& [path, value] : choice.overrides) text += fmt::format("    {}: {}\n", path, value);
    const std::vector<std::string> free = free_settings(base, part, choice);
    return free.empty() ? text : fmt::format("{}    # Your choice: {}\n", text, fmt::join(free, ", "));
  }

  // Those that the choice writes. A path begins below the place of the choice, or else at a group.
  std::vector<std::string> free_settings(const challenge::Design& base, const challenge::Part& part,
                                         const challenge::Choice& choice) const {
    if (is_capacity(part)) return {"a higher number"};
    const YamlNode after = challenge::overridden(base.tree, choice.overrides).value_or(base.tree);
    const std::string own = choice.spot.target.empty()
                                ? fmt::format("system.{}.", choice.spot.group)
                                : fmt::format("system.{}.calls.{}.", choice.spot.group, choice.spot.target);
    const auto short_path = [&](const std::string& path) {
      return path.substr(path.starts_with(own) ? own.size() : path.find('.') + 1);
    };
    std::vector<std::string> settings;
    for (const challenge::FreeValue& free : free_values(challenge_, part, choice, base.tree, after))
      if (editing::givenValue(after, free.path) &&
          std::ranges::count(challenge_.settings, free.path, &challenge::OpenSetting::path) == 0)
        settings.push_back(short_path(free.path) + (free.most.empty() ? "" : " up to " + free.most));
    for (const challenge::OpenSetting& open : challenge_.settings)
      if (const auto value = editing::givenValue(after, open.path);
          value && value != editing::givenValue(base.tree, open.path))
        settings.push_back(short_path(open.path) + " as under Settings");
    return settings;
  }

  const challenge::Challenge& challenge_;
  std::deque<challenge::Design> bases_;
  std::map<std::string, Section> sections_;  // by the part's id
};

std::string settings_section(const challenge::Challenge& challenge) {
  if (challenge.settings.empty()) return {};
  std::string text =
      "\n### Settings\n\nThe price of a whole number is for each unit above its first value. Any other price is for a "
      "change.\nThe range of a list applies to each number in it.\n\n";
  for (const challenge::OpenSetting& one : challenge.settings) {
    const std::string part = challenge::needed_part_text(challenge, one);
    text += fmt::format("- {} (price {}{}): `{}` may be {}\n", one.label, one.price,
                        part.empty() ? "" : ", only with " + part, one.path,
                        one.values.empty() ? fmt::format("from {} to {}", one.low, one.high)
                                           : fmt::format("`{}`", fmt::join(one.values, "` or `")));
  }
  return text;
}

}  // namespace

std::string design_task(const challenge::Challenge& challenge, const std::string& argument) {
  return fmt::format(kTaskForm, fmt::arg("title", challenge.title), fmt::arg("brief", ascii::trimmed(challenge.brief)),
                     fmt::arg("budget", challenge.budget), fmt::arg("argument", shell_word(argument)),
                     fmt::arg("stages", stage_sections(challenge)), fmt::arg("parts", PartRecipes(challenge).text()),
                     fmt::arg("settings", settings_section(challenge)));
}

}  // namespace orrery::exercise
