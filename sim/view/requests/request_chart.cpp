#include "view/requests/request_chart.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "base/core/critical_path.h"
#include "base/core/field_values.h"
#include "parts/calls/call_events.h"
#include "parts/metrics/duplicate_effects.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "patterns/registry.h"
#include "run/run_file/event_text.h"
#include "view/cards/phrases.h"
#include "view/request_trace.h"
#include "view/requests/request_events.h"
#include "view/requests/span_bars.h"

namespace orrery::requests {
namespace {

namespace phrase = scene::phrase;
using picture::Ink;
using Role = Span::Role;

// How the client's last attempt or wait has failed; `unfinished` if none has.
Span::End last_failure(const SpanNode& request) {
  const SpanNode* last = nullptr;
  for (const SpanNode* one = request.last_child; one != nullptr; one = one->previous)
    if (one->role != Role::processing && (one->is_error() || one->end == Span::End::conflict) &&
        one->ended <= request.ended && (last == nullptr || one->ended > last->ended))
      last = one;
  return last != nullptr ? last->end : Span::End::unfinished;
}

std::string_view ending_text(const SpanNode& request) {
  if (request.end == Span::End::ok) return "the client has its answer";
  switch (request.end == Span::End::crashed ? request.end : last_failure(request)) {
    case Span::End::timeout:
    case Span::End::reset: return "the client gives up";
    case Span::End::blocked: return "the client blocks the call";
    case Span::End::crashed: return "the client crashes";
    case Span::End::unfinished: return "the request fails";
    default: return "the client gets an error";
  }
}

class RequestCharter {
 public:
  RequestCharter(const run_file::RunFile& file, const Access& request, const RequestTree& tree)
      : file_(file),
        request_(request),
        tree_(tree),
        teller_(file),
        end_(std::max(request.invoked.time, std::min(request.ended.time, file.reached()))) {}

  Chart make(std::span<const run_file::Event> events, const SystemGraph* system) {
    const SpanNode& root = tree_.root();
    const Bar whole = outcome_bar(events);
    rows_[&root] = row_for(kTop, name_of(root.node));
    if (!has_one_attempt()) add(rows_[&root], whole, kAlways);
    for (const SpanNode& span : tree_.spans()) add_span(span);
    keep_longest_steps();
    std::map<std::string, DuplicateEffects> effects;  // by group
    for (const run_file::Event& event : events)
      if (is_own(event.record))
        add_event(event, is_repeated(event.record, effects[group_of(event.record.node)], system));
    Chart chart{.title = fmt::format("{}: {} of key {} at {} {}", name_of(root.node), file_.name(request_.invoked.name),
                                     request_.key(), to_text(request_.invoked.time), whole.text),
                .origin = request_.invoked.time,
                .mark_text = std::string(ending_text(root)),
                .harm = harm_};
    if (request_.ended.id != kNever) chart.mark = end_;
    if (harm_) chart.title += ", with a repeated effect";
    // Without its link, a server would seem to belong to the link above.
    for (const auto& [span, row] : rows_)
      if (span->role == Role::serving)
        branches_[branches_[row].parent].row.weight =
            std::max(branches_[branches_[row].parent].row.weight, branches_[row].row.weight);
    append_rows(kTop, 0, chart.rows);
    return chart;
  }

 private:
  // A row's weight is the share of the request's time that it explains, or one of these.
  static constexpr double kMinor = 0.1, kMajor = 1, kAlways = 100;
  static constexpr std::size_t kTop = std::numeric_limits<std::size_t>::max();

  struct Branch {
    std::size_t parent;
    Row row;
  };
  // A period that no other span explains. Its bars are added last, when the longest is known.
  struct Step {
    PathStretch stretch;
    std::size_t row;
    std::optional<Bar> bar = {};  // unless they are the stretch's own
  };

  const std::string& name_of(NodeId node) const { return phrase::node(file_, node); }
  const std::string& group_of(NodeId node) const { return file_.info().nodes[index(node)].group; }
  double share_of(Duration length) const {
    return std::min(1.0, length.seconds() / std::max(1e-9, (end_ - request_.invoked.time).seconds()));
  }
  // Its bar then stands for the request.
  bool has_one_attempt() const {
    const SpanNode* only = tree_.root().last_child;
    return only != nullptr && only->previous == nullptr && only->role == Role::attempt;
  }

  std::size_t row_for(std::size_t parent, const std::string& label) {
    for (std::size_t i = 0; i < branches_.size(); ++i)
      if (branches_[i].parent == parent && branches_[i].row.label == label) return i;
    branches_.push_back({parent, {label}});
    return branches_.size() - 1;
  }

  // A call has one row for all instances of its callee. A protocol has one for each node, such as each replica.
  std::size_t link_row(const SpanNode& span) {
    return row_for(span.above == &tree_.root() ? kTop : rows_.at(span.above),
                   fmt::format("{} → {}", name_of(span.node),
                               span.form == Span::Form::protocol ? name_of(span.peer) : group_of(span.peer)));
  }

  void add(std::size_t row, Bar bar, double weight) {
    branches_[row].row.weight += weight;
    branches_[row].row.bars.push_back(std::move(bar));
  }

  void append_rows(std::size_t parent, int depth, std::vector<Row>& rows) {
    for (std::size_t i = 0; i < branches_.size(); ++i) {
      if (branches_[i].parent != parent) continue;
      Row& row = branches_[i].row;
      row.depth = depth;
      std::ranges::stable_sort(row.bars, {}, [](const Bar& bar) { return std::pair(bar.from, bar.to); });
      if (!row.bars.empty()) rows.push_back(row);
      append_rows(i, depth + (row.bars.empty() ? 0 : 1), rows);
    }
  }

  Bar outcome_bar(std::span<const run_file::Event> events) const {
    const bool is_open = request_.ended.id == kNever;
    const auto bar = [&](std::string_view text, Ink ink) {
      return Bar{request_.invoked.time, end_,
                 fmt::format("{} after {}", text, phrase::duration(end_ - request_.invoked.time)), ink,
                 is_open ? request_.invoked.id : request_.ended.id};
    };
    if (is_open) return bar("has no answer", Ink::undecided);
    if (!request_.is_ok())
      return bar(last_failure(tree_.root()) == Span::End::timeout ? "timed out" : "failed", Ink::refusing);
    const bool is_degraded = std::ranges::any_of(events, [&](const run_file::Event& event) {
      return event.record.name == calls::kPartAnswered.id() && event.record.node == request_.invoked.node;
    });
    return is_degraded ? bar("got a degraded answer", Ink::undecided) : bar("succeeded", Ink::good);
  }

  void add_span(const SpanNode& span) {
    if (span.role == Role::attempt) return add_attempt(span);
    if (span.role == Role::wait) rows_[&span] = span.peer != kNoNode ? link_row(span) : rows_.at(span.above);
    if (span.role == Role::serving) rows_[&span] = row_for(rows_.at(span.above), name_of(span.node));
    if (span.role == Role::processing) add_processing(span);
    const std::size_t row = rows_.at(&span);
    add_stretches(span, row);
    if (span.role == Role::wait) return;
    by_node_[span.node].push_back(&span);
    if (span.role == Role::request) return;
    if (const auto failure = failure_bar(file_, span)) add(row, *failure, kMajor);
    if (span.is_error()) failures_.emplace(span.node, span.ended);
  }

  void add_attempt(const SpanNode& attempt) {
    const std::size_t row = rows_[&attempt] = link_row(attempt);
    const SpanNode* serving = serving_of(attempt);
    Bar bar = attempt_bar(file_, attempt);
    const bool has_failed = bar.ink == Ink::refusing;
    bar.needs_text = branches_[row].row.bars.empty() ? has_failed : attempt.attempt > 1 && attempt.end == Span::End::ok;
    // The call at which a failure arises matters more than those that pass it on.
    bool is_origin = has_failed;
    for (const SpanNode* one = serving != nullptr ? serving->last_child : nullptr; one != nullptr; one = one->previous)
      is_origin = is_origin && !one->is_error();
    branches_[row].row.weight += is_origin ? kMajor : has_failed ? kMinor : 0;
    if (has_failed) failures_.emplace(attempt.node, attempt.ended);
    if (serving == nullptr) return steps_.push_back({{&attempt, attempt.began, attempt.ended}, row, std::move(bar)});
    add(row, std::move(bar), kMinor * (0.01 + share_of(attempt.ended - attempt.began)));
    add_stretches(attempt, row_for(row, name_of(attempt.peer)));
  }

  void add_processing(const SpanNode& processing) {
    const std::size_t row = rows_[&processing] = row_for(kTop, name_of(processing.node));
    Bar wait = backlog_bar(file_, processing);
    if (wait.from < wait.to) steps_.push_back({{&processing, wait.from, wait.to}, row, std::move(wait)});
    if (processing.end != Span::End::ok) return;
    const auto result = view::resultOf(file_, processing, request_.invoked);
    const bool is_marked = result && !label_of(result->record.name).empty();
    if (!is_marked)
      add(row,
          {processing.ended,
           processing.ended,
           result ? teller_.tell(*result).text : "done",
           Ink::quiet,
           result ? result->record.id : processing.ended_by,
           {},
           true},
          kMinor);
  }

  // Adds the span's own stretches as steps. A server's row also says for which of its calls it waits between them.
  void add_stretches(const SpanNode& span, std::size_t row) {
    std::vector<Bar> waits;  // the latest first
    for (const PathStretch& stretch : critical_path(span)) {
      const SpanNode* child = stretch.span;
      if (child == &span) steps_.push_back({stretch, row});
      if (child == &span || span.role == Role::attempt || span.role == Role::request) continue;
      while (child->above != &span) child = child->above;
      if (child->peer == kNoNode) continue;
      const std::string text =
          "waits for " + (child->form == Span::Form::protocol ? name_of(child->peer) : group_of(child->peer));
      if (waits.empty() || waits.back().from != stretch.to || waits.back().text != text)
        waits.push_back({stretch.from, stretch.to, text, Ink::serving, child->began_by});
      waits.back().from = stretch.from;
    }
    for (Bar& wait : waits) add(row, std::move(wait), 0);
  }

  // The longest step keeps its row and its text in any room. So does the longest one for which the client has waited.
  void keep_longest_steps() {
    const std::vector<PathStretch> path = critical_path(tree_.root());
    const PathStretch awaited = path.empty() ? PathStretch() : std::ranges::max(path, {}, &PathStretch::length);
    const auto longest = std::ranges::max_element(steps_, {}, [](const Step& step) { return step.stretch.length(); });
    for (const Step& step : steps_) {
      const PathStretch& stretch = step.stretch;
      const bool is_kept = &step == &*longest ||
                           (stretch.span == awaited.span && stretch.from <= awaited.from && awaited.to <= stretch.to);
      // Every call spends some time in the network.
      if (stretch.span->role == Role::attempt && !step.bar && !is_kept &&
          (share_of(stretch.length()) <= kMinor || stretch.length() <= Duration::milliseconds(1)))
        continue;
      std::vector<Bar> bars = step.bar ? std::vector{*step.bar} : stretch_bars(file_, stretch);
      std::ranges::max_element(bars, {}, [](const Bar& bar) { return bar.to - bar.from; })->needs_text |= is_kept;
      branches_[step.row].row.weight += is_kept ? kAlways : kMinor / 100;
      for (const Bar& bar : bars)
        if (bar.from < bar.to || step.bar) add(step.row, bar, share_of(bar.to - bar.from));
    }
  }

  // The node's span that is open at the time, or else its latest before that; nullptr if it has none.
  const SpanNode* span_at(NodeId node, Instant time) const {
    const auto own = by_node_.find(node);
    if (own == by_node_.end()) return nullptr;
    const auto later =
        std::ranges::upper_bound(own->second, time, {}, [](const SpanNode* span) { return span->began; });
    for (auto one = later; one != own->second.begin();)
      if ((*--one)->ended >= time) return *one;
    return later == own->second.begin() ? nullptr : *std::prev(later);
  }

  // The number of an operation is unique only together with its client.
  bool is_own(const Record& event) const {
    const NodeId client = request_.invoked.node;
    const SpanNode* span = span_at(event.node, event.time);
    const auto named = find_field(fields_of(event), "client", event.words());
    return event.peer == client || (named && named->value == index(client)) ||
           (span != nullptr && span->ended >= event.time);
  }

  bool is_repeated(const Record& effect, DuplicateEffects& seen, const SystemGraph* system) const {
    const auto applied = service::kEffectApplied.in(effect);
    if (!applied || applied->client != request_.invoked.node) return false;
    if (system != nullptr && system->group_of(effect.node) != nullptr) seen.set_system(*system);
    return seen.is_duplicate(effect.node, {applied->client, applied->operation}, applied->idempotency_key);
  }

  void add_event(const run_file::Event& event, bool is_repeated) {
    const Record& record = event.record;
    const DomainEvent* declared = find_event(record.name);
    if (declared == nullptr || record.name == calls::kPartAnswered.id()) return;
    // The bar of a span that has failed gives its reason.
    if (declared->tone == Tone::failing && record.name != calls::kBudgetRefused.id() &&
        failures_.contains({record.node, record.time}))
      return;
    const bool is_plain = declared->tone == Tone::plain;
    const Ink ink = is_repeated || declared->tone == Tone::failing ? Ink::refusing
                    : is_plain                                     ? Ink::quiet
                                                                   : Ink::undecided;
    Bar bar{record.time, record.time, teller_.tell(event).text, ink, record.id, {}, true};
    if (!label_of(record.name).empty()) bar.details = std::exchange(bar.text, label_of(record.name));
    if (const auto committed = store::kCommitted.in(record))
      bar.details = std::exchange(bar.text, fmt::format("commits v{}", committed->version));
    if (is_repeated) bar.text += " again";
    if (is_repeated && !harm_) harm_ = record.id;
    const SpanNode* span = span_at(record.node, record.time);
    add(span != nullptr ? rows_.at(span) : row_for(kTop, name_of(record.node)), std::move(bar),
        !is_plain || record.name == service::kEffectApplied.id() ? kMajor : kMinor);
  }

  const run_file::RunFile& file_;
  const Access& request_;
  const RequestTree& tree_;
  run_file::EventTeller teller_;
  const Instant end_;  // for the client
  std::vector<Branch> branches_;
  std::map<const SpanNode*, std::size_t> rows_;
  std::map<NodeId, std::vector<const SpanNode*>> by_node_;  // the request, the servings and the processings
  std::set<std::pair<NodeId, Instant>> failures_;
  std::vector<Step> steps_;
  std::optional<RecordId> harm_;
};

}  // namespace

Chart request_chart(const run_file::RunFile& file, const Access& request, const RequestTree& tree,
                    std::span<const run_file::Event> events, const SystemGraph* system) {
  return RequestCharter(file, request, tree).make(events, system);
}

}  // namespace orrery::requests
