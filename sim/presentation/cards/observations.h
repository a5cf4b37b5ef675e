// Decodes a run's Records into what rates are measured from: calls, their outcomes, messages and client requests.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "kit/system_graph.h"
#include "run_file/run_file.h"

namespace orrery::scene {

// How a client's request or one attempt of a call ended. All from `timeout` on are failures.
enum class Ending : std::uint8_t { ok, fallback, timeout, error, rejected, conflict, disconnected, breaker, limited };
inline constexpr std::size_t kEndingCount = 9;

struct Observation {
  enum class Type : std::uint8_t {
    call_sent,     // by `node` to `peer`; value: which attempt it is
    call_arrived,  // or was lost; `name`: its operation
    call_ended,    // value, of a timeout: when the call or its answer was sent
    late_answer,   // `node` no longer waited for it
    message,       // any other from `node` to `peer`; value: how many events it carries, or 1
    request_began,
    request_ended,  // value: its latency in nanoseconds, or -1 if that is unknown
    event,          // the domain event `name`; value: its b
    workers,        // value: busy workers, `before`: until now
  };
  RecordId id{};
  Instant time = {};
  Type type = Type::event;
  NodeId node = kNoNode, peer = kNoNode;
  std::int64_t value = 0;
  Ending ending = Ending::ok;
  NameId name = kNoName;
  std::int64_t before = 0;
};

// A scalar in an event's details, without quotes; empty if it is missing.
std::string_view detail_of(const run_file::Event& event, std::string_view key);

// Refers to the file and the system, which must outlive it, and may throw SqliteError.
class ObservationReader {
 public:
  static constexpr std::uint64_t kBlockSize = 512;  // Records

  // `system` is nullptr if the scenario cannot be read.
  ObservationReader(const run_file::RunFile& file, const SystemGraph* system);

  static std::uint64_t block_of(RecordId id) { return static_cast<std::uint64_t>(id) / kBlockSize; }
  // In order. Valid until the next call.
  std::span<const Observation> block(std::uint64_t number);

 private:
  // A Record, followed by those that its handler made.
  using Step = std::span<const run_file::Event>;

  void decode(Step step, std::int64_t cancelled_timeouts, std::vector<Observation>& out);
  void decode_message(const run_file::Event& event, bool was_awaited, std::vector<Observation>& out) const;
  NodeId unresponsive_node(Step timeout) const;
  std::int64_t latency_of(const Record& end);
  bool reads_from(NodeId consumer, NodeId source) const;

  const run_file::RunFile& file_;
  std::vector<const GroupSpec*> sources_;  // by consumer
  RecordId known_{};                       // the end of the file when the caches were filled
  std::map<std::uint64_t, std::vector<Observation>> blocks_;
  std::set<std::uint64_t> operation_pages_;
  std::unordered_map<RecordId, Duration> latencies_;  // by the end of each operation that began in those pages
};

}  // namespace orrery::scene
