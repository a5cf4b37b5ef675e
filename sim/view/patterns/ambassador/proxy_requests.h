// What ambassadors did with their requests: each with its attempts, whom they went to, and how they ended.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "view/record_feed.h"

namespace orrery::view {

enum class AttemptEnd : std::uint8_t { answered, failed, timedOut, givenUp, open, rejected, lost };

// The end of an attempt or of a request.
struct ProxyOutcome {
  AttemptEnd end = AttemptEnd::open;
  RecordId event{};
  Instant time = {};

  bool isKnown(RecordId now) const { return end != AttemptEnd::open && event <= now; }
  bool isFailure() const {
    return end != AttemptEnd::answered && end != AttemptEnd::givenUp && end != AttemptEnd::open;
  }
  // "succeeded", "failed", "timed out" ...
  std::string_view text() const;
};

struct ProxyAttempt {
  RecordId event{};
  NodeId host = kNoNode;
  std::int64_t number = 1;  // from 1
  bool isHedge = false, isRedirect = false;
  Instant from;
  ProxyOutcome outcome = {};

  bool isRetry() const { return number > 1 && !isHedge && !isRedirect; }
};

struct ProxyRequest {
  RecordId accepted{};
  NodeId proxy = kNoNode, caller = kNoNode, client = kNoNode;
  std::int64_t operation = 0;
  Instant from;
  std::vector<ProxyAttempt> attempts = {};
  ProxyOutcome outcome = {};
  std::string_view remark = {};  // the policy that rejected or answered it

  std::span<const ProxyAttempt> attemptsUntil(RecordId now) const;
};

// A request is a serving in the call log, and its attempts are that span's children. The proxy's events only give
// each its place among the Records. Refers to the file, which must outlive it.
class ProxyRequests {
 public:
  // Is told of each arrival, attempt and end, with the request's place in all().
  using Listener = std::function<void(std::size_t request, const Record& record)>;

  explicit ProxyRequests(const run_file::RunFile& file, Listener listener = {});

  // Reads at most so many events of each name. True if there are more. In a file that is being recorded, it
  // stops at the first request that has not ended.
  bool readOn(std::size_t count);
  RecordId position() const;

  // These are in the order of arrival, and valid until the next readOn().
  std::span<const ProxyRequest> all() const { return requests_; }
  std::span<const ProxyRequest> until(RecordId event) const;
  std::span<const ProxyRequest> between(Instant from, Instant to) const;
  // The arrival of the request that an event of an ambassador is about; nothing where it is about none.
  std::optional<RecordId> arrivalOf(RecordId event) const;
  // Whom ambassadors call, in the order of the nodes.
  std::vector<NodeId> hosts() const;

 private:
  class HandlerSpans;

  void follow(const Record& record, HandlerSpans& spans);
  void end(std::size_t number, const Record& record, AttemptEnd how);

  const run_file::RunFile& file_;
  picture::RecordFeed feed_;
  Listener listener_;
  std::vector<ProxyRequest> requests_;
  std::map<SpanId, std::size_t> open_;  // by their servings
  std::deque<Record> pending_;          // read from the feed, but not yet followed
  bool isWaiting_ = false;              // for the serving of the first of them
};

}  // namespace orrery::view
