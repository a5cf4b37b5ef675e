// Counts the calls and requests of a window in the call log.
#include <algorithm>

#include "parts/calls/spans.h"
#include "view/cards/activity.h"

namespace orrery::scene {

namespace {

class SpanCounter {
 public:
  SpanCounter(Activity& activity, const run_file::RunFile& file, const SystemGraph* system)
      : activity_(activity), system_(system), requests_(file, activity.after, activity.last) {}

  // In the order of their ends.
  void add(const Span& span) {
    if (const auto link = answered_.take(static_cast<std::uint64_t>(span.id))) --(*link)->late_answers;
    if (span.began_by > activity_.last) return;
    if (const std::optional<EndedRequest> request = requests_.follow(span)) {
      NodeActivity& client = activity_.nodes[index(span.node)];
      client.endings.add(request->ending);
      if (!span.is_error()) client.latencies.push_back(request->latency);
    }
    if (!is_open(span) && span.ended_by <= activity_.after) return;
    activity_.has_open_spans |= is_open(span) && is_new(span);
    if (span.role == Span::Role::request) add_request(span);
    if (span.role == Span::Role::serving) add_serving(span);
    if (span.role == Span::Role::attempt) add_attempt(span);
    if (span.role == Span::Role::wait && span.name == spans::kSendBuffer.id()) add_buffered(span);
  }

  CallChains chains() const { return chains_.chains(); }

 private:
  bool is_new(const Span& span) const { return span.began_by > activity_.after; }
  bool is_open(const Span& span) const { return span.end == Span::End::unfinished || span.ended_by > activity_.last; }
  Duration age(const Span& span) const { return activity_.until - span.began; }
  bool is_hung(const Span& span) const { return is_open(span) && age(span) >= kHungAfter; }

  void add_request(const Span& span) {
    constexpr Duration kNoticeable = Duration::milliseconds(150);
    NodeActivity& client = activity_.nodes[index(span.node)];
    if (is_new(span)) ++client.requests;
    if (is_open(span) && age(span) >= kNoticeable) ++client.unanswered;
  }

  void add_serving(const Span& span) {
    add_to_chains(span);
    const bool is_answered = !is_open(span) && has_outcome(span) && span.parent != kNoSpan;
    if (span.peer == span.node || !(is_new(span) || is_answered)) return;
    LinkActivity& link = activity_.links[{span.peer, span.node}];
    if (is_new(span)) ++link.arrived;
    if (!is_answered) return;
    // The response is late unless its attempt ends afterwards.
    ++link.late_answers;
    answered_.set(static_cast<std::uint64_t>(span.parent), &link);
  }

  void add_attempt(const Span& span) {
    if (span.end == Span::End::blocked) {
      // The cards show what a breaker or a limit refuses.
      if (ending_of(span) == Ending::disconnected) add_call(span, activity_.unaddressed[{span.node, span.peer}]);
      return;
    }
    add_to_chains(span);
    if (span.peer == span.node) return;
    add_call(span, activity_.links[{span.node, span.peer}]);
    if (is_new(span)) ++activity_.operations[{span.node, span.peer, span.name}];
  }

  void add_buffered(const Span& span) {
    if (span.peer != kNoNode) {
      add_to_chains(span);
      return add_call(span, activity_.links[{span.node, span.peer}]);
    }
    const GroupSpec* brokers = system_ == nullptr ? nullptr : system_->group_of(span.node)->linked(LinkType::publishes);
    if (brokers != nullptr) add_call(span, activity_.unaddressed[{span.node, brokers->nodes.front()}]);
  }

  void add_to_chains(const Span& span) {
    using enum CallChainFinder::State;
    if (is_open(span))
      chains_.add(span, is_hung(span) ? hung : open);
    else if (has_outcome(span) && ending_of(span) != Ending::ok && span.end != Span::End::conflict)
      chains_.add(span, failed);
  }

  void add_call(const Span& span, LinkActivity& link) const {
    const bool is_attempt = span.role == Span::Role::attempt;
    if (is_hung(span)) ++link.hung;
    if (is_new(span)) add_beginning(span, link);
    if (is_open(span) || (!is_attempt && !span.is_error())) return;
    link.latest = std::max(link.latest, span.ended);
    if (!has_outcome(span)) {
      ++link.abandoned;
      return;
    }
    const Ending ending = ending_of(span);
    // A call that was lost before a restart is no failure of the running node.
    if (is_attempt && span.end == Span::End::timeout && span.began < activity_.starts[index(span.peer)]) return;
    link.endings.add(ending);
    if (span.end == Span::End::redirected) ++link.redirected;
    if (ending == Ending::ok && span.ended - span.began >= kHungAfter) ++link.slow;
  }

  // A publisher's message waits before each attempt. Once that wait is over, the attempt stands for the message.
  void add_beginning(const Span& span, LinkActivity& link) const {
    const bool is_attempt = span.role == Span::Role::attempt;
    if (!is_attempt && !is_open(span)) return;
    link.latest = std::max(link.latest, span.began);
    ++(is_attempt ? link.sent : link.buffered);
    if (is_attempt && span.attempt > 1 && span.form != Span::Form::hedge && span.form != Span::Form::redirect)
      ++link.retries;
    if (age(span) >= kHungAfter) ++link.aged;
    if (is_hung(span)) ++link.blocked;
  }

  Activity& activity_;
  const SystemGraph* system_;
  RequestDecoder requests_;
  CallChainFinder chains_;
  FlatTable<LinkActivity*> answered_;  // by the attempt of each serving that has ended
};

}  // namespace

void count_spans(Activity& activity, const run_file::RunFile& file, const SystemGraph* system) {
  SpanCounter counter(activity, file, system);
  file.for_each_span(activity.from, activity.until, [&](const Span& span) { counter.add(span); });
  activity.chains = counter.chains();
}

}  // namespace orrery::scene
