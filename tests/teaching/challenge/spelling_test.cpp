// Designs with equal settings get equal parts, prices and runs.
#include <fmt/format.h>

#include "patterns/unset_values.h"
#include "probe/designs.h"
#include "respelling.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "shop.h"
#include "support/locations.h"
#include "support/suite.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge::shop {

namespace {

Challenge shipped(const std::string& name) {
  return read_challenge(fmt::format("{}/scenarios/challenges/{}.yaml", ORRERY_SOURCE_DIR, name)).value();
}

std::string stored_design(const std::string& name) {
  return file_text(fmt::format("{}/tests/teaching/challenge/designs/{}.yaml", ORRERY_SOURCE_DIR, name)).value();
}

std::string with_one(std::string text, const std::string& from, const std::string& to) {
  REQUIRE_THAT(text, Catch::Contains(from));
  return text.replace(text.find(from), from.size(), to);
}

std::string receipt_of(const Design& design) {
  std::string text = fmt::format("{}price {}", problems_text(design), design.price);
  for (const Placed& placed : design.placed) text += fmt::format(", {} for {}", placed.text(), placed.price);
  return text;
}

YamlNode parsed(const std::string& text) {
  const std::optional<YamlNode> tree = parse_map(text);
  REQUIRE(tree);
  return tree.value_or(empty_map());
}

bool has_equal_values(const std::string& one, const std::string& other) {
  return distance(normal_form(parsed(one)), normal_form(parsed(other))) == 0;
}

std::string with_parts(const std::string& parts) { return with_one(kText, "parts:\n", "parts:\n" + parts); }

}  // namespace

TEST_CASE("another spelling of a stored design keeps its parts and its price", "[slow]") {
  const auto [name, from, to] = GENERATE(table<std::string, std::string, std::string>({
      {"flu-season", "service_time: 20ms", "service_time: 20 ms"},
      {"lunch-rush", "service_time: 10ms", "service_time: 0.01s"},
      {"lunch-rush", "uniform 100ms..250ms", "uniform 0.1s..0.25s"},
      {"lunch-rush", "workers: 4", "workers: 4\n    queue: { discipline: fifo }"},
      {"lunch-rush", "run_for: 20s", "run_for: 20s\nnetwork: { preset: lan }\nfaults: []"},
      {"election-night", "pre_stop: 3s", "pre_stop: 3000ms"},
      {"election-night", "pre_stop: 3s", "lifecycle: { preStop: { sleep: { seconds: 3 } } }"},
      {"election-night", "stabilization: 30s", "stabilization: 30 s"},
      {"exchange-rates", "lease_duration: 8s", "lease_duration: 8s, fencing: true"},
      {"sold-out", "sales: { timeout: 1s }", "sales: { timeout: 1s, when: after-commit }"},
      {"moving-day", "reverse: true, calls: { mainframe: { timeout: 500ms }, rewrite: { timeout: 500ms } }",
       "reverse: true"},
  }));
  const Challenge challenge = shipped(name);
  const std::string text = stored_design(name), other = with_one(text, from, to);
  INFO(other);
  REQUIRE(fingerprint_of(other) == fingerprint_of(text));
  CHECK(receipt_of(design_of(challenge, other)) == receipt_of(design_of(challenge, text)));
}

// The rebuilt design is what the stages run, so equal runs of it give equal points. ORRERY_SPELLINGS=N draws
// another set.
TEST_CASE("random spellings of random designs have equal parts, prices and runs (sampled)", "[slow]") {
  for (const auto& file : test::sample(test::files_in(ORRERY_SOURCE_DIR "/tests/teaching/challenge/designs"), 5)) {
    const Challenge challenge = shipped(file.stem());
    RandomStream random(1 + std::strtoul(test::environment_value("ORRERY_SPELLINGS").c_str(), nullptr, 10),
                        challenge.name, "spellings");
    const auto takes_all = [](const std::string&) { return true; };
    for (const Design& design :
         {design_of(challenge, stored_design(challenge.name)), random_design(challenge, random, 3, takes_all).design}) {
      const std::string fingerprint = fingerprint_of(design.text), text = respelt(parsed(design.text), random);
      INFO(design.text + text);
      REQUIRE_FALSE(fingerprint.empty());
      REQUIRE(fingerprint_of(text) == fingerprint);
      const Design other = design_of(challenge, text);
      CHECK(receipt_of(other) == receipt_of(design));
      CHECK(fingerprint_of(document_yaml(other.tree)) == fingerprint_of(document_yaml(design.tree)));
    }
  }
}

TEST_CASE("a value that only resembles the given one is a change") {
  const Design start = after({});
  const auto [from, to, says] = GENERATE(table<std::string, std::string, std::string>({
      {"service_time: 7ms", "service_time: exponential mean=7ms", "It must be 7ms."},
      {"service_time: 7ms", "service_time: 7.000001ms", "It must be 7ms."},
      {"service_time: 7ms", "service_time: empirical file=design.yaml", "It must be 7ms."},
      {"poisson rate=20/s", "constant rate=20/s", "arrivals may not change"},
      {"get: 100%", "get: 99%, put: 1%", "mix.get may not change"},
      {"workers: 4", "workers: 1", "It must be 4."},
      {"workers: 4", "workers: 4\n    queue: { discipline: lifo }", "queue may not be added"},
      {"workers: 4", "workers: 4\n    queue: { unknown: {} }", "queue may not be added"},
      {"workers: 4", "workers: 4\n    deployment: {}", "deployment may not be added"},
      {"run_for: 2s", "run_for: 2s\nnemesis: {}", "nemesis may not be added"},
      {"run_for: 2s", "run_for: 2s\ncall_defaults: { retry: {} }", "retry may not be added"},
  }));
  CHECK_THAT(problems_text(edited(start, from, to)), Catch::Contains(says));
}

TEST_CASE("a default can depend on the other groups") {
  const std::string text = R"(system:
    db: { kind: service, data: key-value, calls: { bus: { timeout: 1s, retry: { max_attempts: 5 } } } }
    bus: { kind: broker })";
  for (const std::string& one : {text, with_one(text, "data: key-value, ", "")}) {
    CHECK(has_equal_values(one, with_one(one, "timeout: 1s", "timeout: 1s, when: after-commit")));
    CHECK_FALSE(has_equal_values(one, with_one(one, "timeout: 1s", "timeout: 1s, when: before-commit")));
  }
  CHECK(has_equal_values(
      text, with_one(text, "calls: { bus: { timeout: 1s, retry: { max_attempts: 5 } } }", "publishes_to: bus")));
}

TEST_CASE("writing what an unset value stands for changes neither the run nor the design", "[slow]") {
  const YamlNode tree = parsed(R"(orrery: 1
title: Unset values
run_for: 80s
system:
  users:
    kind: client
    arrivals: poisson rate=20/s
    mix: { get: 100% }
    calls: { web: { timeout: 1s, max_fails: 1 } }
  web:
    kind: service
    count: 2
    calls: { db: { timeout: 100ms, breaker: {} }, facade: { timeout: 100ms, breaker: { like: hystrix } } }
    deployment:
      resources: { limits: { cpu: 100m, memory: 1Gi } }
      autoscale: { max: 3, period: 2s, cpu: 1% }
      liveness_probe: {}
      startup_probe: {}
  db: { kind: service, data: key-value }
  facade: { kind: facade, calls: { old: { timeout: 50ms }, new: { timeout: 50ms } } }
  rollout: { kind: migration, guards: { metrics: success_rate of users >= 99% } }
  old: { kind: service }
  new: { kind: service }
  job: { kind: scheduled-job, count: 2, election: { coordinator: etcd }, calls: { db: { timeout: 1s } } }
  etcd: { kind: etcd }
  shards: { kind: shard, count: 2 }
  directory: { kind: shard-directory, shards: shards, placement: ranges }
faults:
  - { at: 1s, pause: facade, for: 9s }
  - { at: 12s, pause: db, for: 9s }
)");
  const auto loaded = load_tree(tree);
  REQUIRE((loaded ? "" : loaded.error()) == "");
  const Duration whole = loaded->run_for;
  const std::string text = document_yaml(tree), fingerprint = fingerprint_of(text, whole);
  for (const UnsetValue& unset : kUnsetValues) {
    Overrides written;
    const auto write = [&](const std::string& prefix, const ParameterValues& values) {
      if (values.declared().find(unset.path) != nullptr && !values.is_left_out(unset.path) &&
          (unset.if_path.empty() || values.word(unset.if_path) == unset.is) && written.empty())
        written.emplace_back(prefix + std::string(unset.path),
                             unset.value.empty() ? values.text(unset.same_as) : unset.value);
    };
    for (const Group& group : loaded->groups) {
      write(fmt::format("system.{}.", group.name), group.values);
      for (const Call& call : group.values.calls())
        write(fmt::format("system.{}.calls.{}.", group.name, call.target), call.policies);
    }
    INFO(unset.path);
    REQUIRE(written.size() == 1);
    const std::string other = document_yaml(overridden(tree, written).value());
    CHECK(fingerprint_of(other, whole) == fingerprint);
    CHECK(has_equal_values(other, text));
  }
}

TEST_CASE("each key of a step counts") {
  const std::map<std::string_view, std::pair<std::string, std::string>> pairs{
      {"call", {"db", "call: log"}},
      {"parallel", {"parallel: [db]", "parallel: [log]"}},
      {"steps", {"steps: [db, log]", "parallel: [db, log]"}},
      {"one_of", {"one_of: [db]", "one_of: [log]"}},
      {"work", {"work: 1ms", "work: 2ms"}},
      {"error_rate", {"error_rate: 1%", "error_rate: 2%"}},
      {"delay", {"db", "{ call: db, delay: 1ms }"}},
      {"operation", {"db", "{ call: db, operation: get }"}},
      {"key", {"db", "{ call: db, key: uniform items=2 }"}},
      {"key_by", {"{ call: db, key: uniform items=2 }", "{ call: db, key: uniform items=2, key_by: key }"}},
      {"value", {"db", "{ call: db, value: 0 }"}},
      {"times", {"db", "{ call: db, times: 1..2 }"}},
      {"at_once", {"{ call: db, times: 3 }", "{ call: db, times: 3, at_once: 2 }"}},
      {"chance", {"db", "{ call: db, chance: 99% }"}},
      {"weight", {"one_of: [db, log]", "one_of: [db, { call: log, weight: 2 }]"}},
      {"wait", {"db", "{ call: db, wait: false }"}},
      {"on_failure", {"db", "{ call: db, on_failure: ignore }"}},
      {"on_refusal", {"db", "{ call: db, on_refusal: [log] }"}},
      {"undo", {"db", "{ call: db, undo: delete }"}}};
  const auto with_step = [](const std::string& step) {
    return "system: { db: { kind: service }, log: { kind: service }, web: { kind: service, calls: { db: { timeout: 1s "
           "}, log: { timeout: 1s } }, handles: { other: { steps: [" +
           step + "] } } } }";
  };
  CHECK(has_equal_values(with_step("db"), with_step("{ times: 1, call: db, wait: true }")));
  for (const language::Key& key : language::step.keys) {
    INFO(key.name());
    const auto& [one, other] = pairs.at(key.name());
    CHECK_FALSE(has_equal_values(with_step(one), with_step(other)));
  }
}

TEST_CASE("a part is found although another part sets one of its values back to the default") {
  const std::string parts =
      "  - { id: a, name: A, price: 1, at: [web], set: { system.web.queue: { limit: 5, discipline: lifo } } }\n"
      "  - { id: b, name: B, price: 2, at: [web], set: { system.web.queue.discipline: fifo } }\n";
  const Challenge challenge = read_challenge_text(with_parts(parts), "shop.yaml").value();
  for (const std::string queue : {"{ limit: 5, discipline: fifo }", "{ limit: 5 }"}) {
    const std::string text = with_one(challenge.start, "workers: 8", "workers: 8\n    queue: " + queue);
    CHECK(receipt_of(design_of(challenge, text)) == "price 3, A at web for 1, B at web for 2");
  }
  CHECK_FALSE(with_step(challenge, design_of(challenge, challenge.start), "b"));
}

TEST_CASE("a part is found although a nearer step would shut it out", "[slow]") {
  const Challenge challenge = shipped("parcel-peak");
  const std::string text = file_text(ORRERY_SOURCE_DIR "/tests/teaching/challenge/orders/parcel-peak.yaml").value();
  const Design design = design_of(challenge, text);
  CHECK(problems_text(design).empty());
  CHECK(design.price == 9);
}

TEST_CASE("an open setting at its default can add the section around it") {
  const std::string open =
      "settings:\n  - { path: system.web.calls.stock.retry.max_attempts, label: It, range: 1..9 }\n";
  const Challenge challenge = read_challenge_text(with_one(kText, "settings:\n", open), "shop.yaml").value();
  for (const std::string section : {"{}", "{ max_attempts: 3 }"})
    CHECK(receipt_of(design_of(challenge, with_one(challenge.start, "stock: { timeout: 2s }",
                                                   "stock: { timeout: 2s, retry: " + section + " }"))) == "price 0");
}

TEST_CASE("an open setting that is left out has its default, and costs what that value costs") {
  const Challenge challenge = read_challenge_text(with_one(kText, "workers: 2", "workers: 3"), "shop.yaml").value();
  const auto receipt = [&](const std::string& line) {
    return receipt_of(design_of(challenge, with_one(challenge.start, "    workers: 3\n", line)));
  };
  CHECK(receipt("") == receipt("    workers: 1\n"));
  CHECK(receipt("") == "price 0");
  CHECK(receipt("    workers: '4'\n") == "price 2");
}

}  // namespace orrery::challenge::shop
