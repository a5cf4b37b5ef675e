#include "parts/server/probes.h"

#include "parts/protocol/service_events.h"

namespace orrery {

void ReceivedProbe::report(Context& ctx, bool is_well) const {
  ctx.send(from, HealthReport{probe.number, is_well && !ctx.is_stopping()});
}

Origin ReceivedProbe::origin() const {
  constexpr std::int64_t kExactInJson = (std::int64_t{1} << 48) - 1;
  return {from,
          -1 - (Digest().add(index(from)).add(probe.number).value() & kExactInJson),
          kRedeliverable,
          {0, kProbeRequest}};
}

bool admits_probe(Context& ctx) {
  return !ctx.random(service::kHealthDraws).chance(ctx.outage()) && !ctx.is_stopping();
}

}  // namespace orrery
