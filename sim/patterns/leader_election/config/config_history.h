// The committed versions of each watched configuration, and the version that each instance has applied. Metrics and
// pictures read this decoder.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/core/record.h"
#include "parts/calls/call_events.h"
#include "parts/coordination/config_events.h"

namespace orrery::config {

class ConfigHistory {
 public:
  enum class Change : std::uint8_t { none, committed, watching, applied, rejected, stopped };
  struct Instance {
    std::int64_t key = 0;       // 0 while it watches nothing
    std::int64_t applied = 0;   // version
    std::int64_t received = 0;  // above `applied` if the instance has rejected it
    RecordId refused_in = {};   // the cause of the handler that last rejected an update
  };

  // It needs these events, and crashes.
  static std::vector<Name> events() {
    return {kConfigCommitted, kConfigWatched, kConfigReceived, calls::kPoliciesRefused};
  }

  // Takes any Record, in order. A change other than a commit concerns the Record's node.
  Change follow(const Record& record) {
    if (record.kind == RecordKind::crashed) return instances_.erase(record.node) > 0 ? Change::stopped : Change::none;
    if (record.kind != RecordKind::event) return Change::none;
    if (const auto commit = kConfigCommitted.in(record); commit && commit->config_version > version_of(commit->key)) {
      commits_[commit->key][commit->config_version] = record.time;
      return Change::committed;
    }
    if (const auto watched = kConfigWatched.in(record)) {
      instances_[record.node] = {watched->key};
      return Change::watching;
    }
    if (record.name == calls::kPoliciesRefused.id()) instances_[record.node].refused_in = record.cause;
    if (record.name != kConfigReceived.id()) return Change::none;
    Instance& instance = instances_[record.node];
    instance.received = kConfigReceived.of(record).config_version;
    if (instance.refused_in == record.cause) return Change::rejected;
    instance.applied = instance.received;
    return Change::applied;
  }

  Instance instance(NodeId node) const { return instances_.contains(node) ? instances_.at(node) : Instance(); }
  // The latest committed version; 0 if there is none.
  std::int64_t version_of(std::int64_t key) const {
    return commits_.contains(key) ? commits_.at(key).rbegin()->first : 0;
  }
  // Requires a version up to version_of(key).
  Instant commit_time(std::int64_t key, std::int64_t version) const {
    return commits_.at(key).lower_bound(version)->second;
  }

 private:
  std::map<NodeId, Instance> instances_;
  std::map<std::int64_t, std::map<std::int64_t, Instant>> commits_;  // by key and version
};

}  // namespace orrery::config
