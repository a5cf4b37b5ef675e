// Acknowledged writes are kept, judged by the versions in the responses. It needs no complete history and no knowledge
// of the state machine, so it also applies where linearizability is not promised or cannot be searched.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/delivery_invariants.h"

namespace orrery {

class NoLostWrites final : public Checker {
 public:
  // Of `stale_readers`, which are among the clients, only writes are judged.
  explicit NoLostWrites(std::vector<NodeId> clients, std::vector<NodeId> stale_readers = {})
      : clients_(std::move(clients)), stale_readers_(std::move(stale_readers)), open_(clients_.size()) {}

  std::string name() const override { return std::string(kNoLostWrites); }
  std::string claim() const override { return std::string(kNoLostWritesClaim); }
  std::string counts() const override { return std::string(kNoLostWritesCounts); }
  void on_start(const RunInfo& info) override { clients_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  struct Open {
    std::int64_t key = 0;
    std::int64_t acknowledged = 0;  // the key's version when the request began
    bool is_read = false;
  };

  void invoke(const Record& record, std::size_t client);
  void succeed(const Record& record, std::size_t client);

  CheckedNodes clients_, stale_readers_;
  std::vector<std::map<std::int64_t, Open>> open_;  // by client and operation number
  FlatTable<std::int64_t> acknowledged_;            // by key: the highest version
};

}  // namespace orrery
