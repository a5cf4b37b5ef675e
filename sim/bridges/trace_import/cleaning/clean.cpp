#include "bridges/trace_import/cleaning/clean.h"

#include <tuple>

#include "base/core/check.h"
#include "base/text/decimal.h"
#include "base/text/safe_text.h"
#include "bridges/trace_import/cleaning/calls.h"

namespace orrery::trace_import {

namespace cleaning {

namespace {

// Also leaves out what is too deep, and what lies below a call that is left out.
std::vector<Index> kept_calls(Calls& calls) {
  std::vector<Index> kept;
  std::vector<int> depths(calls.size(), 1);
  for (const Index i : top_down(calls)) {
    Call& call = calls[i];
    if (call.parent != kNone) {
      depths[i] = depths[call.parent] + 1;
      if (depths[i] > kCallDepthMax) call.left_out = Mess::too_deep;
      if (calls[call.parent].left_out) call.left_out = calls[call.parent].left_out;
    }
    if (!call.left_out) kept.push_back(i);
  }
  return kept;
}

// Keeps only the texts in use, since the others can still hold ids, and renumbers them in the calls.
std::vector<std::string> sorted_texts(Calls& calls, TextTable texts) {
  std::vector<TextId> used, new_ids(texts.size(), 0);
  for (const Call& call : calls)
    for (const TextId id : {call.service, call.operation})
      if (std::exchange(new_ids[id], kNone) == 0) used.push_back(id);
  sort_indices(used, [&](TextId a, TextId b) { return texts[a] < texts[b]; });
  std::vector<std::string> sorted = {""};
  for (const TextId id : used) {
    ORRERY_CHECK(id != 0, "each call has a service and an operation");
    new_ids[id] = static_cast<TextId>(sorted.size());
    sorted.push_back(texts[id]);
  }
  for (Call& call : calls) {
    call.service = new_ids[call.service];
    call.operation = new_ids[call.operation];
  }
  return sorted;
}

class Trees {
 public:
  Trees(const Calls& calls, std::vector<Index> kept) : calls_(calls), order_(std::move(kept)), children_(calls.size()) {
    sort_indices(order_, [&](Index first, Index second) {
      const Call &a = calls[first], &b = calls[second];
      if (a.parent != b.parent) return a.parent < b.parent;
      return std::tie(a.at_caller.start, a.at_caller.end, a.service, a.operation) <
             std::tie(b.at_caller.start, b.at_caller.end, b.service, b.operation);
    });
    for (Index position = 0; position < order_.size(); ++position) {
      const Index parent = calls[order_[position]].parent;
      if (parent == kNone)
        roots_.push_back(order_[position]);
      else if (children_[parent].count++ == 0)
        children_[parent].first = position;
    }
  }

  const std::vector<Index>& roots() const { return roots_; }

  RecordedCall tree(Index index) const {
    const Call& call = calls_[index];
    RecordedCall out;
    out.service = call.service;
    out.operation = call.operation;
    out.kind = call.kind;
    out.status = call.status;
    out.at_caller = call.at_caller;
    out.at_callee = call.at_callee;
    out.has_caller_span = call.has_caller_span;
    out.has_callee_span = call.callee != Callee::unseen;
    out.instance = call.instance;
    const auto [first, count] = children_[index];
    out.children.reserve(count);
    for (Index i = 0; i < count; ++i) out.children.push_back(tree(order_[first + i]));
    return out;
  }

 private:
  struct Children {
    Index first = 0, count = 0;  // in order_
  };

  const Calls& calls_;
  std::vector<Index> order_, roots_;
  std::vector<Children> children_;
};

std::vector<RecordedPeriod> recorded_periods(const Calls& calls, std::vector<Index> kept,
                                             const std::vector<std::string>& files) {
  const Trees trees(calls, std::move(kept));
  std::vector<RecordedPeriod> periods;
  for (const CallPeriod& found : find_periods(calls, trees.roots())) {
    RecordedPeriod& period = periods.emplace_back();
    period.time = {calls[found.roots.front()].at_caller.start, calls[found.roots.back()].at_caller.start};
    for (const Index file : found.files) period.files.push_back(files[file]);
    period.traces.reserve(found.roots.size());
    for (const Index root : found.roots)
      period.traces.push_back({.root = trees.tree(root), .weight = calls[root].weight()});
  }
  return periods;
}

Calls cleaned_calls(std::vector<Span> spans, TextTable& texts, Tallies& tallies, Pseudonyms& pseudonyms) {
  SpanForest forest = link_spans(std::move(spans), texts, tallies);
  const Vocabulary vocabulary(forest.spans, texts.size());
  count_spans(forest);
  nest_layers(forest);
  infer_kinds(forest, tallies);
  judge_leaves(forest, vocabulary, texts, tallies, pseudonyms);
  Calls calls = pair_spans(std::move(forest));
  name_callees(calls, texts);
  remove_ids(calls, vocabulary, texts, pseudonyms);
  separate_addresses(calls, texts);
  separate_kinds(calls, texts);
  name_forwarded_requests(calls, texts);
  repair_traces(calls, texts);
  leave_out_background(calls, texts);
  separate_methods(calls, texts);
  correct_skew(calls, tallies);
  hide_names(calls, texts, pseudonyms);
  return calls;
}

std::string why_nothing_remains(const std::vector<Tally>& tallies, const std::vector<std::string>& files) {
  std::string reasons;
  for (const Tally& tally : tallies)
    if (tally.is_left_out) reasons += (reasons.empty() ? "" : ", ") + tally.text;
  return (files.size() == 1 ? single_line(files.front()) + ": " : "") + "no request remains after leaving out " +
         reasons;
}

}  // namespace

}  // namespace cleaning

tl::expected<Recording, std::string> clean(SpanSet set, cleaning::Pseudonyms& pseudonyms) {
  Recording recording;
  recording.spans = std::ssize(set.spans) + set.spans_left_out;
  recording.tallies = std::move(set.tallies);
  TextTable texts(std::move(set.texts));
  Tallies tallies;
  cleaning::Calls calls = cleaning::cleaned_calls(std::move(set.spans), texts, tallies, pseudonyms);
  std::vector<cleaning::Index> kept = cleaning::kept_calls(calls);
  cleaning::tally_calls(calls, texts, tallies);
  cleaning::Counts roots;
  for (const cleaning::Index i : kept) {
    recording.spans_used += calls[i].spans;
    if (calls[i].is_root() && roots.add(calls[i].trace) == 1) ++recording.traces;
  }
  ORRERY_CHECK(recording.spans == recording.spans_used + set.spans_left_out + tallies.spans_left_out(),
               "each span is used or counted");
  tallies.append_to(recording.tallies);
  if (kept.empty()) return because(cleaning::why_nothing_remains(recording.tallies, set.files));
  recording.texts = cleaning::sorted_texts(calls, std::move(texts));
  recording.periods = cleaning::recorded_periods(calls, std::move(kept), set.files);
  const RecordedPeriod& first = recording.periods.front();
  recording.counted = cleaning::counted_calls(calls, first.seconds() ? std::optional(first.time) : std::nullopt);
  return recording;
}

}  // namespace orrery::trace_import
