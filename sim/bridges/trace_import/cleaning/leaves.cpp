// A span without a kind, a peer and children can still be a call. Only its name tells.
#include "bridges/trace_import/cleaning/name_filter.h"
#include "bridges/trace_import/cleaning/span_forest.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

constexpr std::uint32_t kNamedLeavesMin = 10;

void name_in_report(const SpanForest& forest, const Groups& leaves, const Vocabulary& vocabulary,
                    const TextTable& texts, Tallies& tallies, Pseudonyms& pseudonyms) {
  std::vector<NameUse> names;
  for (const std::vector<Index>& members : leaves.all()) {
    const Span& span = forest.spans[members.front()];
    names.push_back({span.service, span.name, static_cast<std::uint32_t>(members.size())});
  }
  const std::vector<std::string> filtered = filter_names(names, vocabulary, texts, pseudonyms);
  for (std::size_t i = 0; i < names.size(); ++i)
    if (names[i].count >= kNamedLeavesMin) {
      const std::string service = pseudonyms.of(texts[names[i].scope]);
      tallies.name(Mess::internal, call_name("", service, pseudonyms.of(filtered[i])), names[i].count);
    }
}

}  // namespace

void judge_leaves(SpanForest& forest, const Vocabulary& vocabulary, TextTable& texts, Tallies& tallies,
                  Pseudonyms& pseudonyms) {
  // A shorter part of its parent is not worth naming.
  constexpr std::int64_t kParentPerLeafMax = 4;
  std::vector<bool> has_children(forest.spans.size()), is_in_call(forest.spans.size());
  for (const Index i : forest.order) {
    const Index parent = forest.parents[i];
    const Span& span = forest.spans[i];
    is_in_call[i] = span.is_outgoing() || (parent != kNone && is_in_call[parent] && !span.is_incoming());
    if (parent != kNone) has_children[parent] = true;
  }
  Groups long_leaves;
  for (const Index i : forest.order) {
    Span& span = forest.spans[i];
    if (has_children[i] || is_in_call[i] || span.is_incoming() || forest.parents[i] == kNone) continue;
    const std::string store = span.kind == SpanKind::unknown ? store_in_name(texts[span.name]) : "";
    if (!store.empty()) {
      span.kind = SpanKind::client;
      span.peer_kind = PeerKind::database;
      span.peer = texts.add(safe_name(store + " of " + texts[span.service]));
      forest.evidence[i].guesses.add(Mess::named_queries);
    } else if (span.duration >= forest.spans[forest.parents[i]].duration / kParentPerLeafMax) {
      long_leaves.add(key_of({span.service, span.name}), i);
    }
  }
  name_in_report(forest, long_leaves, vocabulary, texts, tallies, pseudonyms);
}

}  // namespace orrery::trace_import::cleaning
