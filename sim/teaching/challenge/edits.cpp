#include "teaching/challenge/edits.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenario/document/yaml_patch.h"
#include "scenario/editing/knob_values.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/rebuild.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

const Problem* forbidden_change(const Design& design) {
  return !design.problems.empty() && design.problems.front().line > 0 ? &design.problems.front() : nullptr;
}

EditedText editable_text(const Design& design) {
  if (const Problem* problem = forbidden_change(design))
    return tl::unexpected(
        fmt::format("First correct line {} of the text, or undo the change. {}", problem->line, problem->text));
  return design.text;
}

// The grader has only the text, so an edit counts only if the grader accepts that text.
EditedText accepted_text(const Challenge& challenge, const Design& design, const YamlNode& tree) {
  EditedText text = editable_text(design).and_then([&](const std::string& old) { return with_tree(old, tree); });
  if (!text) return text;
  const Design edited = design_of(challenge, *text);
  if (const Problem* problem = forbidden_change(edited)) return tl::unexpected(problem->text);
  return text;
}

// Lower is nearer: the spot itself, then a line's target or a card's own lines, then the others that touch it.
std::optional<int> nearness(const Spot& offered, const Spot& asked) {
  if (asked == Spot() || offered == asked) return 0;
  if (offered.target.empty() == asked.target.empty()) return std::nullopt;
  if (offered.group == (asked.target.empty() ? asked.group : asked.target)) return 1;
  if (asked.group == (asked.target.empty() ? offered.target : offered.group)) return 2;
  return std::nullopt;
}

// The catalogue multiplies capacity, whereas a tile adds one unit.
void make_one_unit(Choice& choice, const System& system, const Design& design, const Part& part) {
  const std::int64_t now = capacity_of(system, part, design.names.given(choice.spot.group));
  std::int64_t unit = unit_of(part, now);
  for (const Placed& placed : design.placed)
    if (placed.part == &part && placed.spot == choice.spot) unit = placed.unit;
  for (auto& [path, value] : choice.overrides) value = std::to_string(now + unit);
  choice.text = fmt::format("{}: {} instead of {}", Placed{&part, choice.spot}.text(), now + unit, now);
}

std::string why_no_choice(const Design& design, const Part& part, const std::vector<Choice>& elsewhere) {
  std::vector<std::string> spots;
  for (const Choice& choice : elsewhere)
    if (std::ranges::count(spots, choice.spot.text()) == 0) spots.push_back(choice.spot.text());
  if (!spots.empty()) return fmt::format("“{}” does not fit here. It fits {}.", part.name, fmt::join(spots, ", "));
  if (std::ranges::count(design.placed, &part, &Placed::part) > 0)
    return fmt::format("“{}” is already in every place where it fits.", part.name);
  std::string needs(part.move != nullptr ? part.move->needs : "another part first, or one that is in use must go");
  std::erase(needs, '`');
  return fmt::format("“{}” does not fit this design. It needs {}.", part.name, needs);
}

// Whether the author's part gives a valid scenario with other values.
bool changes(const System& system, const Part& part) {
  const auto tree = overridden(system.tree, part.overrides);
  return tree && load_tree(*tree) && distance(normal_form(*tree), normal_form(system.tree)) > 0;
}

// A part of the design that the new list lacks. A policy is not lost if another part has taken it over, as a breaker or
// an ambassador does with a timeout.
const Placed* lost_part(const Design& design, const std::vector<Placed>& now) {
  for (const Placed& old : design.placed) {
    const bool is_policy =
        old.groups.empty() && (old.part->move != nullptr ? !old.tunable.empty() : old.tunable.size() == 1);
    const auto covers = [&](const Placed& one) {
      return is_policy && std::ranges::any_of(one.tunable, [&](const std::string& path) {
               const std::string& own = old.tunable.front();
               // A new group moves the policy to another call.
               return path == own || (!one.groups.empty() && path.ends_with(own.substr(own.rfind('.'))));
             });
    };
    if (std::ranges::count(now, old.part, &Placed::part) < std::ranges::count(design.placed, old.part, &Placed::part) &&
        std::ranges::none_of(now, covers))
      return &old;
  }
  return nullptr;
}

}  // namespace

tl::expected<std::vector<Choice>, std::string> choices_for(const Challenge& challenge, const Design& design,
                                                           const Part& part, const Spot& spot) {
  if (const EditedText text = editable_text(design); !text) return tl::unexpected(text.error());
  const System system = system_from(design.names.given(design.tree));
  std::vector<Choice> offers = offers_of(challenge, system, part);
  // Unlike a move, the author's part does not know where it is valid, nor that it is in use.
  if (part.move == nullptr && (std::ranges::count(design.placed, &part, &Placed::part) > 0 || !changes(system, part)))
    offers.clear();
  std::vector<Choice> choices;
  for (Choice& offer : offers) {
    offer.spot = design.names.own(offer.spot);
    offer.text = design.names.own_text(offer.text, system.tree);
    if (is_capacity(part)) make_one_unit(offer, system, design, part);
    if (nearness(offer.spot, spot)) choices.push_back(offer);
  }
  if (choices.empty()) return tl::unexpected(why_no_choice(design, part, offers));
  std::ranges::stable_sort(choices, {}, [&](const Choice& choice) { return nearness(choice.spot, spot); });
  return choices;
}

EditedText with_part(const Challenge& challenge, const Design& design, const Part& part, const Choice& choice) {
  const auto wanted = overridden(design.names.given(design.tree), choice.overrides).map([&](const YamlNode& tree) {
    return design.names.own(tree);
  });
  if (!wanted) return tl::unexpected(wanted.error());
  // A new group takes over calls, so the parts on them may move.
  std::vector<Placed> stock = design.placed;
  for (Placed& placed : stock)
    if (!has_spot(*wanted, placed.spot)) placed.spot = {};
  stock.push_back({&part});
  const Rebuilt rebuilt = rebuild(challenge, *wanted, stock);
  const YamlNode goal = normal_form(*wanted);
  if (distance(normal_form(rebuilt.tree), goal) >= distance(normal_form(design.tree), goal))
    return tl::unexpected(fmt::format("“{}” cannot be combined with the parts that are there.", part.name));
  if (const Placed* lost = lost_part(design, rebuilt.placed))
    return tl::unexpected(fmt::format("“{}” would replace “{}”. Remove that part first.", part.name, lost->text()));
  return accepted_text(challenge, design, rebuilt.tree);
}

EditedText without_part(const Challenge& challenge, const Design& design, std::size_t position) {
  ORRERY_CHECK(position < design.placed.size(), "a part to be in use before it is removed");
  std::vector<Placed> stock = design.placed;
  stock.erase(stock.begin() + static_cast<std::ptrdiff_t>(position));
  return accepted_text(challenge, design, rebuild(challenge, design.tree, stock).tree);
}

EditedText with_value(const Challenge& challenge, const Design& design, const editing::SettingChange& change) {
  if (const EditedText text = editable_text(design); !text) return text;
  YamlNode tree = editing::treeOf(design.text, {}).value_or(empty_map());
  if (const auto set = editing::setSetting(tree, {}, change.path, change.yaml); !set)
    return tl::unexpected(set.error());
  return accepted_text(challenge, design, tree);
}

}  // namespace orrery::challenge
