#include "screens/start_screen.h"

#include <algorithm>

#include <fmt/format.h>

#include "scenario/library.h"
#include "scenario/reference/search.h"
#include "scenario/reference/shelves.h"
#include "study/experiment/catalog.h"
#include "view/patterns/emblems.h"
#include "view/recorded_batches.h"

namespace orrery::screens {

namespace {

using CardType = StartCard::Type;
using Own = StartSection::Own;

constexpr const char *kCourseTitle = "The course", *kLibraryTitle = "All scenarios";

std::vector<StartCard> scenario_cards(const reference::Entries& entries) {
  std::vector<StartCard> cards;
  for (const reference::Entry* entry : entries)
    cards.push_back(
        {CardType::scenario, entry->name, entry->question.empty() ? entry->name : entry->question, entry->summary});
  return cards;
}

StartShelf front_shelf() {
  StartSection patterns;
  for (const reference::Shelf& shelf : reference::shelves())
    if (const picture::Emblem* emblem = picture::emblem_of(shelf.name))
      patterns.cards.push_back({CardType::pattern, shelf.scenarios.front()->name, shelf.title,
                                std::string(emblem->question), "▶\uFE0E Watch"});
  const std::size_t count = reference::scenarios_in_teaching_order().size();
  return {kFrontShelf,
          {std::move(patterns),
           {.cards = {{CardType::shelf, kLibraryShelf, kLibraryTitle,
                       fmt::format("{} scenarios and experiments, by pattern", count)},
                      {CardType::shelf, kCourseShelf, kCourseTitle, "Lessons, challenges and exercises, in order"},
                      {CardType::shelf, kWorkShelf, "Continue", "Your own work will be here"}}}}};
}

StartShelf library_shelf() {
  StartSection all{kLibraryTitle, "Each pattern has a lesson, further scenarios and exercises."};
  for (const reference::Shelf& shelf : reference::shelves())
    all.cards.push_back(
        {CardType::shelf, shelf.name, shelf.title, shelf.about, fmt::format("{} scenarios ›", shelf.scenarios.size())});
  return {kLibraryShelf, {std::move(all)}};
}

StartShelf starter_shelf() {
  reference::Entries starters;
  for (const reference::Shelf& shelf : reference::shelves())
    if (shelf.explanation != nullptr) starters.push_back(shelf.scenarios.front());
  return {kStarterShelf, {{"Nothing is saved yet. Begin with a starter", {}, scenario_cards(starters)}}};
}

// Those with recorded results come first.
std::vector<StartCard> batch_cards(const std::string& folder, bool runs_batches) {
  const std::vector<scene::RecordedBatch>& recorded = scene::recorded_batches();
  const auto result_of = [&](const std::string& name) {
    return std::ranges::find(recorded, name, &scene::RecordedBatch::name);
  };
  std::vector<std::string> names = experiment::experiment_names();
  std::ranges::stable_sort(names, {}, result_of);
  std::vector<StartCard> cards;
  for (const std::string& name : names) {
    const bool has_result = result_of(name) != recorded.end();
    if (!name.starts_with(folder + "/") || !(has_result || runs_batches)) continue;
    const LibraryEntry batch = read_library_entry(experiment::find_experiment(name));
    cards.push_back({CardType::batch, name, batch.title, has_result ? result_of(name)->outcome : batch.story,
                     runs_batches ? "▶\uFE0E Run the batch" : "See the results ›"});
  }
  return cards;
}

StartShelf folder_shelf(const reference::Shelf& folder, bool runs_batches) {
  StartShelf shelf{folder.name, {{folder.title, folder.about, batch_cards(folder.name, runs_batches)}}};
  if (!shelf.sections.front().cards.empty())
    shelf.sections.push_back({"Single runs", "Watch one run of the systems behind these results."});
  shelf.sections.back().cards = scenario_cards(folder.scenarios);
  shelf.sections.push_back({.heading = "In the course", .own = Own::items_of_pattern});
  if (const Explanation* told = folder.explanation)
    for (const auto& [title, words] : {std::pair("In everyday life", told->everyday),
                                       {"Good for", told->good_for},
                                       {"Trade-offs", told->costs},
                                       {"Real systems", told->systems}})
      shelf.sections.push_back({title, std::string(words)});
  return shelf;
}

}  // namespace

std::vector<StartShelf> start_shelves(bool runs_batches) {
  const StartSection course{
      kCourseTitle,
      "In a lesson you predict what happens, and then watch it. In an exercise you write a node yourself.",
      {},
      Own::course};
  const StartSection challenges{
      "Challenges",
      "Make a system survive within a budget. You choose the parts and place them, without programming.",
      {},
      Own::challenges};
  std::vector<StartShelf> shelves{
      front_shelf(), library_shelf(), starter_shelf(), {kCourseShelf, {course}}, {kChallengeShelf, {challenges}}};
  // The library may also have a folder of challenges.
  for (const reference::Shelf& folder : reference::shelves())
    if (std::ranges::count(shelves, folder.name, &StartShelf::name) == 0)
      shelves.push_back(folder_shelf(folder, runs_batches));
  return shelves;
}

StartShelf search_shelf(std::string_view query, const std::vector<std::string>& among) {
  reference::Entries scenarios = reference::scenarios_in_teaching_order();
  if (!among.empty())
    std::erase_if(scenarios, [&](const reference::Entry* one) { return std::ranges::count(among, one->name) == 0; });
  const reference::ScenarioSearch found = reference::search_scenarios(query, scenarios);
  const bool is_unknown = found.hits.empty() && found.definitions.empty();
  StartShelf shelf{
      {},
      {{found.heading, is_unknown ? "Check the spelling, use fewer words, or choose a term below." : found.definitions,
        scenario_cards(found.hits)}}};
  if (found.terms.empty()) return shelf;
  StartSection& terms = shelf.sections.emplace_back(StartSection{"Nearest terms"});
  for (const reference::Entry* term : found.terms) {
    const std::size_t end = term->summary.find(". ");
    terms.cards.push_back(
        {CardType::term, term->name, term->name, term->summary.substr(0, end == std::string::npos ? end : end + 1)});
  }
  return shelf;
}

}  // namespace orrery::screens
