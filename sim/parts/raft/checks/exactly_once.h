// Exactly-once effects: a request takes effect once, however often it is sent (Ongaro & Ousterhout 2014, section 8;
// Ongaro's dissertation, section 6.3).
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "base/core/packed_rows.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/client_records.h"
#include "parts/metrics/duplicate_effects.h"

namespace orrery {

// Reads entry_applied and the events that qualify it, and the operations of the clients (client_records.h says
// how the two belong together). A request takes effect at one index only; an entry that holds it again is skipped; what
// is skipped has taken effect before. An update that is acknowledged to a client has taken effect: nothing acknowledged
// is lost, as far as state-machine-safety holds. Put to the test by every request that is applied and every update that
// is acknowledged. Requests are remembered to the end of the run, a few bytes each: a duplicate may come at any time.
class ExactlyOnce final : public Checker {
 public:
  // `clients` are the nodes whose operations all go to these servers; there need not be any.
  ExactlyOnce(std::vector<NodeId> servers, std::vector<NodeId> clients, const SystemGraph* system = nullptr);

  std::string name() const override { return "exactly-once"; }
  std::string claim() const override;
  std::string counts() const override {
    return "each request that a server applies, and each update acknowledged to a client";
  }
  void on_start(const RunInfo& info) override;
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  struct Request {
    NodeId client;
    std::int64_t number;
    friend bool operator==(const Request&, const Request&) = default;
    PackedMap<2>::Key key() const { return {number, index(client)}; }
  };
  // An entry that a server has applied, until all events about it are read.
  struct Pending {
    Record applied;
    Request request;  // {kNoNode, idempotency key} after entry_keyed
    bool is_skipped = false;
    bool is_refused = false;
  };
  void take_server(const Record& record);
  void take_client(const Record& record, std::size_t client);
  void judge();
  bool is_update(const Request& operation);
  std::string text(const Request& request) const;

  CheckedNodes servers_;
  CheckedNodes clients_;
  // The index of the entry that took effect, and 1 if the request was executed so far only under derived keys.
  PackedMap<2, 2> effects_;
  PackedMap<1> updates_;       // by operation, of the clients
  DuplicateEffects executed_;  // notices a retry under a new idempotency key
  std::optional<Pending> pending_;
  std::map<NodeId, std::int64_t> latest_;           // by client: its highest request in the log
  std::vector<std::map<std::int64_t, bool>> open_;  // by client: its open operations, true for updates
};

}  // namespace orrery
