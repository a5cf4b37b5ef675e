#include "bench/event_log.h"

#include "base/core/check.h"
#include "bench/side_by_side.h"
#include "parts/data/accounts.h"
#include "parts/events/aggregate.h"
#include "patterns/event_sourcing/event_log.h"

namespace orrery::bench {

LongStream::LongStream(std::int64_t events) {
  constexpr std::int64_t kAfterSnapshot = 100;
  EventLog log;
  appending = seconds_of([&] {
    for (std::int64_t n = 0; n < events; ++n)
      log.append(1, n, {{.what = accounts::kDeposited, .key = 1, .value = 1, .effect = n + 1}});
  });
  const EventDomain& domain = event_domain("accounts");
  const auto read_from = [&](Aggregate& account, std::int64_t until) {
    for (std::int64_t version = account.version() + 1; version <= until; ++version)
      account.evolve(*log.at(log.position(1, version)));
  };
  Aggregate snapshot_maker(domain, 1), replayed(domain, 1), restored(domain, 1);
  read_from(snapshot_maker, events - kAfterSnapshot);
  const Aggregate::Snapshot snapshot = snapshot_maker.snapshot();
  replaying = seconds_of([&] { read_from(replayed, events); });
  from_snapshot = seconds_of([&] {
    restored.restore(snapshot);
    read_from(restored, events);
  });
  ORRERY_CHECK(replayed.digest() == restored.digest(), "the same state by either way");
}

}  // namespace orrery::bench
