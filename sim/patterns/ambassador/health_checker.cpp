#include "patterns/ambassador/health_checker.h"

#include <algorithm>

#include "parts/calls/ambassador_events.h"
#include "parts/protocol/timer_key.h"
#include "parts/server/probe_handlers.h"

namespace orrery::ambassador {

std::string misfit_of_checks(const GroupSpec& proxies) {
  const Name operation = operation_of_checks(proxies.values);
  if (operation == Name()) return {};
  const std::string error = probe_operation_error(checked_group(proxies.values), operation);
  return error.empty() ? error : "health_check: " + error;
}

HealthChecker::HealthChecker(const ParameterValues& values) : operation_(operation_of_checks(values)) {
  if (values.has("health_check")) settings_.emplace(values);
}

// The numbers of probes begin at the node's clock: a report to one from before a crash is told from all others.
void HealthChecker::start(Context& ctx, const Endpoints& endpoints) {
  if (!settings_) return;
  last_number_ = ctx.clock().nanoseconds();
  for (const Endpoint& endpoint : endpoints.all()) checked_.push_back({endpoint.node, HealthCheck(*settings_), 0, {}});
  for (std::size_t position = 0; position < checked_.size(); ++position) {
    if (settings_->is_staggered)
      set_timer(ctx, position, kCheckDue,
                checked_[position].check.interval() * static_cast<std::int64_t>(position) / std::ssize(checked_));
    else
      ask(ctx, position, endpoints);
  }
}

// One that is no member is not asked, but may become one.
void HealthChecker::ask(Context& ctx, std::size_t position, const Endpoints& endpoints) {
  Checked& checked = checked_[position];
  if (!endpoints.all()[position].is_in_use()) {
    checked.check = HealthCheck(*settings_);
    return set_timer(ctx, position, kCheckDue, settings_->interval);
  }
  checked.asked = ++last_number_;
  if (!settings_->is_tcp && !settings_->connect_timeout) return send_probe(ctx, position);
  checked.connecting.emplace(ctx.clock(), settings_->connect_timeout.value_or(settings_->timeout));
  send_syn(ctx, position);
}

// As for a call without a pool, an HTTP request leaves at once, and the network reports a refusal.
void HealthChecker::send_syn(Context& ctx, std::size_t position) {
  Checked& checked = checked_[position];
  const auto [reply, wait] = checked.connecting->send(ctx, checked.node);
  if (reply != TcpConnect::Reply::none) checked.connecting.reset();
  if (!checked.connecting && !settings_->is_tcp) return send_probe(ctx, position);
  checked.is_accepted = reply == TcpConnect::Reply::accepted;
  set_timer(ctx, position, kCheckTimeout, wait);
}

void HealthChecker::send_probe(Context& ctx, std::size_t position) {
  const Checked& checked = checked_[position];
  const bool is_queued = settings_->is_queued || operation_ != Name();
  ctx.send(checked.node, HealthProbe{checked.asked, is_queued, operation_, settings_->timeout});
  set_timer(ctx, position, kCheckTimeout, settings_->timeout);
}

void HealthChecker::on_report(Context& ctx, NodeId from, const HealthReport& report, Endpoints& endpoints) {
  const auto checked = std::ranges::find(checked_, from, &Checked::node);
  if (checked != checked_.end() && checked->asked == report.number)
    on_result(ctx, static_cast<std::size_t>(checked - checked_.begin()), report.is_well, true, endpoints);
}

// A probe whose connection is reset or refused fails at once, as in Envoy.
void HealthChecker::on_reset(Context& ctx, NodeId peer, Endpoints& endpoints) {
  const auto checked = std::ranges::find(checked_, peer, &Checked::node);
  if (checked != checked_.end() && checked->asked != 0 && !checked->connecting && !settings_->is_tcp)
    on_result(ctx, static_cast<std::size_t>(checked - checked_.begin()), false, false, endpoints);
}

// Its pending timer begins the next check.
void HealthChecker::forget(NodeId node) {
  const auto checked = std::ranges::find(checked_, node, &Checked::node);
  if (checked != checked_.end()) *checked = {node, HealthCheck(*settings_), 0, checked->timer};
}

bool HealthChecker::on_timer(Context& ctx, TimerId timer, Endpoints& endpoints) {
  const auto position = timers_.take(table_key(timer));
  if (!position) return false;
  if (checked_[*position].asked == 0) {
    ask(ctx, *position, endpoints);
  } else if (const auto& tcp = checked_[*position].connecting; tcp && !tcp->has_timed_out(ctx.clock())) {
    send_syn(ctx, *position);
  } else {
    on_result(ctx, *position, checked_[*position].is_accepted, false, endpoints);
  }
  return true;
}

void HealthChecker::on_result(Context& ctx, std::size_t position, bool is_well, bool is_response,
                              Endpoints& endpoints) {
  Checked& checked = checked_[position];
  if (timers_.take(table_key(checked.timer))) ctx.cancel_timer(checked.timer);
  checked.asked = 0;
  checked.connecting.reset();
  if (is_well) {
    checked.check.on_passed();
  } else {
    checked.check.on_failed(is_response);
  }
  endpoints.set_health(ctx, checked.node, checked.check.state() == HealthCheck::State::healthy);
  // Envoy, outlier_detection_impl.cc at commit 00c7146d (initialize).
  if (is_well && settings_->ends_ejection) endpoints.confirm_health(ctx, checked.node);
  set_timer(ctx, position, kCheckDue, checked.check.interval());
}

void HealthChecker::set_timer(Context& ctx, std::size_t position, Name what, Duration after) {
  checked_[position].timer = ctx.set_timer(what, after);
  timers_.set(table_key(checked_[position].timer), position);
}

}  // namespace orrery::ambassador
