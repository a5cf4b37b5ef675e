#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "cli/catalog.h"
#include "cli/commands.h"
#include "core/value_text.h"
#include "lesson/catalog.h"
#include "reference/search.h"

namespace orrery::cli {

using reference::Category;

namespace {

struct Topic {
  std::string_view name;
  Category category;
  std::string_view heading;
  bool is_in_overview = true;  // printed by a plain `orrery list`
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

std::string listing_text(const reference::Entries& entries) {
  std::vector<CatalogEntry> rows = summary_rows(entries);
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (entries[i]->is_member())
      rows[i].help = fmt::format("{}: {}", fmt::join(entries[i]->owners, ", "), rows[i].help);
  return entries_text(rows);
}

ExitCode list_lessons(const std::string& search) {
  if (!search.empty()) return cli::refuse("list", "--search does not apply to lessons");
  std::vector<CatalogEntry> rows;
  for (const lesson::Entry& entry : lesson::shipped_lessons())
    rows.push_back({entry.name, fmt::format("{} ({} min)", entry.title, entry.minutes)});
  print(entries_text(rows));
  return ExitCode::held;
}

void list_overview() {
  std::vector<std::string_view> omitted;
  print("Lessons (orrery gui NAME)\n");
  list_lessons({});
  print("\n");
  for (const Topic& topic : kTopics) {
    if (topic.is_in_overview)
      print(fmt::format("{}\n{}\n", topic.heading, listing_text(listed(topic.category))));
    else
      omitted.push_back(topic.name);
  }
  print_paragraph(fmt::format("More topics (orrery list TOPIC): {}.", fmt::join(omitted, ", ")), "");
  print_paragraph("`orrery describe NAME` explains a name or term; `orrery list --search WORDS` searches.", "");
}

// Without a topic, each category is limited to its best matches. Scenarios are always listed in full.
ExitCode list_matches(const std::string& query, const Topic* only) {
  constexpr std::size_t kBestMatches = 4;
  const reference::SearchResult result = reference::search(query, only ? listed(only->category) : all_listed());
  if (result.hits.empty())
    return cli::refuse("list",
                       fmt::format("no {} match '{}'; try fewer or other words", only ? only->name : "entries", query));
  if (!result.corrected.empty()) print(fmt::format("Showing results for '{}'.\n\n", result.corrected));
  for (const reference::Entry* meaning : result.meanings)
    if (meaning->category == Category::not_modelled)
      print(fmt::format("Not modelled: {}. Showing the nearest matches.\n\n", meaning->name));
  std::vector<std::string> tables;
  for (const Topic& topic : kTopics) {
    reference::Entries hits = result.hits;
    std::erase_if(hits, [&](const reference::Entry* hit) { return hit->category != topic.category; });
    if (hits.empty()) continue;
    std::string heading(topic.heading);
    if (only == nullptr && topic.category != Category::scenario && hits.size() > kBestMatches) {
      heading += fmt::format(": best {} of {}; `orrery list {} --search WORDS` shows all", kBestMatches, hits.size(),
                             topic.name);
      hits.resize(kBestMatches);
    }
    tables.push_back(wrapped(heading, page().width, "") + listing_text(hits));
  }
  print(fmt::format("{}", fmt::join(tables, "\n")));
  return ExitCode::held;
}

}  // namespace

std::vector<std::string> list_topics() {
  std::vector<std::string> names;
  for (const Topic& topic : kTopics) {
    names.emplace_back(topic.name);
    if (!topic.other_name.empty()) names.emplace_back(topic.other_name);
  }
  names.emplace_back("lessons");
  return names;
}

ExitCode list(const std::string& topic, const std::string& search) {
  if (topic == "lessons") return list_lessons(search);
  const Topic* chosen = nullptr;
  for (const Topic& one : kTopics)
    if (!topic.empty() && (topic == one.name || topic == one.other_name)) chosen = &one;
  if (!topic.empty() && chosen == nullptr) {
    const std::vector<std::string> topics = list_topics();
    return cli::refuse("list", fmt::format("unknown topic '{}'{}; use --search WORDS, or one of the topics: {}", topic,
                                           suggestion(topic, {topics.begin(), topics.end()}), fmt::join(topics, ", ")));
  }
  if (!search.empty()) return list_matches(search, chosen);
  if (chosen == nullptr)
    list_overview();
  else
    print(listing_text(listed(chosen->category)));
  return ExitCode::held;
}

}  // namespace orrery::cli
