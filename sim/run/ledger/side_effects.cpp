#include "run/ledger/side_effects.h"

#include <fmt/format.h>

#include "parts/kit/setting_condition.h"
#include "parts/kit/story_clock.h"

namespace orrery::ledger {

bool SideEffects::add(NodeId service, const Origin& origin, IdempotencyKey key, bool is_promised_once) {
  DataAccount& account = book_.accounts[book_.topology.index_of(service)];
  account.effects_once += is_promised_once ? 1 : 0;
  if (!applied_.is_duplicate(service, origin, key)) return true;
  account.add_duplicate(world_.now(), world_.current_event());
  if (is_promised_once) add_broken_promise(account, service, origin);
  return false;
}

void SideEffects::add_broken_promise(DataAccount& account, NodeId service, const Origin& origin) const {
  if (!account.repeated)
    account.repeated =
        DataIncident{.place = account.group,
                     .operation = origin.operation,
                     .time = world_.now(),
                     .record = world_.current_event(),
                     .text = fmt::format("the effect of operation {}, applied again by {} at {}", origin.operation,
                                         world_.node_name(service), kTurnClock.text(world_.now())),
                     .setting = fmt::format("{} does not recognise a request after a restart, after idempotency_ttl or "
                                            "at another instance (idempotent: true)",
                                            account.group),
                     .blamed = account.group,
                     .blamed_setting = "idempotent: true",
                     .risk = "recognises a retry only at the same instance, and only for a while"};
  if (++account.repeated->count > 1 || !meets_needs(*book_.topology.of(service).group, "durable_idempotency")) return;
  account.repeated->blame(account.group, "recognises a retry only by its key, and only within idempotency_ttl");
  account.repeated->blamed_setting = {};
}

}  // namespace orrery::ledger
