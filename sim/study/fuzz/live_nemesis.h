// Injects the faults of one fuzzing run: some at random times, some just after events of the protocol.
//
// A run arms a few kinds of event, each with a fault that follows it. Kinds are drawn, not occurrences, so a rare
// event such as a vote is hit as often as a commit. A fault can also start a chain, in which the next rare events
// bring further faults. Every fault is an ordinary one with an absolute time, so their list reproduces the run.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/core/record.h"
#include "study/fuzz/swarm.h"

namespace orrery {
class FaultInjector;
}

namespace orrery::fuzz {

// Tells kinds of event apart: by the node's group, the Record's kind and its name.
class EventKinds {
 public:
  explicit EventKinds(const Scenario& scenario);
  // 0 if no fault can follow the Record.
  std::uint64_t of(const Record& record) const;
  static bool is_domain_event(std::uint64_t kind);
  static std::size_t group_of(std::uint64_t kind);
  static NameId name_of(std::uint64_t kind) { return NameId{static_cast<std::uint32_t>(kind)}; }

 private:
  std::vector<std::uint32_t> groups_;  // by node
};
// How often each kind occurs in a run without drawn faults.
using EventCounts = std::map<std::uint64_t, std::uint64_t>;

class LiveNemesis {
 public:
  // All faults are over at `window`. The references must outlive it.
  LiveNemesis(const Scenario& scenario, const Swarm& swarm, const EventCounts& usual, Duration window,
              std::uint64_t seed, std::function<void(const Fault&)> on_fault);

  void start(FaultInjector& injector);
  void on_record(const Record& record);
  // Injects a fault that another has drawn, also after the window.
  void add(Command drawn, Duration at);

  const std::deque<Fault>& faults() const { return faults_; }
  CommandRisk risk() const { return risk_; }  // the highest among them

 private:
  struct Trigger {
    bool is_rare = false;
    std::int64_t skips = 0, strikes = 0;  // occurrences to let pass; then those to follow with faults
    Duration not_before = {}, pause = {};
    std::uint64_t recipe = 0;
  };

  bool is_rare(std::uint64_t kind) const;
  double weight_of(std::uint64_t kind) const;
  Trigger make_trigger(std::uint64_t kind) const;
  void follow(const Record& record, std::uint64_t recipe);
  void inject(std::optional<Command> drawn, Duration at);

  const Scenario& scenario_;
  const Swarm& swarm_;
  const EventCounts& usual_;
  const EventKinds kinds_;
  const Duration window_;
  const std::uint64_t seed_;
  const std::function<void(const Fault&)> on_fault_;
  RandomStream random_;
  FaultInjector* injector_ = nullptr;
  std::string id_prefix_{kFuzzId};
  double arming_ = 0;  // the chance that a kind of weight 1 is armed
  double chain_chance_ = 0;
  std::int64_t chain_left_ = 0;
  std::unordered_map<std::uint64_t, Trigger> triggers_;  // never iterated
  std::deque<Fault> faults_;
  CommandRisk risk_ = CommandRisk::none;
};

}  // namespace orrery::fuzz
