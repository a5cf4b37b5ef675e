// A request often passes two instrumented layers, such as RPC and HTTP. If the context is taken from the request's
// headers, or is put there by the outer layer, the spans of the layers are siblings instead of parent and child.
#include <algorithm>

#include "bridges/trace_import/cleaning/span_forest.h"

namespace orrery::trace_import::cleaning {

namespace {

// More children of one client span are not layers. The bound keeps the work linear.
constexpr std::size_t kLayersMax = 16;

std::int64_t overlap(const Span& a, const Span& b) {
  return std::min(a.start + a.duration, b.start + b.duration) - std::max(a.start, b.start);
}

// Attempts follow each other, but layers cover the same time.
bool is_inner_layer(const Span& inner, const Span& outer) {
  return inner.service == outer.service && inner.instance == outer.instance &&
         2 * overlap(inner, outer) >= std::min(inner.duration, outer.duration);
}

// Returns the outermost span of each request.
std::vector<Index> nest_servers(std::vector<Index> servers, SpanForest& forest) {
  sort_indices(servers, [&](Index a, Index b) { return forest.spans[a].duration > forest.spans[b].duration; });
  std::vector<Index> outermost, innermost;
  for (const Index server : servers) {
    const auto outer = std::ranges::find_if(
        innermost, [&](Index other) { return is_inner_layer(forest.spans[server], forest.spans[other]); });
    if (outer == innermost.end()) {
      outermost.push_back(server);
      innermost.push_back(server);
    } else {
      forest.parents[server] = std::exchange(*outer, server);
      forest.evidence[server].guesses.add(Mess::merged_requests);
    }
  }
  return outermost;
}

// The clocks of the two sides can differ, so the lengths decide first, and the overlap only among equals.
void answer_inner_clients(Index outer, const std::vector<Index>& servers, std::vector<Index> clients,
                          SpanForest& forest) {
  for (const Index server : servers) {
    const Span& served = forest.spans[server];
    Index best = kNone;
    for (const Index client : clients) {
      const Span& sent = forest.spans[client];
      const TextId peer = forest.spans[outer].peer;
      const bool names_another = peer != 0 && sent.peer != 0 && sent.peer != peer && sent.peer != served.service;
      if (names_another || sent.duration + kClockResolution < served.duration) continue;
      if (best == kNone || overlap(sent, served) > overlap(forest.spans[best], served)) best = client;
    }
    if (best == kNone) continue;
    forest.parents[server] = best;
    forest.evidence[server].sender = best;
    forest.evidence[server].guesses.add(Mess::merged_requests);
    std::erase(clients, best);
  }
}

}  // namespace

void nest_layers(SpanForest& forest) {
  Groups servers, clients;
  for (const Index i : forest.order) {
    const Index sender = forest.evidence[i].sender;
    if (forest.spans[i].kind == SpanKind::server && sender != kNone && !forest.evidence[i].receives)
      servers.add(sender, i);
  }
  for (const Index i : forest.order) {
    const Span& span = forest.spans[i];
    const Index sender = forest.evidence[i].sender;
    if (forest.evidence[i].sends && span.peer_kind == PeerKind::service && forest.is_local(i) &&
        !servers[sender].empty() && servers[i].empty() && !starts_after(span, forest.spans[sender]))
      clients.add(sender, i);
  }
  bool has_layers = false;
  for (const std::vector<Index>& answers : servers.all()) {
    const Index sender = forest.evidence[answers.front()].sender;
    const std::size_t layers = answers.size() + clients[sender].size();
    if (layers == 1 || layers > kLayersMax) continue;
    answer_inner_clients(sender, nest_servers(answers, forest), clients[sender], forest);
    has_layers = true;
  }
  if (!has_layers) return;
  forest.order = top_down(forest.parents);
  std::erase_if(forest.order, [&](Index i) { return !forest.spans[i].is_timed(); });
}

}  // namespace orrery::trace_import::cleaning
