#include "run/run_file/span_messages.h"

#include <algorithm>

#include "parts/protocol/service_call.h"
#include "run/run_file/json_text.h"

namespace orrery::run_file {
namespace {

bool is_message_between(const Record& record, NodeId from, NodeId to) {
  return (record.kind == RecordKind::delivered || record.kind == RecordKind::dropped) && record.peer == from &&
         record.node == to;
}

// The first wanted event in (after, last]. It is usually one of the next few.
template <class Test>
std::optional<Event> first_between(const RunFile& file, RecordId after, RecordId last, const Test& is_wanted) {
  constexpr std::uint64_t kBlock = 256;
  for (std::uint64_t id = number(after) + 1; id <= number(std::min(last, file.last())); id += kBlock)
    for (Event& event : file.events(RecordId{id}, std::min(kBlock, number(last) - id + 1)))
      if (is_wanted(event)) return std::move(event);
  return std::nullopt;
}

// A message leaves after its attempt has begun if it has a `delay`, or if it needs a connection.
bool is_sent_for(const RunFile& file, const Event& message, const Span& attempt) {
  if (const std::string_view operation = scalar_in(message.details, "number");
      attempt.form != Span::Form::protocol && operation == std::to_string(attempt.request))
    return message.record.as<records::Traffic>().began >= attempt.began;
  if (message.record.cause == attempt.began_by) return true;
  const auto cause = file.event(message.record.cause);
  return cause && cause->record.kind == RecordKind::timer_fired && cause->record.cause == attempt.began_by &&
         cause->record.time < attempt.ended;
}

}  // namespace

std::optional<Event> call_of(const RunFile& file, const Span& attempt, const Span* serving) {
  if (attempt.end == Span::End::blocked) return std::nullopt;
  if (serving != nullptr)
    if (auto arrival = file.event(serving->began_by);
        arrival && is_message_between(arrival->record, attempt.node, attempt.peer))
      return arrival;
  const NameId name = attempt.form == Span::Form::protocol ? attempt.name : ServiceCall::name.id();
  return first_between(file, attempt.began_by, attempt.ended_by, [&](const Event& event) {
    return event.record.name == name && is_message_between(event.record, attempt.node, attempt.peer) &&
           is_sent_for(file, event, attempt);
  });
}

std::optional<Event> response_of(const RunFile& file, const Span& attempt, const Span* serving) {
  using enum Span::End;
  constexpr Span::End kResponses[] = {ok, conflict, redirected, failed, rejected, expired};
  const auto is_response = [&](const Span& span) { return std::ranges::count(kResponses, span.end) > 0; };
  if (is_response(attempt)) {
    auto last = file.event(attempt.ended_by);
    return last && is_message_between(last->record, attempt.peer, attempt.node) ? last : std::nullopt;
  }
  if (serving == nullptr || !is_response(*serving)) return std::nullopt;
  return first_between(file, serving->ended_by, attempt.ended_by, [&](const Event& event) {
    return event.record.kind == RecordKind::dropped && event.record.cause == serving->ended_by &&
           is_message_between(event.record, attempt.peer, attempt.node);
  });
}

}  // namespace orrery::run_file
