// Says what became of each call: the tallies name those that were left out or guessed, and the rest is counted.
#include "bridges/trace_import/cleaning/calls.h"

namespace orrery::trace_import::cleaning {

namespace {

CountedCall identity_of(const Call& call, const Calls& calls) {
  return {.caller = call.parent == kNone ? 0 : calls[call.parent].service,
          .service = call.service,
          .operation = call.kind == PeerKind::topic ? 0 : call.operation,
          .is_orphan = call.parent == kNone && call.left_out};
}

Key row_key(const CountedCall& call) {
  return key_of({call.caller, call.service, call.operation, call.is_orphan ? 1U : 0U});
}

Guesses guesses_of(const Call& call) {
  Guesses guesses = call.guesses;
  if (call.is_unanswered()) guesses.add(Mess::unanswered);
  if (call.view.is_client_error && call.status == Status::ok) guesses.add(Mess::client_errors);
  return guesses;
}

// Probes and the like are left out on purpose. The draft lacks the others only because it has no place for them.
bool belongs_in_draft(const Call& call) {
  if (call.left_out == Mess::orphans && call.parent == kNone) return call.callee == Callee::server;
  return !call.left_out || (call.spans > 0 && (call.left_out == Mess::orphans || call.left_out == Mess::too_deep));
}

}  // namespace

void tally_calls(const Calls& calls, const TextTable& texts, Tallies& tallies) {
  for (const Call& call : calls) {
    const auto name = [&] {
      const CountedCall identity = identity_of(call, calls);
      return call_name(texts[identity.caller], texts[identity.service], texts[identity.operation]);
    };
    if (call.left_out) {
      tallies.add(*call.left_out, call.spans);
      if (call.spans > 0) tallies.name(*call.left_out, name(), call.spans);
      continue;
    }
    for (const Mess guess : guesses_of(call).all()) {
      if (guess != Mess::missing_kinds) tallies.add(guess);  // infer_kinds() has counted its spans
      tallies.name(guess, name());
    }
    tallies.add(Mess::doubled, call.doubled_spans);
    tallies.add(Mess::internal, call.internal_spans);
    if (call.has_placeholder) tallies.add(Mess::placeholders);
    if (call.is_root() && call.sampling < 1) tallies.add(call.sampling > 0 ? Mess::sampled : Mess::rate_limited);
  }
}

std::vector<CountedCall> counted_calls(const Calls& calls, std::optional<Interval> time) {
  std::vector<CountedCall> rows;
  FlatTable<std::size_t> positions;
  Counts in_trace;
  std::vector<Index> roots(calls.size());
  for (const Index i : top_down(calls)) {
    const Call& call = calls[i];
    roots[i] = call.parent == kNone ? i : roots[call.parent];
    const Call& root = calls[roots[i]];
    if (!belongs_in_draft(call) || (time && (root.at_caller.start < time->start || root.at_caller.start > time->end)))
      continue;
    const CountedCall identity = identity_of(call, calls);
    if (!positions.contains(row_key(identity))) {
      positions.set(row_key(identity), rows.size());
      rows.push_back(identity);
    }
    CountedCall& row = rows[*positions.find(row_key(identity))];
    const std::uint32_t count = call.guesses.decide_count() ? 1 : call.counted;
    const std::int64_t total = in_trace.add(key_of({row_key(identity), roots[i]}), count);
    row.count += count;
    row.squares += total * total - (total - count) * (total - count);
    row.weights[root.service] += count * root.weight();
  }
  return rows;
}

}  // namespace orrery::trace_import::cleaning
