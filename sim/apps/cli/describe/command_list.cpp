#include "apps/cli/describe/command_list.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/describe/catalog.h"
#include "apps/cli/documents/documents.h"
#include "base/core/value_text.h"
#include "scenario/library.h"
#include "scenario/reference/search.h"
#include "scenario/reference/starters.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

using reference::Category;

namespace {

struct Topic {
  std::string_view name;
  Category category;
  std::string_view heading;
  bool is_main = true;  // printed by `orrery list --all`
  std::string_view other_name = {};
};

constexpr auto kTopics = std::to_array<Topic>({
    {"terms", Category::term, "Glossary terms", false, "words"},
    {"products", Category::product, "Products", false},
    {"product-settings", Category::product_setting, "Product settings", false},
    {"not-modelled", Category::not_modelled, "Not modelled in Orrery", false},
    {"patterns", Category::pattern, "Patterns (orrery describe NAME)"},
    {"scenarios", Category::scenario, "Scenarios (orrery run NAME)"},
    {"experiments", Category::experiment, "Experiments (orrery batch NAME)"},
    {"kinds", Category::kind, "Node kinds (kind: NAME)"},
    {"presets", Category::preset, "Product presets (like: NAME)"},
    {"settings", Category::setting, "Settings", false},
    {"faults", Category::fault, "Faults and admin commands (NAME: SELECTOR)"},
    {"metrics", Category::metric, "Metrics (metric: NAME)"},
    {"invariants", Category::invariant, "Invariants (invariant: NAME, or all)", true, "checkers"},
    {"events", Category::event, "Events (event: NAME) and their narration"},
    {"types", Category::type, "Value types (SETTING: FORM argument=value)"},
    {"files", Category::file, "Files (orrery describe NAME)"},
    {"language", Category::language, "Sections and expressions of scenario and experiment files"},
    {"keys", Category::key, "Keys of scenario and experiment files", false},
    {"fields", Category::field, "Node state fields", false},
    {"forms", Category::form, "Forms of values", false},
    {"statistics", Category::statistic, "Statistics (stat: NAME)", false},
});

struct Listing {
  std::string_view topic;
  std::string heading;
  std::vector<CatalogEntry> rows;
};

Listing listing_of(const Topic& topic, const reference::Entries& entries) {
  std::vector<CatalogEntry> rows = summary_rows(entries);
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (entries[i]->is_member())
      rows[i].help = fmt::format("{}: {}", fmt::join(entries[i]->owners, ", "), rows[i].help);
  return {topic.name, std::string(topic.heading), rows};
}

Listing lesson_listing() {
  Listing listing{"lessons", "Lessons (orrery gui NAME)", {}};
  for (const lesson::Entry& entry : lesson::shipped_lessons())
    listing.rows.push_back({entry.name, fmt::format("{} ({} min)", entry.title, entry.minutes)});
  return listing;
}

ExitCode print_listings(const std::vector<Listing>& listings, const ListOptions& options) {
  nlohmann::ordered_json entries = nlohmann::ordered_json::array();
  std::vector<std::string> tables;
  for (const Listing& listing : listings) {
    for (const CatalogEntry& row : listing.rows)
      entries.push_back({{"topic", listing.topic}, {"name", row.name}, {"summary", row.help}});
    const bool needs_heading = options.topic.empty() || !options.search.empty();
    tables.push_back((needs_heading ? wrapped(listing.heading, page().width, "") : "") + entries_text(listing.rows));
  }
  if (options.json)
    print_json({{"entries", entries}});
  else
    print(fmt::format("{}", fmt::join(tables, "\n")));
  return ExitCode::held;
}

ExitCode list_overview(const ListOptions& options) {
  std::vector<Listing> listings;
  std::vector<std::string_view> topics{"lessons", "exercises", "challenges"};
  if (options.all) listings.push_back(lesson_listing());
  for (const Topic& topic : kTopics) {
    if (topic.is_main) topics.push_back(topic.name);
    if (options.all ? topic.is_main : topic.category == Category::pattern)
      listings.push_back(listing_of(topic, listed(topic.category)));
  }
  for (const Topic& topic : kTopics)
    if (!topic.is_main) topics.push_back(topic.name);
  if (!options.all) {
    Listing& first = listings.emplace_back(Listing{"scenarios", "Scenarios to start with (orrery run NAME)", {}});
    for (const std::string_view name : reference::starters())
      if (const auto found = find_scenario(name))
        first.rows.push_back({found->name, read_library_entry(found->path).title});
  }
  if (!options.all && !options.json) {
    std::vector<std::string_view> names;
    for (const CatalogEntry& pattern : listings.front().rows) names.push_back(pattern.name);
    print(fmt::format("{}\n{}\n", listings.front().heading,
                      wrapped(fmt::format("{}", fmt::join(names, ", ")), page().width, "  ")));
    listings.erase(listings.begin());
  }
  print_listings(listings, options);
  if (options.json) return ExitCode::held;
  print("\n");
  print_paragraph(fmt::format("More (orrery list TOPIC): {}.", fmt::join(topics, ", ")), "");
  print_paragraph("`orrery describe NAME` explains a name or term; `orrery list --search WORDS` searches.", "");
  return ExitCode::held;
}

// As text without a topic, each category is limited to its best matches. Scenarios are always listed in full.
ExitCode list_matches(const ListOptions& options, const Topic* only) {
  constexpr std::size_t kBestMatches = 4;
  const reference::SearchResult result =
      reference::search(options.search, only ? listed(only->category) : all_listed());
  if (result.hits.empty())
    return cli::refuse("list", fmt::format("no {} match '{}'; try fewer or other words", only ? only->name : "entries",
                                           options.search));
  const auto note = options.json ? complain_text : print;
  if (!result.corrected.empty()) note(fmt::format("Showing results for '{}'.\n\n", result.corrected));
  for (const reference::Entry* meaning : result.meanings)
    if (meaning->category == Category::not_modelled)
      note(fmt::format("Not modelled: {}. Showing the nearest matches.\n\n", meaning->name));
  std::vector<Listing> listings;
  for (const Topic& topic : kTopics) {
    reference::Entries hits = result.hits;
    std::erase_if(hits, [&](const reference::Entry* hit) { return hit->category != topic.category; });
    if (hits.empty()) continue;
    Listing& listing = listings.emplace_back(listing_of(topic, hits));
    const bool is_cut = only == nullptr && !options.all && !options.json && topic.category != Category::scenario;
    if (is_cut && hits.size() > kBestMatches) {
      listing.heading += fmt::format(": best {} of {}; `orrery list {} --search WORDS` shows all", kBestMatches,
                                     hits.size(), topic.name);
      listing.rows.resize(kBestMatches);
    }
  }
  return print_listings(listings, options);
}

}  // namespace

std::vector<std::string> list_topics() {
  std::vector<std::string> names;
  for (const Topic& topic : kTopics) {
    names.emplace_back(topic.name);
    if (!topic.other_name.empty()) names.emplace_back(topic.other_name);
  }
  names.insert(names.end(), {"lessons", "exercises", "challenges"});
  return names;
}

ExitCode list(const ListOptions& options) {
  const std::string& topic = options.topic;
  if (topic == "lessons" || topic == "exercises" || topic == "challenges") {
    if (!options.search.empty()) return cli::refuse("list", "--search does not apply to " + topic);
    if (topic == "lessons") return print_listings({lesson_listing()}, options);
    return print_listings({{topic, {}, in_tools(topic == "exercises" ? exercise_rows : challenge_rows)()}}, options);
  }
  const Topic* chosen = nullptr;
  for (const Topic& one : kTopics)
    if (!topic.empty() && (topic == one.name || topic == one.other_name)) chosen = &one;
  if (!topic.empty() && chosen == nullptr) {
    const std::vector<std::string> topics = list_topics();
    return cli::refuse("list", fmt::format("unknown topic '{}'{}; use --search WORDS, or one of the topics: {}", topic,
                                           suggestion(topic, {topics.begin(), topics.end()}), fmt::join(topics, ", ")));
  }
  if (!options.search.empty()) return list_matches(options, chosen);
  if (chosen == nullptr) return list_overview(options);
  return print_listings({listing_of(*chosen, listed(chosen->category))}, options);
}

}  // namespace orrery::cli
