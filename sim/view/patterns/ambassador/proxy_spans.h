// When each caller left an endpoint out of its load balancing, and the other lasting states of a proxy.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <tuple>
#include <vector>

#include "parts/calls/endpoint_history.h"
#include "view/record_feed.h"

namespace orrery::view {

// The states of calls::EndpointHistory, in its order, and one more.
enum class ProxyState : std::uint8_t { ejected, removed, unhealthy, panic, certificateExpired };

struct ProxySpan {
  ProxyState state = ProxyState::ejected;
  NodeId caller = kNoNode;
  NodeId host = kNoNode;  // of a panic: the first of its group; of a certificate: none
  RecordId began{};
  Instant from;
  RecordId ended{};  // 0: still so
  Instant to = Instant::max();

  bool excludesHost() const { return state < ProxyState::panic; }
  std::string_view text() const;
};

// Refers to the file, which must outlive it.
class ProxySpans {
 public:
  explicit ProxySpans(const run_file::RunFile& file);

  void refresh();
  // Both are ordered by state, host and caller.
  std::vector<ProxySpan> all() const;
  std::vector<ProxySpan> at(RecordId now) const;

 private:
  void follow(const Record& record);
  void set(ProxyState state, NodeId host, bool holds, const Record& record);

  picture::RecordFeed feed_;
  calls::EndpointHistory history_;
  std::map<std::tuple<ProxyState, NodeId, NodeId>, std::vector<ProxySpan>> spans_;
};

}  // namespace orrery::view
