// A node: a deterministic state machine. Its handlers never block; whatever it needs of the world it asks of its
// Context.
#pragma once

#include <span>

#include "base/core/context.h"
#include "base/core/parameters.h"

namespace orrery {

class Audit;      // parts/data/journal.h
class LagSurvey;  // parts/events/lag_survey.h

class Node {
 public:
  virtual ~Node() = default;

  // The node's first start, at the start of the run.
  virtual void on_start(Context& ctx) = 0;
  virtual void on_message(Context& ctx, const Envelope& envelope) = 0;
  virtual void on_timer(Context& ctx, TimerId timer) = 0;
  // The node comes back after a crash. The object is a new one: only what was durable in storage is left.
  virtual void on_restart(Context& ctx) { on_start(ctx); }
  virtual void on_synced(Context&, SyncId) {}
  virtual void on_work_done(Context&, WorkId, bool /*done*/) {}
  // An operator's order: one that the node's kind declares.
  virtual void on_order(Context&, const Order&) {}
  // An operator changes the configuration of a node whose kind has_all_policies(). Each change is valid by itself.
  virtual void on_configure(Context&, std::span<const ConfigurationChange>) {}
  // Faults have changed the load that the node is to offer, from `before` to Context::load(). Comes also while the node
  // is paused: its users go on.
  virtual void on_load_changed(Context&, double /*before*/) {}
  // A graceful shutdown begins: hand over leadership, leave groups. Context::is_stopping() is true from now on.
  virtual void on_stop(Context&) {}
  // Asked after each handler while the node stops. The process exits once this is true, or when the grace period ends.
  virtual bool has_drained() const { return true; }
  // A stream to or from `peer` was given up; messages on the way are lost.
  virtual void on_reset(Context&, NodeId /*peer*/) {}
  // Tells the ledger what the node holds and can still deliver. False if the kind has no answer. It is called after the
  // run, and for a leaderless store also after a restart, when it must change nothing.
  virtual bool audit(Context&, Audit&) { return false; }
  // An event source tells an autoscaler how far a consumer group is behind. It must change nothing.
  virtual void report_lag(LagSurvey&) {}
};

}  // namespace orrery
