#include "scenario/migration/names_in_words.h"

#include <algorithm>

#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "scenario/accepted_harm.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/migration/migration.h"

namespace orrery::migration {

namespace {

WordChanges changes_in_measure(std::string_view text) {
  // A label, a time series or a bound can follow a metric that has no selector.
  for (const std::string_view end : {" as ", " every ", "<", ">", ","}) text = text.substr(0, find_unquoted(text, end));
  const MeasureWords measure = split_measure(text);
  const std::string given = measure.metric_name(), name = current_name(NameKind::metric, given);
  return name == given ? WordChanges() : WordChanges{{measure.metric, name}};
}

}  // namespace

void append(WordChanges& changes, const WordChanges& more) { changes.insert(changes.end(), more.begin(), more.end()); }

std::vector<std::string_view> unquoted_parts(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(find_unquoted(text, separator, at), text.size());
    parts.push_back(text.substr(at, end - at));
    at = end + separator.size();
  }
  return parts;
}

std::vector<std::string_view> placeholders_of(std::string_view text) {
  std::vector<std::string_view> inside;
  for (std::size_t at = text.find('{'); at != std::string_view::npos; at = text.find('{', at)) {
    if (text.substr(at).starts_with("{{")) {
      at += 2;
      continue;
    }
    const std::size_t close = find_closing_brace(text, at);
    if (close == std::string_view::npos) break;
    inside.push_back(text.substr(at + 1, close - at - 1));
    at = close;
  }
  return inside;
}

WordChanges changes_in_name(NameKind kind, std::string_view name) { return {{name, current_name(kind, name)}}; }

WordChanges changes_in_words(std::string_view text) {
  if (const auto condition = split_condition(text)) {
    if (!condition->invariants)
      text = condition->measure;
    else if (find_rename(NameKind::invariant, *condition->invariants) != nullptr)
      return changes_in_name(NameKind::invariant, *condition->invariants);
  }
  const std::size_t per = find_quotient_word(text);
  WordChanges changes = changes_in_measure(text.substr(0, per));
  if (per != std::string_view::npos) append(changes, changes_in_measure(text.substr(per + kQuotientWord.size())));
  return changes;
}

WordChanges changes_in_guards(std::string_view text) {
  WordChanges changes;
  for (const std::string_view guard : unquoted_parts(text, ",")) append(changes, changes_in_measure(guard));
  return changes;
}

WordChanges changes_in_harm(std::string_view text) {
  const std::optional<HarmName> name = read_harm_name(text);
  if (!name || name->harm != SevereHarm::violations) return {};
  return changes_in_name(NameKind::invariant, words(text).back());
}

WordChanges changes_in_value(const Rename& rename, std::string_view text) {
  WordChanges changes;
  for (const std::string_view range : unquoted_parts(text.substr(0, text.find(" by ")), ".."))
    for (const std::string_view end : unquoted_parts(range, " to "))
      changes.push_back({ascii::trimmed(end), rename.converted(ascii::trimmed(end))});
  std::erase_if(changes, [](const WordChange& change) { return change.part.empty(); });
  return changes;
}

std::string migrated_words(std::string_view text) { return with_changes(text, changes_in_words(text)); }
std::string migrated_harm(std::string_view text) { return with_changes(text, changes_in_harm(text)); }

}  // namespace orrery::migration
