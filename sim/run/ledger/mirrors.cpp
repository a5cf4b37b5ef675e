#include "run/ledger/mirrors.h"

#include <algorithm>
#include <utility>

namespace orrery::ledger {

namespace {

bool is_of_reconciler(const Mirroring& mirroring) { return mirroring.state == Mirroring::State::compared; }

}  // namespace

bool Mirror::has_left(std::uint32_t account) const {
  using enum Mirroring::State;
  return from < to &&
         ((declared.state == only_first && account == second) || (declared.state == only_second && account == first));
}

void Mirrors::declare(NodeId node, std::uint32_t first, std::uint32_t second, const Mirroring& mirroring,
                      Sequence now) {
  using enum Mirroring::State;
  auto mirror = std::ranges::find_if(mirrors_, [&](const Mirror& one) {
    return one.first == first && one.second == second && one.declared.keys == mirroring.keys &&
           one.declared.end == mirroring.end && is_of_reconciler(one.declared) == is_of_reconciler(mirroring);
  });
  if (mirror == mirrors_.end())
    mirror = mirrors_.insert(mirror, {first, second, mirroring, 0, is_of_reconciler(mirroring) ? Flow::kNever : 0});
  // The instances of a facade adopt a route one after the other, and a restart repeats what an instance has said.
  Mirroring::State& own = mirror->states.try_emplace(node, only_first).first->second;
  if (std::exchange(own, mirroring.state) == mirroring.state || is_of_reconciler(mirroring)) return;
  mirror->declared.state = mirroring.state;
  if (mirroring.state == both) mirror->from = now;
  mirror->to = mirroring.state == both ? Flow::kNever : std::min(mirror->to, now);
}

const Mirror* Mirrors::find(std::uint32_t one, std::uint32_t other, std::int64_t key) const {
  const Mirror* found = nullptr;
  for (const Mirror& mirror : mirrors_)
    if (std::minmax(one, other) == std::minmax(mirror.first, mirror.second) && mirror.has(key) &&
        (found == nullptr || is_of_reconciler(found->declared)))
      found = &mirror;
  return found;
}

}  // namespace orrery::ledger
