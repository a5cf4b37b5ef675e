#include "apps/cli/describe/command_describe.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/common/file_kind.h"
#include "apps/cli/common/loading.h"
#include "apps/cli/describe/catalog.h"
#include "apps/cli/describe/command_list.h"
#include "apps/cli/describe/describe_entry.h"
#include "apps/cli/describe/describe_scenario.h"
#include "apps/cli/documents/documents.h"
#include "apps/cli/help/manual.h"
#include "base/core/value_text.h"
#include "run/terminal.h"
#include "scenario/library.h"
#include "scenario/migration/old_names.h"
#include "scenario/reference/lookup.h"
#include "scenario/reference/search.h"
#include "scenario/reference/words.h"
#include "study/experiment/catalog.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

namespace {

ExitCode describe_scenario_file(const std::string& what, std::optional<std::uint64_t> seed) {
  const auto text = read_text(what);
  const auto scenario = text ? load(*text, {}, {}) : tl::unexpected(text.error());
  if (!scenario) {
    complain_text(scenario.error());
    return ExitCode::bad_input;
  }
  std::vector<Scenario> variants;
  if (!scenario->variants.empty()) variants = load_each(*text, {}, {}).value();
  describe_scenario(*scenario, variants, seed);
  return ExitCode::held;
}

ExitCode describe_format(const std::string& name, language::Format format) {
  print(fmt::format("{0}: the keys of a file; `orrery schema {0}` prints them as a JSON Schema\n", name));
  for (const language::Section* section : format) {
    std::vector<CatalogEntry> keys;
    for (const language::Key& key : section->keys)
      keys.push_back({std::string(key.name()),
                      fmt::format("{}{}{}", key.parameter.help, key.required ? " (required)" : "",
                                  key.section == nullptr ? "" : fmt::format("; see {}", key.section->name))});
    print_entries(section->name, keys);
  }
  return ExitCode::held;
}

// Some terms contain a slash, such as "pub/sub".
bool is_scenario_name(const std::string& what) {
  if (what.ends_with(".yaml") || what.ends_with(".yml")) return true;
  return what.find('/') != std::string::npos &&
         (find_scenario(what) || std::ranges::none_of(reference::named(what), &reference::Entry::is_glossary));
}

ExitCode complain_unknown(const std::string& what) {
  if (const std::string note = migration::renaming_note(what); !note.empty()) return refuse("describe", note);
  if (reference::contains(list_topics(), what))
    return refuse("describe", fmt::format("'{0}' is a topic: `orrery list {0}` shows every one", what));
  std::vector<std::string_view> in_folder;
  for (const reference::Entry& scenario : reference::library_scenarios()) {
    if (scenario.name.starts_with(what + "/")) in_folder.push_back(scenario.name);
    if (scenario.name.ends_with("/" + what))
      return refuse("describe", fmt::format("unknown name '{}' (did you mean '{}'?)", what, scenario.name));
  }
  if (!in_folder.empty())
    return refuse("describe", fmt::format("'{}' is a folder with the scenarios {}", what, fmt::join(in_folder, ", ")));

  const reference::Entries all = all_listed();
  std::vector<std::string_view> names;
  // The first of two equally near names is suggested, so identifiers go before glossary terms.
  for (const reference::Entry* entry : all) {
    names.insert(entry->is_glossary() ? names.end() : names.begin(), entry->name);
    names.insert(names.end(), entry->synonyms.begin(), entry->synonyms.end());
    names.insert(names.end(), entry->related.begin(), entry->related.end());
  }
  constexpr std::size_t kMostRelated = 6;
  std::vector<std::string_view> related;
  for (const reference::Entry* hit : reference::search(what, all).hits)
    if (related.size() < kMostRelated) reference::add_once(related, hit->name);
  return refuse("describe",
                fmt::format("unknown name or term '{}'{}{}{}; `orrery list --search WORDS` searches all text", what,
                            suggestion(what, names), manual_hint(what),
                            related.empty() ? "" : fmt::format("; related: {}", fmt::join(related, ", "))));
}

void print_meanings(const reference::Entries& meanings) {
  std::vector<std::string> names;
  for (const reference::Entry* meaning : meanings) reference::add_once(names, reference::qualified_name(*meaning));
  print_paragraph(fmt::format("{} entries match. To see only one, use `orrery describe` with:", meanings.size()), "");
  print(fmt::format("  {}\n", fmt::join(names, "\n  ")));
}

}  // namespace

Words describe_candidates(const Words&) {
  Words list;
  for (const reference::Entry* entry : all_listed()) {
    if (entry->is_member()) continue;
    reference::add_once(list, entry->is_glossary()
                                  ? fmt::format("{}", fmt::join(reference::split_words(entry->name), "-"))
                                  : entry->name);
  }
  return list;
}

// A name may mean more than one thing: all of them are described.
ExitCode describe(const DescribeOptions& options) {
  const auto& [what, seed] = options;
  if (what == "lesson" || what == "course" || what == "exercise" || what == "challenge")
    return describe_format(what, in_tools(document_format)(what));
  // The folder of a student's exercise often has the name of its pattern.
  if (const FileKind kind = kind_of(what);
      kind != FileKind::course && kind != FileKind::unknown && reference::lookup(what).empty()) {
    using enum FileKind;
    if (kind == exercise || kind == challenge) return in_tools(describe_exercise)(what);
    if (const std::string wrong = wrong_kind_error(what, {scenario, experiment, lesson, exercise, challenge});
        !wrong.empty())
      return refuse("describe", wrong);
  }
  if (lesson::names_lessons(what)) return in_tools(describe_lesson)(what, seed.value_or(1));
  if (const std::string file = experiment::find_experiment(what); !file.empty())
    return in_tools(describe_experiment)(what, file);
  if (is_scenario_name(what)) return describe_scenario_file(what, seed);
  const reference::Entries meanings = reference::lookup(what);
  if (meanings.empty()) return complain_unknown(what);
  if (meanings.size() > 1) print_meanings(meanings);
  for (const reference::Entry* meaning : meanings) {
    if (meanings.size() > 1) print("\n");
    describe_entry(*meaning);
  }
  if (reference::contains(list_topics(), what)) print(fmt::format("\n`orrery list {0}` lists all {0}.\n", what));
  return ExitCode::held;
}

}  // namespace orrery::cli
