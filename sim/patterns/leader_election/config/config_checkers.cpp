#include "patterns/leader_election/config/config_checkers.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/coordination/config_events.h"
#include "parts/coordination/config_settings.h"
#include "parts/kit/checked_nodes.h"
#include "parts/raft/checks/commit_liveness.h"
#include "parts/raft/checks/group_health.h"

namespace orrery::config {

namespace {

// Follows the version in the store and that of each watcher.
class VersionChecker : public Checker {
 public:
  VersionChecker(const CheckedGroup& group, std::int64_t key)
      : nodes_(group.nodes), versions_(nodes_.size()), key_(key) {}

  void on_start(const RunInfo& info) override { nodes_.on_start(info); }

 protected:
  void follow(const Record& record) {
    if (record.kind != RecordKind::event) return;
    const auto [version, key] = record.as<ConfigVersion>();
    if (key != key_) return;
    if (record.name == kConfigCommitted.id()) committed_ = std::max(committed_, version);
    if (record.name != kConfigWatched.id() && record.name != kConfigReceived.id()) return;
    if (const auto watcher = nodes_.position(record.node)) versions_[*watcher] = version;
  }

  CheckedNodes nodes_;
  std::vector<std::int64_t> versions_;
  std::int64_t committed_ = 0;

 private:
  std::int64_t key_;
};

class ConfigOrder final : public VersionChecker {
 public:
  using VersionChecker::VersionChecker;

  std::string name() const override { return "config-order"; }
  std::string claim() const override {
    return "A process applies only committed versions of its configuration, and never an older one after a newer one";
  }
  std::string counts() const override { return "every version that an instance received"; }

  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) {
      if (record.kind == RecordKind::event && record.name == kConfigReceived.id()) judge(record);
      follow(record);
    }
  }

 private:
  void judge(const Record& received) {
    const auto watcher = nodes_.position(received.node);
    if (!watcher) return;
    exercise();
    const std::int64_t version = kConfigReceived.of(received).config_version;
    const std::string head = fmt::format("{} applies version {} of its configuration", nodes_.name(*watcher), version);
    if (version > committed_) violate(received, head + ", which is not committed");
    if (version <= versions_[*watcher])
      violate(received, fmt::format("{} after version {}", head, versions_[*watcher]));
  }
};

// Any disturbance of the servers or the watchers restarts the time limit.
class ConfigConvergence final : public VersionChecker {
 public:
  ConfigConvergence(const CheckedGroup& group, std::int64_t key, const std::vector<NodeId>& servers, Duration bound)
      : VersionChecker(group, key),
        servers_(servers),
        health_(servers.size()),
        is_running_(nodes_.size()),
        bound_(bound) {}

  std::string name() const override { return "config-convergence"; }
  std::string claim() const override {
    return "If no fault is active and a majority of the coordination servers run, every running instance receives the "
           "latest configuration within the time that a leader election and a reconnect can take";
  }
  std::string counts() const override { return "every time an instance caught up with the latest version"; }

  void on_batch(const RecordBatch& batch) override {
    if (bound_ == Duration::max()) return;
    for (const Record& record : batch.records) {
      if (record.time > deadline_) judge();
      const std::int64_t before = committed_;
      follow(record);
      const bool disturbs_servers = health_.take(record, servers_) == GroupHealth::Effect::disturbs;
      const bool is_newly_due = committed_ > before && deadline_ == Instant::max();
      if (disturbs_watchers(record) || disturbs_servers || is_newly_due) restart_limit(record);
      if (record.name == kConfigReceived.id() && kConfigReceived.of(record).config_version == committed_ &&
          nodes_.position(record.node))
        exercise();
    }
  }
  void on_finish(Instant end) override {
    if (end > deadline_) judge();
  }

 private:
  bool disturbs_watchers(const Record& record) {
    using enum RecordKind;
    if ((record.kind == fault_began || record.kind == fault_ended) &&
        record.as<records::Fault>().verb == name_id("outage")) {
      outages_ += record.kind == fault_began ? 1 : -1;
      return true;
    }
    const bool runs = record.kind == started || record.kind == restarted || record.kind == resumed;
    const auto watcher = nodes_.position(record.node);
    if (!watcher || !(runs || record.kind == crashed || record.kind == paused)) return false;
    is_running_[*watcher] = runs;
    return true;
  }

  void restart_limit(const Record& record) {
    since_ = record;
    due_ = committed_;
    const bool applies = due_ > 0 && outages_ == 0 && health_.is_able();
    deadline_ = applies ? std::max(record.time, health_.calm_from()) + bound_ : Instant::max();
  }

  void judge() {
    Record at = since_;
    at.time = std::exchange(deadline_, Instant::max());
    for (std::size_t watcher = 0; watcher < nodes_.size(); ++watcher) {
      if (!is_running_[watcher] || versions_[watcher] >= due_) continue;
      exercise();
      violate(at, fmt::format("{} still has version {} of its configuration instead of {}, after {} without faults",
                              nodes_.name(watcher), versions_[watcher], due_, to_text(bound_)));
    }
    if (committed_ > due_) restart_limit(at);
  }

  CheckedNodes servers_;
  GroupHealth health_;
  std::vector<bool> is_running_;
  const Duration bound_;
  int outages_ = 0;
  Record since_{};
  std::int64_t due_ = 0;  // the version that all must have by the deadline
  Instant deadline_ = Instant::max();
};

// An election, two keep-alives, and the longest request timeout at each server.
Duration convergence_bound(const ParameterValues& watchers, const GroupSpec& servers) {
  const Duration election = commit_liveness_bound(servers.values);
  if (election == Duration::max()) return election;
  const Duration tick = servers.kind->name == "zookeeper" ? servers.values.duration("tick_time") : Duration();
  return election + std::max(watchers.duration("config.keepalive"), tick) * 2 +
         Duration::seconds(2) * std::ssize(servers.nodes);
}

}  // namespace

std::vector<std::unique_ptr<Checker>> config_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  const ParameterValues& values = *group.values;
  if (!values.has("config")) return checkers;
  // The reference asks for the checkers outside a scenario.
  const GroupSpec* servers = system_of(values).linked(values, "config.from");
  const std::int64_t key = servers == nullptr ? 0 : key_id(servers->name, key_of(values, group.name));
  checkers.push_back(std::make_unique<ConfigOrder>(group, key));
  checkers.push_back(
      std::make_unique<ConfigConvergence>(group, key, servers == nullptr ? group.nodes : servers->nodes,
                                          servers == nullptr ? Duration::max() : convergence_bound(values, *servers)));
  return checkers;
}

}  // namespace orrery::config
