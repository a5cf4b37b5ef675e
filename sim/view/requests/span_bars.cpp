#include "view/requests/span_bars.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "base/core/resource_events.h"
#include "parts/calls/spans.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/service_events.h"
#include "run/run_file/instances.h"
#include "run/run_file/json_text.h"
#include "run/run_file/span_messages.h"
#include "view/cards/phrases.h"
#include "view/event_prose.h"
#include "view/request_tree.h"
#include "view/requests/cpu_waits.h"
#include "view/requests/request_events.h"

namespace orrery::requests {
namespace {

namespace phrase = scene::phrase;
using picture::Ink;
using run_file::RunFile;

constexpr std::pair<Name, std::string_view> kWaitTexts[] = {{spans::kRateLimit, "waits at the rate limit"},
                                                            {spans::kBulkhead, "waits at the bulkhead"},
                                                            {spans::kHostLimit, "waits for a host with room"},
                                                            {spans::kProxyLimit, "waits at the proxy's limit"},
                                                            {spans::kBlockedThread, "a thread stays blocked"},
                                                            {spans::kSendBuffer, "waits in the send buffer"},
                                                            {spans::kLock, "waits for a lock"}};

// " (db-1 is down)", if the node does not run in the middle of the bar.
std::string absence_note(const RunFile& file, NodeId node, const Bar& bar) {
  const RecordId middle = file.last_until(bar.from + (bar.to - bar.from) / 2);
  const auto latest = [&](RecordKind kind) {
    const auto found = file.latest_of(kind, kNoName, node, middle, 1);
    return found.empty() ? RecordId{} : found.front().record.id;
  };
  const RecordId crashed = latest(RecordKind::crashed);
  const bool is_down = crashed > std::max(latest(RecordKind::restarted), latest(RecordKind::started));
  if (!is_down && latest(RecordKind::paused) <= std::max(latest(RecordKind::resumed), crashed)) return {};
  return fmt::format(" ({} is {})", phrase::node(file, node), is_down ? "down" : "paused");
}

std::string reason_text(const RunFile& file, NameId reason) {
  return label_of(reason).empty() ? view::spacedName(file.name(reason)) : std::string(label_of(reason));
}

// "get key 7 = 12 (v3)", or "get ok" if the answer has no data.
std::string success_text(const run_file::Event& call, const run_file::Event& answer) {
  std::string operation(run_file::label_in(call.details, "operation"));
  const std::string_view version = run_file::scalar_in(answer.details, "version");
  std::string_view value = run_file::scalar_in(answer.details, "value");
  if (run_file::scalar_in(answer.details, "full") == "no") return "degraded answer";
  if (value.empty() && version.empty()) return operation + " ok";
  if (value.empty() && operation == client_history::kPut.text()) value = run_file::scalar_in(call.details, "value");
  return fmt::format("{} key {} = {}{}", operation, run_file::scalar_in(call.details, "key"),
                     value.empty() ? "0" : value, version.empty() ? "" : fmt::format(" (v{})", version));
}

std::string outcome_text(const RunFile& file, const Span& attempt) {
  switch (attempt.end) {
    case Span::End::unfinished: return "no answer yet";
    case Span::End::cancelled: return "abandoned";
    case Span::End::timeout: return "timed out";
    case Span::End::reset:
      return label_of(attempt.reason).empty() ? "connection failed" : reason_text(file, attempt.reason);
    case Span::End::crashed: return "the caller crashed";
    case Span::End::blocked:
      return label_of(attempt.reason).empty() ? "not sent: " + reason_text(file, attempt.reason)
                                              : reason_text(file, attempt.reason);
    case Span::End::ok: return fmt::format("{} ok", file.name(attempt.name));
    default:
      return fmt::format("{}{}", text_of(attempt.end),
                         attempt.reason == kNoName ? "" : ": " + reason_text(file, attempt.reason));
  }
}

// Why an attempt got no response, as far as its callee's state or the network tells.
std::string silence_note(const RunFile& file, const SpanNode& attempt, const Bar& bar,
                         const std::optional<run_file::Event>& call, const std::optional<run_file::Event>& response) {
  if (attempt.end == Span::End::blocked || (response && response->record.kind == RecordKind::delivered)) return {};
  if (std::string note = absence_note(file, attempt.peer, bar); !note.empty()) return note;
  for (const auto* message : {&call, &response})
    if (*message && (*message)->record.kind == RecordKind::dropped)
      return fmt::format(" ({} lost: {})", message == &call ? "call" : "answer",
                         view::spacedName(file.name((*message)->record.as<records::Dropped>().reason)));
  const bool is_on_its_way = attempt.form != Span::Form::protocol && (!call || call->record.id > attempt.ended_by);
  return attempt.end == Span::End::timeout && is_on_its_way ? " (call not received in time)" : "";
}

bool is_work(const PathStretch& stretch) {
  const Span& span = *stretch.span;
  if (span.role == Span::Role::wait) return span.name == spans::kWork.id();
  return span.started <= stretch.from && stretch.from < span.worked;
}

bool is_queued(const PathStretch& stretch) {
  const SpanNode& serving = *stretch.span;
  if (serving.started != Instant::max()) return stretch.precedes_work();
  return serving.last_child == nullptr && (serving.queued > 0 || serving.reason == service::kCodelDropped.id() ||
                                           serving.reason == service::kRequestExpired.id());
}

// The event that has ended a serving tells what it last waited for.
std::string serving_text(const RunFile& file, const PathStretch& stretch) {
  const Span& serving = *stretch.span;
  if (serving.end == Span::End::unfinished || serving.end == Span::End::cancelled) return "holds it without an answer";
  const auto last = stretch.to == serving.ended ? file.event(serving.ended_by) : std::nullopt;
  if (last && last->record.kind == RecordKind::synced) return "waits for the disk";
  if (last && last->record.kind == RecordKind::delivered && last->record.name != ServiceCall::name.id())
    return "waits for " + phrase::node(file, last->record.peer);
  return "handles it";
}

std::pair<std::string, Ink> stretch_text(const RunFile& file, const PathStretch& stretch) {
  const SpanNode& span = *stretch.span;
  if (is_work(stretch)) return {"works", Ink::in_charge};
  switch (span.role) {
    case Span::Role::request: return {file.has_call_log() ? "waits at the client" : "waits", Ink::down};
    case Span::Role::processing: return {"processes the event", Ink::in_charge};
    case Span::Role::serving:
      return is_queued(stretch) ? std::pair<std::string, Ink>("waits for a worker", Ink::down)
                                : std::pair(serving_text(file, stretch), Ink::serving);
    case Span::Role::attempt:
      if (const SpanNode* serving = serving_of(span); serving == nullptr || stretch.from < serving->began)
        return {"not yet received", Ink::slow};
      return span.end == Span::End::timeout || span.end == Span::End::unfinished
                 ? std::pair<std::string, Ink>("no answer arrives", Ink::down)
                 : std::pair<std::string, Ink>("the answer is on its way", Ink::slow);
    case Span::Role::wait: break;
  }
  const auto* found = std::ranges::find(kWaitTexts, span.name, [](const auto& one) { return one.first.id(); });
  return {std::string(found != std::end(kWaitTexts) ? found->second : file.name(span.name)), Ink::down};
}

std::string crash_text(const RunFile& file, const Record& end) {
  if (!run_file::is_supervised(file, end.node)) return "crashes";
  const Record overflow = run_file::latest_event(file, resources::kOutOfMemory, end.node, end.id);
  if (overflow.id != RecordId{} && overflow.time == end.time) return "runs out of memory";
  return std::string(life_cycle::end_text(end.as<records::Crashed>().end));
}

std::string quorum_text(const SpanNode& serving) {
  std::map<NodeId, bool> has_answered;
  for (const SpanNode* one = serving.last_child; one != nullptr; one = one->previous)
    if (one->role == Span::Role::attempt) has_answered.try_emplace(one->peer, one->end == Span::End::ok);
  return fmt::format("no quorum: {} of {} answered",
                     std::ranges::count_if(has_answered, [](auto one) { return one.second; }),
                     phrase::count(std::ssize(has_answered), "replica"));
}

}  // namespace

Bar timed_bar(Instant from, Instant to, std::string_view text, Ink ink, RecordId event) {
  return {from, to, from == to ? std::string(text) : fmt::format("{}, {}", text, phrase::duration(to - from)), ink,
          event};
}

Bar attempt_bar(const RunFile& file, const SpanNode& attempt) {
  const SpanNode* serving = serving_of(attempt);
  const auto call = run_file::call_of(file, attempt, serving), response = run_file::response_of(file, attempt, serving);
  const bool is_ok = attempt.end == Span::End::ok, is_call = attempt.form != Span::Form::protocol;
  std::string text =
      is_ok && is_call && call && response ? success_text(*call, *response) : outcome_text(file, attempt);
  const std::string& callee = phrase::node(file, attempt.peer);
  if (is_call && attempt.end != Span::End::blocked && callee != file.info().nodes[index(attempt.peer)].group)
    text += ", " + callee;
  if (attempt.need == Span::Need::background) text += ", not awaited";
  if (attempt.form == Span::Form::hedge)
    text += ", hedge";
  else if (attempt.attempt > 1)
    text += fmt::format(", attempt {}", attempt.attempt);
  const bool has_failed = attempt.is_error() || attempt.end == Span::End::conflict;
  Bar bar = timed_bar(attempt.began, attempt.ended, text,
                      is_ok        ? Ink::good
                      : has_failed ? Ink::refusing
                                   : Ink::undecided,
                      attempt.end == Span::End::unfinished ? attempt.began_by : attempt.ended_by);
  if (!is_ok) bar.text += silence_note(file, attempt, bar, call, response);
  return bar;
}

std::vector<Bar> stretch_bars(const RunFile& file, const PathStretch& stretch) {
  const Span& span = *stretch.span;
  const auto [text, ink] = stretch_text(file, stretch);
  const bool is_last = stretch.to == span.ended, is_cut = is_last && span.end == Span::End::unfinished;
  Bar bar = timed_bar(stretch.from, stretch.to, text, ink, is_last && !is_cut ? span.ended_by : span.began_by);
  if (is_cut) bar.text += " so far";
  const bool is_for_peer = span.role == Span::Role::attempt || span.name == spans::kSendBuffer.id();
  bar.text += absence_note(file, is_for_peer && span.peer != kNoNode ? span.peer : span.node, bar);
  return is_work(stretch) ? with_cpu_waits(file, span.node, bar) : std::vector{bar};
}

Bar backlog_bar(const RunFile& file, const SpanNode& processing) {
  const auto& nodes = file.info().nodes;
  const SpanNode* tried = processing.previous;
  while (tried != nullptr && (tried->role != Span::Role::processing || tried->name != processing.name ||
                              nodes[index(tried->node)].group != nodes[index(processing.node)].group))
    tried = tried->previous;
  const Instant since = std::min((tried != nullptr ? tried : processing.above)->ended, processing.began);
  if (tried != nullptr)
    return timed_bar(since, processing.began,
                     tried->end == Span::End::ok ? "waits for the next delivery" : "waits for another try", Ink::down,
                     processing.began_by);
  Bar bar = timed_bar(since, processing.began, "the event waits in " + nodes[index(source_of(processing))].group,
                      Ink::down, processing.began_by);
  std::int64_t ahead = 0, failed = 0;
  if (since < processing.began)
    file.for_each_span(since, processing.began, [&](const Span& other) {
      if (other.role == Span::Role::processing && other.node == processing.node && other.id < processing.id &&
          since < other.ended && other.began < processing.began)
        ++(other.is_error() ? failed : ahead);
    });
  if (ahead > 0) bar.text += ", behind " + phrase::count(ahead, "other event");
  if (failed > 0)
    bar.text += fmt::format(", {} {}", ahead > 0 ? "and" : "behind", phrase::count(failed, "failed attempt"));
  bar.text += absence_note(file, processing.node, bar);
  return bar;
}

std::optional<Bar> failure_bar(const RunFile& file, const SpanNode& span) {
  const auto crash = span.end == Span::End::crashed ? file.event(span.ended_by) : std::nullopt;
  std::string text = crash                                                    ? crash_text(file, crash->record)
                     : span.reason == spans::kNoQuorum.id()                   ? quorum_text(span)
                     : span.reason != kNoName                                 ? reason_text(file, span.reason)
                     : span.role == Span::Role::processing && span.is_error() ? "fails"
                                                                              : "";
  if (text.empty()) return std::nullopt;
  return Bar{span.ended, span.ended, std::move(text), Ink::refusing, span.ended_by, {}, true};
}

}  // namespace orrery::requests
