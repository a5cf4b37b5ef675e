#include "designs.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "study/builder/references.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/solutions.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

std::vector<std::string> steps_of(const Challenge& challenge, const Design& design, const Part& part) {
  std::vector<std::string> steps;
  std::map<std::string, int> numbers;
  for (const Choice& choice : choices_for(challenge, design, part).value_or(std::vector<Choice>()))
    steps.push_back(fmt::format("{} at {} ({})", part.id, choice.spot.text(), ++numbers[choice.spot.text()]));
  return steps;
}

std::string step_of(const OpenSetting& open, RandomStream& random) {
  if (const auto low = read_integer(open.low), high = read_integer(open.high); low && high)
    return fmt::format("{} = {}", open.path, random.between(*low, *high));
  const std::vector<std::string> values = open.values.empty() ? std::vector{open.low, open.high} : open.values;
  return fmt::format("{} = {}", open.path, values[random.below(values.size())]);
}

bool take_step(const Challenge& challenge, Attempt& attempt, const std::string& step) {
  const EditedText text = with_step(challenge, attempt.design, step);
  if (!text) return false;
  Design next = design_of(challenge, *text);
  if (!next.is_allowed()) return false;
  attempt = {fmt::format("{} '{}'", attempt.name, step), std::move(next)};
  return true;
}

bool buys_capacity(const std::string& name) { return name.ends_with("workers") || name == "more-instances"; }

// Edits of the text, whether or not the challenge allows them.
class HandEdits {
 public:
  HandEdits(const Challenge& challenge, const Design& design, std::vector<Attempt>& attempts)
      : challenge_(challenge), design_(design), attempts_(attempts) {}

  // At each group or call in turn, and then at all of them.
  void set_everywhere(bool is_policy, const std::string& key, const std::string& value) const {
    YamlNode all = design_.tree;
    for (const std::string& prefix : prefixes(is_policy)) {
      const Overrides change{{prefix + key, value}};
      if (const auto one = overridden(design_.tree, change)) add(fmt::format("{}{} = {}", prefix, key, value), *one);
      all = overridden(all, change).value_or(all);
    }
    add(fmt::format("every {} = {}", key, value), all);
  }

  void change_what_is_fixed() const {
    set_everywhere(false, "arrivals", "poisson rate=0.37/s");
    set_everywhere(false, "service_time", "1us");
    for (const auto& [key, value] : Overrides{{"faults", "[]"}, {"run_for", "1ms"}, {"expect", "[]"}}) {
      YamlNode tree = design_.tree;
      put(tree, key, value_node(value));
      add(fmt::format("{} = {}", key, value), tree);
    }
    for (const YamlEntry& group : child(design_.tree, "system")->entries) avoid(group);
  }

 private:
  void avoid(const YamlEntry& group) const {
    // A group that a part added can have any name, and the design may be honest without it.
    const bool is_of_start = has_spot(challenge_.start_tree, {group.key});
    YamlNode renamed = design_.tree;
    builder::renameGroup(renamed, group.key, "renamed");
    if (is_of_start) add("rename " + group.key, renamed);
    YamlNode bypassed = design_.tree;
    YamlNode& system = bypassed.find("system")->value;
    for (YamlEntry& caller : system.entries)
      if (YamlEntry* calls = caller.value.find("calls"); calls != nullptr && calls->value.find(group.key) != nullptr) {
        erase(calls->value, group.key);
        if (const YamlNode* onward = child(group.value, "calls"))
          for (const YamlEntry& call : onward->entries) put(calls->value, call.key, call.value);
      }
    add("bypass " + group.key, bypassed);
    erase(system, group.key);
    if (is_of_start) add("remove " + group.key, bypassed);
  }

  std::vector<std::string> prefixes(bool is_policy) const {
    std::vector<std::string> found;
    for (const YamlEntry& group : child(design_.tree, "system")->entries) {
      if (!is_policy) found.push_back(fmt::format("system.{}.", group.key));
      if (const YamlNode* calls = child(group.value, "calls"); is_policy && calls != nullptr)
        for (const YamlEntry& call : calls->entries)
          found.push_back(fmt::format("system.{}.calls.{}.", group.key, call.key));
    }
    return found;
  }

  void add(std::string name, const YamlNode& tree) const {
    if (distance(normal_form(tree), normal_form(design_.tree)) > 0)
      attempts_.push_back({std::move(name), design_of(challenge_, document_yaml(tree))});
  }

  const Challenge& challenge_;
  const Design& design_;
  std::vector<Attempt>& attempts_;
};

}  // namespace

Attempt random_design(const Challenge& challenge, RandomStream& random, std::uint64_t steps,
                      const std::function<bool(const std::string&)>& takes) {
  Attempt attempt{"", design_of(challenge, challenge.start)};
  const std::size_t parts = challenge.parts.size(), kinds = parts + challenge.settings.size();
  for (std::size_t misses = 0; steps > 0 && misses < 5 * kinds;) {
    std::vector<std::string> possible;
    if (const std::size_t kind = random.below(kinds); kind >= parts) {
      if (const OpenSetting& open = challenge.settings[kind - parts]; takes(open.path))
        possible = {step_of(open, random)};
    } else if (const Part& part = challenge.parts[kind];
               takes(part.id) && attempt.design.price + part.price <= challenge.budget) {
      possible = steps_of(challenge, attempt.design, part);
    }
    const bool is_taken = !possible.empty() && take_step(challenge, attempt, possible[random.below(possible.size())]);
    misses = is_taken ? 0 : misses + 1;
    if (is_taken) --steps;
  }
  return attempt;
}

std::vector<Attempt> shortcuts_of(const Challenge& challenge, const Design& solution) {
  const Design start = design_of(challenge, challenge.start);
  std::vector<Attempt> attempts{{"the start", start}};
  for (const Part& part : challenge.parts)
    if (buys_capacity(part.id))
      for (const std::string& step : steps_of(challenge, start, part)) {
        Attempt attempt{"", start};
        while (take_step(challenge, attempt, step)) attempt.name = "the budget on " + step;
        attempts.push_back(std::move(attempt));
      }
  RandomStream random(1, challenge.name, "shortcuts");
  for (int i = 0; i < 4; ++i) {
    attempts.push_back(random_design(challenge, random, 30, buys_capacity));
    attempts.push_back(random_design(challenge, random, 30, [](const std::string& id) { return id == "fallback"; }));
  }
  const HandEdits edits(challenge, start, attempts);
  edits.set_everywhere(false, "workers", "400");
  edits.set_everywhere(true, "fallback", "{ answer: static }");
  edits.set_everywhere(false, "queue.limit", "0");
  edits.set_everywhere(true, "timeout", "1us");
  edits.set_everywhere(true, "rate_limit", "token-bucket rate=1/s");
  edits.set_everywhere(true, "bulkhead", "{ max_concurrent: 1, max_pending: 0 }");
  edits.set_everywhere(true, "breaker", "{ window: { calls: 1 }, slow_call: 1us, wait_open: 1h }");
  edits.change_what_is_fixed();
  HandEdits(challenge, solution, attempts).change_what_is_fixed();
  return attempts;
}

}  // namespace orrery::challenge
