// One pass reads the file handler by handler. A response does not name its request, so the converter uses three rules:
//
// - Each attempt has a timeout timer. It ends with the handler that fires or cancels that timer.
// - A timer `served` starts the work on the request that is next in the server's queue.
// - A handler goes on with the span that its timer, its sync or its response belongs to: its subject.
#include "run/run_file/older_spans.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <unordered_map>
#include <utility>

#include "parts/calls/connect_timer.h"
#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/connection_close.h"
#include "parts/protocol/service_events.h"
#include "patterns/registry.h"
#include "run/run_file/closing.h"
#include "run/run_file/json_text.h"
#include "run/run_file/older_records.h"
#include "run/run_file/span_drafts.h"

namespace orrery::run_file {
namespace older {
namespace {

using Role = Span::Role;
using End = Span::End;

class SpanConverter {
 public:
  SpanConverter(const RunFile& file, NameTable& names)
      : file_(file), names_(names), subjects_(number(file.last()) + 1), queues_(file.info().nodes.size()) {
    if (const auto scenario = scenario_of(file); scenario && !scenario->groups.empty())
      for (const GroupSpec& group : system_of(scenario->groups.front().values).groups())
        if (group.values.declared().find("queue.discipline") != nullptr)
          for (const NodeId node : group.nodes)
            if (index(node) < queues_.size())
              queues_[index(node)].is_lifo = group.values.word("queue.discipline") == "lifo";
  }

  std::vector<Span> convert() {
    constexpr std::size_t kBlock = 8192;
    for (std::uint64_t first = 1; first <= number(file_.last()); first += kBlock) {
      const std::vector<TimerChange> timers = file_.timer_changes(RecordId{first}, RecordId{first + kBlock});
      auto timer = timers.begin();
      for (const Event& event : file_.events(RecordId{first}, kBlock)) {
        if (event.record.id > file_.last()) break;
        const auto own = timer;
        while (timer != timers.end() && timer->event <= event.record.id) ++timer;
        read(event, {own, timer});
      }
    }
    end_handler();
    // The response to a caller that had given up cannot always be told from the others.
    for (SpanDraft* serving : unqueued_)
      if (const SpanDraft& attempt = *serving->above; serving->is_open() && !attempt.is_open())
        drafts_.end(*serving, End::cancelled, attempt.ended_by, attempt.ended);
    return drafts_.finish(file_.last(), file_.reached());
  }

 private:
  struct Handler {
    Record event = {};
    std::vector<TimerChange> set = {};    // the timers that it has left running, until a span claims them
    std::vector<SpanDraft*> ended = {};   // the attempts whose timeout it has fired or cancelled
    std::vector<SpanDraft*> failed = {};  // the attempts and refusals that a backoff can follow
    std::deque<SpanDraft*> unlocked = {};
    std::vector<Event> dropped = {};  // the losses that follow it; it can have sent those messages itself
    SpanDraft* arrived = nullptr;
    SpanDraft* unannounced = nullptr;  // the request that it has begun, until it announces an attempt
    bool has_hedged = false, has_lost_connection = false;
  };
  struct Queue {
    std::deque<SpanDraft*> waiting;
    std::size_t length = 0;  // as the node has last reported it
    bool is_lifo = false;
  };

  void read(const Event& event, std::span<const TimerChange> timers) {
    const Record& record = event.record;
    if (record.kind == RecordKind::dropped) return handler_.dropped.push_back(event);
    const bool is_effect =
        record.kind == RecordKind::event || record.kind == RecordKind::state || is_of_operation(record.kind);
    if (!is_effect) return begin_handler(event, timers);
    if (record.kind == RecordKind::event) read_event(record);
    if (is_of_operation(record.kind)) read_operation(record);
    if (record.kind == RecordKind::state && record.name == service::kQueueLength.id())
      queues_[index(record.node)].length = static_cast<std::size_t>(std::max<std::int64_t>(record.a, 0));
  }

  void begin_handler(const Event& event, std::span<const TimerChange> timers) {
    end_handler();
    const Record& record = event.record;
    handler_ = {record};
    handler_.has_lost_connection = record.kind == RecordKind::reset || record.name == ConnectionClose::name.id();
    if (record.kind == RecordKind::timer_fired || record.kind == RecordKind::synced)
      subject() = subjects_[number(record.cause)];
    if (record.kind == RecordKind::timer_fired) end_timer(static_cast<std::uint64_t>(record.c));
    for (const TimerChange& change : timers) {
      if (change.due) handler_.set.push_back(change);
      if (!change.due && std::erase_if(handler_.set, [&](const auto& one) { return one.number == change.number; }) == 0)
        end_timer(change.number);
    }
    if (record.kind == RecordKind::delivered) read_message(event);
    if (record.kind != RecordKind::crashed) return;
    drafts_.end_all_at(record);
    queues_[index(record.node)].waiting.clear();
    queues_[index(record.node)].length = 0;
  }

  void end_timer(std::uint64_t timer) {
    auto entry = timed_.extract(timer);
    if (entry.empty()) return;
    for (SpanDraft* span : entry.mapped()) {
      if (!span->is_open()) continue;
      subject() = span->role == Role::serving ? span : span->above;
      if (span->role == Role::serving) span->worked = handler_.event.time;
      if (span->role == Role::wait) end(*span, End::ok);
      if (span->role == Role::attempt) handler_.ended.push_back(span);
    }
  }

  void end_handler() {
    const Record& record = handler_.event;
    if (SpanDraft* request = handler_.unannounced; request != nullptr && has_timer(calls::kTimeout))
      claim_timer(calls::kTimeout,
                  begin({Role::attempt, record.node, kNoNode, request->name}, request, request->operation));
    std::erase_if(handler_.ended, [](const SpanDraft* attempt) { return !attempt->is_open(); });
    if (!renew_timeout()) end_attempts();
    // A node that announces no attempt still has their timeouts.
    while (has_timer(calls::kTimeout)) claim_timer(calls::kTimeout, begin({Role::attempt, record.node}, subject(), 0));
    for (const auto& [timer, what] : kWaitTimers)
      while (has_timer(timer)) begin_wait(timer, what);
    start_work();
    for (const Event& message : handler_.dropped) read_message(message);
  }

  // A caller renews the timeout when it has connected, or when it hedges instead of giving up.
  bool renew_timeout() {
    if (handler_.ended.empty() || !has_timer(calls::kTimeout) || handler_.has_lost_connection) return false;
    if (is_timeout() ? !handler_.has_hedged : handler_.ended.front()->serving != nullptr) return false;
    timed_[claim_timer(calls::kTimeout, *handler_.ended.front())] = handler_.ended;
    return true;
  }

  void end_attempts() {
    for (SpanDraft* attempt : handler_.ended) {
      const End how = handler_.has_lost_connection ? End::reset : is_timeout() ? End::timeout : End::cancelled;
      end(*attempt, how, how == End::cancelled ? Name() : Name(text_of(how)));
      handler_.failed.push_back(attempt);
      failing_.emplace(handler_.event.id, attempt->above);
    }
  }

  void begin_wait(Name timer, Name what) {
    const SpanDraft* failed = what == spans::kBackoff && !handler_.failed.empty() ? handler_.failed.front() : nullptr;
    SpanDraft& wait = begin({Role::wait, handler_.event.node, failed != nullptr ? failed->peer : kNoNode, intern(what)},
                            failed != nullptr ? failed->above : subject(), failed != nullptr ? failed->operation : 0);
    claim_timer(timer, wait);
    if (failed == nullptr) return;
    wait.first = failed->first;
    wait.attempt = failed->attempt;
    handler_.failed.erase(handler_.failed.begin());
  }

  // A handler first starts the requests that have got their locks, and then those from the queue.
  void start_work() {
    if (handler_.event.node == kNoNode) return;
    Queue& queue = queues_[index(handler_.event.node)];
    if (SpanDraft* arrived = handler_.arrived; arrived != nullptr && arrived->reason == kNoName) {
      const bool joins = has_timer(service::kServed) || queue.length > queue.waiting.size();
      if (joins) arrived->queued = static_cast<std::int32_t>(queue.waiting.size());
      (joins ? queue.waiting : unqueued_).push_back(arrived);
    }
    const auto take = [](std::deque<SpanDraft*>& waiting, bool is_lifo) {
      SpanDraft* next = is_lifo ? waiting.back() : waiting.front();
      is_lifo ? waiting.pop_back() : waiting.pop_front();
      return next;
    };
    while (has_timer(service::kServed) && !(handler_.unlocked.empty() && queue.waiting.empty())) {
      SpanDraft& next =
          handler_.unlocked.empty() ? *take(queue.waiting, queue.is_lifo) : *take(handler_.unlocked, false);
      next.started = handler_.event.time;
      claim_timer(service::kServed, next);
    }
    while (queue.waiting.size() > queue.length) unqueued_.push_back(take(queue.waiting, queue.is_lifo));
  }

  void read_operation(const Record& record) {
    const auto is_request = [](const Span& span) { return span.role == Role::request && span.ended == Instant::max(); };
    if (record.kind != RecordKind::invoked) {
      if (SpanDraft* request = drafts_.latest(record.node, record.a, is_request))
        drafts_.end(*request, record.kind == RecordKind::ok ? End::ok : End::failed, record.id, record.time);
    } else if (record.peer != kNoNode) {
      steps_[record.a] = subject();
    } else {
      Span request{Role::request, record.node, kNoNode, record.name};
      request.request = record.a;
      subject() = handler_.unannounced = producers_[record.a] =
          &drafts_.begin(request, nullptr, record.a, record.id, record.time);
    }
  }

  void read_event(const Record& record) {
    const auto is_served = [&](const SpanDraft& span) { return span.role == Role::serving && span.is_open(); };
    if (is_among(record, kAnnouncements)) return announce(record);
    if (is_among(record, kOwnRefusals)) {
      handler_.failed.push_back(&begin_attempt(record, Span::Form::plain));
      return drafts_.end(*handler_.failed.back(), End::blocked, record.cause, record.time, record.name);
    }
    if (record.name == calls::kConnectFailure.id() && record.b != 0) handler_.has_lost_connection = true;
    if (is_among(record, kServerRefusals))
      if (SpanDraft* serving = preferring_subject(record, is_served)) refuse(*serving, record);
    if (record.name == service::kLockAwaited.id())
      if (SpanDraft* serving = drafts_.latest(record.node, record.a, is_served)) {
        const Instant since = record.time - std::clamp(Duration::nanoseconds(record.b), {}, record.time.since_start());
        end(drafts_.begin({Role::wait, record.node, kNoNode, intern(spans::kLock)}, serving, 0, record.cause, since),
            End::ok);
        handler_.unlocked.push_back(serving);
      }
    read_consumer_event(record);
  }

  void refuse(SpanDraft& serving, const Record& record) {
    const bool is_error = record.name == service::kErrorAnswered.id();
    const End how = is_error                                       ? End::failed
                    : record.name == service::kRequestExpired.id() ? End::expired
                                                                   : End::rejected;
    std::erase(queues_[index(record.node)].waiting, &serving);
    drafts_.end(serving, how, record.cause, record.time,
                is_error && record.b != 0 ? intern(spans::kOutage) : record.name);
    failing_.emplace(record.cause, &serving);
  }

  bool relays(NodeId node) const {
    const NodeKind* kind = find_node_kind(file_.info().nodes[index(node)].kind);
    return kind != nullptr && effect_of(*kind) == ConsumerRole::Effect::relay;
  }

  void read_consumer_event(const Record& record) {
    const auto is_open = [](const SpanDraft& span) { return span.role == Role::processing && span.is_open(); };
    const Span processing{Role::processing, record.node};
    const bool is_unnamed_end = record.name == name_id("message_done") && record.a == 0;  // it has no operation
    const auto apply_version = [&](std::int64_t key, std::int64_t version) {
      if (const auto writer = writers_.find({key, version}); writer != writers_.end())
        end(begin(processing, writer->second, 0), End::ok);
    };
    const auto producer = producers_.find(record.a);
    if (record.name == name_id("message_stored") && producer != producers_.end() &&
        producer->second->role == Role::request) {
      // Only the broker's event tells that a publisher's batch has carried this message.
      Span attempt{Role::attempt, producer->second->node, record.node, handler_.event.name};
      attempt.form = Span::Form::protocol;
      if (handler_.event.kind == RecordKind::delivered && handler_.event.peer == attempt.node &&
          handler_.arrived == nullptr)
        end(drafts_.begin(attempt, producer->second, record.a, handler_.event.cause, start_of(handler_.event)),
            End::ok);
    } else if (is_among(record, kProcessingBegins)) {
      SpanDraft* open = drafts_.latest(record.node, record.a, is_open);
      subject() = open != nullptr
                      ? open
                      : &begin(processing, producer != producers_.end() ? producer->second : nullptr, record.a);
    } else if (record.name == name_id("projected")) {
      apply_version(record.b, record.c);
    } else if (is_unnamed_end && relays(record.node)) {
      apply_version(record.c, record.b);
    } else if (is_among(record, kProcessingEnds)) {
      SpanDraft* open = is_unnamed_end ? subject() : drafts_.latest(record.node, record.a, is_open);
      if (open != nullptr && is_open(*open)) end(*open, record.name == name_id("work_failed") ? End::failed : End::ok);
    }
  }

  void announce(const Record& record) {
    const bool is_hedge = record.name == calls::kHedged.id(), is_redirect = record.name == calls::kRedirected.id();
    SpanDraft* earlier = drafts_.latest(record.node, record.a, [&](const SpanDraft& span) {
      return span.role == Role::attempt && span.attempt == record.b && is_of_group(span.peer, record.peer);
    });
    if (!is_hedge && !is_redirect && !has_timer(calls::kTimeout)) return;  // a publisher's retry
    SpanDraft& attempt = begin_attempt(record, is_hedge      ? Span::Form::hedge
                                               : is_redirect ? Span::Form::redirect
                                                             : Span::Form::plain);
    if (handler_.unannounced == attempt.above) handler_.unannounced = nullptr;
    if (attempt.form == Span::Form::plain) return void(claim_timer(calls::kTimeout, attempt));
    // A hedge and a redirect share the timeout of the attempt before them.
    if (earlier == nullptr) return;
    if (is_redirect && (earlier->is_open() || earlier->ended_by == record.cause)) end(*earlier, End::redirected);
    if (std::ranges::count(handler_.ended, earlier) > 0 && is_hedge) handler_.ended.push_back(&attempt);
    handler_.has_hedged = is_hedge;
    timeouts_[&attempt] = timeouts_[earlier];
    timed_[timeouts_[earlier]].push_back(&attempt);
  }

  // `record` has the callee in `peer`, the operation in `a` and the number of the attempt in `b`.
  SpanDraft& begin_attempt(const Record& record, Span::Form form) {
    const std::int64_t number_before = record.b - (form == Span::Form::plain ? 1 : 0);
    const auto precedes = [&](const SpanDraft& span) {
      return span.first != nullptr && span.attempt == number_before && is_of_group(span.peer, record.peer);
    };
    SpanDraft* earlier =
        drafts_.latest(record.node, record.a, [&](const auto& one) { return precedes(one) && one.above == subject(); });
    if (earlier == nullptr) earlier = drafts_.latest(record.node, record.a, precedes);
    SpanDraft* parent = earlier != nullptr ? earlier->above : parent_for(record);
    Span span{
        Role::attempt, record.node, record.peer, parent != nullptr ? parent->name : kNoName,
        static_cast<std::int32_t>(std::clamp<std::int64_t>(record.b, 1, std::numeric_limits<std::int32_t>::max()))};
    span.form = form;
    // A refusal need not name its callee. A node calls its callees in the same order for each request.
    const SpanDraft* sibling = drafts_.latest(record.node, record.a, [&](const SpanDraft& one) {
      return one.role == Role::attempt && one.above == parent && one.peer != kNoNode;
    });
    const std::string_view before =
        sibling != nullptr ? std::string_view(file_.info().nodes[index(sibling->peer)].group) : "";
    NodeId& usual = next_callees_.try_emplace({record.node, before}, kNoNode).first->second;
    if (earlier == nullptr && span.peer != kNoNode) usual = span.peer;
    if (span.peer == kNoNode) span.peer = earlier != nullptr ? earlier->peer : usual;
    SpanDraft& attempt = begin(span, parent, record.a);
    if (earlier != nullptr) attempt.first = earlier->first;
    if (earlier != nullptr && earlier->first->peer == kNoNode) earlier->first->peer = record.peer;
    return attempt;
  }

  SpanDraft* parent_for(const Record& record) {
    const auto can_call = [](const SpanDraft& span) {
      return span.role == Role::request || span.role == Role::serving;
    };
    SpanDraft* open =
        preferring_subject(record, [&](const SpanDraft& span) { return can_call(span) && span.is_open(); });
    if (open != nullptr) return open;
    const auto step = steps_.find(record.a);
    if (step != steps_.end() && step->second != nullptr && step->second->node == record.node) return step->second;
    SpanDraft* ended = preferring_subject(
        record, [&](const SpanDraft& span) { return can_call(span) || span.role == Role::processing; });
    if (ended != nullptr || record.name != calls::kAttempted.id()) return ended;
    // A change capture repeats the write of the client that its event names.
    return drafts_.latest(NodeId{static_cast<std::uint32_t>(record.c)}, record.a,
                          [](const SpanDraft& span) { return span.role == Role::request; });
  }

  void read_message(const Event& message) {
    if (message.record.name == ServiceCall::name.id()) read_call(message);
    if (message.record.name == ServiceAnswer::name.id()) read_answer(message);
  }

  void read_call(const Event& call) {
    const Record& record = call.record;
    const std::int64_t operation = number_in(call, "number"), attempt_number = number_in(call, "attempt");
    const auto is_unsent = [&](const SpanDraft& span) {
      return span.role == Role::attempt && span.serving == nullptr && span.end != End::blocked &&
             span.peer == record.node && span.attempt == attempt_number && span.began <= start_of(record);
    };
    // Parallel calls of one operation arrive in the order in which they were sent.
    SpanDraft* attempt = nullptr;
    drafts_.latest(record.peer, operation, [&](SpanDraft& span) {
      if (is_unsent(span) &&
          (attempt == nullptr || attempt->began_by == span.began_by || span.began_by == record.cause))
        attempt = &span;
      return false;
    });
    if (attempt == nullptr) attempt = &unannounced_attempt(record, operation);
    attempt->peer = record.node;
    attempt->name = intern(Name(label_in(call.details, "operation")));
    if (record.kind == RecordKind::dropped) return;
    SpanDraft& serving =
        begin({Role::serving, record.node, record.peer, attempt->name, attempt->attempt}, attempt, operation);
    servings_[{record.node, record.peer}].push_back(&serving);
    serving.key = number_in(call, "key");
    subject() = handler_.arrived = attempt->serving = &serving;
    if (serving.request > 0 && is_broker(record.node)) producers_[operation] = &serving;
  }

  SpanDraft& unannounced_attempt(const Record& call, std::int64_t operation) {
    Record sender = call;
    sender.node = call.peer;
    sender.a = operation;
    const auto is_unknown = [&](const SpanDraft& span) {
      return span.role == Role::attempt && span.began_by == call.cause && span.serving == nullptr;
    };
    if (SpanDraft* known = drafts_.latest(call.peer, operation, is_unknown)) return *known;
    SpanDraft* parent = parent_for(sender);
    SpanDraft& attempt = drafts_.begin({Role::attempt, call.peer}, parent, operation, call.cause, start_of(call));
    // It takes the place of the first timeout that its handler has set for no known attempt.
    const auto [first, last] = spare_timeouts_.equal_range(call.cause);
    if (first == last) return attempt;
    const SpanDraft& spare = *spare_timeouts_.extract(first).mapped();
    if (spare.is_open()) timed_[timeouts_[&attempt] = timeouts_[&spare]] = {&attempt};
    if (!spare.is_open()) drafts_.end(attempt, spare.end, spare.ended_by, spare.ended, spare.reason);
    return attempt;
  }

  void read_answer(const Event& answer) {
    const Record& record = answer.record;
    SpanDraft* serving = answered_serving(record);
    if (serving == nullptr) return;
    const End status = status_in(answer);
    drafts_.end(*serving, status, record.cause, start_of(record), serving->reason);
    if (const std::int64_t version = number_in(answer, "version"); version != 0 && serving->request > 0)
      writers_.try_emplace({serving->key, version}, serving);
    // Some servers do not report their queue. The timer that has ended the work still dates its start.
    if (serving->started == Instant::max() && serving->reason == kNoName)
      for (const auto& [work, details] : file_.way_back(record.cause, next(serving->began_by)))
        if (work.name == service::kServed.id() && start_of(work) >= serving->began) {
          serving->started = start_of(work);
          serving->worked = work.time;
        }
    if (record.kind == RecordKind::dropped || !serving->above->is_open()) return;
    // A redirect counts as a rejection until the caller follows it.
    end(*serving->above, status == End::redirected ? End::rejected : status);
    handler_.failed.push_back(serving->above);
    subject() = serving->above->above;
  }

  SpanDraft* answered_serving(const Record& answer) {
    const auto fits = [&](const SpanDraft* span) {
      return span != nullptr && span->role == Role::serving && span->node == answer.peer && span->peer == answer.node &&
             span->began_by <= answer.cause &&
             (span->is_open() || span->ended_by == answer.cause || span->end == End::crashed);
    };
    SpanDraft* found = nullptr;
    for (const SpanDraft* attempt : handler_.ended)
      if (answer.kind == RecordKind::delivered && found == nullptr && fits(attempt->serving)) found = attempt->serving;
    // One handler can fail several requests whose callers have given up.
    for (auto [one, last] = failing_.equal_range(answer.cause); one != last; ++one)
      if (const SpanDraft* span = one->second;
          found != nullptr ? found == span : fits(span) && (!span->above->is_open() || span->reason != kNoName))
        return failing_.extract(one).mapped();
    SpanDraft* own = subjects_[number(answer.cause)];
    if (found == nullptr && fits(own) && own->ended_by != answer.cause) return own;
    // Otherwise it is for the oldest of those that are not at work.
    std::deque<SpanDraft*>& candidates = servings_[{answer.peer, answer.node}];
    while (!candidates.empty() && !candidates.front()->is_open()) candidates.pop_front();
    for (SpanDraft* span : candidates)
      if (found == nullptr && span->is_open() && fits(span) && !span->above->is_open() &&
          (span->started == Instant::max() ? span->queued == 0 : span->worked != Instant::max()))
        return span;
    return found;
  }

  // Several attempts of one operation can be at a node together.
  template <class Test>
  SpanDraft* preferring_subject(const Record& record, const Test& is_wanted) {
    SpanDraft* own =
        drafts_.latest(record.node, record.a, [&](const auto& span) { return &span == subject() && is_wanted(span); });
    return own != nullptr ? own : drafts_.latest(record.node, record.a, is_wanted);
  }

  bool has_timer(Name name) const { return std::ranges::count(handler_.set, name.id(), &TimerChange::name) > 0; }
  // Gives the first such timer to the span, and returns its number.
  std::uint64_t claim_timer(Name name, SpanDraft& span) {
    const auto found = std::ranges::find(handler_.set, name.id(), &TimerChange::name);
    const std::uint64_t timer = found->number;
    handler_.set.erase(found);
    timed_[timer] = {&span};
    if (span.role == Role::attempt) timeouts_[&span] = timer;
    if (span.role == Role::attempt && span.operation == 0) spare_timeouts_.emplace(span.began_by, &span);
    return timer;
  }

  bool is_timeout() const { return handler_.event.kind == RecordKind::timer_fired; }
  bool is_of_group(NodeId one, NodeId other) const {
    const auto& nodes = file_.info().nodes;
    return one == kNoNode || other == kNoNode || nodes[index(one)].group == nodes[index(other)].group;
  }
  bool is_broker(NodeId node) const {
    const NodeKind* kind = find_node_kind(file_.info().nodes[index(node)].kind);
    return kind != nullptr && orrery::is_broker(*kind);
  }
  // A damaged file can hold two names with one id.
  NameId intern(Name name) {
    return name == Name() || names_.collides(name) ? name.id() : names_.intern_text(name.text()).id();
  }
  SpanDraft*& subject() { return subjects_[number(handler_.event.id)]; }
  SpanDraft& begin(const Span& span, SpanDraft* parent, std::int64_t operation) {
    return drafts_.begin(span, parent, operation, handler_.event.id, handler_.event.time);
  }
  void end(SpanDraft& span, End how, Name reason = {}) {
    drafts_.end(span, how, handler_.event.id, handler_.event.time, intern(reason));
  }

  const RunFile& file_;
  NameTable& names_;
  SpanDrafts drafts_;
  Handler handler_;
  std::vector<SpanDraft*> subjects_;                                      // by handler
  std::vector<Queue> queues_;                                             // by node
  std::map<std::pair<NodeId, std::string_view>, NodeId> next_callees_;    // by caller, and the group that it has called
  std::map<std::pair<NodeId, NodeId>, std::deque<SpanDraft*>> servings_;  // by server and caller
  std::deque<SpanDraft*> unqueued_;                                       // the servings whose work no timer shows
  std::unordered_map<std::uint64_t, std::vector<SpanDraft*>> timed_;      // by timer
  std::unordered_map<const SpanDraft*, std::uint64_t> timeouts_;          // the timer of each attempt
  std::multimap<RecordId, SpanDraft*> spare_timeouts_, failing_;          // by handler
  std::unordered_map<std::int64_t, SpanDraft*> steps_, producers_;  // the parents of calls and events, by operation
  std::map<std::pair<std::int64_t, std::int64_t>, SpanDraft*> writers_;  // by entity and version
};

}  // namespace
}  // namespace older

std::vector<Span> infer_spans(const RunFile& file, NameTable& names) {
  return older::SpanConverter(file, names).convert();
}

}  // namespace orrery::run_file
