// Begins the operations of a client, as its arrivals say: holds the timer of the next arrival of an open loop, and one
// for each user who thinks. A change of the client's load tells at once: what is left of every wait becomes shorter or
// longer by the ratio of the old load to the new.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "base/core/context.h"
#include "parts/clients/arrivals.h"

namespace orrery {

class Pacer {
 public:
  // `arrivals` is of arrival_forms.
  explicit Pacer(const FormValue& arrivals) : arrivals_(make_arrivals(arrivals)) {}

  // At the client's start or restart.
  void start(Context& ctx);

  // An operation that is to begin now. It was meant to at `intended`, by the client's clock: a client that was paused
  // makes up for what it has missed.
  struct Beginning {
    Instant intended;
    const Trace::Arrival* recorded = nullptr;  // what a trace says of it
  };
  // Nothing where the timer is none of its own, or while the client shuts down.
  std::optional<Beginning> on_timer(Context& ctx, TimerId timer);
  // The operation that was to begin has got this number; later ones get higher ones.
  void on_begun(Context& ctx, std::int64_t operation);
  // An operation has ended: its user thinks, or leaves.
  void on_end(Context& ctx, std::int64_t operation);
  // Node::on_load_changed.
  void on_load_changed(Context& ctx, double before);

 private:
  struct Thought {
    TimerId timer;
    Instant until;  // by the client's clock
  };
  // Of an open loop or a partly open one; nullptr of a closed one.
  OpenLoop* open_loop();
  void await_arrival(Context& ctx);
  void think(Context& ctx, Duration for_long);

  Arrivals arrivals_;
  Instant latest_beginning_;     // by the client's clock
  std::int64_t first_then_ = 0;  // the first operation that began at that instant
  TimerId arrival_;
  Instant next_arrival_;                       // by the client's clock
  std::map<std::uint64_t, Thought> thoughts_;  // by timer
};

}  // namespace orrery
