// The path of one client request through the system: its calls and responses, then the events that it caused, through
// outboxes, brokers, consumers and projections.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "run/run_file/run_file.h"
#include "view/request_tree.h"

namespace orrery::view {

struct Hop {
  enum class Kind : std::uint8_t {
    request,
    response,
    event,  // any message after the data has left the store or reached a broker
  };
  RecordId ends{};  // its delivery or loss; of an event that has waited, the start of its processing
  NodeId from = kNoNode, to = kNoNode;
  Instant sent, arrives;
  Kind kind = Kind::request;
  bool hasFailed = false;  // lost, an error response, or the call of an attempt that fails
  std::string text = {};   // "news-3 → page-1: FetchedMessages; page-1 applies version 1 of entity 175"
};

struct RequestTrace {
  RecordId invoked{};
  Instant began;
  std::string title = {};      // "Request 353 from browser-1: place, key 175"
  std::vector<Hop> hops = {};  // in the order in which they end

  // The number of hops that have been sent by the time.
  std::size_t hopsBegun(RecordId event, Instant time) const;
};

// The number of the client's operation that the event names; 0 if it names none.
std::int64_t operationNamedBy(const run_file::Event& event);

// These may throw SqliteError.
// `invoked`: the event that begins a client's operation. Omits the hops that end after `until`.
RequestTrace traceRequest(const run_file::RunFile& file, RecordId invoked, Instant until = Instant::max());
RequestTrace traceRequest(const run_file::RunFile& file, const Record& invoked, const requests::RequestTree& tree);
// The event in which the node of a serving or a processing has last said what it did with the request.
std::optional<run_file::Event> resultOf(const run_file::RunFile& file, const Span& span, const Record& invoked);
// The `invoked` event of the request that an event belongs to.
std::optional<RecordId> requestOf(const run_file::RunFile& file, RecordId event);
// A request close to the event, preferably a write and an earlier one. With a node: one that passes through it.
std::optional<RecordId> requestNear(const run_file::RunFile& file, RecordId event, std::optional<NodeId> node);

}  // namespace orrery::view
