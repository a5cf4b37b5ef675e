#include "parts/data/outbox.h"

#include <algorithm>
#include <utility>

#include "parts/data/journal.h"
#include "parts/protocol/fence.h"

namespace orrery {

namespace {
constexpr Name kSent{"outbox-sent"};
constexpr std::int64_t kReadAtOnce = 100;

bool is_for_relays(const StoredEvent& event) { return event.what != kRaise; }
}  // namespace

void Outbox::recall(Context& ctx) {
  if (const Sent* sent = ctx.storage().read<Sent>(kSent)) sent_ = *sent;
}

bool Outbox::on_message(Context& ctx, const Envelope& envelope) {
  return match(
      envelope, [&](const TakeUnsent& take) { on_take(ctx, envelope.from(), take); },
      [&](const MarkSent& sent) { on_sent(ctx, sent); });
}

void Outbox::on_reset(NodeId relay) {
  std::erase_if(locks_, [&](const auto& lock) { return lock.second.relay == relay; });
}

void Outbox::on_take(Context& ctx, NodeId relay, const TakeUnsent& take) {
  std::erase_if(locks_, [&](const auto& lock) { return lock.second.until <= ctx.clock(); });
  Unsent unsent{take.number};
  const auto is_full = [&] { return static_cast<std::int64_t>(unsent.events.size()) >= take.max; };
  for (std::int64_t from = sent_.to; from < feed_.end() && !is_full(); from += kReadAtOnce) {
    Feed::Page page;
    feed_.read(ctx, from, std::min(kReadAtOnce, feed_.end() - from), page);
    for (std::size_t i = 0; i < page.events.size() && !is_full(); ++i) {
      const std::int64_t position = page.places[i].position;
      const bool is_free = !sent_.further.contains(position) && !locks_.contains(position);
      if (!is_free || !is_for_relays(page.events[i]) || !take.keys.has(page.events[i].key)) continue;
      unsent.events.push_back(page.events[i]);
      unsent.positions.push_back(position);
      if (take.lock > Duration()) locks_[position] = {relay, ctx.clock() + take.lock};
    }
  }
  ctx.send(relay, std::move(unsent));
}

void Outbox::mark_sent(Context& ctx, const std::vector<std::int64_t>& positions) {
  for (const std::int64_t position : positions) {
    locks_.erase(position);
    if (position >= sent_.to) sent_.further.insert(position);
  }
  const auto is_hole = [&] {
    Feed::Page page;
    feed_.read(ctx, sent_.to, 1, page);
    return std::ranges::none_of(page.events, is_for_relays);
  };
  while (sent_.to < feed_.settled() && (sent_.further.erase(sent_.to) > 0 || is_hole())) ++sent_.to;
}

void Outbox::on_sent(Context& ctx, const MarkSent& sent) {
  mark_sent(ctx, sent.positions);
  ctx.storage().write(kSent, sent_, static_cast<Bytes>(sizeof(std::int64_t) * (1 + sent_.further.size())));
  ctx.storage().sync();
}

void Outbox::audit(Audit& audit) const { audit.marks_sent(sent_.to, sent_.further); }

}  // namespace orrery
