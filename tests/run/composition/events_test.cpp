// Every event source with every consumer of the registry: it works, or validation refuses it.
#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "patterns/registry.h"
#include "run/composition/examples.h"
#include "run/composition/observed_run.h"
#include "support/golden_blocks.h"

namespace orrery::test {

TEST_CASE("every consumer reads every kind of group, or the pair is refused (long)") {
  GoldenBlocks golden;
  for (const NodeKind& consumer : node_kinds()) {
    const std::string_view key = source_key(consumer);
    if (key.empty()) continue;
    const bool reads_any_source = consumer.parameters->find(key)->range.empty();
    for (const NodeKind& source : node_kinds()) {
      ExampleSystem system;
      system.fill(source, system.add(source, "source"));
      system.add(consumer, "consumer", {}, "source");
      INFO(consumer.name << " reads " << source.name << "\n" << system.text());
      const ObservedRun run = observe(system.text(), "consumer", "source");
      const std::string pair = fmt::format("{} reads {}", consumer.name, source.name);
      golden.add(pair, outcome_text(run));
      if (!run.refusal.empty()) {
        INFO(run.refusal);
        CHECK(run.refusal.find(key) != std::string::npos);
        CHECK_FALSE((reads_any_source && source.source));
        continue;
      }
      INFO(verdict_details(run.result));
      CHECK(verdict_of(run.result) == Verdict::held);
      CHECK(run.seen.processed > 50);
      // Whatever process ends, the consumer goes on.
      for (const std::string_view how : {"crash", "kill", "stop"})
        for (const std::string_view whom : {"source", "consumer"}) {
          const std::string text = system.text(fmt::format("{{ at: 1s, {}: {}, for: 200ms }}", how, whom));
          INFO(how << " of the " << whom);
          const ObservedRun disturbed = observe(text, "consumer", "source");
          // Only the differences are pinned, to keep the file short.
          if (outcome_text(disturbed) != outcome_text(run))
            golden.add(fmt::format("{}, {} of the {}", pair, how, whom), outcome_text(disturbed));
          CHECK(disturbed.seen.processed * 10 > run.seen.processed * 6);
        }
    }
  }
  golden.check(golden_path("consumers"));
}

TEST_CASE("every publishing kind publishes to every broker, or the pair is refused") {
  GoldenBlocks golden;
  for (const NodeKind& publisher : node_kinds()) {
    if (publisher.parameters->find("publishes_to") == nullptr) continue;
    for (const NodeKind& broker : node_kinds()) {
      if (!is_broker(broker)) continue;
      ExampleSystem system;
      system.add(broker, "broker");
      system.add(*find_node_kind("read-model"), "reader", {}, "broker");
      const Endpoint group = system.add(publisher, "publisher", {}, {}, "broker");
      if (publisher.server && source_key(publisher).empty()) system.fill(publisher, group);
      INFO(system.text());
      const ObservedRun run = observe(system.text(), "reader", "broker");
      golden.add(fmt::format("{} publishes to {}", publisher.name, broker.name), outcome_text(run));
      INFO(run.refusal << verdict_details(run.result));
      CHECK(run.refusal.empty() == (run.seen.processed > 50));
      if (run.refusal.empty()) CHECK(verdict_of(run.result) == Verdict::held);
      if (!run.refusal.empty()) CHECK(run.refusal.find("publishes_to") != std::string::npos);
    }
  }
  golden.check(golden_path("publishers"));
}

}  // namespace orrery::test
