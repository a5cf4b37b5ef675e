#include "engine/faults/rolling_restart.h"

#include <memory>

#include "engine/faults/rollout_control.h"

namespace orrery {

// With these ranges even 100,000 nodes take less than the longest Duration.
const Parameters rolling_restart_options{
    {"down", ParameterType::duration, "1s", "1ns..1h",
     "Time from taking a node down to restarting it, including a graceful shutdown"},
    {"gap", ParameterType::duration, "1s", "0ns..1h", "Time between restarting one node and stopping the next"},
    {"how", ParameterType::choice, "crash", "crash|kill|stop",
     "How each node goes down. crash: the machine fails silently; kill: the process dies; stop: graceful shutdown",
     against(harms::kRequests, "stop",
             "crash: goes silent in a crash[, without closing its connections]|"
             "kill: resets its connections when killed|"
             "stop: shuts down gracefully[, with time to finish its requests]")},
    kGraceOption};

namespace {

Takedown takedown_of(const ParameterValues& options) {
  const std::string& how = options.word("how");
  if (how == "stop") return {Takedown::How::stop, true, options.duration("grace")};
  return {how == "kill" ? Takedown::How::kill : Takedown::How::crash};
}

// One strike under way. What it schedules keeps it alive.
class Rolling : public std::enable_shared_from_this<Rolling> {
 public:
  Rolling(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options)
      : effects_(effects),
        strike_(hit.strike),
        nodes_(hit.nodes),
        down_(options.duration("down")),
        gap_(options.duration("gap")),
        takedown_(takedown_of(options)) {}

  // The last node is brought back by stop().
  void take_down_next() {
    effects_.take_down(strike_, nodes_[next_], takedown_);
    if (++next_ < nodes_.size()) after(down_, &Rolling::bring_back);
  }
  void stop() {
    stopped_ = true;
    effects_.bring_back(strike_, nodes_[next_ - 1]);
  }

 private:
  void bring_back() {
    effects_.bring_back(strike_, nodes_[next_ - 1]);
    gap_ > Duration() ? after(gap_, &Rolling::take_down_next) : take_down_next();
  }
  void after(Duration time, void (Rolling::*step)()) {
    WorldControl& world = effects_.world();
    if (time > world.end() - world.now()) return;
    world.schedule(world.now() + time, [self = shared_from_this(), step] {
      if (!self->stopped_) (*self.*step)();
    });
  }

  FaultEffects& effects_;
  const StrikeId strike_;
  const std::vector<NodeId> nodes_;
  const Duration down_, gap_;
  const Takedown takedown_;
  std::size_t next_ = 0;  // the one before is down, or back already
  bool stopped_ = false;
};

std::string_view rolled_group(const FaultEffects& effects, const FaultHit& hit) {
  return group_of_instance(effects.world().node_name(hit.nodes.front()));
}

}  // namespace

FaultUndo strike_rolling_restart(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  const auto rolling = std::make_shared<Rolling>(effects, hit, options);
  rolling->take_down_next();
  return [rolling] { rolling->stop(); };
}

Duration rolling_restart_takes(std::size_t nodes, const ParameterValues& options) {
  const auto count = static_cast<std::int64_t>(nodes);
  return options.duration("down") * count + options.duration("gap") * (count - 1);
}

FaultUndo strike_rolling_update(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  effects.contacts().add(hit.strike, std::ssize(hit.nodes));
  const std::string_view group = rolled_group(effects, hit);
  const int revision = effects.rollouts().roll_out(group, hit.version, hit.finish);
  return [&effects, group, revision] { effects.rollouts().withdraw(group, revision); };
}

FaultUndo strike_rollout_undo(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  effects.contacts().add(hit.strike, std::ssize(hit.nodes));
  effects.rollouts().undo(rolled_group(effects, hit), hit.finish);
  return [] {};
}

std::string objection_to_rollout_undo(const FaultEffects& effects, const FaultHit& hit) {
  return effects.rollouts().can_undo(rolled_group(effects, hit)) ? "" : "there has been no rolling update to undo";
}

}  // namespace orrery
