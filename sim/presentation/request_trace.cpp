// Only calls carry the number of their operation. The other messages are found from the events that name the
// operation, or the version that it wrote, by following their causes back to a message that is already in the trace.
#include "presentation/request_trace.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "presentation/event_blocks.h"
#include "run_file/event_text.h"
#include "run_file/looks.h"

namespace orrery::gui {

namespace {

constexpr std::uint64_t kTraceHorizon = 400'000;  // events
constexpr std::size_t kMostHops = 200;
constexpr int kLongestCauseWalk = 120;

// The gaps of DomainEvent::told declare what an event's numbers mean.
bool hasGap(const Record& record, std::string_view gap) {
  const DomainEvent* declared = record.kind == RecordKind::event ? find_event(record.name) : nullptr;
  return declared != nullptr && declared->told.find(gap) != std::string_view::npos;
}

bool endsOperation(RecordKind kind) {
  return kind == RecordKind::ok || kind == RecordKind::failed || kind == RecordKind::info;
}

class RequestTracer {
 public:
  RequestTracer(const run_file::RunFile& file, const Record& invoked)
      : file_(file), events_(file), teller_(file), invoked_(invoked), reached_{{invoked.node, invoked.id}} {}

  std::vector<Hop> trace(Instant until) {
    // The response tells the version that a write made, unless the store records it.
    for (const run_file::Operation& one : file_.operations(invoked_.id, invoked_.id))
      if (const auto end = file_.event(one.ended.value_or(kNoCause)); end && one.outcome == "ok" && one.value != 0)
        write_.emplace(one.key, end->record.b);
    const auto first = static_cast<std::uint64_t>(invoked_.id);
    for (std::uint64_t id = first + 1; id < first + kTraceHorizon && hops_.size() < kMostHops; ++id) {
      const run_file::Event* event = events_.find(RecordId{id});
      if (event == nullptr || event->record.time > until || (isOver_ && !mayHaveEffects())) break;
      const Record record = event->record;
      if (operationNamedBy(*event) == invoked_.a || isAboutWrite(record)) take(record);
    }
    std::vector<Hop> hops;
    hops.reserve(hops_.size());
    for (auto& [id, hop] : hops_) hops.push_back(std::move(hop));
    return hops;
  }

 private:
  // Only where something subscribes to events can a request have effects long after its response.
  bool mayHaveEffects() {
    if (!hasSubscribers_)
      hasSubscribers_ = std::ranges::any_of(file_.links(), [](const run_file::Link& link) {
        return link.what != "calls" && link.what != "zones" && !link.what.starts_with("peers");
      });
    return *hasSubscribers_ || ++afterEnd_ < kTraceHorizon / 100;
  }

  bool isAboutWrite(const Record& record) const {
    return write_ == std::pair(record.b, record.c) && hasGap(record, "{version}");
  }

  void take(const Record& record) {
    if (isMessage(record.kind)) {
      explain(record.cause, record.peer, record.id);
      if (reached_.contains(record.peer)) add(record.id);
      return;
    }
    if (hasGap(record, "{version}") && hasGap(record, "{op}")) write_.emplace(record.b, record.c);
    isOver_ = isOver_ || endsOperation(record.kind);
    explain(record.cause, record.node, record.id);
    if (record.kind == RecordKind::event && reached_.contains(record.node)) annotate(record);
  }

  // Adds the messages that led to a handler at the node.
  void explain(RecordId handler, NodeId node, RecordId before) {
    std::vector<Record> chain;  // the latest first
    bool isConnected = false;
    RecordId id = handler;
    for (int step = 0; step < kLongestCauseWalk; ++step) {
      isConnected = id == invoked_.cause || hops_.contains(id);
      const run_file::Event* cause = isConnected || id < invoked_.id ? nullptr : events_.find(id);
      if (cause == nullptr) break;
      const Record record = cause->record;
      if (isMessage(record.kind)) {
        if (operationNamedBy(*cause) != 0 || lookOf(record.id) == MessageLook::keep_alive) break;
        chain.push_back(record);
      }
      id = record.cause;
    }
    if (isConnected) {
      for (auto message = chain.rbegin(); message != chain.rend(); ++message) add(message->id);
    } else if (!chain.empty() && isAnswerToTraced(chain.front())) {
      explain(chain.front().cause, chain.front().peer, chain.front().id);
      add(chain.front().id);
    } else if (!reached_.contains(node)) {
      bridge(node, before, 2);
    }
  }

  bool isAnswerToTraced(const Record& message) {
    const auto last = std::find_if(hops_.rbegin(), hops_.rend(), [&](const auto& entry) {
      return std::minmax(entry.second.from, entry.second.to) == std::minmax(message.node, message.peer);
    });
    return last != hops_.rend() && last->first < message.id && last->second.kind == Hop::Kind::request &&
           last->second.from == message.node && lookOf(message.id) == MessageLook::reply;
  }

  // Batches and polls break the chain of causes. The data then came with the latest message from a node that had it,
  // or through `relays` nodes that record no event for it.
  bool bridge(NodeId node, RecordId before, int relays) {
    std::vector<Record> indirect;
    for (auto id = static_cast<std::uint64_t>(before) - 1; RecordId{id} > invoked_.id; --id) {
      const run_file::Event* event = events_.find(RecordId{id});
      if (event == nullptr || event->record.kind != RecordKind::delivered || event->record.node != node) continue;
      const Record record = event->record;
      if (operationNamedBy(*event) != 0 || lookOf(record.id) == MessageLook::keep_alive) continue;
      if (const auto sender = reached_.find(record.peer); sender != reached_.end() && sender->second <= record.cause) {
        add(record.id);
        return true;
      }
      if (std::ranges::find(indirect, record.peer, &Record::peer) == indirect.end()) indirect.push_back(record);
    }
    for (const Record& record : indirect)
      if (relays > 0 && !reached_.contains(record.peer) && bridge(record.peer, record.id, relays - 1)) {
        add(record.id);
        return true;
      }
    return false;
  }

  MessageLook lookOf(RecordId id) {
    const run_file::Event event = *events_.find(id);
    return run_file::look_of(event, [this](RecordId cause) { return events_.find(cause); });
  }

  void add(RecordId id) {
    const run_file::Event event = *events_.find(id);
    const Record& record = event.record;
    const bool isLost = record.kind == RecordKind::dropped, isReply = lookOf(id) == MessageLook::reply;
    // A reply that brings the data to a new node answers a poll, not this request.
    if (!reached_.contains(record.node) && (isReply || downstream_.contains(record.peer) || isBroker(record.peer)))
      downstream_.insert(record.node);
    const bool isEvent = downstream_.contains(record.node) || downstream_.contains(record.peer);
    const bool isRefusal = run_file::is_refusal(event);
    const Hop::Kind kind = isEvent ? Hop::Kind::event : isReply ? Hop::Kind::response : Hop::Kind::request;
    hops_.try_emplace(
        id, Hop{id, record.peer, record.node, Instant::nanoseconds(record.a), record.time, kind, isLost || isRefusal,
                fmt::format("{} → {}: {}{}", file_.node_name(record.peer), file_.node_name(record.node),
                            file_.name(record.name),
                            isLost      ? " (lost)"
                            : isRefusal ? " (error)"
                                        : "")});
    if (!isLost) reached_.try_emplace(record.node, id);
  }

  bool isBroker(NodeId node) const {
    const auto& nodes = file_.info().nodes;
    const NodeKind* kind = index(node) < nodes.size() ? find_node_kind(nodes[index(node)].kind) : nullptr;
    return kind != nullptr && is_broker(*kind);
  }

  // The last thing that the receiver does with the request, other than sending it on, completes the hop's text.
  void annotate(const Record& record) {
    if (hasGap(record, "{next}")) return;
    const auto hop =
        std::find_if(hops_.rbegin(), hops_.rend(), [&](const auto& entry) { return entry.second.to == record.node; });
    if (hop == hops_.rend()) return;
    hop->second.result = record.id;
    std::string& text = hop->second.text;
    const run_file::Event event = *events_.find(record.id);
    text = fmt::format("{}; {} {}", text.substr(0, text.find(';')), file_.node_name(record.node),
                       teller_.tell(event).text);
  }

  const run_file::RunFile& file_;
  EventBlocks events_;
  run_file::EventTeller teller_;
  const Record invoked_;
  std::map<NodeId, RecordId> reached_;  // since when each node has the request or its data
  std::set<NodeId> downstream_;         // those that got it as an event
  std::map<RecordId, Hop> hops_;
  std::optional<std::pair<std::int64_t, std::int64_t>> write_;  // entity and version
  std::optional<bool> hasSubscribers_;
  bool isOver_ = false;
  std::uint64_t afterEnd_ = 0;
};

// The operations that begin around an event: the earlier ones first, each half by distance.
std::vector<run_file::Operation> operationsAround(const run_file::RunFile& file, RecordId event, std::uint64_t reach) {
  const auto id = static_cast<std::uint64_t>(event);
  std::vector<run_file::Operation> all = file.operations(RecordId{id > reach ? id - reach : 0}, RecordId{id + reach});
  std::reverse(all.begin(), std::ranges::upper_bound(all, event, {}, &run_file::Operation::invoked));
  return all;
}

}  // namespace

std::int64_t operationNamedBy(const run_file::Event& event) {
  const Record& record = event.record;
  if (record.kind == RecordKind::invoked || endsOperation(record.kind)) return record.a;
  if (!isMessage(record.kind)) return hasGap(record, "{op}") ? record.a : 0;
  constexpr std::string_view kNumber = "{\"number\":";
  std::int64_t number = 0;
  if (event.details.starts_with(kNumber))
    std::from_chars(event.details.data() + kNumber.size(), event.details.data() + event.details.size(), number);
  return number;
}

std::size_t RequestTrace::hopsBegun(RecordId event, Instant time) const {
  std::size_t begun = 0;
  while (begun < hops.size() && hops[begun].ends <= event) ++begun;
  return begun < hops.size() && hops[begun].sent < time ? begun + 1 : begun;
}

RequestTrace traceRequest(const run_file::RunFile& file, RecordId invoked, Instant until) {
  const auto event = file.event(invoked);
  if (!event || event->record.kind != RecordKind::invoked) return {};
  const Record& record = event->record;
  return {invoked, record.time,
          fmt::format("Request {} from {}: {}, key {}", record.a, file.node_name(record.node), file.name(record.name),
                      record.b),
          RequestTracer(file, record).trace(until)};
}

std::optional<RecordId> requestOf(const run_file::RunFile& file, RecordId event) {
  RecordId id = event;
  for (int step = 0; step < kLongestCauseWalk && id != kNoCause; ++step) {
    const auto cause = file.event(id);
    if (!cause) break;
    if (const std::int64_t number = operationNamedBy(*cause); number != 0) {
      const auto last = static_cast<std::uint64_t>(id);
      for (const auto& one :
           file.operations(RecordId{last > kTraceHorizon ? last - kTraceHorizon : 0}, RecordId{last + 1}))
        if (one.number == number) return one.invoked;
    }
    id = cause->record.cause;
  }
  return std::nullopt;
}

std::optional<RecordId> requestNear(const run_file::RunFile& file, RecordId event, std::optional<NodeId> node) {
  constexpr std::size_t kCandidates = 20;
  std::vector<run_file::Operation> near = operationsAround(file, event, kTraceHorizon / 10);
  const auto isOfNode = [&](const run_file::Operation& one) { return one.client == node; };
  if (std::ranges::any_of(near, isOfNode)) {
    std::erase_if(near, std::not_fn(isOfNode));
  } else if (node) {
    std::optional<RecordId> found;
    for (const run_file::Event& one : file.latest_of(RecordKind::event, kNoName, *node, event, kCandidates))
      if (!found && one.record.cause != kNoCause) found = requestOf(file, one.record.id);
    if (found) return found;
  }
  if (near.empty()) return std::nullopt;
  near.resize(std::min(near.size(), kCandidates));
  // A write travels farther than a read, which has no argument.
  const auto write = std::ranges::find_if(near, [](const run_file::Operation& one) { return one.value != 0; });
  return (write != near.end() ? *write : near.front()).invoked;
}

}  // namespace orrery::gui
