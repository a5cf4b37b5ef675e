// Builds small systems around any kind of the registry. A kind needs no entry here unless it has required settings or
// companions; without an entry that it needs, the contract tests fail for it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "parts/kit/node_kind.h"

namespace orrery::test {

// What a caller must know of a group.
struct Endpoint {
  std::string name;
  std::string write = "put";  // a write that the stores behind it support
  bool has_leader = false, serves_reads = true, serves_writes = true;
};

class ExampleSystem {
 public:
  // Adds a group of the kind and its companions, all named after it. It calls `target`, consumes `source` and
  // publishes to `topic`. Where the kind needs one and none is given, it gets a plain one.
  Endpoint add(const NodeKind& kind, const std::string& name, std::optional<Endpoint> target = {},
               std::string source = {}, std::string topic = {});
  // Adds the producer that fills an event source.
  void fill(const NodeKind& kind, const Endpoint& group);
  // Adds what keeps any group busy: a client, or a producer and a consumer.
  void drive(const NodeKind& kind, const Endpoint& group);
  void add_line(std::string_view line) { groups_ += "  " + std::string(line) + "\n"; }

  // A scenario of four seconds that expects all invariants.
  std::string text(std::string_view faults = {}) const;

 private:
  std::string groups_, faults_;
};

// The key by which the kind names the source of its events; empty if it consumes none.
std::string_view source_key(const NodeKind& kind);

}  // namespace orrery::test
