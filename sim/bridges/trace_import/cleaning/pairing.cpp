#include <algorithm>

#include "bridges/trace_import/cleaning/calls.h"

namespace orrery::trace_import::cleaning {

namespace {

Interval interval_of(const Span& span) { return {span.start, span.start + span.duration}; }

void take_name(Call& call, const Span& span) {
  call.operation = span.name;
  call.name_source = span.name_source;
  call.has_placeholder = span.has_placeholder;
}

void add_caller_view(Call& call, const Span& span) {
  CallerView& view = call.view;
  if (view.name == 0 || (span.name_source > view.name_source && (span.peer != 0 || span.address != 0))) {
    view.name = span.name;
    view.name_source = span.name_source;
    if (call.callee == Callee::unseen) take_name(call, span);
  }
  if (view.peer == 0) view.peer = span.peer;
  if (view.server.host == 0) view.server = span.server;
  if (call.address == 0) call.address = span.address;
  if (call.method == 0) call.method = span.method;
  view.is_client_error = view.is_client_error || span.is_client_error;
  view.has_response = view.has_response || span.has_response;
  if (call.callee == Callee::unseen) call.kind = std::max(call.kind, span.peer_kind);
  call.purpose = std::max(call.purpose, span.purpose);
}

// Some client spans record no outcome at all, and only the server knows whether its 404 was a failure.
bool leaves_outcome_open(const Call& call) {
  return call.status == Status::ok && (!call.view.has_response || call.view.is_client_error);
}

void add_callee_side(Call& call, const Span& span) {
  call.callee = span.is_incoming() ? Callee::server : span.is_outgoing() ? Callee::implied : Callee::internal;
  call.service = span.service;
  call.instance = span.instance;
  call.at_callee = interval_of(span);
  if (span.kind == SpanKind::server && span.peer_kind == PeerKind::database) call.kind = PeerKind::database;
  if (span.name_source != NameSource::generic || (call.name_source == NameSource::generic && span.name != 0))
    take_name(call, span);
  call.purpose = std::max(call.purpose, span.purpose);
  if (span.kind == SpanKind::server && span.method != 0) call.method = span.method;
  if (span.kind == SpanKind::server && !call.has_caller_span) call.address = span.address;
  if (leaves_outcome_open(call) && span.status != Status::ok && span.duration <= call.at_caller.length())
    call.status = Status::error;
}

void merge_server_span(Call& call, const Span& span) {
  if (span.name_source >= call.name_source && span.name != 0) take_name(call, span);
  if (call.purpose == Purpose::request) call.purpose = span.purpose;
  if (leaves_outcome_open(call)) call.status = span.status;
  if (call.method == 0) call.method = span.method;
  call.callee = Callee::server;
  ++call.doubled_spans;
}

class Pairing {
 public:
  explicit Pairing(const SpanForest& forest)
      : forest_(forest), places_(forest.spans.size()), nested_servers_(forest.spans.size()) {
    for (const Index i : forest.order)
      if (const Index parent = forest.parents[i];
          parent != kNone && forest.spans[i].is_incoming() && forest.spans[i].service == forest.spans[parent].service)
        ++nested_servers_[parent];
  }

  Calls run() {
    for (const Index i : forest_.order) {
      const Span& span = forest_.spans[i];
      const Index parent = forest_.parents[i];
      places_[i] = parent == kNone                  ? start_trace(span, span.parent != 0)
                   : places_[parent].is_caller_side ? place_in_send(span, parent)
                                                    : place_in_handler(span, parent);
      add_evidence(span, forest_.evidence[i], places_[i]);
    }
    return std::move(calls_);
  }

 private:
  struct Place {
    Index call = kNone;
    bool is_caller_side = false;
    bool is_first = false;  // the span begins its side of the call
  };

  void add_evidence(const Span& span, const SpanEvidence& evidence, Place place) {
    Call& call = calls_[place.call];
    ++call.spans;
    call.guesses.add(evidence.guesses);
    if (span.is_batch && span.peer_kind == PeerKind::topic && place.is_first && span.purpose != Purpose::poll)
      call.guesses.add(Mess::batches);
    if (evidence.sends) ++call.counted;
    // A client span without a handler implies one, which is the parent of its call.
    if (evidence.receives) ++calls_[place.is_caller_side ? call.parent : place.call].counted;
  }

  Place guessing(Mess guess, Place place) {
    calls_[place.call].guesses.add(guess);
    return place;
  }

  Index add_call(const Span& span, Index parent) {
    Call& call = calls_.emplace_back();
    call.at_caller = call.at_callee = interval_of(span);
    call.trace = span.trace;
    call.parent = parent;
    call.file = span.file;
    call.sampling = span.sampling;
    call.status = span.status;
    return static_cast<Index>(calls_.size() - 1);
  }

  Place send(const Span& span, Index handler, TextId wrapper) {
    const Index index = add_call(span, handler);
    calls_[index].has_caller_span = true;
    calls_[index].view.wrapper = wrapper;
    add_caller_view(calls_[index], span);
    return {index, true, true};
  }

  Place answer(const Span& span, Index call) {
    add_callee_side(calls_[call], span);
    return span.is_outgoing() ? send(span, call, 0) : Place{call, false, true};
  }

  // For a callee's span without a span of the caller. A consumer that names its topic implies a message.
  Place receive(const Span& span, Index parent) {
    if (span.kind == SpanKind::consumer && span.peer != 0) {
      parent = add_call(span, parent);
      Call& message = calls_[parent];
      message.kind = PeerKind::topic;
      message.view.peer = span.peer;
      message.status = Status::ok;
      message.guesses.add(Mess::implied_messages);
      const std::int64_t time =
          message.parent == kNone ? span.start : std::min(span.start, calls_[message.parent].at_callee.end);
      message.at_caller = message.at_callee = {time, time};
    }
    return answer(span, add_call(span, parent));
  }

  Place start_trace(const Span& span, bool is_orphan) {
    const std::size_t root = calls_.size();
    const Place place = receive(span, kNone);
    calls_[root].is_orphan = is_orphan;
    return place;
  }

  Place place_in_send(const Span& span, Index parent) {
    const Place place = places_[parent];
    Call& call = calls_[place.call];
    if (span.is_incoming() || span.service != forest_.spans[parent].service) {
      if (span.kind == SpanKind::consumer && call.callee == Callee::unseen && call.kind != PeerKind::topic) {
        call.kind = PeerKind::topic;
        call.view.peer = span.peer;
      }
      if (call.kind != PeerKind::topic)
        return call.callee == Callee::unseen ? answer(span, place.call)
                                             : guessing(Mess::shared_clients, receive(span, call.parent));
      if (call.view.peer == 0 && span.kind == SpanKind::consumer) call.view.peer = span.peer;
      return answer(span, add_call(span, place.call));
    }
    // A call from a completion callback inherits the finished call as its parent.
    if (span.is_outgoing() && span.start > call.at_caller.end + kClockResolution)
      return send(span, call.parent, call.view.wrapper);
    if (span.is_outgoing()) add_caller_view(call, span);
    // The phases of a call, and the transport of a query or a message, can have several spans.
    if (span.is_outgoing() && call.counted > 0) call.guesses.add(Mess::merged_requests);
    ++(span.is_outgoing() ? call.doubled_spans : call.internal_spans);
    return {place.call, true};
  }

  Place place_in_handler(const Span& span, Index parent) {
    const Place place = places_[parent];
    const Span& outer = forest_.spans[parent];
    Call& call = calls_[place.call];
    if (span.is_outgoing()) {
      const Place sent = send(span, place.call, outer.name);
      return span.service == call.service ? sent : guessing(Mess::foreign_clients, sent);
    }
    if (span.is_incoming() && span.service != call.service) return receive(span, place.call);
    // A redirect or a cookie can carry the context into the user's next request.
    if (span.kind == SpanKind::server && span.start > call.at_callee.end + kClockResolution)
      return guessing(Mess::continued_traces, start_trace(span, false));
    const bool is_request = span.is_incoming() && span.purpose != Purpose::poll;
    if (is_request && span.kind == SpanKind::consumer) {
      if (outer.kind != SpanKind::consumer || (outer.purpose == Purpose::poll && !place.is_first))
        return receive(span, place.call);
      if (outer.purpose == Purpose::poll && nested_servers_[parent] > 1) return deliver_from_batch(span, call.parent);
    }
    if (is_request && nested_servers_[parent] == 1)
      merge_server_span(call, span);
    else
      ++call.internal_spans;
    if (is_request && nested_servers_[parent] > 1) call.guesses.add(Mess::merged_requests);
    // A consumer's span can cover only the receipt, and its child the processing.
    if (outer.kind == SpanKind::consumer) {
      if (call.purpose == Purpose::poll) call.at_callee = interval_of(span);
      call.at_callee = {std::min(call.at_callee.start, span.start),
                        std::max(call.at_callee.end, interval_of(span).end)};
      call.at_caller = call.at_callee;
      if (span.purpose != Purpose::settlement) call.purpose = Purpose::request;
    }
    return {place.call, false};
  }

  // One receipt has brought several messages, and `span` processes one of them.
  Place deliver_from_batch(const Span& span, Index message) {
    if (message == kNone || !calls_[message].has_caller_span) return start_trace(span, false);
    return answer(span, add_call(span, message));
  }

  const SpanForest& forest_;
  std::vector<Place> places_;                  // of each span
  std::vector<std::uint32_t> nested_servers_;  // of each span: its server and consumer children in the same service
  Calls calls_;
};

}  // namespace

Calls pair_spans(SpanForest forest) { return Pairing(forest).run(); }

}  // namespace orrery::trace_import::cleaning
