#include "screens/run_list.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "engine/faults/command_offers.h"
#include "scenario/editing/run_changes.h"
#include "view/cards/phrases.h"

namespace orrery::screens {

namespace {

// Undo reaches the older ones.
constexpr std::size_t kLatestTexts = 12;
// A longer change is only counted.
constexpr std::size_t kChangeLettersMax = 48;

// "a crash", "an outage", "two crashes"
std::string counted_faults(std::size_t count, const std::string& noun) {
  constexpr std::array kNumbers{"two", "three", "four", "five", "six", "seven", "eight", "nine"};
  if (count == 1) return (std::string_view("aeiou").find(noun.front()) == std::string_view::npos ? "a " : "an ") + noun;
  // The plural belongs to the first noun: "losses of power".
  const std::size_t end = std::min(noun.find(" of "), noun.size());
  const std::string_view head(noun.data(), end);
  const char* ending = head.ends_with("s") || head.ends_with("sh") || head.ends_with("ch") ? "es" : "s";
  return fmt::format("{} {}{}{}", count - 2 < kNumbers.size() ? kNumbers.at(count - 2) : std::to_string(count), head,
                     ending, noun.substr(end));
}

// An admin command as its menu entry names it: "“Roll back catalog”". Empty unless an entry gives exactly this command.
std::string command_phrase(const Fault& fault) {
  if (fault.verb->offers == nullptr) return {};
  const auto has_preset = [&](const CommandOffer& offer) {
    const auto [path, value] =
        std::pair(offer.preset.substr(0, offer.preset.find(':')), offer.preset.substr(offer.preset.find(' ') + 1));
    return offer.preset_at == nullptr &&
           (offer.preset.empty() || (fault.options.has(path) && fault.options.text(path) == value));
  };
  const auto offer = std::ranges::find_if(fault.verb->offers->all(), has_preset);
  if (offer == fault.verb->offers->all().end() || offer->option.empty() || !fault.options.has(offer->option)) return {};
  std::string label(offer->label);
  constexpr std::string_view kName = "{name}";
  if (const std::size_t at = label.find(kName); at != std::string::npos)
    label.replace(at, kName.size(), fault.options.text(offer->option));
  return label.find('{') == std::string::npos ? "“" + label + "”" : "";
}

std::vector<std::string> added_fault_phrases(const Scenario& before, const Scenario& after, std::size_t& total) {
  std::vector<std::string> nouns, phrases;
  for (const Fault& fault : after.faults)
    if (fault.is_enabled && std::ranges::count(before.faults, fault.id, &Fault::id) == 0) {
      const std::string command = command_phrase(fault);
      command.empty() ? nouns.push_back(noun_of(*fault.verb)) : phrases.push_back(command);
    }
  total = nouns.size() + phrases.size();
  while (!nouns.empty()) {
    const std::string noun = nouns.front();
    phrases.push_back(counted_faults(std::erase(nouns, noun), noun));
  }
  return phrases;
}

// A line of changesInWords(), as it follows "with".
std::string change_phrase(const std::string& line) {
  constexpr std::string_view kRemoved = "Removed: ";
  return line.starts_with(kRemoved) ? fmt::format("the {} removed", line.substr(kRemoved.size()))
                                    : scene::phrase::uncapitalised(line);
}

std::string both(const std::string& first, const std::string& second) {
  return first.empty() || second.empty() ? first + second : first + " and " + second;
}

std::optional<Scenario> scenario_in(const Source& source, const std::string& variant) {
  auto loaded = load_scenario_text(source.scenario_text(), {variant, source.overrides});
  if (!loaded) return std::nullopt;
  return *std::move(loaded);
}

}  // namespace

std::string changes_phrase(const Scenario& before, const Scenario& after) {
  std::size_t faults = 0;
  std::vector<std::string> phrases = added_fault_phrases(before, after, faults);
  Scenario rest = after;
  std::erase_if(rest.faults,
                [&](const Fault& one) { return std::ranges::count(before.faults, one.id, &Fault::id) == 0; });
  std::vector<std::string> lines = editing::changesInWords(before, 0, rest, 0);
  // A fault near the end of a run lengthens it.
  if (faults > 0)
    std::erase_if(lines, [](const std::string& line) { return line.starts_with(editing::kRunLengthWords); });
  if (lines.size() == 1 && lines.front().size() <= kChangeLettersMax)
    phrases.push_back(change_phrase(lines.front()));
  else if (!lines.empty())
    phrases.push_back(counted_noun(lines.size(), phrases.empty() ? "change" : "other change"));
  if (before.seed != after.seed) phrases.push_back(fmt::format("seed {}", after.seed));
  std::string all;
  for (std::size_t i = 0; i < phrases.size(); ++i)
    all += (i == 0 ? "" : i + 1 == phrases.size() ? " and " : ", ") + phrases[i];
  return all;
}

std::size_t RunList::text_for(const Run& run) {
  const auto is_same = [&](const Text& one) {
    return one.document == run.document && one.source.text == run.source.text &&
           one.source.overrides == run.source.overrides;
  };
  if (const auto known = std::ranges::find_if(texts_, is_same); known != texts_.end())
    return static_cast<std::size_t>(known - texts_.begin());

  const std::optional<Scenario> scenario = scenario_in(run.source, run.source.variant);
  Text text{run.source, run.document, texts_.size(), run.title};
  if (scenario) text.variants = scenario->variants;
  if (!run.parent || !contains(*run.parent)) {
    texts_.push_back(std::move(text));
    return texts_.size() - 1;
  }
  const std::size_t parent = texts_of_runs_.at(*run.parent).first;
  if (texts_[parent].document != run.document) {
    origins_.emplace(run.document, origin_of(*run.parent).value_or(*run.parent));
  } else if (!run.title.empty()) {
    text.title = texts_[parent].title;
    text.settled = both(both(texts_[parent].settled, texts_[parent].changes), scene::phrase::uncapitalised(run.title));
  } else {
    text.title = texts_[parent].title;
    text.settled = texts_[parent].settled;
    text.base = texts_[parent].base;
    const std::optional<Scenario> base = scenario_in(texts_[text.base].source, run.source.variant),
                                  previous = scenario_in(texts_[parent].source, run.source.variant);
    text.changes = base && scenario ? changes_phrase(*base, *scenario) : "changes";
    // A comment or the place of a card gives the same run, and so no new entry.
    if (previous && scenario && changes_phrase(*previous, *scenario).empty()) {
      texts_[parent].source = run.source;
      texts_[parent].variants = text.variants;
      texts_[parent].runs.clear();
      return parent;
    }
  }
  texts_.push_back(std::move(text));
  return texts_.size() - 1;
}

void RunList::add(const Run& run) {
  if (contains(run.id)) return;
  const std::size_t position = text_for(run);
  texts_[position].runs[run.source.variant] = run.id;
  texts_of_runs_.emplace(run.id, std::pair(position, run.source.variant));
}

std::string RunList::plain_name(std::size_t position, const std::string& variant) const {
  const Text& text = texts_.at(position);
  std::string name = text.title;
  // A title says enough, as long as the user has not chosen another variant.
  if (const auto found = std::ranges::find(text.variants, variant, &Variant::id);
      found != text.variants.end() && (name.empty() || variant != text.source.variant))
    name = (found->title.empty() ? found->id : found->title) +
           (name.empty() ? "" : ", " + scene::phrase::uncapitalised(name));
  if (const std::string changes = both(text.settled, text.changes); !changes.empty())
    name += (name.empty() ? "with " : ", with ") + changes;
  // A title can be the name of a file or of a group.
  if (!text.title.empty() && name.starts_with(text.title)) return name;
  return name.empty() ? "Original" : scene::phrase::capitalised(name);
}

// Two crashes of different nodes would have the same name.
std::string RunList::name_at(std::size_t position, const std::string& variant) const {
  const std::string name = plain_name(position, variant);
  std::size_t earlier = 0;
  for (std::size_t other = 0; other < position; ++other) earlier += plain_name(other, variant) == name ? 1 : 0;
  return earlier == 0 ? name : fmt::format("{} ({})", name, earlier + 1);
}

std::string RunList::name_of(int id) const {
  if (!contains(id)) return {};
  const auto& [position, variant] = texts_of_runs_.at(id);
  return name_at(position, variant);
}

std::vector<RunList::Entry> RunList::entries(int shown) const {
  if (!contains(shown)) return {};
  const auto& [shown_text, shown_variant] = texts_of_runs_.at(shown);
  std::vector<Entry> all;
  for (std::size_t position = 0; position < texts_.size(); ++position) {
    const Text& text = texts_[position];
    const bool is_main = position == 0 || position == shown_text;
    if (!is_main && position + kLatestTexts < texts_.size()) continue;
    std::vector<std::string> variants;
    variants.reserve(text.variants.size());
    for (const Variant& variant : text.variants) variants.push_back(variant.id);
    if (variants.empty()) variants.push_back(text.source.variant);
    for (const std::string& variant : variants) {
      const auto run = text.runs.find(variant);
      if (run == text.runs.end() && (!is_main || origins_.contains(text.document))) continue;
      Entry entry{name_at(position, variant), text.source, text.document};
      entry.source.variant = variant;
      if (run != text.runs.end()) entry.id = run->second;
      entry.is_shown = position == shown_text && variant == shown_variant;
      all.push_back(std::move(entry));
    }
  }
  return all;
}

std::optional<int> RunList::origin_of(int id) const {
  if (!contains(id)) return std::nullopt;
  const auto origin = origins_.find(texts_.at(texts_of_runs_.at(id).first).document);
  return origin == origins_.end() ? std::nullopt : std::optional(origin->second);
}

}  // namespace orrery::screens
