#include "shop.h"
#include "teaching/challenge/mistakes.h"

namespace orrery::challenge::shop {

TEST_CASE("a challenge without mistakes has none") { CHECK(mistakes_of(rules()).empty()); }

TEST_CASE("an author's mistake is reported at its line", "[slow]") {
  const auto [from, to] = GENERATE(table<std::string, std::string>({
      {"workers: 8", "wrokers: 8"},
      {"  run_for: 2s", "  faults: []\n  run_for: 2s"},
      {"fixed: [ads]", "fixed: [adds]"},
      {"id: circuit-breaker", "id: braker"},
      {"id: circuit-breaker", "id:  timeout"},
      {"[web -> ads]", "[web -> adds]"},
      {"[web -> ads]", "[web]"},
      {"stock.service_time: 2ms", "stock.service_time: fast"},
      {"range: 1..4", "range: 4..1"},
      {"range: 1..4", "range: 4"},
      {"system.stock-cache.ttl", "system.cache.ttl"},
      {"[1s, 30s]", "[1s, long]"},
      {"{ label: Sales, metric", "{ metric"},
      {"success_rate", "sucess_rate"},
      {"seeds: 4..5", "seeds: many"},
      {"system.buyers.arrivals", "system.byers.arrivals"},
      {"crash: web", "crash: webb"},
      {"if_group: stock-cache", "if_group: cache"},
      {"crash: stock-cache", "crush: stock-cache"},
  }));
  const std::string text = replaced_all(kText, from, to);
  const auto read = read_challenge_text(text, "shop.yaml");
  const auto line = 1 + std::ranges::count(text.substr(0, text.find(to)), '\n');
  INFO(to);
  CHECK_THAT(read ? mistakes_of(*read) : read.error(),
             Catch::Matchers::StartsWith("shop.yaml:" + std::to_string(line) + ":"));
}

}  // namespace orrery::challenge::shop
