#include "parts/database/change_source.h"

#include "parts/data/log_capture.h"

namespace orrery::database {

Fetched fetch_redirect(const Fetch& fetch, std::int64_t end, NodeId primary) {
  return {.from = fetch.from,
          .next = fetch.from,
          .end = end,
          .events = std::make_shared<const std::vector<StoredEvent>>(),
          .reader = fetch.reader,
          .first = fetch.from,
          .leader = primary};
}

ChangeSource::ChangeSource(Context& ctx, Replica& replica, const SystemGraph& system)
    : replica_(replica), system_(system) {
  for (std::int64_t position = replica.log.first(); position < replica.log.length(); ++position)
    outbox_.mark_sent(ctx, replica.log.at(position)->sent);
}

void ChangeSource::publish(Context& ctx, std::int64_t end) {
  if (end <= feed_.end()) return;
  const bool is_first = feed_.end() == 0;
  feed_.grow_to(ctx, end);
  // Moves the outbox past the rows that were marked before this server became primary.
  if (is_first) outbox_.mark_sent(ctx, {});
}

void ChangeSource::read(std::int64_t from, std::int64_t count, Feed::Page& page) const {
  const std::int64_t end = std::min(from + count, feed_.end());
  for (std::int64_t position = std::max(from, replica_.log.first()); position < end; ++position) {
    const LogRecord& record = *replica_.log.at(position);
    if (!record.change) continue;
    page.events.push_back(*record.change);
    page.places.push_back({position, record.written});
  }
}

NodeId ChangeSource::slot_owner(NodeId reader) const {
  const GroupSpec* group = system_.group_of(reader);
  if (group == nullptr || !captures_log(*group)) return kNoNode;
  return group->values.has("election") ? group->nodes.front() : reader;
}

void ChangeSource::on_message(Context& ctx, const Envelope& envelope, std::int64_t first) {
  const NodeId from = envelope.from();
  match(
      envelope, [&](const Fetch& fetch) { on_fetch(ctx, from, fetch, first); },
      [&](const TakeUnsent&) { outbox_.on_message(ctx, envelope); },
      [&](const ConfirmRead& confirm) { replica_.slots.confirm(slot_owner(from), std::min(confirm.to, feed_.end())); },
      [&](const BeginSnapshot&) { replica_.slots.begin_snapshot(slot_owner(from)); });
  replica_.save_slots(ctx);
}

void ChangeSource::on_fetch(Context& ctx, NodeId reader, const Fetch& fetch, std::int64_t first) {
  const NodeId owner = slot_owner(reader);
  if (owner == kNoNode) return feed_.on_fetch(ctx, reader, fetch, ctx.self());
  // A reader that has seen the latest change misses nothing at a new slot.
  std::int64_t end = replica_.replayed();
  while (end > 0 && !replica_.log.at(end - 1)->change) --end;
  const std::int64_t confirmed = replica_.slots.open(owner, first, end).confirmed;
  const auto access =
      fetch.from == kFeedEnd ? ReplicationSlots::Access::read : replica_.slots.access(owner, fetch.from);
  if (access == ReplicationSlots::Access::read) return feed_.on_fetch(ctx, reader, fetch, ctx.self());
  Fetched response = fetch_redirect(fetch, feed_.end(), ctx.self());
  (access == ReplicationSlots::Access::gap ? response.first : response.next) = confirmed;
  ctx.send(reader, std::move(response));
}

}  // namespace orrery::database
