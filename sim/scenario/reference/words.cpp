#include "scenario/reference/words.h"

#include <algorithm>
#include <sstream>

namespace orrery::reference {

namespace {

char lower_case(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

// Bytes of multi-byte UTF-8 characters count as letters.
bool is_word_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         static_cast<unsigned char>(c) >= 0x80;
}

}  // namespace

std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words;
  bool is_in_word = false;
  for (const char c : text) {
    if (is_word_character(c) && !is_in_word) words.emplace_back();
    is_in_word = is_word_character(c);
    if (is_in_word) words.back() += lower_case(c);
  }
  return words;
}

std::string compact(std::string_view text) {
  std::string letters;
  for (const char c : text)
    if (is_word_character(c)) letters += lower_case(c);
  return letters;
}

std::string search_key(std::string_view text) {
  std::string key = compact(text);
  if (key.size() <= 3) return key;  // "QoS" and "CAS" are not plurals
  if (key.ends_with("ies")) {
    key.resize(key.size() - 2);
    key.back() = 'y';
  } else if (key.ends_with('s') && !key.ends_with("ss")) {
    key.pop_back();
  }
  // The singular of "batches" has no e and that of "caches" has one, so neither key keeps it.
  if (key.ends_with("che") || key.ends_with("she") || key.ends_with("xe") || key.ends_with("sse")) key.pop_back();
  std::ranges::replace(key, 'z', 's');
  return key;
}

bool mentions(std::string_view text, std::string_view phrase) {
  const std::string key = search_key(phrase);
  const std::vector<std::string> words = split_words(text);
  for (auto first = words.begin(); first != words.end(); ++first) {
    std::string candidate;
    for (auto word = first; word != words.end() && candidate.size() < key.size(); ++word) {
      candidate += *word;
      if (search_key(candidate) == key) return true;
    }
  }
  return false;
}

std::string stem_of(std::string_view word) {
  std::string stem = search_key(word);
  if (stem.size() > 4 && stem.ends_with("ied")) return stem.substr(0, stem.size() - 3) + "y";
  for (const std::string_view ending : {"ing", "ed", "ion", "e"})
    if (stem.size() > ending.size() + 2 && stem.ends_with(ending)) stem.erase(stem.size() - ending.size());
  if (stem.size() > 3 && stem.back() >= 'a' && stem.back() == stem[stem.size() - 2]) stem.pop_back();
  return stem;
}

bool is_filler(const std::string& word) {
  constexpr std::string_view kFillers =
      " a about after all already also always am an and any are as at be because become becomes been being but by can "
      "cannot "
      "could did didn do does doesn doing don during each even for from get gets getting go goes going got had happen "
      "happens has have high how i if in into is isn it its just keep keeps make makes making many me much my need no "
      "not "
      "of off on or other our out over really s should show so some sometimes still t take takes than that the their "
      "them "
      "then there they thing things this to too up us very want was we were what when whenever where which while who "
      "why will "
      "with won would you your ";
  return kFillers.find(" " + word + " ") != std::string_view::npos;
}

std::vector<std::string> similar_stems(std::string_view word) {
  std::istringstream groups(
      "crash die died dying dead kill down, fail failure break broken error faulty 500 503 5xx, leader master primary"
      " lead boss, partition split unreachable disconnect netsplit, slow slower sluggish latency delay, p99 p95 p999 "
      "percentile tail, lose lost loss disappear vanish missing drop gone, stale outdated old, duplicate twice double"
      " repeat dedupe, overload busy saturated overwhelm hammer, spike burst surge peak, lag behind backlog pile,"
      " acknowledge ack confirm commit, write save update insert written, record row data, message event, database db"
      " store postgres postgresql mysql, node server instance machine pod host replica, consumer subscriber worker, "
      "region datacenter datacentre center centre zone, outage downtime offline unavailable, deploy deployment "
      "upgrade release rollout, block stuck stall hang deadlock, pause gc freeze frozen, bad poison malformed "
      "corrupt, undo compensate rollback revert refund, pay payment charge money deposit, hot uneven skew unbalanced "
      "hotspot popular, lock lease mutex, drift disagree diverge inconsistent sync mismatch, certificate cert tls "
      "ssl, think believe, migrate migration move, traffic load, proxy sidecar gateway, limit throttle, cron "
      "scheduled, memory ram oom, order reorder, open trip, big large huge, remove delete");
  for (std::string group; std::getline(groups, group, ',');) {
    std::vector<std::string> stems = split_words(group);
    std::ranges::transform(stems, stems.begin(), stem_of);
    if (std::ranges::count(stems, stem_of(word)) > 0) return stems;
  }
  return {};
}

}  // namespace orrery::reference
