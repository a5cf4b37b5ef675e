#include "run/fault_names.h"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery {

namespace {

std::string fault_time(const Fault& fault) {
  const InstantExpression& begin = fault.schedule.when.begin;
  const bool is_fixed = begin.fault.empty() && (fault.schedule.kind == FaultSchedule::Kind::at ||
                                                fault.schedule.kind == FaultSchedule::Kind::during);
  return is_fixed ? " at " + exact_text(begin.offset) : "";
}

// What tells the fault from the others of its verb: nothing, its time, or its target.
std::string fault_qualifier(const Fault& fault, std::span<const Fault> all) {
  bool has_peer = false;
  bool has_own_time = !fault_time(fault).empty();
  for (const Fault& other : all) {
    if (&other == &fault || other.verb != fault.verb) continue;
    has_peer = true;
    if (fault_time(other) == fault_time(fault)) has_own_time = false;
  }
  if (!has_peer) return {};
  if (has_own_time) return fault_time(fault);
  return " of " + std::visit([](const auto& target) { return target.text(); }, fault.target);
}

std::vector<std::string_view> space_separated(std::string_view text) {
  std::vector<std::string_view> words;
  for (std::size_t at = 0; at <= text.size(); at += words.back().size() + 1)
    words.push_back(text.substr(at, text.find(' ', at) - at));
  return words;
}

}  // namespace

FaultNames::FaultNames(std::span<const Scenario> scenarios) {
  // Variants may give one id to different faults.
  std::map<std::string, std::set<std::string>> nouns, qualifiers;
  for (const Scenario& scenario : scenarios)
    for (const Fault& fault : scenario.faults) {
      nouns[fault.id].insert(noun_of(*fault.verb));
      qualifiers[fault.id].insert(fault_qualifier(fault, scenario.faults));
    }
  for (const auto& [id, its_nouns] : nouns) {
    const std::string noun = fmt::format("{}", fmt::join(its_nouns, " or "));
    qualifiers[id].erase("");
    by_id_[id] = {noun, fmt::format("the {}{}", noun, fmt::join(qualifiers[id], " or"))};
  }
}

std::string FaultNames::claim(std::string_view text) const {
  const std::vector<std::string_view> words = space_separated(text);
  std::vector<std::string> result;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view word = words[i].substr(0, words[i].find(','));
    const std::string_view id = word.substr(0, word.rfind(".end"));
    const auto known = by_id_.find(id);
    const std::string_view before = i == 0 ? "" : words[i - 1];
    // An id may itself be one of these words, so the previous one must not have been replaced.
    const bool is_instant = (before == "from" || before == "to" || before == "after") && result.back() == before;
    if (known == by_id_.end() || !is_instant) {
      result.emplace_back(words[i]);
      continue;
    }
    const std::string& reference = known->second.reference;
    const bool is_end = id != word;
    const bool has_offset = i + 1 < words.size() && (words[i + 1] == "+" || words[i + 1] == "-");
    const std::string_view comma = words[i].substr(word.size());
    if (is_end && !has_offset && i >= 3 && words[i - 3] == "from" && words[i - 2] == id) {
      result.resize(result.size() - 3);
      result.push_back(fmt::format("during {}{}", reference, comma));
    } else {
      result.push_back(fmt::format("{}{}{}", is_end ? "the end of " : "", reference, comma));
    }
  }
  return fmt::format("{}", fmt::join(result, " "));
}

std::string FaultNames::phase(std::string_view name) const {
  const std::vector<std::string_view> words = space_separated(name);
  const bool is_after = words.size() == 2 && words[0] == "after";  // otherwise one word, or ids joined by "and"
  std::vector<std::string> nouns;
  for (std::size_t i = is_after ? 1 : 0; i < words.size(); i += 2) {
    const bool is_since = words[i] == "since" && i + 1 < words.size() && words[i + 1] != "and";
    if (is_since) ++i;
    const auto known = by_id_.find(words[i]);
    if (known == by_id_.end() || name == "before" || name == "after") return std::string(name);
    const std::string noun = is_since ? fmt::format("from {} on", known->second.noun) : known->second.noun;
    if (std::ranges::count(nouns, noun) == 0) nouns.push_back(noun);
  }
  return fmt::format("{}{}", is_after ? "after " : "", fmt::join(nouns, " and "));
}

RunResult FaultNames::reworded(RunResult result) const {
  for (ExpectationFinding& found : result.expectations) found.claim = claim(found.claim);
  for (auto* phases : {&result.phases, &result.topics})
    for (PhaseFinding& found : *phases) found.label = phase(found.name);
  return result;
}

}  // namespace orrery
