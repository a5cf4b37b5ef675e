#include "bridges/trace_import/cleaning/calls.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// An operation is a stream if its median is this many times that of all traces, and also lasts a minute. Half a second
// is enough if its name suggests a stream.
constexpr std::int64_t kStreamFactor = 100, kStreamLength = 60'000'000'000, kNamedStreamLength = 500'000'000;

std::int64_t median_length(const Calls& calls, const std::vector<Index>& members) {
  std::vector<std::int64_t> lengths;
  lengths.reserve(members.size());
  for (const Index i : members) lengths.push_back(calls[i].at_callee.length());
  return value_at_percent(std::move(lengths), 50);
}

void leave_out_streams(Calls& calls, const TextTable& texts) {
  Groups operations;
  std::vector<Index> roots;
  for (Index i = 0; i < calls.size(); ++i) {
    if (!calls[i].is_root() || calls[i].kind == PeerKind::topic) continue;
    operations.add(calls[i].operation_key(), i);
    roots.push_back(i);
  }
  const std::int64_t typical = median_length(calls, roots);
  for (const std::vector<Index>& members : operations.all()) {
    const bool is_named = contains_one_of(texts[calls[members.front()].operation], "stream watch socket");
    const std::int64_t median = median_length(calls, members);
    if (median / kStreamFactor < typical || median < (is_named ? kNamedStreamLength : kStreamLength)) continue;
    for (const Index i : members) calls[i].left_out = Mess::streams;
  }
}

// A receipt is the delivery only if no other span shows how its service processed that message.
void leave_out_polls(Calls& calls) {
  std::vector<bool> has_children(calls.size());
  Counts processed;
  for (const Call& call : calls) {
    if (call.parent == kNone) continue;
    has_children[call.parent] = true;
    if (calls[call.parent].kind == PeerKind::topic && call.purpose == Purpose::request)
      processed.add(key_of({call.parent, call.service}));
  }
  for (Index i = 0; i < calls.size(); ++i) {
    Call& call = calls[i];
    if (call.purpose != Purpose::poll || has_children[i]) continue;
    if (call.parent == kNone || processed[key_of({call.parent, call.service})] > 0)
      call.left_out = Mess::polls;
    else if (calls[call.parent].kind == PeerKind::topic && calls[call.parent].is_root())
      calls[call.parent].left_out = Mess::polls;
  }
}

}  // namespace

void leave_out_background(Calls& calls, const TextTable& texts) {
  for (Call& call : calls) {
    // A handler that is only implied consists of this call.
    Call& whole = call.parent != kNone && calls[call.parent].callee == Callee::implied ? calls[call.parent] : call;
    const bool is_pool_check = call.kind == PeerKind::database && whole.is_root() &&
                               is_one_of(texts[call.operation], "hello ismaster ping select");
    if (call.purpose == Purpose::health_check || is_pool_check) whole.left_out = Mess::health_checks;
    if (call.purpose == Purpose::telemetry) whole.left_out = Mess::telemetry;
    if (call.purpose == Purpose::stream) whole.left_out = Mess::streams;
    if (call.purpose == Purpose::settlement) call.left_out = Mess::settlements;
  }
  leave_out_polls(calls);
  leave_out_streams(calls, texts);
}

}  // namespace orrery::trace_import::cleaning
