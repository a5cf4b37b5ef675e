// An entry of the call log: something that one node does or waits for, from its beginning to its end.
//
//   request               at the client
//     wait                for a bulkhead, or a backoff
//     attempt             at the caller, until it has a response or gives up
//       serving           at the callee, from the arrival to the response
//         attempt ...     the callee's own calls
//         processing      at a consumer, of an event that the callee has stored or published
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/time.h"

namespace orrery {

// From 1, in the order in which spans begin. So a parent has a lower id than its children.
enum class SpanId : std::uint64_t {};
inline constexpr SpanId kNoSpan{0};

// Run files store the values of these enumerations, so a new value goes to the end.
struct Span {
  enum class Role : std::uint8_t {
    request,     // a client's operation; `peer` is kNoNode
    attempt,     // `peer` is the callee; if the attempt is `blocked`, it is any node of the callee's group
    serving,     // `peer` is the caller
    processing,  // one try of a consumer at an event; `peer` is kNoNode
    wait,        // `name` says for what (parts/calls/spans.h); `peer` is any node of the group that is to be called
  };
  enum class End : std::uint8_t {
    unfinished,  // the run has ended first
    ok,
    conflict,
    redirected,
    cancelled,  // its node no longer needed it
    failed,     // this and all that follow are errors
    rejected,
    expired,
    timeout,
    reset,
    crashed,  // its own node did
    blocked,  // the caller's own policy has not let the attempt leave
  };
  // Whether the parent depends on it.
  enum class Need : std::uint8_t {
    required,
    optional,    // the parent waits for it, but does not fail because of it
    background,  // the parent does not wait for it
  };
  enum class Form : std::uint8_t {
    plain,
    hedge,     // it runs beside an attempt that has no response yet
    redirect,  // it follows the response of an attempt that named another node
    protocol,  // a message of a pattern's own protocol, such as a Kafka batch; its callee has no `serving`
  };

  Role role = Role::request;
  NodeId node = kNoNode, peer = kNoNode;
  NameId name = kNoName;     // of the operation, event, message or wait
  std::int32_t attempt = 1;  // its number within the call; a hedge or redirect shares that of the attempt before it
  SpanId call = kNoSpan;     // of an attempt or a wait: the first span of the same call, which can be itself
  Need need = Need::required;
  Form form = Form::plain;
  NameId topic = kNoName;  // of an attempt to publish; kNoName: the broker's first topic

  SpanId id = kNoSpan, parent = kNoSpan;
  std::int64_t request = 0;  // as in TraceContext
  // Of a request, its first and last Record. Otherwise the events whose handlers began and ended the span.
  RecordId began_by{}, ended_by{};
  Instant began = {}, ended = Instant::max();
  // Of a serving with a service time: when a worker began it, and when that time was over. Else Instant::max().
  Instant started = Instant::max(), worked = Instant::max();
  std::int32_t queued = 0;  // of a serving: the requests that it found waiting for a worker
  End end = End::unfinished;
  // The policy, timer or server event that made it fail. kNoName if it only passes on a failure.
  NameId reason = kNoName;

  bool is_error() const { return end >= End::failed; }
};

// The names in run files and exports, by value.
std::span<const std::string_view> span_role_texts();
std::span<const std::string_view> span_end_texts();
std::span<const std::string_view> span_need_texts();
std::span<const std::string_view> span_form_texts();
inline std::string_view text_of(Span::End end) { return span_end_texts()[static_cast<std::size_t>(end)]; }

// A span of a running run, with the spans that were begun for it while its tree was open. A consumer's processing
// begins a tree of its own. The links are valid during Sink::on_batch. They can lead to spans that have gone on since
// the span at hand ended, so a reader must ignore all that is later than the time it asks about.
struct SpanNode : Span {
  std::int64_t detail = 0;               // if the reason is a domain event: its b
  const SpanNode* above = nullptr;       // nullptr for the root of a tree
  const SpanNode* last_child = nullptr;  // the one that began last
  const SpanNode* previous = nullptr;    // the sibling that began before it
};

}  // namespace orrery
