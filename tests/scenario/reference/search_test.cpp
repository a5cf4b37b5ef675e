#include "scenario/reference/search.h"

#include <fstream>

#include <catch2/catch.hpp>

#include "scenario/reference/catalog.h"
#include "scenario/reference/lookup.h"
#include "scenario/reference/shelves.h"
#include "scenario/reference/words.h"
#include "support/locations.h"

namespace orrery::reference {

namespace {

SearchResult search_library(std::string_view query) { return search(query, pointers_to(library_scenarios())); }

}  // namespace

TEST_CASE("names match regardless of case, separators, plurals and -ise or -ize") {
  for (const auto& [a, b] : {std::pair("Dead-Letter Queues", "dead_letter_queue"),
                             {"slidingWindowSize", "sliding.window.size"},
                             {"retries", "retry"},
                             {"caches", "cache"},
                             {"crashes", "crash"},
                             {"outboxes", "outbox"},
                             {"losses", "loss"},
                             {"linearisability", "linearizability"}})
    CHECK(search_key(a) == search_key(b));
  CHECK(search_key("CAS") != search_key("CA"));
}

TEST_CASE("a text mentions a phrase only in whole words") {
  CHECK(mentions("Two dead letter queues fill up", "dead-letter queue"));
  CHECK_FALSE(mentions("a determined leader", "term"));
  CHECK_FALSE(mentions("the terminal", "term"));
}

TEST_CASE("a query may add a product, a generic word, a value or a configuration prefix") {
  for (const auto& [query, name] : {std::pair("Kafka consumer groups", "consumer group"),
                                    {"tombstone pattern", "tombstone"},
                                    {"min.insync.replicas=7", "min.insync.replicas"},
                                    {"resilience4j.instances.shop.sliding-window-size", "slidingWindowSize"}}) {
    INFO(query);
    CHECK(contains(lookup(query), named(name).at(0)));
  }
}

TEST_CASE("a product setting leads to Orrery's setting") {
  for (const auto& [name, kind] : {std::pair("min.insync.replicas", "broker"), {"gc_grace_seconds", "quorum-store"}}) {
    const Entry& entry = *lookup(name).at(0);
    CHECK(entry.category == Category::product_setting);
    CHECK(contains(entries_of(Category::setting, kind), resolve(entry, entry.see.at(0))));
  }
}

TEST_CASE("each meaning of an ambiguous term has the scenarios of its own pattern") {
  CHECK(lookup("term:snapshot").size() > 1);
  const Entries meanings = lookup("event-sourcing:term:snapshot");
  REQUIRE(meanings.size() == 1);
  const Entries scenarios = scenarios_of(*meanings.front());
  CHECK_FALSE(scenarios.empty());
  for (const Entry* scenario : scenarios) CHECK(contains(scenario->patterns, "event-sourcing"));
}

TEST_CASE("scenarios are found by name, pattern, synonym, product and nearest concept") {
  CHECK(search_library("LEADER crash").hits.at(0)->name == "leader-election/leader-crash");
  CHECK(search_library("leader election").hits.at(0)->name == "leader-election/first-failover");
  CHECK(search_library("DLQ").hits.at(0)->name == "publish-subscribe/poison-message");
  CHECK(contains(search_library("debezium").hits.at(0)->patterns, "cqrs"));
  CHECK(contains(search_library("paxos").hits.at(0)->owners, "raft"));
}

TEST_CASE("a question in everyday words finds the scenario about its subject", "[slow]") {
  for (const char* question :
       {"what happens when the leader dies", "What happens if my leader goes down?", "leader dies"})
    CHECK_THAT(search_library(question).hits.at(0)->name,
               Catch::Matchers::Matches("leader-election/(first-failover|leader-crash)"));
  for (const auto& [question, pattern] : {std::pair("what if a message is delivered twice", "publish-subscribe"),
                                          {"what happens when a consumer is too slow", "publish-subscribe"},
                                          {"how do I add a shard", "sharding"},
                                          {"what if the network splits the leader off", "leader-election"}}) {
    INFO(question);
    CHECK(contains(search_library(question).hits.at(0)->patterns, pattern));
  }
  CHECK(search_library("what happens when").corrected.empty());
}

TEST_CASE("a misspelt query is corrected, and a meaningless one finds nothing") {
  const SearchResult result = search_library("electon");
  CHECK(result.corrected == "election");
  CHECK(result.hits == search_library("election").hits);
  for (const char* query : {"", ":", "::x", "=", "...", "qqqqqq", "raft qqqqqq", "\xff"}) {
    INFO(query);
    CHECK(lookup(query).empty());
  }
  CHECK(search_library("raft qqqqqq").hits.empty());
  CHECK(search_library("...").hits.empty());
}

TEST_CASE("most plain questions find an answer in the first row of four scenarios", "[slow]") {
  std::ifstream file(ORRERY_SOURCE_DIR "/tests/scenario/reference/questions.txt");
  int answered = 0;
  for (std::string line; std::getline(file, line);) {
    const std::size_t bar = line.find(" | ");
    if (bar == std::string::npos) continue;
    Entries hits = search_scenarios(line.substr(0, bar)).hits;
    hits.resize(std::min<std::size_t>(hits.size(), 4));
    answered += std::ranges::any_of(hits, [&](const Entry* hit) {
      return (line + " ").find(" " + hit->name.substr(hit->name.find('/') + 1) + " ", bar) != std::string::npos;
    });
  }
  CHECK(answered >= 67);
  CHECK(search_scenarios("why is my p99 high").hits.at(0)->name == "ambassador/hedging-helps");
}

TEST_CASE("a search without results offers terms, and each of them finds scenarios", "[slow]") {
  for (const char* query : {"raft qqqqqq", "blockchain", "...", "\xff"}) {
    const ScenarioSearch found = search_scenarios(query);
    CHECK(found.hits.empty());
    CHECK_FALSE(found.terms.empty());
    for (const Entry* term : found.terms) CHECK_FALSE(search_scenarios(term->name).hits.empty());
  }
}

TEST_CASE("every shipped scenario has a question and a place on a shelf, which begins with the starter") {
  std::size_t position = 0;
  for (const Shelf& shelf : shelves()) {
    if (shelf.explanation != nullptr) CHECK(shelf.scenarios.front()->name == shelf.explanation->first);
    CHECK(scenario_after(shelf.scenarios.front()->name) == shelf.scenarios.at(1));
    CHECK(scenario_after(shelf.scenarios.back()->name) == nullptr);
    for (const Entry* scenario : shelf.scenarios) {
      INFO(scenario->name);
      CHECK(scenario->question.ends_with('?'));
      CHECK(scenario->order == position++);
    }
  }
}

}  // namespace orrery::reference
