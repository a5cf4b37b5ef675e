#include "scenario/reference/search.h"

#include <cmath>
#include <map>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/reference/catalog.h"
#include "scenario/reference/lookup.h"
#include "scenario/reference/shelves.h"
#include "scenario/reference/words.h"

namespace orrery::reference {

namespace {

// Scores for the query as a whole.
constexpr int kSameName = 400;
constexpr int kIntroducesPattern = 200;
constexpr int kMainTerm = 60;
constexpr int kLinked = 40;
constexpr int kLinkedIndirectly = 3;
constexpr int kUsesLinked = 1;
// Scores for each word of the query.
constexpr int kInHeading = 8;
constexpr int kInKeywords = 4;
constexpr int kInText = 2;

// A scenario's name without its folder.
std::string_view short_name(const Entry& entry) {
  const std::string_view name = entry.name;
  return entry.category == Category::scenario ? name.substr(name.rfind('/') + 1) : name;
}

std::string heading_of(const Entry& entry) {
  return fmt::format("{} {} {} {}", short_name(entry), fmt::join(entry.synonyms, " "), fmt::join(entry.related, " "),
                     entry.category == Category::scenario ? entry.summary + " " + entry.question : "");
}

std::string keywords_of(const Entry& entry) {
  if (entry.category != Category::scenario) return {};
  return fmt::format("{} {} {} {}", entry.name, fmt::join(entry.patterns, " "), fmt::join(entry.owners, " "),
                     fmt::join(entry.see, " "));
}

int word_score(const Entry& entry, const std::string& word) {
  const auto occurs_in = [&, key = search_key(word)](std::string_view text) {
    return std::ranges::any_of(split_words(text), [&](const std::string& other) {
      return other.starts_with(word) || (other.front() == word.front() && search_key(other) == key);
    });
  };
  if (occurs_in(heading_of(entry))) return kInHeading;
  if (occurs_in(keywords_of(entry))) return kInKeywords;
  return occurs_in(entry.summary) || occurs_in(entry.details) ? kInText : 0;
}

int text_score(const Entry& entry, const std::vector<std::string>& words) {
  int total = 0;
  for (const std::string& word : words) {
    const int score = word_score(entry, word);
    if (score == 0) return 0;
    total += score;
  }
  return total;
}

// How directly a scenario demonstrates a catalog entry.
int scenario_score(const Entry& scenario, const Entry& subject) {
  for (const std::string& term : scenario.see)
    if (contains(term_meanings(scenario, term), &subject)) return term == scenario.see.front() ? kMainTerm : kLinked;
  if (!contains(subject.see, scenario.name)) return 0;
  return subject.category == Category::pattern ? kIntroducesPattern : kLinked;
}

bool uses(const Entry& scenario, const Entry& subject) {
  if (subject.category == Category::pattern) return contains(scenario.patterns, subject.name);
  if (subject.category == Category::kind) return contains(scenario.owners, subject.name);
  return subject.category == Category::setting && contains(scenario.owners, subject.owners.front());
}

// Orrery's equivalents of the meanings. A plain term needs them only if no candidate demonstrates it.
Entries equivalents_of(const Entries& meanings, const Entries& candidates) {
  Entries equivalents;
  for (const Entry* meaning : meanings) {
    const auto demonstrates = [&](const Entry* entry) {
      return entry->category == Category::scenario && scenario_score(*entry, *meaning) > 0;
    };
    if (meaning->category == Category::term && std::ranges::any_of(candidates, demonstrates)) continue;
    for (const std::string& name : meaning->see)
      if (const Entry* target = resolve(*meaning, name)) equivalents.push_back(target);
  }
  return equivalents;
}

int link_score(const Entry& entry, const Entries& meanings, const Entries& equivalents) {
  if (contains(meanings, &entry)) return kSameName;
  if (contains(equivalents, &entry)) return kLinked;
  if (entry.category != Category::scenario) return 0;
  int score = 0;
  for (const Entry* meaning : meanings) score = std::max(score, scenario_score(entry, *meaning));
  for (const Entry* equivalent : equivalents) {
    if (scenario_score(entry, *equivalent) > 0) score += kLinkedIndirectly;
    if (uses(entry, *equivalent)) score += kUsesLinked;
  }
  return score;
}

SearchResult rank(std::string_view query, const Entries& candidates) {
  SearchResult result;
  result.meanings = lookup(query);
  const Entries equivalents = equivalents_of(result.meanings, candidates);
  const std::vector<std::string> words = split_words(query);
  std::multimap<int, const Entry*, std::greater<>> ranked;
  for (const Entry* entry : candidates) {
    const int score = (search_key(short_name(*entry)) == search_key(query) ? kSameName : 0) +
                      text_score(*entry, words) + link_score(*entry, result.meanings, equivalents);
    if (score > 0) ranked.emplace(score, entry);
  }
  for (const auto& [score, entry] : ranked) result.hits.push_back(entry);
  return result;
}

// Replaces each word that is in no candidate with the nearest one that is, or else leaves it.
std::string correct_spelling(std::string_view query, const Entries& candidates) {
  std::vector<std::string> vocabulary;
  for (const Entry* entry : candidates)
    std::ranges::move(split_words(heading_of(*entry) + " " + keywords_of(*entry)), std::back_inserter(vocabulary));
  std::vector<std::string> words = split_words(query);
  for (std::string& word : words) {
    const auto has_it = [stem = stem_of(word)](const Entry* entry) { return word_score(*entry, stem) > 0; };
    if (is_filler(word) || !similar_stems(word).empty() || std::ranges::any_of(candidates, has_it)) continue;
    const std::string nearest = nearest_name(word, {vocabulary.begin(), vocabulary.end()});
    if (nearest.starts_with(word.front())) word = nearest;
  }
  return fmt::format("{}", fmt::join(words, " "));
}

// How much each stem says about the entry, from 0 to 1.
std::map<std::string, double> stem_weights(const Entry& entry) {
  std::map<std::string, double> weights;
  const auto add = [&](std::string_view text, double weight) {
    for (const std::string& word : split_words(text)) {
      double& total = weights[stem_of(word)];
      total += (1 - total) * weight;
    }
  };
  add(heading_of(entry), 0.7);
  add(keywords_of(entry), 0.25);
  add(entry.summary + " " + entry.details, 0.22);
  if (entry.category == Category::scenario)
    for (const std::string& term : entry.see)
      for (const Entry* meaning : term_meanings(entry, term)) add(heading_of(*meaning), 0.2);
  return weights;
}

// Ranks by the words of a question, their other forms and their synonyms. A word counts by its inverse document
// frequency. A hit matches more than `least_share` of the words, and scores at least 45% of the best.
Entries answer(std::string_view question, const Entries& candidates, double least_share) {
  constexpr double kOfSynonym = 0.65, kOfBest = 0.45;
  std::vector<std::string> words = split_words(question);
  std::erase_if(words, is_filler);
  std::vector<std::map<std::string, double>> texts;
  for (const Entry* entry : candidates) texts.push_back(stem_weights(*entry));
  std::vector<double> scores(texts.size()), shares(texts.size());
  for (const std::string& word : words) {
    std::vector<std::string> stems = similar_stems(word);
    stems.push_back(stem_of(word));
    std::vector<double> matches(texts.size());
    double frequency = 1;
    for (std::size_t i = 0; i < texts.size(); frequency += matches[i++])
      for (const std::string& stem : stems)
        if (const auto found = texts[i].find(stem); found != texts[i].end())
          matches[i] = std::max(matches[i], found->second * (stem == stems.back() ? 1 : kOfSynonym));
    for (std::size_t i = 0; i < texts.size(); ++i) {
      scores[i] += matches[i] * std::log(1 + static_cast<double>(texts.size()) / frequency);
      shares[i] += matches[i] > 0 ? 1 / static_cast<double>(words.size()) : 0;
    }
  }
  std::multimap<double, const Entry*, std::greater<>> ranked;
  for (std::size_t i = 0; i < texts.size(); ++i)
    if (shares[i] > least_share) ranked.emplace(scores[i] * std::sqrt(shares[i]), candidates[i]);
  Entries hits;
  for (const auto& [score, entry] : ranked)
    if (score >= kOfBest * ranked.begin()->first) hits.push_back(entry);
  return hits;
}

SearchResult rank_tolerantly(std::string_view query, const Entries& candidates) {
  SearchResult result = rank(query, candidates);
  if (!result.hits.empty() &&
      (!result.meanings.empty() || search_key(short_name(*result.hits[0])) == search_key(query)))
    return result;
  const std::vector<std::string> words = split_words(query);
  const bool is_question = words.size() > 3 || std::ranges::any_of(words, is_filler);
  Entries hits = answer(query, candidates, is_question ? 0.3 : 0.5);
  // A story may contain every word of a question by chance.
  if (!is_question || hits.empty())
    for (const Entry* hit : result.hits) add_once(hits, hit);
  result.hits = std::move(hits);
  return result;
}

// Those that share words with the query or, failing that, the most groups of three letters.
Entries nearest_terms(std::string_view query, const Entries& scenarios) {
  Entries terms;
  for (const Entry* scenario : scenarios)
    for (const std::string& term : scenario->see)
      for (const Entry* meaning : term_meanings(*scenario, term))
        if (std::ranges::count(terms, meaning->name, &Entry::name) == 0) terms.push_back(meaning);
  if (Entries related = answer(query, terms, 0); !related.empty()) return related;
  std::ranges::stable_sort(terms, std::greater(), [letters = compact(query)](const Entry* term) {
    int shared = 0;
    for (std::size_t i = 0; i + 3 <= term->name.size(); ++i)
      shared += letters.find(term->name.substr(i, 3)) != std::string::npos ? 1 : 0;
    return shared;
  });
  return terms;
}

}  // namespace

SearchResult search(std::string_view query, const Entries& candidates, bool is_tolerant) {
  if (!is_tolerant) return rank(query, candidates);
  SearchResult result = rank_tolerantly(query, candidates);
  if (!result.hits.empty() || !result.meanings.empty()) return result;
  const std::string corrected = correct_spelling(query, candidates);
  result = rank_tolerantly(corrected, candidates);
  if (!result.hits.empty()) result.corrected = corrected;
  return result;
}

ScenarioSearch search_scenarios(std::string_view query) {
  return search_scenarios(query, scenarios_in_teaching_order());
}

ScenarioSearch search_scenarios(std::string_view query, const Entries& scenarios) {
  constexpr std::size_t kMostTerms = 4;
  const auto [hits, meanings, corrected] = search(query, scenarios);
  const std::string count = hits.empty() ? "No" : std::to_string(hits.size());
  const std::string_view used = corrected.empty() ? query : corrected;
  ScenarioSearch found{
      fmt::format("{} scenario{} found for “{}”", count, hits.size() == 1 ? "" : "s", used), {}, hits, {}};
  for (const Entry* entry : meanings) {
    if (!entry->is_glossary()) continue;
    const bool has_equivalent = entry->category == Category::product_setting && !entry->see.empty();
    found.definitions +=
        fmt::format("{}{}: {}{}\n", entry->name,
                    entry->category == Category::not_modelled ? " (not modelled; showing the nearest scenarios)" : "",
                    entry->summary, has_equivalent ? " In Orrery: " + entry->see.front() + "." : "");
  }
  if (hits.empty() || meanings.empty()) found.terms = nearest_terms(used, hits.empty() ? scenarios : hits);
  if (hits.empty())
    std::ranges::stable_partition(found.terms, [spelt = correct_spelling(query, scenarios)](const Entry* term) {
      return spelt.find(term->name) != std::string::npos;
    });
  found.terms.resize(std::min(found.terms.size(), kMostTerms));
  return found;
}

}  // namespace orrery::reference
