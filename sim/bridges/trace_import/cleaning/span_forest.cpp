#include "bridges/trace_import/cleaning/span_forest.h"

#include <algorithm>
#include <tuple>

#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// Zipkin gives one id to a client span, its server spans and their fragments. The bound keeps the work linear.
constexpr std::size_t kNamesakesMax = 16;

bool has_same_id(const Span& a, const Span& b) { return a.trace == b.trace && a.id == b.id; }

// Among spans with one id, the most complete come first.
bool comes_before(const Span& a, const Span& b, const TextTable& texts) {
  if (!has_same_id(a, b)) return std::tie(a.trace, a.id) < std::tie(b.trace, b.id);
  const auto rank = [&](const Span& span) {
    return std::tuple(!span.is_timed(), span.kind == SpanKind::unknown, span.start, -span.duration, span.file,
                      key_of({hash64(texts[span.service]), hash64(texts[span.name]), hash64(texts[span.peer]),
                              span.parent, span.instance, static_cast<Key>(span.kind)}));
  };
  return rank(a) < rank(b);
}

bool is_copy_or_fragment(const Span& part, const Span& whole) {
  return (part.service == whole.service || part.service == 0 || whole.service == 0) &&
         (part.kind == whole.kind || part.kind == SpanKind::unknown || whole.kind == SpanKind::unknown) &&
         // Only a server span can recur, when a proxy repeats a request. A copy in another format is rounded.
         (!part.is_timed() || !part.is_incoming() || part.start - whole.start < 1000);
}

void complete_with(Span& whole, const Span& part) {
  if (whole.service == 0) whole.service = part.service;
  if (whole.parent == 0) whole.parent = part.parent;
  if (whole.start == kNoTime) whole.start = part.start;
  if (whole.duration == kNoTime) whole.duration = part.duration;
  if (whole.kind == SpanKind::unknown) whole.kind = part.kind;
  for (const auto field : {&Span::peer, &Span::method, &Span::service_namespace, &Span::peer_namespace})
    if (whole.*field == 0) whole.*field = part.*field;
  if (whole.name == 0 || (part.name != 0 && part.name_source > whole.name_source)) {
    whole.name = part.name;
    whole.name_source = part.name_source;
  }
  whole.peer_kind = std::max(whole.peer_kind, part.peer_kind);
  whole.status = std::max(whole.status, part.status);
  whole.purpose = std::max(whole.purpose, part.purpose);
  whole.sampling = std::min(whole.sampling, part.sampling);
  whole.has_response = whole.has_response || part.has_response;
}

bool merge_into_earlier(std::vector<Span>& kept, const Span& span) {
  for (std::size_t back = 1; back <= std::min(kept.size(), kNamesakesMax); ++back) {
    Span& earlier = kept[kept.size() - back];
    if (!has_same_id(earlier, span)) break;
    if (!is_copy_or_fragment(span, earlier)) continue;
    complete_with(earlier, span);
    return true;
  }
  return false;
}

std::vector<Span> distinct_spans(std::vector<Span> spans, const TextTable& texts, Tallies& tallies) {
  std::vector<Index> order = all_indices(spans.size());
  sort_indices(order, [&](Index a, Index b) { return comes_before(spans[a], spans[b], texts); });
  std::vector<Span> kept;
  kept.reserve(spans.size());
  for (const Index i : order)
    if (!merge_into_earlier(kept, spans[i])) kept.push_back(spans[i]);
  tallies.add(Mess::duplicates, static_cast<std::int64_t>(spans.size() - kept.size()));
  return kept;
}

// The last span with this id that has the highest positive score.
Index find_span(const std::vector<Span>& spans, std::uint64_t trace, std::uint64_t id,
                const std::function<int(const Span&)>& score) {
  if (id == 0) return kNone;
  auto span = std::partition_point(spans.begin(), spans.end(),
                                   [&](const Span& s) { return s.trace != trace ? s.trace < trace : s.id < id; });
  Index best = kNone;
  for (std::size_t tried = 0; tried < kNamesakesMax && span != spans.end() && span->trace == trace && span->id == id;
       ++tried, ++span)
    if (score(*span) >= (best == kNone ? 1 : score(spans[best]))) best = static_cast<Index>(span - spans.begin());
  return best;
}

// A name is unique only within its namespace. One that occurs in several becomes "NAME.NAMESPACE", as in Kubernetes.
void add_namespaces(std::vector<Span>& spans, TextTable& texts) {
  Counts pairs, namespaces;
  const auto add = [&](TextId name, TextId scope) {
    if (name != 0 && pairs.add(key_of({name, scope})) == 1) namespaces.add(name);
  };
  for (const Span& span : spans) {
    add(span.service, span.service_namespace);
    if (span.peer_namespace != 0) add(span.peer, span.peer_namespace);
  }
  const auto qualify = [&](TextId& name, TextId scope) {
    if (scope != 0 && namespaces[name] > 1) name = texts.add(safe_name(texts[name] + "." + texts[scope]));
  };
  for (Span& span : spans) {
    qualify(span.service, span.service_namespace);
    qualify(span.peer, span.peer_namespace);
  }
}

// A span that creates a message stands for it, so the span that sends it later is no second message.
void merge_sends(std::vector<Span>& spans) {
  for (Span& span : spans) {
    if (span.kind != SpanKind::producer || span.creates_message) continue;
    const auto creates = [](const Span& other) { return other.creates_message ? 1 : 0; };
    Index created = find_span(spans, span.linked_trace, span.linked_id, creates);
    if (created == kNone) created = find_span(spans, span.trace, span.parent, creates);
    if (created == kNone || spans[created].service != span.service) continue;
    spans[created].status = std::max(spans[created].status, span.status);
    span.kind = SpanKind::internal;
    span.peer = 0;
    span.peer_kind = PeerKind::service;
  }
}

Index find_parent(const std::vector<Span>& spans, const Span& span) {
  if (span.is_incoming()) {
    const Index sender =
        find_span(spans, span.trace, span.id, [](const Span& other) { return other.is_outgoing() ? 1 : 0; });
    if (sender != kNone) return sender;
  }
  const Index parent = find_span(spans, span.trace, span.parent, [&](const Span& other) {
    const bool is_local = other.service == span.service && !span.is_incoming();
    return 1 + (is_local ? 4 : 0) + (other.is_incoming() ? 2 : 0) + (other.start <= span.start ? 1 : 0);
  });
  if (parent != kNone && (span.kind != SpanKind::consumer || spans[parent].kind == SpanKind::producer)) return parent;
  const Index producer = find_span(spans, span.linked_trace, span.linked_id,
                                   [](const Span& other) { return other.kind == SpanKind::producer ? 1 : 0; });
  return producer != kNone && !span.is_outgoing() && span.purpose != Purpose::settlement ? producer : parent;
}

}  // namespace

SpanForest link_spans(std::vector<Span> spans, TextTable& texts, Tallies& tallies) {
  SpanForest forest;
  forest.spans = distinct_spans(std::move(spans), texts, tallies);
  add_namespaces(forest.spans, texts);
  merge_sends(forest.spans);
  for (Span& span : forest.spans) {
    if (span.parent == span.id) span.parent = 0;  // some tracers mark a root this way
    forest.parents.push_back(find_parent(forest.spans, span));
  }
  const std::vector<Index> reachable = top_down(forest.parents);
  for (const Index i : reachable) {
    Span& span = forest.spans[i];
    Index& parent = forest.parents[i];
    if (span.service == 0)
      span.service =
          parent == kNone || span.is_incoming() ? texts.add("unknown_service") : forest.spans[parent].service;
    if (parent != kNone && !forest.spans[parent].is_timed()) parent = forest.parents[parent];
    if (span.name == span.service && span.url_name != 0) {
      span.name = span.url_name;
      span.name_source = NameSource::url;
      span.has_placeholder = texts[span.name].find('{') != std::string::npos;
    }
    if (span.is_timed())
      forest.order.push_back(i);
    else
      tallies.name(Mess::unfinished, texts[span.service]);
  }
  tallies.add(Mess::parent_loops, static_cast<std::int64_t>(forest.spans.size() - reachable.size()));
  tallies.add(Mess::unfinished, static_cast<std::int64_t>(reachable.size() - forest.order.size()));
  return forest;
}

}  // namespace orrery::trace_import::cleaning
