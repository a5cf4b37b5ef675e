#include "run/supervisor/prober.h"

#include <algorithm>
#include <utility>

#include "parts/deployment/deployment_events.h"
#include "run/supervisor/container.h"

namespace orrery::supervisor {

Prober::Prober(World& world, Container& container, NodeId node, const deployment::ProbeSettings& settings,
               Duration first_tick)
    : world_(world),
      container_(container),
      node_(node),
      settings_(settings),
      verdict_(settings),
      ticks_(world),
      open_probe_(world) {
  ticks_.after(first_tick, [this] { tick(); });
}

void Prober::on_process_started(Duration stamp_error) {
  verdict_.reset();
  knows_process_ = false;
  not_before_ = world_.now() + (settings_.initial_delay - stamp_error);
  start_ = world_.current_event();
}

void Prober::on_process_ended() {
  open_probe_.clear();
  open_ = 0;
  is_overdue_ = false;
}

void Prober::trigger() {
  ticks_.clear();
  ticks_.after({}, [this] { tick(); });
}

// The probe is an event of its own, so that it finds a process whose start ends at this instant.
void Prober::tick() {
  ticks_.after(settings_.period, [this] { tick(); });
  ticks_.after({}, [this] { probe(); });
}

void Prober::probe() {
  if (container_.is_noticed() && !std::exchange(knows_process_, true)) container_.on_first_turn(*this);
  is_overdue_ = open_ != 0;
  if (is_overdue_ || verdict_.is_final() || world_.now() < not_before_ || !container_.may_probe(settings_.type)) return;
  if (settings_.handler == deployment::ProbeHandler::exec) {
    world_.set_cause(start_);
    return finish(Result::success);
  }
  if (!world_.is_up(node_)) {
    world_.set_cause(start_);
    return finish(Result::refusal);
  }
  world_.set_cause(kNoCause);
  open_ = container_.next_probe_number();
  arrival_ = kNoCause;
  open_probe_.after(settings_.timeout, [this] { time_out(); });
  if (settings_.handler == deployment::ProbeHandler::tcp) return connect();
  // A throttled process reads its socket when it has quota again.
  open_probe_.after(std::max(world_.throttled_until(node_) - world_.now(), Duration()), [this] { send(); });
}

// A process that drains has closed its socket. At a full listen queue, the kernel does not answer.
void Prober::connect() {
  if (world_.context_of(node_).is_stopping()) return finish(Result::error);
  if (container_.accepts_connection(node_, settings_.listen_queue)) finish(Result::success);
}

void Prober::send() {
  if (!world_.is_up(node_)) return;
  world_.context_of(node_).send(node_, HealthProbe{open_, settings_.is_queued, settings_.operation, settings_.timeout});
}

void Prober::on_arrival(const HealthProbe& probe) {
  if (probe.number == open_) arrival_ = world_.current_event();
}

void Prober::on_report(const HealthReport& report) {
  if (report.number == open_) finish(report.is_well ? Result::success : Result::error);
}

void Prober::time_out() {
  const RecordId pause = world_.pause_of(node_);
  world_.set_cause(pause != kNoCause ? pause : arrival_);
  finish(Result::timeout);
}

void Prober::finish(Result result) {
  open_probe_.clear();
  open_ = 0;
  if (std::exchange(is_overdue_, false)) ticks_.after({}, [this] { probe(); });
  if (!container_.may_probe(settings_.type)) return;
  if (result != Result::success)
    world_.record_event(node_,
                        result == Result::timeout   ? deployment::kProbeTimedOut
                        : result == Result::refusal ? deployment::kProbeRefused
                                                    : deployment::kProbeFailed,
                        {.probe = settings_.type});
  if (verdict_.add(result == Result::success)) container_.on_verdict(*this, result == Result::timeout);
}

}  // namespace orrery::supervisor
