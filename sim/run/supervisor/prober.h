// Sends one probe of one instance in each period. A probe is a message from the node to itself, so no link fault
// affects it. A tcp or exec probe does not reach the node. The clock of the periods runs on across restarts, and at
// most one probe is open.
#pragma once

#include <cstdint>

#include "engine/world.h"
#include "parts/protocol/health_probe.h"
#include "run/supervisor/agenda.h"
#include "run/supervisor/probe_verdict.h"

namespace orrery::supervisor {

class Container;

class Prober {
 public:
  Prober(World& world, Container& container, NodeId node, const deployment::ProbeSettings& settings,
         Duration first_tick);

  NodeId node() const { return node_; }
  const deployment::ProbeSettings& settings() const { return settings_; }
  bool has_passed() const { return verdict_.value() == ProbeVerdict::Value::passed; }

  // The initial delay counts from the time stamp of the start, which is `stamp_error` too early.
  void on_process_started(Duration stamp_error);
  void on_process_ended();
  // Probes now, and begins a new period.
  void trigger();
  void on_arrival(const HealthProbe& probe);
  void on_report(const HealthReport& report);

 private:
  enum class Result : std::uint8_t { success, error, timeout, refusal };

  void tick();
  void probe();
  void connect();
  void send();
  void time_out();
  void finish(Result result);

  World& world_;
  Container& container_;
  NodeId node_;
  deployment::ProbeSettings settings_;
  ProbeVerdict verdict_;
  Agenda ticks_, open_probe_;
  Instant not_before_;
  std::int64_t open_ = 0;        // the number of the open probe, if any
  bool is_overdue_ = false;      // a period has ended while it was open
  bool knows_process_ = true;    // it has had a turn since the supervisor noticed the process
  RecordId start_ = kNoCause;    // of the process
  RecordId arrival_ = kNoCause;  // of the open probe
};

}  // namespace orrery::supervisor
