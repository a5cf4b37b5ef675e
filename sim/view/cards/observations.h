// Decodes the Records that the stage counts: messages that are no calls, domain events and busy workers.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "parts/kit/system_graph.h"
#include "run/run_file/run_file.h"

namespace orrery::scene {

struct Observation {
  enum class Type : std::uint8_t {
    message,       // from `node` to `peer`; value: how many events it carries, or 1
    lost_message,  // the same
    event,         // the domain event `name`; value: its b
    workers,       // value: busy workers, `before`: until now
  };
  RecordId id{};
  Instant time = {};
  Type type = Type::event;
  NodeId node = kNoNode, peer = kNoNode;
  std::int64_t value = 0;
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
  void decode_message(const run_file::Event& event, std::vector<Observation>& out) const;
  bool reads_from(NodeId consumer, NodeId source) const;

  const run_file::RunFile& file_;
  std::vector<const GroupSpec*> sources_;  // by consumer
  RecordId known_{};                       // the end of the file when the cache was filled
  std::map<std::uint64_t, std::vector<Observation>> blocks_;
};

}  // namespace orrery::scene
