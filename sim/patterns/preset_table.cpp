#include "patterns/preset_table.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/value_text.h"
#include "patterns/aliases.h"
#include "text/words.h"

namespace orrery {

namespace products {

std::string range_text(Duration low, Duration high) { return duration_text(low) + ".." + duration_text(high); }

std::vector<std::string> listed(std::string text) {
  std::ranges::replace(text, ',', ' ');
  const std::vector<std::string_view> found = words(text);
  return {found.begin(), found.end()};
}

// Translates a list of words by a table as in Alias::words, in which `+` joins several results.
std::string translated(const std::string& text, std::string_view table) {
  std::vector<std::string> results;
  for (const std::string& word : listed(text)) results.push_back(Alias{{}, {}, {}, {}, table}.to_declared(word));
  std::string joined = fmt::format("{}", fmt::join(results, " "));
  std::ranges::replace(joined, '+', ' ');
  return joined;
}

std::string unknown_word(Product product, std::string_view name, std::string_view table) {
  std::vector<std::string_view> known = words(table);
  for (std::string_view& pair : known) pair = pair.substr(0, pair.find('='));
  for (const std::string& word : listed(product.word(name)))
    if (std::ranges::count(known, word) == 0)
      return fmt::format("{}: {} is not modelled; expected one or more of {}", name, in_quotes(word),
                         fmt::join(known, ", "));
  return {};
}

namespace {

// conf.c and keepalive.c.
Preset mosquitto() {
  return {"mosquitto",
          "mqtt-broker",
          "",
          "Eclipse Mosquitto 2.0 up to 2.0.20. For 2.0.21 and later, set `keep_alive_check` to 1s",
          {{"max_queued_messages", "1000", "", "max_queued"},
           {"persistence", "false", "", "persistence"},
           {"autosave_interval", "30min", "s", "autosave_interval"}},
          {{"keep_alive_check", "6s"}}};
}

// Config.java and TableParams.java.
Preset cassandra_node() {
  return {"cassandra-4.1",
          "quorum-store",
          "",
          "Apache Cassandra 4.1: `like: cassandra` with its timeouts and speculative reads",
          {{"write_request_timeout", "2s", "ms", "timeout"},
           {"read_request_timeout", "5s", "ms", "read_timeout"},
           {"speculative_retry", "99p", "", "speculative_retry"},
           {"gc_grace_seconds", "240h", "s", "grace"}}};
}

// The defaults of Kubernetes' components. client-go starts its deadline with the first renewal that fails.
Preset client_go() {
  return {"client-go",
          "",
          "election",
          "The leader election of Kubernetes' client-go, on etcd without an API server",
          {{"LeaseDuration", "15s", "", "lease_duration"},
           {"RenewDeadline", "10s", "", "", duration, "1ms..24h"},
           {"RetryPeriod", "2s", "", "retry_period"},
           {"ReleaseOnCancel", "false", "", "release_on_stop"}},
          {{"recipe", "kubernetes"},
           {"renew_deadline", "RenewDeadline", [](Product product) {
              const Duration deadline = product.duration("RenewDeadline"), lease = product.duration("LeaseDuration");
              return duration_text(deadline >= lease ? deadline
                                                     : std::min(deadline + product.duration("RetryPeriod"),
                                                                lease - Duration::microseconds(1)));
            }}}};
}

}  // namespace

}  // namespace products

std::span<const Preset> presets() {
  using namespace products;
  static const std::vector<Preset> table{etcd_version("etcd-3.4", "etcd 3.4", "false"),
                                         etcd_version("etcd-3.5", "etcd 3.5, which turns pre-vote on", "true"),
                                         zookeeper_server(),
                                         client_go(),
                                         mongodb(),
                                         patroni(),
                                         redis(),
                                         cassandra_node(),
                                         kafka_broker(),
                                         kafka_producer(),
                                         kafka_consumer(),
                                         mosquitto(),
                                         debezium(),
                                         nginx(),
                                         haproxy(),
                                         envoy()};
  return table;
}

}  // namespace orrery
