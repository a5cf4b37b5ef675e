// The alias table of the program that aliases_test.py runs.
#include "patterns/aliases.h"

namespace orrery {

std::span<const Alias> aliases() {
  using enum NameCategory;
  static const std::vector<Alias> table{
      {command, "", "simulate", "run"},
      {flag, "run", "--random-seed", "--seed"},
      {scenario, "", "raft/hello", "leader-election/first-election"},
      {kind, "", "raft-server", "raft"},
      {setting, "scenario", "length", "run_for"},
      {setting, "raft", "ping", "heartbeat"},
      {setting, "loss", "chance", "probability"},
      {setting, "call", "retrying", "retry"},
      {setting, "call", "retry.retries", "retry.max_attempts", "", 1},
      {setting, "call", "retry.spread", "retry.jitter", "whole=full half=equal"},
      {fault, "", "drop", "loss"},
      {metric, "", "downtime", "leaderless_time"},
      {event, "", "elected", "became_leader"},
      {invariant, "", "single-leader", "election-safety"},
      {json_key, "", "clock_ns", "time_ns"},
      {json_key, "", "random_seed", "seed"},
      {json_key, "runs", "digest", "fingerprint"},
      {column, "events", "time_ns", "time"},
      {column, "log", "elapsed", "seconds"},
      {column, "runs", "digest", "fingerprint"},
      {column, "results", "value", "figure"},
      {column, "export.csv", "payload", "details"},
      {column, "runs.csv", "digest", "fingerprint"},
      {column, "summary.csv", "average", "mean"},
  };
  return table;
}

}  // namespace orrery
