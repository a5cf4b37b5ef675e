// The controller of a migration: it moves the routes of the facades from the old system to the new one, a few at a
// time, each along the steps of a plan, and takes a route back where its guards say so (guards.h).
//
//   next step --good verdicts--> next step ... finished
//        \--bad verdicts--> back to the old system, held until an operator releases it
//
// At every interval it tells each facade the state of all routes, and hears what the facade has seen since. It waits
// for none: a facade that is silent goes by an older epoch for a while.
//
// A route leaves the old system when the new service has its data. Users who change sides must find theirs there. Where
// a change capture keeps both sides alike (change_capture.h), a step has two halves: first requests of these users wait
// at the facades, the stores refuse every older epoch, and the changes come through to the other side; then they go on
// there. A side that is down puts the step off. What is put off of a way back is tried again at the next interval.
//
// The controller keeps nothing on a disk: after a crash it learns from the facades where the routes are, and does
// nothing before it has heard all of them. There is one.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "patterns/strangler_fig/strangler_messages.h"

namespace orrery::strangler {

class Migration : public Node, public MetricGuardUser {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);

  explicit Migration(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_order(Context& ctx, const Order& order) override;
  void use_guards(MetricGuards& guards) override { metrics_ = &guards; }

 private:
  struct Moving {
    explicit Moving(const StepWatch& begins) : watch(begins) {}
    NodeId service = kNoNode;
    Route route;
    RouteFigures seen;  // at this step; what users were answered, since the last verdict
    StepWatch watch;
    Reason reason = Reason::none;  // of the step that is being taken
    std::optional<Step> put_off;   // a way back, or an operator's order, that is to be tried again
    Instant since;                 // it stands where it does
    TimerId handover;              // when it takes too long
    std::optional<Step> proposed;  // a cutover that waits for a report of the backlog
    bool awaits_copy = false;
  };

  void on_report(Context& ctx, NodeId facade, const RouteReport& report);
  void tell_facades(Context& ctx);
  RouteNews news() const;
  void check_metrics(Context& ctx);
  void look_at(Context& ctx, Moving& moving);
  void move_on(Context& ctx, Moving& moving);
  void set(Context& ctx, Moving& moving, const Step& step, Reason reason, bool is_held);
  bool is_finished(const Moving& moving) const { return !next_step(plan_, moving.route.step); }
  void on_backlog(Context& ctx, const BacklogReport& report);
  static void await_copy(Context& ctx, Moving& moving);
  void begin_handover(Context& ctx, Moving& moving, Step step);
  void drain(Context& ctx, std::size_t route);
  void end_handover(Context& ctx, Moving& moving, const Step& step);
  void on_handover_late(Context& ctx, Moving& moving);
  void tell_step(Context& ctx, const Moving& moving, const Step& step);
  // Every facade has told what it goes by since the controller started.
  bool is_informed(Context& ctx) const;
  void show(Context& ctx);

  const std::string facades_;
  const std::vector<Step> plan_;
  const Duration interval_;
  const std::size_t at_once_;
  const bool is_together_, is_forced_;
  const std::optional<Duration> retry_after_;
  const Duration patience_;
  const std::optional<std::int64_t> backlog_max_;
  const Guards guards_;
  const StepWatch watch_;
  const Duration metrics_window_;
  MetricGuards* metrics_ = nullptr;
  std::vector<MetricGuards::State> metric_states_;  // at the latest check
  std::vector<Moving> routes_;  // unknown until a facade has reported
  std::set<NodeId> heard_;      // facades
  std::span<const NodeId> captures_;  // only their leader responds
  std::size_t backfilled_ = 0;  // routes, in their order
  TimerId interval_over_;
};

}  // namespace orrery::strangler
