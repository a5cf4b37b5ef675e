#include "scenario/expectations/condition_words.h"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "scenario/checks/group_checks.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/scenario.h"

namespace orrery {

namespace {

enum class Comparison : std::uint8_t { at_most, at_least, equal, between, unsupported };

struct ComparisonSign {
  std::string_view text;
  Comparison comparison;
  std::string_view instead = {};  // of an unsupported sign
};

// Of the signs that match at one position, the first counts.
constexpr ComparisonSign kComparisonSigns[] = {
    {"<=", Comparison::at_most},
    {"≤", Comparison::at_most},
    {" is at most ", Comparison::at_most},
    {" at most ", Comparison::at_most},
    {" at_most ", Comparison::at_most},
    {">=", Comparison::at_least},
    {"≥", Comparison::at_least},
    {" is at least ", Comparison::at_least},
    {" at least ", Comparison::at_least},
    {" at_least ", Comparison::at_least},
    {" is between ", Comparison::between},
    {" between ", Comparison::between},
    {"=<", Comparison::unsupported, "<="},
    {"=>", Comparison::unsupported, ">="},
    {"!=", Comparison::unsupported},
    {"<", Comparison::unsupported, "<="},
    {" below ", Comparison::unsupported, "<="},
    {">", Comparison::unsupported, ">="},
    {" above ", Comparison::unsupported, ">="},
    {"==", Comparison::equal},
    {"=", Comparison::equal},
    {" is ", Comparison::equal},
    {" exactly ", Comparison::equal},
};

struct FoundSign {
  const ComparisonSign* sign = nullptr;
  std::string_view before, written, after;
};

// The first sign outside quoted names and the arrows of links.
std::optional<FoundSign> find_sign(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view rest = text.substr(at);
    const std::size_t skipped = rest.starts_with("<->") ? 3 : rest.starts_with("->") ? 2 : quoted_length(rest);
    for (const ComparisonSign& sign : kComparisonSigns)
      if (skipped == 0 && rest.starts_with(sign.text))
        return FoundSign{&sign, text.substr(0, at), rest.substr(0, sign.text.size()), rest.substr(sign.text.size())};
    at += std::max<std::size_t>(skipped, 1);
  }
  return std::nullopt;
}

// Removes " WORD VALUE" from the end of the text, and returns the value.
std::optional<std::string_view> take_last_clause(std::string_view& text, std::string_view word) {
  const std::size_t at = find_unquoted(text, word);
  if (at == std::string_view::npos) return std::nullopt;
  const std::string_view value = ascii::trimmed(text.substr(at + word.size()));
  if (value.empty()) return std::nullopt;
  text = text.substr(0, at);
  return value;
}

// "[all] invariants [hold]", "[invariant] NAME holds", "[invariant] NAME is violated" or "no damage".
// "of GROUP" can follow the name.
std::optional<ConditionWords> split_invariants(std::string_view text) {
  std::vector<std::string_view> parts = words(text);
  ConditionWords condition;
  const bool holds = !parts.empty() && (parts.back() == "hold" || parts.back() == "holds");
  if (holds) parts.pop_back();
  if (!holds && parts.size() > 2 && parts.end()[-2] == "is" && parts.back() == kViolated) {
    condition.is = parts.back();
    parts.resize(parts.size() - 2);
  }
  const auto of = std::ranges::find(parts, "of");
  const bool has_scope = (holds || condition.is) && of != parts.begin() && parts.end() - of > 1;
  if (has_scope) {
    condition.measure = {of[-1].begin(), parts.back().end()};
    parts.erase(of, parts.end());
  }
  const bool has_noun = parts.size() == 2 && parts[0] == "invariant";
  if (parts == std::vector<std::string_view>{"invariants"} ||
      parts == std::vector<std::string_view>{"all", "invariants"})
    condition.invariants = "all";
  else if (parts == std::vector<std::string_view>{"no", "damage"})
    condition.invariants = kNoDamage;
  else if (has_noun || (parts.size() == 1 && (holds || condition.is)))
    condition.invariants = parts.back();
  return condition.invariants ? std::optional(condition) : std::nullopt;
}

using WordsRead = tl::expected<void, WordsError>;

WordsRead set_bound(std::optional<std::string_view>& bound, std::string_view value, const FoundSign& found) {
  const std::string_view sign = ascii::trimmed(found.written);
  if (bound) return tl::unexpected(WordsError{sign, "this condition has the same kind of bound twice"});
  bound = ascii::trimmed(value);
  if (bound->empty()) return tl::unexpected(WordsError{sign, fmt::format("a bound must follow '{}'", sign)});
  return {};
}

// Reads the bound after a sign, and a second one after `and`.
WordsRead read_comparison(ConditionWords& condition, const FoundSign& found) {
  constexpr std::string_view kAnd = " and";
  const std::string_view sign = ascii::trimmed(found.written);
  const std::optional<FoundSign> next = find_sign(found.after);
  std::string_view value = next ? next->before.substr(0, next->before.find_last_not_of(' ') + 1) : found.after;
  if (next && (!value.ends_with(kAnd) || found.sign->comparison == Comparison::between))
    return tl::unexpected(WordsError{ascii::trimmed(next->written), "a condition compares one measure",
                                     "write each condition separately, or MEASURE between LOW and HIGH"});
  if (next) value.remove_suffix(kAnd.size());
  WordsRead read;
  switch (found.sign->comparison) {
    case Comparison::at_most: read = set_bound(condition.at_most, value, found); break;
    case Comparison::at_least: read = set_bound(condition.at_least, value, found); break;
    case Comparison::equal: read = set_bound(condition.is, value, found); break;
    case Comparison::between: {
      const std::optional<std::string_view> high = take_last_clause(value, " and ");
      if (!high) return tl::unexpected(WordsError{sign, "expected MEASURE between LOW and HIGH"});
      read = set_bound(condition.at_least, value, found).and_then([&] {
        return set_bound(condition.at_most, *high, found);
      });
      break;
    }
    case Comparison::unsupported:
      return tl::unexpected(
          WordsError{sign, fmt::format("expected <=, >= or ==, found '{}'; a bound includes its own value", sign),
                     found.sign->instead.empty() ? std::string()
                                                 : fmt::format("did you mean '{} {} {}'?", ascii::trimmed(found.before),
                                                               found.sign->instead, ascii::trimmed(value))});
  }
  return read && next ? read_comparison(condition, *next) : read;
}

// What only a target can have.
std::optional<WordsError> objection_to_expectation(const ConditionWords& condition) {
  if (condition.name)
    return WordsError{*condition.name, "an expectation has no name",
                      "remove `as NAME`; the map form has the key 'hint' for an explanation"};
  if (const std::size_t per = find_quotient_word(condition.measure); per != std::string_view::npos)
    return WordsError{condition.measure.substr(per + 1), "an expectation bounds one metric, not a quotient",
                      "a target of `orrery batch` can bound a quotient"};
  return std::nullopt;
}

tl::expected<YamlNode, WordsError> condition_map(const YamlNode& item, const PlaceOfPart& place_of) {
  const auto condition = split_condition(item.text);
  if (!condition) return tl::unexpected(condition.error());
  if (const auto objection = objection_to_expectation(*condition)) return tl::unexpected(*objection);
  YamlNode map = condition->invariants ? empty_map() : measure_map(condition->measure_words(), place_of);
  map.place = item.place;
  const auto add = [&](const char* key, const std::optional<std::string_view>& part) {
    if (!part) return;
    const Place place = part == "all" || part == kNoDamage ? item.place : place_of(*part);
    map.entries.push_back({key, place, text_node(std::string(*part), place)});
  };
  add("invariants", condition->invariants);
  if (condition->invariants && !condition->measure.empty()) add("of", condition->measure_words().of);
  add("at_least", condition->at_least);
  add("at_most", condition->at_most);
  add("is", condition->is);
  add("for", condition->covered);
  return map;
}

}  // namespace

MeasureWords ConditionWords::measure_words() const {
  MeasureWords parts = split_measure(measure);
  if (during) parts.during = during;
  return parts;
}

std::string ConditionWords::measure_text() const {
  return during ? fmt::format("{} during {}", measure, *during) : std::string(measure);
}

tl::expected<ConditionWords, WordsError> split_condition(std::string_view text) {
  const std::string_view whole = text;
  text = ascii::trimmed(text);
  if (const auto invariants = split_invariants(text)) return *invariants;
  std::optional<FoundSign> found = find_sign(text);
  if (!found || found->before.empty())
    return tl::unexpected(
        WordsError{whole, fmt::format("expected a condition such as 'p99 latency of user <= 200ms' or 'invariants "
                                      "hold', found {}",
                                      in_quotes(text))});
  ConditionWords condition;
  condition.measure = found->before.substr(0, found->before.find_last_not_of(' ') + 1);
  condition.name = take_last_clause(found->after, " as ");
  if (!condition.name) condition.name = take_last_clause(condition.measure, " as ");
  condition.covered = take_last_clause(found->after, " for ");
  if (condition.covered && condition.covered != kSuccesses)
    return tl::unexpected(WordsError{*condition.covered,
                                     fmt::format("expected 'for successes', found {}", in_quotes(*condition.covered)),
                                     "write a window before it, with `during`"});
  condition.during = take_last_clause(found->after, " during ");
  if (const WordsRead read = read_comparison(condition, *found); !read) return tl::unexpected(read.error());
  if (const std::size_t every = find_unquoted(text, " every "); every != std::string_view::npos)
    return tl::unexpected(WordsError{text.substr(every + 1), "a condition bounds one value, not a time series",
                                     "choose one window with `during`"});
  if (condition.during &&
      (split_measure(condition.measure).during || find_quotient_word(condition.measure) != text.npos))
    return tl::unexpected(WordsError{*condition.during, "write the window once after each metric, before the bound"});
  return condition;
}

std::optional<YamlNode> read_expectation_map(Reporter& reporter, const YamlNode& item) {
  if (!item.is_text()) return item;
  const PlaceOfPart place_of = places_in(reporter, item);
  auto map = condition_map(item, place_of);
  if (map) return *std::move(map);
  reporter.error(place_of(map.error().part), map.error().text, map.error().note);
  return std::nullopt;
}

YamlNode expectation_map(const YamlNode& item) {
  if (!item.is_text()) return item;
  return condition_map(item, [&](std::string_view) { return item.place; }).value_or(item);
}

YamlNode expectation_in_words(const YamlNode& map) {
  std::string text;
  const auto add = [&](std::string_view key, std::string_view before, std::string_view after = {}) {
    if (child(map, key) != nullptr) text += fmt::format("{}{}{}", before, text_at(map, key), after);
  };
  const bool is_of_invariants = child(map, "invariants") != nullptr;
  add("invariants", "");
  add("stat", "", " ");
  add("metric", "");
  add("of", " of ");
  if (is_of_invariants && child(map, "is") == nullptr) text += " holds";
  if (text == "all holds") text = "invariants hold";
  if (text == "no-damage holds") text = "no damage";
  add("during", " during ");
  add("at_least", " >= ");
  add("at_most", child(map, "at_least") != nullptr ? " and <= " : " <= ");
  add("is", is_of_invariants ? " is " : " == ");
  add("for", " for ");
  YamlNode written = text_node(text);
  const YamlNode read = expectation_map(written);
  const auto is_kept = [&](const YamlEntry& entry) {
    return entry.value.is_text() && text_at(read, entry.key) == entry.value.text;
  };
  return read.entries.size() == map.entries.size() && std::ranges::all_of(map.entries, is_kept) ? written : map;
}

}  // namespace orrery
