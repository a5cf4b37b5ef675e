// A group of event handlers acts on no event that is older than its subscription.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/protocol/service_call.h"

namespace orrery {

class NoOldEvents final : public Checker {
 public:
  // No event is too old for a handler that is deployed with the run, even if a fault delays its subscription.
  enum class Start : std::uint8_t { with_the_run, deployed_later, latest };

  NoOldEvents(std::vector<NodeId> source, std::vector<NodeId> handlers, Start start = Start::deployed_later)
      : source_(std::move(source)), handlers_(std::move(handlers)), start_(start) {}

  std::string name() const override { return "no-old-events"; }
  std::string claim() const override {
    return "A handler group has no side effect and makes no call for an event that is older than its subscription";
  }
  std::string counts() const override { return "every side effect or call for an event"; }
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { handlers_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  void on_source(const Record& event);
  void on_handler(const Record& event);
  bool is_old(OperationNumber operation) const;

  const CheckedNodes source_;
  CheckedNodes handlers_;
  const Start start_;
  // With an event store: the end of its log when the group subscribed.
  std::optional<std::int64_t> first_new_position_;
  // With another source: when the group subscribed, and when the source stored each earlier operation.
  std::optional<Instant> subscribed_;
  std::unordered_map<OperationNumber, Instant> stored_before_;
};

}  // namespace orrery
