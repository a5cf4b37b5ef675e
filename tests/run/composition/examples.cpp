#include "run/composition/examples.h"

#include <map>

#include <fmt/format.h>

#include "patterns/registry.h"

namespace orrery::test {

namespace {

// In the texts, @ is the group's name, TARGET the group that it calls, CALL that call with its policies, and MIX
// operations that the target supports.
struct Example {
  std::string settings = {};
  std::vector<std::string> companions = {};
  std::string calls = "CALL";
  std::string default_target = {};  // a kind; empty: it need not call anything
  std::string default_source = "broker";
  bool is_driven = false;  // by its companions
  std::string fault = {};  // that keeps it busy
};

const Example& example_of(const NodeKind& kind) {
  const std::string directory = "@-directory: { kind: shard-directory, shards: @, chunks: 8, items: 0 }";
  const std::string legacy =
      "@-old: { kind: service, data: key-value, workers: 8, service_time: 1ms, deduplicate: true }";
  const std::string both = "@-old: { timeout: 400ms }, CALL";
  const std::string migration =
      "{ kind: migration, facades: @-facade, plan: '50%, primary', interval: 200ms, guards: { good: 2, requests: 5 } }";
  const std::string user =
      "@-user: { kind: client, arrivals: poisson rate=50/s, keys: uniform items=20, mix: MIX, value: 1, "
      "calls: { @-facade: { timeout: 1s } } }";
  const auto sharded = [](const std::string& name) {
    return std::vector<std::string>{
        "@-shard: { kind: shard, count: 3, deduplicate: true, directory: " + name + " }",
        "@-router: { kind: shard-router, directory: " + name + ", calls: { @-shard: { timeout: 200ms, retry: {} } } }",
        "@-user: { kind: client, arrivals: poisson rate=50/s, mix: MIX, calls: { @-router: { timeout: 1s } } }"};
  };
  std::vector<std::string> balanced = sharded("@-directory");
  balanced.emplace_back("@-directory: { kind: shard-directory, shards: @-shard, chunks: 8, members: 2, items: 1000 }");
  const std::string load = "arrivals: poisson rate=50/s, keys: uniform items=20";
  static const std::map<std::string_view, Example> examples{
      {"client", {.settings = load + ", mix: MIX, value: 1", .default_target = "service"}},
      {"service", {.settings = "workers: 8, service_time: 1ms"}},
      {"program",
       {.settings = "transport: stream, settings: { target: 'TARGET' }", .calls = "TARGET: { timeout: 200ms }"}},
      {"raft", {.settings = "count: 3"}},
      {"etcd", {.settings = "count: 3"}},
      {"zookeeper", {.settings = "count: 3"}},
      {"controller",
       {.companions = {"@-broker: { kind: broker, count: 2, replication_factor: 2, heartbeat: 200ms, session: 1s, "
                       "calls: { @: { timeout: 200ms, balance: leader } } }"},
        .is_driven = true}},
      {"bully", {.settings = "count: 3"}},
      {"ring", {.settings = "count: 3"}},
      {"scheduled-job", {.settings = "every: 20ms, service_time: 1ms", .default_target = "service"}},
      {"quorum-store", {.settings = "count: 3"}},
      {"shard", {.settings = "count: 2, directory: @-directory", .companions = {directory}}},
      {"replica-shard", {.settings = "count: 6, directory: @-directory", .companions = {directory}}},
      {"shard-router", {.settings = "directory: TARGET-directory", .default_target = "shard"}},
      {"shard-directory",
       {.settings = "shards: @-shard, chunks: 8, members: 2, moves: { pause: 100ms }",
        .companions = sharded("@"),
        .fault = "{ at: 1200ms, add-shard: @-shard-3 }, "}},
      {"shard-balancer", {.settings = "directory: @-directory, every: 200ms", .companions = balanced}},
      {"facade",
       {.companions = {"@-old: { kind: service, workers: 8, calls: { CALL } }",
                       "@-migration: { kind: migration, facades: @, plan: primary, interval: 200ms }"},
        .calls = both,
        .default_target = "service"}},
      {"migration",
       {.settings = "facades: @-facade, plan: '50%, primary', interval: 200ms, guards: { good: 4, requests: 5 }",
        .companions = {"@-facade: { kind: facade, calls: { @-old: { timeout: 1s }, @-new: { timeout: 1s } } }",
                       "@-old: { kind: service }", "@-new: { kind: service }", user}}},
      {"change-capture",
       {.companions = {legacy, "@-migration: " + migration, user,
                       "@-facade: { kind: facade, captures: @, calls: { " + both + " } }"},
        .calls = both,
        .default_target = "service"}},
      {"reconciler",
       {.settings = "entities: 20, every: 500ms", .companions = {legacy}, .calls = both, .default_target = "service"}},
      {"query-router",
       {.settings = "primary: TARGET, reads: primary",
        .companions = {"@-copy: { kind: service }"},
        .calls = "CALL, @-copy: { timeout: 400ms }",
        .default_target = "service"}},
      {"database",
       {.settings =
            "count: 3, commit: synchronous, heartbeat: 30ms, failover: { after: 200ms }, slots: { failover: true }"}},
      {"read-model", {.settings = "projection: { idempotent: true }"}},
      {"relay", {.settings = "reads: capture", .default_source = "service"}},
      {"command-handler", {.settings = "store: @-journal", .companions = {"@-journal: { kind: event-store }"}}},
      {"broker", {.settings = "partitions: 2, initial_delay: 100ms"}},
      {"publisher", {.settings = load}},
      {"consumer", {.settings = "start_from: earliest"}},
      {"subscriber", {.default_source = "topic"}},
      {"mqtt-client",
       {.settings = "connects_to: @-hub, topic: a, filter: a, arrivals: poisson rate=50/s",
        .companions = {"@-hub: { kind: mqtt-broker }"}}},
  };
  static const Example plain, proxy{.default_target = "service"};
  const auto found = examples.find(kind.name);
  return found != examples.end() ? found->second : is_proxy(kind) ? proxy : plain;
}

std::string replaced(std::string text, std::string_view word, std::string_view by) {
  for (std::size_t at = 0; (at = text.find(word, at)) != std::string::npos; at += by.size())
    text.replace(at, word.size(), by);
  return text;
}

}  // namespace

std::string_view source_key(const NodeKind& kind) {
  for (const Parameter& setting : *kind.parameters)
    if (setting.link == LinkType::reads && setting.type == ParameterType::group_name) return setting.path;
  return {};
}

Endpoint ExampleSystem::add(const NodeKind& kind, const std::string& name, std::optional<Endpoint> target,
                            std::string source, std::string topic) {
  const Example& example = example_of(kind);
  std::string settings = fmt::format("kind: {}", kind.name);
  if (!example.settings.empty()) settings += ", " + example.settings;
  if (!target && !example.default_target.empty())
    target = add(*find_node_kind(example.default_target), name + "-target");
  if (!source_key(kind).empty()) {
    if (source.empty()) {
      const NodeKind& plain = *find_node_kind(example.default_source);
      source = name + "-source";
      fill(plain, add(plain, source));
    }
    settings += fmt::format(", {}: {}", source_key(kind), source);
    if (kind.name == "consumer" && groups_.contains(fmt::format("  {}: {{ kind: broker", source)))
      settings += ", heartbeat: 200ms, session: 1s";
  }
  if (const Parameter* link = kind.parameters->find("publishes_to"); link != nullptr) {
    if (topic.empty() && link->default_text.empty()) topic = add(*find_node_kind("broker"), name + "-topic").name;
    if (!topic.empty()) settings += ", publishes_to: " + topic;
  }
  if (target) settings += fmt::format(", calls: {{ {} }}", example.calls);
  // The server at the end of a path holds the data.
  const Parameter* data = kind.parameters->find("data");
  if (!target && data != nullptr && data->default_text == "none") settings += ", data: key-value";
  if (!target && kind.parameters->find("deduplicate") != nullptr) settings += ", deduplicate: true";

  const Endpoint behind = target.value_or(Endpoint());
  std::vector<std::string> lines = example.companions;
  lines.push_back(fmt::format("@: {{ {} }}", settings));
  const bool needs_directory = example.settings.find("TARGET-directory") != std::string::npos;
  if (needs_directory && groups_.find("  " + behind.name + "-directory:") == std::string::npos)
    lines.emplace_back("TARGET-directory: { kind: shard-directory, shards: TARGET, chunks: 8, items: 0 }");
  const bool names_operation = !kind.server && !source_key(kind).empty();
  const std::string call =
      fmt::format("TARGET: {{ timeout: 200ms, deadline: 1s, retry: {{ max_attempts: 10, backoff: 20ms..100ms }}{}{} }}",
                  behind.has_leader && !needs_directory ? ", balance: leader" : "",
                  names_operation ? ", operation: " + (behind.serves_writes ? behind.write : "get") : "");
  const std::string mix = !behind.serves_writes ? "{ get: 100% }"
                          : behind.serves_reads ? "{ get: 50%, " + behind.write + ": 50% }"
                                                : "{ " + behind.write + ": 100% }";
  for (const std::string& line : lines)
    add_line(replaced(replaced(replaced(replaced(line, "CALL", call), "TARGET", behind.name), "MIX", mix), "@", name));

  faults_ += replaced(example.fault, "@", name);

  const bool keeps_accounts = data != nullptr && data->default_text == "accounts";
  return {name, keeps_accounts ? "deposit" : behind.write, can_lead(kind), behind.serves_reads && !is_broker(kind),
          behind.serves_writes && !is_view(kind)};
}

void ExampleSystem::fill(const NodeKind& kind, const Endpoint& group) {
  if (is_broker(kind)) {
    add_line(fmt::format("{0}-publisher: {{ kind: publisher, publishes_to: {0}, arrivals: poisson rate=50/s }}",
                         group.name));
  } else if (kind.server) {
    add(*find_node_kind("client"), group.name + "-client", group);
  } else if (has_event_log(kind)) {
    add_line(fmt::format("{0}-handler: {{ kind: command-handler, store: {0} }}", group.name));
    fill(*find_node_kind("command-handler"), {group.name + "-handler", "deposit"});
  }
}

void ExampleSystem::drive(const NodeKind& kind, const Endpoint& group) {
  if (example_of(kind).is_driven) return;
  fill(kind, group);
  if (is_broker(kind) || has_event_log(kind))
    add(*find_node_kind("read-model"), group.name + "-reader", {}, group.name);
}

// The run is so short that one election is an outage. Each contract bounds the failures by its own count instead.
std::string ExampleSystem::text(std::string_view faults) const {
  return fmt::format(
      "orrery: 1\ntitle: Contract\nrun_for: 4s\nsystem:\n{}faults: [{}{}]\nexpect: [{{ invariants: all }}]\n"
      "accept: [failed requests, failed job runs, leader outages]\n",
      groups_, faults_, faults);
}

}  // namespace orrery::test
