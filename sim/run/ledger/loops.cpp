#include "run/ledger/loops.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "parts/kit/story_clock.h"

namespace orrery::ledger {

namespace {

// A write that returns once can still be refused as a repetition.
constexpr std::int64_t kLapsOfLoop = 3;

}  // namespace

Loops::Loops(Book& book) : book_(book) {
  const Topology& topology = book.topology;
  for (std::uint32_t account = 0; account < topology.size(); ++account)
    if (const Link* source = topology[account].source)
      has_cycle_ |= topology.feeds(account, topology.index_of(*source->to));
}

// A message that is passed on keeps its origin, so only its idempotency key tells where it comes from.
Loops::Trail Loops::trail_of(const Origin& cause, IdempotencyKey effect) {
  for (const std::int64_t key : {effect, idempotency_key(cause)})
    if (const Trail* known = trails_.find(key)) return *known;
  return {cause.operation};
}

void Loops::step_began(const StepOperation& step, const Record& act) {
  if (!has_cycle_ || step.cause.client == kNoNode) return;
  const Origin own{step.caller, step.operation};
  Trail trail = trail_of(step.cause, step.cause_effect);
  if (book_.topology.of(step.caller).source != nullptr)
    pass(trail, idempotency_key(step.position, static_cast<std::int64_t>(step.handler)), own, step.cause_key, act);
  trails_[step.effect] = trail;
  trails_[idempotency_key(own)] = std::move(trail);
}

void Loops::forwarded(const StoredEvent& event, IdempotencyKey effect, const Record& act) {
  if (!has_cycle_) return;
  Trail trail = trail_of(event.origin, event.effect);
  pass(trail, 0, event.origin, event.key, act);
  trails_[effect] = std::move(trail);
}

void Loops::pass(Trail& trail, std::int64_t step, const Origin& result, std::int64_t key, const Record& act) {
  const std::int64_t lap = ++trail.laps[idempotency_key(step, book_.topology.index_of(act.node))];
  if (lap == 1) return;
  Returned& returned =
      returned_.try_emplace(trail.first, Returned{{.operation = trail.first, .key = key}, act}).first->second;
  returned.laps = std::max(returned.laps, lap);
  returned.latest = result;
  returned.longest_pause = std::max(returned.longest_pause, act.time - std::exchange(returned.moved, act.time));
}

// A write is moving if it keeps its pace, or if it waits in a backlog.
Loops::State Loops::state_of(const Returned& returned, const Findings& findings, Instant end) {
  if ((end - returned.moved) / 2 <= returned.longest_pause) return State::moving;
  const Entry* entry = book_.find(returned.latest);
  if (entry == nullptr) return State::at_rest;
  State state = State::at_rest;
  for (const Obligation& owed : entry->obligations) {
    const Topology& topology = book_.topology;
    if (owed.is_settled() || !topology.feeds(topology.index_of(owed.reader), topology.index_of(returned.act.node)))
      continue;
    if (findings.prospect(topology, entry->write.operation, owed.reader) == Findings::Prospect::coming)
      return State::moving;
    state = State::lost;
  }
  return book_.is_open(*entry) ? State::moving : state;
}

// A write circulates if it has passed the same step of a consumer kLapsOfLoop times, and is still moving at the end. A
// loop is reported only if more writes circulate in it than have left it by themselves.
void Loops::close(const Findings& findings, Instant end) {
  std::vector<std::int64_t> surplus(book_.accounts.size());  // of circulating writes over those at rest
  std::vector<const Returned*> circulating;
  for (const auto& [operation, returned] : returned_) {
    const State state = state_of(returned, findings, end);
    if (state == State::at_rest) --surplus[book_.topology.index_of(returned.act.node)];
    if (state != State::moving || returned.laps < kLapsOfLoop) continue;
    ++surplus[book_.topology.index_of(returned.act.node)];
    circulating.push_back(&returned);
  }
  for (const Returned* returned : circulating) {
    const std::uint32_t account = book_.topology.index_of(returned->act.node);
    if (surplus[account] <= 0) continue;
    const std::string& source = book_.topology[account].source->to->name;
    DataAnomaly* first = book_.add_damage(account, Anomaly::circulating, source, returned->write, returned->act);
    if (first == nullptr) continue;
    first->text = fmt::format("a write of key {} came back to {} at {}, and {} times in all", first->key, first->place,
                              kTurnClock.text(first->time), returned->laps - 1);
    first->blame(first->place, fmt::format("gets its own writes back from {} as new events", source));
  }
}

}  // namespace orrery::ledger
