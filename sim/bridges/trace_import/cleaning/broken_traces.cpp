#include <algorithm>

#include "base/text/words.h"
#include "bridges/trace_import/cleaning/calls.h"

namespace orrery::trace_import::cleaning {

namespace {

// How many earlier calls are searched for one that encloses a part. The bound keeps the work linear.
constexpr std::ptrdiff_t kEnclosingCandidatesMax = 200;
// A service is an entry point if at least a fifth of its requests have no recorded caller. Fewer are lost spans.
constexpr std::uint32_t kCalledPerEntryMax = 4;

bool would_loop(const Calls& calls, Index part, Index parent) {
  for (int depth = 0; parent != kNone; ++depth, parent = calls[parent].parent)
    if (parent == part || depth > kCallDepthMax) return true;
  return false;
}

// Groups in the order of the calls' starts. The key 0 leaves a call out.
Groups group_by_start(const Calls& calls, const std::function<Key(const Call&)>& key) {
  std::vector<Index> members;
  for (Index i = 0; i < calls.size(); ++i)
    if (key(calls[i]) != 0) members.push_back(i);
  sort_indices(members, [&](Index a, Index b) { return calls[a].at_callee.start < calls[b].at_callee.start; });
  Groups groups;
  for (const Index i : members) groups.add(key(calls[i]), i);
  return groups;
}

// The shortest suitable candidate that encloses the part in time.
Index find_enclosing(const Calls& calls, const std::vector<Index>& candidates, Index part,
                     const std::function<bool(const Call&)>& suits) {
  const Interval time = calls[part].at_callee;
  const auto end =
      std::ranges::partition_point(candidates, [&](Index i) { return calls[i].at_callee.start <= time.start; });
  Index best = kNone;
  for (auto i = end - std::min(end - candidates.begin(), kEnclosingCandidatesMax); i != end; ++i) {
    const Call& call = calls[*i];
    if (call.at_callee.end < time.end || call.left_out ||
        (best != kNone && call.at_callee.length() >= calls[best].at_callee.length()))
      continue;
    if (suits(call) && !would_loop(calls, part, *i)) best = *i;
  }
  return best;
}

// Equal for a caller's "GET /items/{id}" and its callee's "GET /items/:item". 0 for a generic name.
Key route_of(const Call& call, const TextTable& texts) {
  if (call.name_source == NameSource::generic) return 0;
  Key key = 0;
  for (const std::string_view segment : parts_between(texts[call.operation], "/"))
    key = key_of({key, segment.find_first_of("{:<[*") == 0 ? 0 : hash64(segment)});
  return key;
}

// A callee without spans can be another name of a service that loses the context. It is, if most calls to it enclose a
// trace that starts at that service with the same operation or address.
void find_other_names(Calls& calls, const TextTable& texts) {
  Counts traced, unanswered, enclosing, votes;
  for (const Call& call : calls)
    if (call.callee != Callee::unseen) traced.add(call.service);
  const auto is_candidate = [&](const Call& call) { return call.is_unanswered() && traced[call.service] == 0; };
  const Groups by_operation =
      group_by_start(calls, [&](const Call& call) { return is_candidate(call) ? route_of(call, texts) : 0; });
  const Groups by_address =
      group_by_start(calls, [&](const Call& call) -> Key { return is_candidate(call) ? call.address : 0; });
  for (const Call& call : calls)
    if (is_candidate(call)) unanswered.add(call.service);
  FlatTable<TextId> services;  // by their other names
  for (Index i = 0; i < calls.size(); ++i) {
    const Call& root = calls[i];
    if (!root.is_root() || root.callee != Callee::server) continue;
    // A call votes once for each service.
    const auto vote_of = [&](const Call& call) {
      return key_of({call.parent, Key(call.at_caller.start), Key(call.at_caller.end), root.service});
    };
    const auto suits = [&](const Call& call) {
      return calls[call.parent].service != root.service && enclosing[vote_of(call)] == 0;
    };
    Index found = find_enclosing(calls, by_operation[route_of(root, texts)], i, suits);
    if (found == kNone) found = find_enclosing(calls, by_address[root.address], i, suits);
    if (found == kNone) continue;
    const Call& call = calls[found];
    enclosing.add(vote_of(call));
    if (2 * votes.add(key_of({call.service, root.service})) > unanswered[call.service])
      services.set(call.service, root.service);
  }
  for (Call& call : calls)
    if (const TextId* service = services.find(call.service); service != nullptr && is_candidate(call))
      call.service = *service;
}

// If the context does not reach a service, its caller has an unanswered call, and the service starts a new trace.
void join_lost_context(Calls& calls) {
  Counts served, entered;
  for (const Call& call : calls) {
    if (call.callee == Callee::server) served.add(call.operation_key());
    if (call.is_root()) entered.add(call.service);
  }
  const Groups unanswered = group_by_start(calls, [&](const Call& call) -> Key {
    return call.is_unanswered() && entered[call.service] > 0 ? call.service : 0;
  });
  for (Index i = 0; i < calls.size(); ++i) {
    Call& root = calls[i];
    if (!root.is_root() || root.callee != Callee::server) continue;
    const Index found = find_enclosing(calls, unanswered[root.service], i, [&](const Call& call) {
      return (call.operation == root.operation || served[call.operation_key()] == 0) && call.purpose == root.purpose &&
             call.can_have_method_of(root) && (call.status == Status::ok) == (root.status == Status::ok);
    });
    if (found == kNone) continue;
    root.parent = calls[found].parent;
    root.at_caller = calls[found].at_caller;
    root.status = calls[found].status;
    root.has_caller_span = true;
    root.absorb(calls[found]);
    root.guesses.add(Mess::lost_context);
  }
}

// An orphan belongs to a call of its own trace that encloses it, and that makes such calls in other traces.
void reattach_orphans(Calls& calls) {
  Counts broken, edges;
  for (const Call& call : calls) {
    if (call.is_root() && call.is_orphan) broken.add(call.trace);
    if (call.parent == kNone) continue;
    edges.add(call.operation_key());
    edges.add(key_of({calls[call.parent].operation_key(), call.operation_key()}));
  }
  const Groups traces = group_by_start(calls, [&](const Call& call) {
    return broken[call.trace] > 0 && call.kind == PeerKind::service ? call.trace : 0;
  });
  for (Index i = 0; i < calls.size(); ++i) {
    Call& orphan = calls[i];
    if (!orphan.is_root() || !orphan.is_orphan) continue;
    const bool is_fragment = orphan.callee == Callee::internal || orphan.callee == Callee::implied;
    orphan.parent = find_enclosing(calls, traces[orphan.trace], i, [&](const Call& call) {
      if (call.callee == Callee::implied && call.is_orphan) return false;
      if (call.service == orphan.service) return is_fragment;
      // If no trace shows its caller, that service passes the context on, but exports no spans.
      if (edges[orphan.operation_key()] == 0) return !is_fragment && call.is_unanswered();
      return edges[key_of({call.operation_key(), orphan.operation_key()})] > 0;
    });
    if (orphan.parent == kNone) continue;
    orphan.guesses.add(Mess::reattached);
    if (calls[orphan.parent].service == orphan.service) calls[orphan.parent].absorb(orphan);
  }
  for (const Index i : top_down(calls))
    if (Index& parent = calls[i].parent; parent != kNone && calls[parent].left_out) parent = calls[parent].parent;
}

// By service, and by operation.
struct EntryCounts {
  Counts called, entered, intact;
  Counts served;      // by service only
  Counts unanswered;  // by route, and by route and caller
};

EntryCounts count_entries(const Calls& calls, const TextTable& texts) {
  EntryCounts counts;
  for (const Call& call : calls) {
    if (call.left_out) continue;
    if (call.callee == Callee::server) counts.served.add(call.service);
    if (const Key route = call.is_unanswered() ? route_of(call, texts) : 0; route != 0)
      for (const Key key : {route, key_of({route, calls[call.parent].service})}) counts.unanswered.add(key);
    // A browser or a load generator is not a part of the system.
    const bool is_entry = call.parent == kNone || (calls[call.parent].callee == Callee::implied &&
                                                   calls[call.parent].is_root() && !calls[call.parent].is_orphan);
    for (const Key key : {Key{call.service}, call.operation_key()}) {
      (is_entry ? counts.entered : counts.called).add(key);
      if (is_entry && !call.is_orphan) counts.intact.add(key);
    }
  }
  return counts;
}

// A proxy or a browser that sends a context, but exports no spans, makes an orphan of every request.
bool is_outside_traffic(const Call& orphan, const EntryCounts& counts) {
  const Key operation = orphan.operation_key();
  if (counts.called[orphan.service] > kCalledPerEntryMax * counts.entered[orphan.service]) return false;
  if (counts.called[operation] > counts.entered[operation]) return false;
  if (orphan.callee == Callee::server || orphan.kind == PeerKind::topic) return true;
  return counts.intact[operation] > 0 || counts.intact[orphan.service] + counts.served[orphan.service] == 0;
}

// Other services call the root's service, or call an operation of its name without getting an answer.
bool may_have_lost_context(const Call& root, Key route, const EntryCounts& counts) {
  if (root.callee == Callee::implied) return counts.served[root.service] > 0;
  return counts.called[root.service] >= counts.entered[root.service] ||
         (counts.called[root.service] == 0 && root.callee == Callee::server &&
          counts.unanswered[route] > counts.unanswered[key_of({route, root.service})]);
}

void judge_roots(Calls& calls, const TextTable& texts) {
  const EntryCounts counts = count_entries(calls, texts);
  for (Call& call : calls) {
    if (!call.is_root() || call.purpose != Purpose::request) continue;
    if (call.is_orphan && !is_outside_traffic(call, counts))
      call.left_out = Mess::orphans;
    else if (call.is_orphan)
      call.guesses.add(Mess::orphan_entries);
    else if (may_have_lost_context(call, route_of(call, texts), counts))
      call.guesses.add(Mess::inner_entries);
  }
}

}  // namespace

void repair_traces(Calls& calls, const TextTable& texts) {
  find_other_names(calls, texts);
  join_lost_context(calls);
  reattach_orphans(calls);
  judge_roots(calls, texts);
}

}  // namespace orrery::trace_import::cleaning
