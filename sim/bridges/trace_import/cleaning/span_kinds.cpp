#include "bridges/trace_import/cleaning/span_forest.h"

namespace orrery::trace_import::cleaning {

namespace {

struct Below {
  std::uint32_t children = 0;
  std::uint32_t receivers = 0;  // children in which a callee handles it
  std::uint32_t sends = 0;      // calls that its own process makes within it
  std::uint32_t queries = 0;    // those of them that go to a database
};

bool is_unspecific(const Span& span) { return !span.is_incoming() && !span.is_outgoing(); }

SpanKind kind_in_tree(const Span& span, const Span* parent, const Below& below) {
  const bool is_local = parent != nullptr && parent->service == span.service;
  if (span.kind == SpanKind::client) {
    // A driver can record its calls under the name of the store that it calls.
    const bool names_another = span.peer != 0 && span.peer != span.service;
    if (parent != nullptr && !is_local && below.children == 0 && !names_another) return SpanKind::server;
    // The HTTP requests within a query are its transport.
    const std::uint32_t calls = span.peer_kind == PeerKind::service ? below.receivers + below.sends : below.queries;
    return calls > 1 ? SpanKind::internal : span.kind;
  }
  if (!is_unspecific(span) || parent == nullptr) return span.kind;
  if (!is_local) return SpanKind::server;
  if (below.sends > 0 || below.receivers > 1) return span.kind;
  const bool names_peer = span.peer_kind == PeerKind::database || (span.peer != 0 && span.peer != span.service);
  return names_peer || (span.kind == SpanKind::unknown && below.receivers == 1) ? SpanKind::client : span.kind;
}

void report_to_parent(const Span& span, const Below& own, const Span& parent, Below& below) {
  ++below.children;
  if (span.is_incoming() || span.service != parent.service)
    ++below.receivers;
  else if (!span.is_outgoing())
    below.sends += own.sends + own.receivers;
  else if (own.receivers + own.sends > 0 || span.peer != 0 || span.address != 0 ||
           span.name_source == NameSource::generic)
    ++below.sends;  // other client spans are phases of a call, such as a DNS lookup
  if (span.service == parent.service && !span.is_incoming())
    below.queries += !span.is_outgoing() ? own.queries : span.peer_kind == PeerKind::database ? 1 : 0;
}

}  // namespace

void infer_kinds(SpanForest& forest, Tallies& tallies) {
  std::vector<Below> below(forest.spans.size());
  Counts inferred_clients, leaves;
  for (auto i = forest.order.rbegin(); i != forest.order.rend(); ++i) {
    Span& span = forest.spans[*i];
    const Index parent = forest.parents[*i];
    const SpanKind kind = kind_in_tree(span, parent == kNone ? nullptr : &forest.spans[parent], below[*i]);
    SpanEvidence& evidence = forest.evidence[*i];
    if (kind == SpanKind::internal) evidence.sends = false;  // the calls within it count instead
    if (kind != span.kind && kind != SpanKind::internal && (kind == SpanKind::client || evidence.sends))
      evidence.guesses.add(Mess::missing_kinds);
    if (is_unspecific(span) && kind != span.kind) {
      tallies.add(Mess::missing_kinds);
      if (kind == SpanKind::client) inferred_clients.add(key_of({span.service, span.name}));
    }
    if (kind == SpanKind::unknown && below[*i].children == 0) leaves.add(key_of({span.service, span.name}));
    span.kind = kind;
    if (parent != kNone) report_to_parent(span, below[*i], forest.spans[parent], below[parent]);
  }
  // A span that is a call elsewhere is also one where the callee was dead or its span is lost.
  for (const Index i : forest.order) {
    Span& span = forest.spans[i];
    SpanEvidence& evidence = forest.evidence[i];
    if (evidence.sender != kNone && forest.spans[evidence.sender].kind == SpanKind::internal &&
        (span.is_incoming() || !forest.is_local(i)) && !forest.spans[forest.parents[i]].is_incoming())
      evidence.guesses.add(Mess::shared_clients);
    if (span.kind != SpanKind::unknown || below[i].children > 0 || forest.parents[i] == kNone) continue;
    const Key key = key_of({span.service, span.name});
    if (inferred_clients[key] <= (span.status == Status::ok ? leaves[key] : 0)) continue;
    span.kind = SpanKind::client;
    evidence.guesses.add(Mess::missing_kinds);
    tallies.add(Mess::missing_kinds);
  }
}

}  // namespace orrery::trace_import::cleaning
