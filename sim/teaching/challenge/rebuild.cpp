#include "teaching/challenge/rebuild.h"

#include <algorithm>
#include <tuple>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/steps.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// It bounds the work for any text.
constexpr int kRoundsMax = 200;

// What the search has built so far, in the challenge's names.
struct Progress {
  const YamlNode* start;  // its normal form
  System system;
  YamlNode normal;
  std::shared_ptr<const Goal> goal;
  std::vector<Placed> stock;
  Rebuilt result = {};
  std::vector<std::pair<std::string, const Part*>> changes = {};  // each path that a step changed, and its part

  std::int64_t remaining() const { return distance(normal, goal->normal); }
  std::int64_t price_of(const Placed& placed) const { return placed.price * machines_of(system, placed); }
  std::int64_t price() const {
    std::int64_t sum = result.price;
    for (const Placed& placed : result.placed) sum += price_of(placed);
    return sum;
  }
};

// If the difference is a setting that a part wrote and the goal leaves out: that part. Otherwise null.
const Part* part_behind_omission(const Progress& end, const Difference& one) {
  if (one.found != nullptr || yaml_at(*end.start, one.keys) != nullptr ||
      is_policy_of_start(*end.start, end.normal, one.path()) || declarations_at(end.system.tree, one.path()).empty())
    return nullptr;
  const Part* part = nullptr;
  for (const auto& [changed, by] : end.changes)
    if (overlap(changed, one.path())) part = by;
  return part;
}

bool has_forbidden_difference(const Progress& end) {
  return std::ranges::any_of(differences(end.normal, end.goal->normal),
                             [&](const Difference& one) { return part_behind_omission(end, one) == nullptr; });
}

// Lower is better. An omission counts, so that a part is charged if it gives the same result.
auto rank_of(const Progress& end) { return std::tuple(has_forbidden_difference(end), end.remaining(), end.price()); }

// A state that the search has passed, and the steps that were possible there.
struct Fork {
  Progress before;
  std::vector<Step> steps;
  std::optional<std::size_t> taken = {};  // nothing at the end of the way
};

bool any_overlap(const std::vector<Difference>& some, const std::vector<Difference>& others) {
  return std::ranges::any_of(some, [&](const Difference& one) {
    return std::ranges::any_of(others, [&](const Difference& other) { return overlap(one.path(), other.path()); });
  });
}

// Every decision depends on normal forms, so that equal designs get equal parts and prices.
class Search {
 public:
  Search(const Challenge& challenge, Progress start, bool has_stock, bool chooses_names)
      : challenge_(challenge), has_stock_(has_stock), chooses_names_(chooses_names), now_(std::move(start)) {}

  Progress run() && {
    descend();
    while (take_other_way()) {
    }
    return std::move(now_);
  }

 private:
  // Takes the best step as long as one comes nearer.
  void descend() {
    while (now_.remaining() > 0 && ++rounds_ <= kRoundsMax) {
      std::vector<Step> steps = possible_steps();
      std::ranges::stable_sort(steps, {}, [](const Step& step) {
        return std::tuple(step.turn, step.remaining, step.placed.price, step.retuning);
      });
      Fork& fork = way_.emplace_back(Fork{now_, std::move(steps)});
      const std::int64_t before = now_.remaining();
      for (std::size_t i = 0; i < fork.steps.size() && !fork.taken; ++i)
        if (fork.steps[i].remaining < before && take(fork.steps[i])) fork.taken = i;
      if (!fork.taken) return;
    }
  }

  // The nearest step can shut out a part that had to come first. And a needed step can lead no nearer, if a further
  // part sets one of its values back to the default. With other numbers, a part can also do the work of others.
  // Returns whether another step at some fork ends better.
  bool take_other_way() {
    const Progress end = now_;
    std::vector<Fork> way = std::exchange(way_, {});
    for (; !way.empty(); way.pop_back())
      for (const Step& step : way.back().steps) {
        if (!is_worth_trying(step, way.back(), end)) continue;
        now_ = way.back().before;
        way_.clear();
        if (take(step)) descend();
        if (rank_of(now_) >= rank_of(end)) continue;
        way_.insert(way_.begin(), std::make_move_iterator(way.begin()), std::make_move_iterator(way.end() - 1));
        return true;
      }
    now_ = end;
    return false;
  }

  // The step must compete with the one that was taken, and remove a difference. It must also concern a difference that
  // is left at the end, or promise a lower price where a part has other numbers.
  static bool is_worth_trying(const Step& step, const Fork& fork, const Progress& end) {
    const Step* taken = fork.taken ? &fork.steps[*fork.taken] : nullptr;
    const bool may_save = taken != nullptr && taken->placed.part != nullptr && step.placed.part != nullptr &&
                          taken->retuning + step.retuning > 0 &&
                          (step.placed.price < taken->placed.price || step.remaining < taken->remaining);
    if (taken == &step || (!may_save && end.remaining() == 0)) return false;
    const YamlNode &before = fork.before.normal, &goal = step.goal->normal;
    const std::vector<Difference> made = differences(before, step.normal), after = differences(step.normal, goal);
    if (taken != nullptr && !any_overlap(made, differences(before, taken->normal))) return false;
    const auto is_removed = [&](const Difference& one) {
      return std::ranges::count(after, one.keys, &Difference::keys) == 0;
    };
    return (may_save || any_overlap(made, differences(end.normal, end.goal->normal))) &&
           std::ranges::any_of(differences(before, goal), is_removed);
  }

  bool take(Step step) {
    auto scenario = load_tree(step.tree);
    if (!scenario) {
      for (const std::string& path : step.placed.tunable) now_.result.refusals[path] = scenario.error();
      return false;
    }
    for (const Difference& change : differences(now_.normal, step.normal))
      now_.changes.emplace_back(change.path(), step.placed.part);
    now_.system = {std::move(step.tree), *std::move(scenario)};
    now_.normal = std::move(step.normal);
    if (has_stock_ && step.placed.part != nullptr) now_.stock.erase(in_stock(*step.placed.part, step.placed.spot));
    now_.goal = std::move(step.goal);
    if (step.placed.part == nullptr)
      now_.result.price += step.placed.price;
    else
      now_.result.placed.push_back(std::move(step.placed));
    return true;
  }

  std::vector<Placed>::iterator in_stock(const Part& part, const Spot& spot) {
    const Spot own = now_.goal->names.own(spot);
    return std::ranges::find_if(
        now_.stock, [&](const Placed& one) { return one.part == &part && (one.spot == own || one.spot == Spot()); });
  }

  std::vector<Step> possible_steps() {
    StepMaker maker(challenge_, now_.system, now_.normal, now_.result.placed, now_.goal, now_.result.refusals);
    now_.result.setters.clear();
    for (const Part& part : challenge_.parts)
      for (const Choice& offer : offers_of(challenge_, now_.system, part)) {
        for (const auto& [path, value] : offer.overrides) now_.result.setters.emplace(path, &part);
        if (has_stock_ && in_stock(part, offer.spot) == now_.stock.end()) continue;
        if (is_capacity(part))
          maker.add_capacity(part, offer);
        else
          maker.add_part(part, offer, chooses_names_);
      }
    for (const OpenSetting& open : challenge_.settings) maker.add_setting(open);
    std::vector<Step> steps = std::move(maker).steps();
    for (Step& step : steps) step.remaining = distance(step.normal, step.goal->normal);
    return steps;
  }

  const Challenge& challenge_;
  bool has_stock_, chooses_names_;
  Progress now_;
  std::vector<Fork> way_;  // from the start to `now_`
  int rounds_ = 0;
};

// Settles the values that a part writes and the goal leaves out. A design runs without such a decision of a move, as
// its text says. But the part brings a value that it cannot work without, that describes its machines, or that the
// author wrote: the default could be better than what the price pays for.
void settle_omissions(const Challenge& challenge, Progress& end) {
  const YamlNode before = end.normal;
  for (const Difference& one : differences(before, end.goal->normal)) {
    const Part* part = part_behind_omission(end, one);
    if (part == nullptr) continue;
    const std::vector<Parameter> declared = declarations_at(end.system.tree, one.path());
    YamlNode tree = end.system.tree;
    copy_value(tree, empty_map(), one.keys);
    const auto is_brought = [](const Parameter& setting) { return is_circumstance(setting) || is_resource(setting); };
    const bool may_omit = part->move != nullptr && !challenge.has_fixed_parts;
    if (may_omit && std::ranges::none_of(declared, is_brought) && load_tree(tree)) {
      end.normal = normal_form(tree);
      end.system = system_from(std::move(tree));
    } else if (yaml_at(end.goal->expanded, one.keys) == nullptr) {
      end.result.supplied[one.path()] = part;
    }
  }
}

bool has_new_groups(const Progress& start) {
  const YamlNode* groups = child(start.goal->normal, "system");
  const auto is_new = [&](const YamlEntry& group) { return !has_spot(start.normal, {group.key}); };
  return groups != nullptr && std::ranges::any_of(groups->entries, is_new);
}

// The title, the story and the places of the cards affect no run.
YamlNode with_decoration(YamlNode tree, const YamlNode& wanted) {
  YamlNode decorated = tree;
  for (const char* key : {"title", "story"})
    if (const YamlNode* text = child(wanted, key); text != nullptr && text->is_text()) put(decorated, key, *text);
  if (const YamlNode* given = yaml_at(wanted, {"show", "places"})) {
    YamlNode places = *given, show = child(tree, "show") != nullptr ? *child(tree, "show") : empty_map();
    std::erase_if(places.entries,
                  [&](const YamlEntry& card) { return yaml_at(tree, {"system", card.key}) == nullptr; });
    put(show, "places", std::move(places));
    put(decorated, "show", std::move(show));
  }
  return is_same_tree(tree, decorated) || load_tree(decorated) ? std::move(decorated) : std::move(tree);
}

template <class Value>
std::map<std::string, Value> with_own_paths(const std::map<std::string, Value>& by_path, const Names& names) {
  std::map<std::string, Value> own;
  for (const auto& [path, value] : by_path) own.emplace(names.own_path(path), value);
  return own;
}

Rebuilt in_own_names(Progress end, const YamlNode& wanted) {
  const Names& names = end.goal->names;
  const std::int64_t price = end.price();
  Rebuilt result = std::move(end.result);
  result.price = price;
  for (Placed& placed : result.placed) {
    placed.price = end.price_of(placed);
    // A later part can redirect a call.
    std::erase_if(placed.tunable, [&](const std::string& path) { return !has_spot(end.normal, spot_of_path(path)); });
    placed.spot = names.own(placed.spot);
    for (std::string& path : placed.tunable) path = names.own_path(path);
    for (std::string& group : placed.groups) group = names.own(group);
  }
  result.tree = with_decoration(names.own(std::move(end.system.tree)), wanted);
  result.names = names;
  result.refusals = with_own_paths(result.refusals, names);
  result.setters = with_own_paths(result.setters, names);
  result.supplied = with_own_paths(result.supplied, names);
  return result;
}

}  // namespace

Rebuilt rebuild(const Challenge& challenge, const YamlNode& wanted, const std::optional<std::vector<Placed>>& stock) {
  const YamlNode normal = normal_form(challenge.start_tree);
  const Progress start{&normal, system_from(challenge.start_tree), normal, std::make_shared<const Goal>(wanted),
                       stock.value_or(std::vector<Placed>())};
  // The challenge's own names come first, so that they keep their meaning for its stages.
  Progress end = Search(challenge, start, stock.has_value(), false).run();
  if (has_forbidden_difference(end) && has_new_groups(start)) {
    Progress renamed = Search(challenge, start, stock.has_value(), true).run();
    if (!renamed.goal->names.empty() && rank_of(renamed) < rank_of(end)) {
      if (const auto loaded = load_tree(renamed.goal->names.own(renamed.system.tree)))
        end = std::move(renamed);
      else
        end.result.name_error = loaded.error();
    }
  }
  settle_omissions(challenge, end);
  return in_own_names(std::move(end), wanted);
}

}  // namespace orrery::challenge
