// Measures and conditions in words.
#include "scenario/expectations/condition_words.h"

#include <fmt/format.h>

#include <catch2/catch.hpp>

#include "base/text/replace.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/load.h"

namespace orrery {
namespace {

std::string map_of_words(const std::string& words) { return flow_text(expectation_map(text_node(words))); }

std::string errors_of_expectation(const std::string& item) {
  const auto scenario = test::try_load(test::kHead +
                                       "system:\n"
                                       "  user: { kind: client, calls: { api: { timeout: 1s } } }\n"
                                       "  api: { kind: service }\n"
                                       "expect:\n  - " +
                                       item + "\n");
  if (scenario) return {};
  const Diagnostic& error = scenario.error().front();
  return fmt::format("{}: {} ({})", error.source_line.substr(static_cast<std::size_t>(error.column) - 1), error.text,
                     error.note);
}

TEST_CASE("a condition in words is the map that says the same") {
  const std::pair<const char*, const char*> pairs[] = {
      {"p99 latency of user <= 200ms", "{ metric: latency, stat: p99, of: user, at_most: 200ms }"},
      {"success rate of user>=99.9%", "{ metric: success_rate, of: user, at_least: 99.9% }"},
      {"data_lost == 0", "{ metric: data_lost, is: 0 }"},
      {"max queue length of api is at most 3", "{ metric: max_queue_length, of: api, at_most: 3 }"},
      {"events out of order of view is 0", "{ metric: events_out_of_order, of: view, is: 0 }"},
      {"attempts per call of api ≤ 2", "{ metric: attempts_per_call, of: api, at_most: 2 }"},
      {"retries between 1 and 3", "{ metric: retries, at_least: 1, at_most: 3 }"},
      {"retries of a and b <= 3 and >= 1", "{ metric: retries, of: a and b, at_least: 1, at_most: 3 }"},
      {"retries during 1s..2s <= 3", "{ metric: retries, during: 1s..2s, at_most: 3 }"},
      {"retries <= 3 during 1s to 2s", "{ metric: retries, during: 1s..2s, at_most: 3 }"},
      {"retries during cut <= 3", "{ metric: retries, during: cut..cut.end, at_most: 3 }"},
      {"link_drops of a -> b <= 3", "{ metric: link_drops, of: a -> b, at_most: 3 }"},
      {"max latency of \"GET /a?b=1 as c\" of user <= 1 s",
       "{ metric: latency, stat: max, of: \"GET /a?b=1 as c\" of user, at_most: 1 s }"},
      {"slow: retries >= 2 times fast", "{ variant: slow, metric: retries, at_least: 2 times fast }"},
      {"invariants hold", "{ invariants: all }"},
      {"all invariants", "{ invariants: all }"},
      {"no-lost-writes holds", "{ invariants: no-lost-writes }"},
      {"invariant no-lost-writes is violated", "{ invariants: no-lost-writes, is: violated }"},
  };
  for (const auto& [words, map] : pairs) {
    CHECK(map_of_words(words) == map);
    CHECK(flow_text(expectation_map(expectation_in_words(expectation_map(text_node(words))))) == map);
  }
}

TEST_CASE("every metric can be spelled with spaces, as reports spell it") {
  for (const Metric* metric : metrics()) {
    const std::string statistic = metric->form == MetricForm::histogram ? "max" : "";
    for (const std::string& name : {std::string(metric->name), replaced_all(metric->name, "_", " ")}) {
      const std::string text = fmt::format("{} {} of user", statistic, name);
      INFO(text);
      const MeasureWords words = split_measure(text);
      CHECK(words.metric_name() == metric->name);
      CHECK(words.statistic.value_or("") == statistic);
      CHECK(words.of.value_or("") == "user");
      CHECK(find_quotient_word(text) == std::string::npos);
      CHECK(split_condition(text + " <= 1").has_value());
    }
  }
}

TEST_CASE("a map stays a map if words cannot say all of it") {
  CHECK(expectation_in_words(value_node("{ metric: retries, at_most: 3 }")).text == "retries <= 3");
  CHECK(expectation_in_words(value_node("{ metric: retries, at_most: 3, hint: Why }")).is_map());
  CHECK(expectation_in_words(value_node("{ metric: retries }")).is_map());
  CHECK(expectation_in_words(value_node("{ event: crashed, of: api, at_most: 3 }")).is_map());
}

TEST_CASE("an error in words points at its word and leads to the right form") {
  const std::pair<const char*, const char*> mistakes[] = {
      {"p99 latency of user < 200ms", "^< 200ms: .*did you mean 'p99 latency of user <= 200ms'.*"},
      {"latency of user <= 200ms", "^latency of .*many samples.*did you mean 'p99 latency of user'.*"},
      {"p99_latency of user <= 200ms", "^p99_latency .*did you mean 'p99 latency'.*"},
      {"mean success_rate of user >= 99%", "^mean .*single value: remove 'mean'.*"},
      {"error rate of user <= 1%", "^error rate .*did you mean 'success_rate'.*"},
      {"p99 latency of usr <= 200ms", "^usr .*did you mean 'user'.*"},
      {"p99 latency of user <= 200", "^200: expected a duration.*"},
      {"success_rate of user >= 0.99", "^0.99: expected a percentage.*"},
      {"p99 latency of user during 3s..1s <= 1s", "^3s..1s .*the end must be after the start.*"},
      {"p99 latency of user", "^p99 .*expected a condition such as.*"},
      {"p99 latency of user <=", "^<=: a bound must follow.*"},
      {"retries between 3 and 1", "^1: the lower bound .* is greater.*"},
      {"retries <= 1 and <= 2", "^<= 2: .*twice.*"},
      {"retries <= 1 and errors <= 2", "^<= 2: a condition compares one measure.*"},
      {"retries <= 1 as few", "^few: an expectation has no name.*"},
      {"retries per operations <= 1", "^per .*not a quotient.*"},
      {"retries every 1s <= 1", "^every .*not a time series.*"},
      {"nothing-lots holds", "^nothing-lots .*no invariant.*"},
  };
  for (const auto& [words, error] : mistakes) CHECK_THAT(errors_of_expectation(words), Catch::Matchers::Matches(error));
}

}  // namespace
}  // namespace orrery
