// A relay that publishes some changes too often or not at all.
#pragma once

#include <memory>
#include <vector>

#include "parts/data/outbox.h"
#include "patterns/cqrs/relay.h"

namespace orrery::test {

// It reads each change `kCopiesOf(change)` times.
template <int (*kCopiesOf)(const StoredEvent&)>
class MiscountingRelay final : public Relay {
 public:
  using Relay::Relay;

  void on_message(Context& ctx, const Envelope& envelope) override {
    if (const auto* fetched = envelope.as<Fetched>()) {
      Fetched changed = *fetched;
      changed.places = miscounted(fetched->places, *fetched->events);
      changed.events = std::make_shared<const std::vector<StoredEvent>>(miscounted(*fetched->events, *fetched->events));
      return Relay::on_message(ctx, Envelope(envelope.from(), message_type<Fetched>, &changed));
    }
    const auto* unsent = envelope.as<Unsent>();
    if (unsent == nullptr) return Relay::on_message(ctx, envelope);
    for (std::size_t n = 0; n < unsent->events.size(); ++n)
      if (kCopiesOf(unsent->events[n]) == 0) ctx.send(envelope.from(), MarkSent{{unsent->positions[n]}});
    Unsent changed = *unsent;
    changed.positions = miscounted(unsent->positions, unsent->events);
    changed.events = miscounted(unsent->events, unsent->events);
    Relay::on_message(ctx, Envelope(envelope.from(), message_type<Unsent>, &changed));
  }

 private:
  template <class Item>
  static std::vector<Item> miscounted(const std::vector<Item>& items, const std::vector<StoredEvent>& changes) {
    std::vector<Item> result;
    for (std::size_t n = 0; n < items.size(); ++n)
      result.insert(result.end(), static_cast<std::size_t>(kCopiesOf(changes[n])), items[n]);
    return result;
  }
};

}  // namespace orrery::test
