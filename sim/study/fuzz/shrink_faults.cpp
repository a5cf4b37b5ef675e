// The steps that remove and simplify faults.
#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenario/document/yaml_nodes.h"
#include "study/fuzz/shrink_steps.h"

namespace orrery::fuzz {

namespace {

Draft with_faults(Draft draft, std::vector<YamlNode> faults) {
  draft.faults = std::move(faults);
  return draft;
}

Draft with_fault(Draft draft, std::size_t position, YamlNode fault) {
  draft.faults[position] = std::move(fault);
  return draft;
}

// The selector with one term left out, or with one instance for a group.
std::vector<std::string> narrower(const Selector& selector, const Draft& draft) {
  constexpr int kInstancesTried = 3;
  const std::vector<const Selector*> terms = selector.terms();
  std::vector<std::string> texts, narrowed;
  texts.reserve(terms.size());
  for (const Selector* term : terms) {
    Selector alone = *term;
    alone.more.clear();
    texts.push_back(alone.text());
  }
  if (texts.size() > 1) narrowed = texts;
  for (std::size_t left_out = 0; texts.size() > 2 && left_out < texts.size(); ++left_out) {
    std::vector<std::string> rest = texts;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(left_out));
    narrowed.push_back(fmt::format("{}", fmt::join(rest, " and ")));
  }
  const YamlEntry* group = draft.root.find("system")->value.find(selector.text());
  const std::int64_t count = group == nullptr ? 1 : read_integer(text_at(group->value, "count")).value_or(1);
  for (int number = 1; count > 1 && number <= std::min<std::int64_t>(count, kInstancesTried); ++number)
    narrowed.push_back(fmt::format("{}-{}", selector.group, number));
  return narrowed;
}

std::vector<YamlNode> simpler_forms(const YamlNode& fault, const Draft& draft) {
  const FaultVerb& verb = *verb_of(fault);
  std::vector<YamlNode> forms;
  const auto aim = [&](const std::string& target) {
    put(forms.emplace_back(fault), verb.name.text(), text_node(target));
  };
  const std::string target = text_at(fault, verb.name.text());
  if (const auto link = read_link_selector(target); link && verb.target == FaultTarget::link) {
    // One node says less than a group about what matters on a link.
    const std::string_view arrow = link->both_ways ? "<->" : "->";
    if (!link->from.more.empty())
      for (const std::string& from : narrower(link->from, draft))
        aim(fmt::format("{} {} {}", from, arrow, link->to.text()));
    if (!link->to.more.empty())
      for (const std::string& to : narrower(link->to, draft))
        aim(fmt::format("{} {} {}", link->from.text(), arrow, to));
  } else if (const auto selector = read_selector(target); selector && !is_operation(verb) && !verb.needs_supervisor) {
    for (const std::string& nodes : narrower(*selector, draft)) aim(nodes);
  }
  for (const Parameter& option : *verb.options)
    if (!option.default_text.empty() && fault.find(option.path) != nullptr)
      erase(forms.emplace_back(fault), option.path);
  if (const YamlNode* version = verb.needs_supervisor ? child(fault, "set") : nullptr) {
    erase(forms.emplace_back(fault), "set");
    for (const YamlEntry& change : version->entries)
      if (version->entries.size() > 1) erase(forms.emplace_back(fault).find("set")->value, change.key);
  }
  return forms;
}

// The positions of the faults that may be removed.
std::vector<std::size_t> removable(const Trials& trials) {
  std::vector<std::size_t> positions;
  for (std::size_t i = 0; i < trials.best().faults.size(); ++i)
    if (!trials.is_fixed(trials.best().faults[i])) positions.push_back(i);
  return positions;
}

// The positions are ascending.
Draft without_faults(Draft draft, std::span<const std::size_t> positions) {
  for (auto position = positions.rbegin(); position != positions.rend(); ++position)
    draft.faults.erase(draft.faults.begin() + static_cast<std::ptrdiff_t>(*position));
  return draft;
}

}  // namespace

bool unroll_faults(Trials& trials) {
  constexpr std::int64_t kMostOccurrences = 200;
  const Duration end = duration_at(trials.best().root, "run_for").value_or(Duration());
  std::vector<YamlNode> faults;
  for (const YamlNode& fault : trials.best().faults) {
    const auto every = duration_at(fault, "every");
    if (!every || trials.is_fixed(fault) || end / *every > kMostOccurrences) {
      faults.push_back(fault);
      continue;
    }
    for (std::int64_t number = 1; number <= end / *every; ++number) {
      YamlNode& once = faults.emplace_back(fault);
      put(once, "id", text_node(fmt::format("{}-{}", text_at(fault, "id"), number)));
      put_duration(once, "at", *every * number, "every");
      erase(once, "every");
    }
  }
  return trials.adopt({with_faults(trials.best(), std::move(faults))});
}

bool remove_faults(Trials& trials) {
  const std::size_t before = trials.best().faults.size();
  const std::vector<std::size_t> all = removable(trials);
  // The last faults before the failure are the likeliest to cause it alone.
  constexpr std::size_t kTriedAlone = 6;
  std::vector<std::size_t> latest = all;
  std::ranges::stable_sort(latest, std::greater<>(),
                           [&](std::size_t i) { return duration_at(trials.best().faults[i], "at"); });
  latest.resize(std::min(latest.size(), kTriedAlone));
  std::vector<Draft> candidates{without_faults(trials.best(), all)};
  candidates.reserve(latest.size() + 1);
  for (const std::size_t kept : latest) {
    std::vector<std::size_t> others = all;
    std::erase(others, kept);
    candidates.push_back(without_faults(trials.best(), others));
  }
  trials.adopt(candidates);

  for (std::size_t size = (removable(trials).size() + 1) / 2; size > 0; size = size == 1 ? 0 : (size + 1) / 2)
    for (std::size_t end = removable(trials).size(); end > 0 && !trials.is_spent(); end -= std::min(size, end)) {
      const std::vector<std::size_t> positions = removable(trials);
      trials.adopt({without_faults(trials.best(), std::span(positions).first(end).last(std::min(size, end)))});
    }
  return trials.best().faults.size() < before;
}

bool replace_fault(Trials& trials) {
  constexpr std::size_t kMostFaultsTried = 8;
  const std::vector<std::size_t> positions = removable(trials);
  if (positions.size() < 2 || positions.size() > kMostFaultsTried || !is_dated(trials.failure())) return false;

  std::vector<Draft> longer, stronger;
  longer.reserve(positions.size());
  stronger.reserve(positions.size());
  for (const std::size_t& position : positions) {
    const Draft& draft = longer.emplace_back(trials.with_more_time(without_faults(trials.best(), {&position, 1})));
    for (YamlNode& fault : stronger.emplace_back(draft).faults)
      if (const auto lasts = duration_at(fault, "for"); lasts && *lasts * 8 < duration_at(draft.root, "run_for"))
        put_duration(fault, "for", *lasts * 4);
  }
  if (trials.adopt(longer) || trials.adopt(stronger)) return true;
  // Without the first fault, the second can follow an earlier occurrence of its event.
  const auto start = [&](std::size_t i) { return duration_at(trials.best().faults[i], "at"); };
  const auto first = std::ranges::min_element(positions, {}, start);
  return adopt_retimed(trials, longer[static_cast<std::size_t>(first - positions.begin())]);
}

bool simplify_faults(Trials& trials) {
  bool is_changed = false;
  for (std::size_t i = 0; i < trials.best().faults.size();) {
    std::vector<Draft> candidates;
    for (YamlNode& form : simpler_forms(trials.best().faults[i], trials.best()))
      candidates.push_back(with_fault(trials.best(), i, std::move(form)));
    if (!trials.is_fixed(trials.best().faults[i]) && trials.adopt(candidates))
      is_changed = true;
    else
      ++i;
  }
  return is_changed;
}

void tidy_faults(Trials& trials) {
  const auto edit = [&](const auto& change) {
    Draft draft = trials.best();
    change(draft.faults);
    if (draft.text().text != trials.best().text().text) trials.insist(draft);
  };
  edit([](std::vector<YamlNode>& faults) {
    std::ranges::stable_sort(faults, {}, [](const YamlNode& fault) { return duration_at(fault, "at"); });
  });
  edit([](std::vector<YamlNode>& faults) {
    // A role, as in `leader of server`, may have no node once the design is fixed. The file must still run then.
    for (YamlNode& fault : faults)
      if (flow_text(fault).find(" of ") == std::string::npos) erase(fault, "optional");
  });
  // An id names the fault's random stream.
  if (trials.options().runs == 0) return;
  edit([](std::vector<YamlNode>& faults) {
    for (YamlNode& fault : faults)
      if (is_drawn(fault) || text_at(fault, "id").starts_with("fault-")) erase(fault, "id");
  });
}

}  // namespace orrery::fuzz
