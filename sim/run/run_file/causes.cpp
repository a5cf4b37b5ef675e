#include "run/run_file/causes.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "parts/calls/call_events.h"
#include "patterns/registry.h"
#include "run/run_file/span_messages.h"

namespace orrery::run_file {

namespace {

constexpr std::size_t kMeanwhileShown = 4;

// Kinds that change what others do without a message.
constexpr RecordKind kUpheavals[] = {RecordKind::crashed, RecordKind::restarted, RecordKind::paused,
                                     RecordKind::fault_began};

std::vector<Event> upheavals(const RunFile& file, RecordId first, RecordId last) {
  std::vector<Event> found;
  for (const RecordKind kind : kUpheavals)
    for (Event& event : file.events_of(kind, kNoName, first, kMeanwhileShown))
      if (event.record.id < last) found.push_back(std::move(event));
  std::sort(found.begin(), found.end(), [](const Event& a, const Event& b) { return a.record.id < b.record.id; });
  if (found.size() > kMeanwhileShown) found.resize(kMeanwhileShown);
  return found;
}

bool waited(const Record& record) { return record.kind == RecordKind::timer_fired; }

// The event with which the caller has recorded the attempt; some kinds record none.
std::optional<Event> announcement_of(const RunFile& file, const Span& attempt) {
  for (auto event = file.event(next(attempt.began_by)); event && event->record.cause == attempt.began_by;
       event = file.event(next(event->record.id)))
    if (const Record& record = event->record;
        record.peer == attempt.peer && (record.name == calls::kAttempted.id() || record.name == calls::kHedged.id() ||
                                        record.name == calls::kRedirected.id()))
      return event;
  return std::nullopt;
}

// The attempts that the timeout has ended, and the messages that were lost for them or for the calls below them.
std::vector<Event> unanswered(const RunFile& file, const Record& timeout) {
  std::vector<Span> spans;
  file.for_each_span(timeout.time, timeout.time, [&](const Span& span) {
    if (span.role == Span::Role::attempt && span.ended_by == timeout.id && span.end == Span::End::timeout)
      spans.push_back(span);
  });
  if (spans.empty()) return {};
  std::vector<Event> found;
  std::set<SpanId> below;
  for (const Span& attempt : spans) {
    below.insert(attempt.id);
    if (auto announcement = announcement_of(file, attempt)) found.push_back(*std::move(announcement));
  }
  const Span first = std::ranges::min(spans, {}, &Span::id);
  file.for_each_span(first.began, timeout.time, [&](const Span& span) {
    if (span.request == first.request && span.id > first.id && !below.contains(span.id)) spans.push_back(span);
  });
  std::ranges::sort(spans, {}, &Span::id);
  for (const Span& span : spans) {
    if (below.contains(span.parent) && span.need != Span::Need::background && span.role != Span::Role::processing)
      below.insert(span.id);
    if (!below.contains(span.id) || span.role != Span::Role::attempt || span.end == Span::End::ok) continue;
    const auto child = std::ranges::find(spans, span.id, &Span::parent);
    const Span* serving = child != spans.end() ? &*child : nullptr;
    for (auto message : {call_of(file, span, serving), response_of(file, span, serving)})
      if (message && message->record.kind == RecordKind::dropped && message->record.id < timeout.id)
        found.push_back(*std::move(message));
  }
  if (found.size() > kMeanwhileShown) found.resize(kMeanwhileShown);
  return found;
}

// The latest faults that were in force during the wait, at the ends of the message or in the groups that they depend
// on.
std::vector<Event> faults_behind(const RunFile& file, const Record& timeout, const Record& message) {
  std::set<std::string> path, callers;  // the names of nodes and groups; the groups whose calls count
  for (const NodeId node : {message.node, message.peer}) {
    if (index(node) >= file.info().nodes.size()) continue;
    const RunInfo::NodeInfo& info = file.info().nodes[index(node)];
    path.insert({info.name, info.group});
    if (node != timeout.node) callers.insert(info.group);
  }
  const std::vector<Link> links = file.links();
  for (std::size_t known = 0; std::exchange(known, callers.size()) < callers.size();)
    for (const Link& link : links)
      if (link.what == "calls" && callers.contains(link.from) && callers.insert(link.to).second)
        for (const RunInfo::NodeInfo& node : file.info().nodes)
          if (node.group == link.to) path.insert({node.name, node.group});

  std::vector<Event> faults;
  file.for_each_of(RecordKind::fault_began, [&](const Event& event) {
    const FaultVerb* verb = find_fault_verb(file.name(event.record.as<records::Fault>().verb));
    if (event.record.id < timeout.id && verb != nullptr && (verb->lasting || verb->takes != nullptr))
      faults.push_back(event);
  });
  file.for_each_of(RecordKind::fault_ended, [&](const Event& end) {
    const auto began = std::ranges::find_if(faults, [&](const Event& one) {
      return one.record.name == end.record.name && one.record.peer == end.record.peer;
    });
    if (end.record.id < timeout.cause && began != faults.end()) faults.erase(began);
  });
  std::erase_if(faults, [&](const Event& fault) {
    const Description whom = fault.description();
    std::set<std::string> roles;
    for (const auto& [role, name] : whom.items())
      if (path.contains(name)) roles.emplace(role);
    return !roles.contains("hit") && !(roles.contains("from") && roles.contains("to"));
  });
  if (faults.size() > kMeanwhileShown) faults.erase(faults.begin(), faults.end() - kMeanwhileShown);
  return faults;
}

// Puts the event before the first cause that follows it, once.
void add_meanwhile(Chain& chain, const Event& event) {
  const RecordId id = event.record.id;
  const auto cause = std::ranges::find_if(chain.causes, [&](const Cause& one) { return one.event.record.id >= id; });
  if (cause == chain.causes.end() || cause->event.record.id == id) return;
  const auto place = std::ranges::find_if(cause->meanwhile, [&](const Event& one) { return one.record.id >= id; });
  if (place == cause->meanwhile.end() || place->record.id != id) cause->meanwhile.insert(place, event);
}

}  // namespace

Chain chain_of(const RunFile& file, RecordId id, std::size_t limit) {
  Chain chain;
  std::set<std::tuple<NodeId, NameId>> fired;
  while (id != kNoCause && chain.causes.size() < limit) {
    const auto event = file.event(id);
    if (!event) break;
    const Record& record = event->record;
    // A timer that had fired before in this chain: from here on it repeats itself.
    if (waited(record) && !fired.insert({record.node, record.name}).second) break;
    Cause cause{*event, {}};
    if (waited(record)) cause.meanwhile = upheavals(file, record.cause, record.id);
    chain.causes.push_back(std::move(cause));
    id = record.cause;
  }
  chain.goes_further_back = id != kNoCause;
  std::reverse(chain.causes.begin(), chain.causes.end());
  for (const Cause& cause : chain.causes) {
    const Record& timer = cause.event.record;
    if (!waited(timer) || timer.name != calls::kTimeout.id()) continue;
    for (const Event& message : unanswered(file, timer)) {
      add_meanwhile(chain, message);
      for (const Event& fault : faults_behind(file, timer, message.record)) add_meanwhile(chain, fault);
    }
  }
  return chain;
}

std::vector<Event> effects_of(const RunFile& file, RecordId event, std::size_t limit, std::size_t reach) {
  std::vector<Event> effects;
  const RecordId first{static_cast<std::uint64_t>(event) + 1};
  for (Event& candidate : file.events(first, reach)) {
    if (effects.size() == limit) break;
    if (candidate.record.cause == event) effects.push_back(std::move(candidate));
  }
  return effects;
}

}  // namespace orrery::run_file
