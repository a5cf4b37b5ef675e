// What holds of every migration, whatever its plan.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "patterns/strangler_fig/both_sides.h"

namespace orrery::strangler {

// Counts the requests that reach a facade and its answers that arrive: never more of these. That none is left without
// an answer shows in the history of its client. Put to the test by every answer.
class OneAnswer final : public Checker {
 public:
  // `callers` are the nodes that call the facades.
  OneAnswer(std::vector<NodeId> facades, std::vector<NodeId> callers);
  std::string name() const override { return "one-answer"; }
  std::string claim() const override {
    return "A facade never sends more responses than it received requests, even when it mirrors them";
  }
  std::string counts() const override { return "every response from a facade"; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes facades_, callers_;
  std::vector<std::int64_t> open_;  // by facade
};

// Put to the test by every copy.
class ShadowWithoutSideEffects final : public Checker {
 public:
  ShadowWithoutSideEffects(std::vector<NodeId> facades, RoutedStores stores, EffectsBehind effects);
  std::string name() const override { return "shadow-without-side-effects"; }
  std::string claim() const override {
    return "A shadow request (a test copy of a user request) has no side effects in the legacy or the new system";
  }
  std::string counts() const override { return "every shadow request"; }
  std::vector<NodeId> also_observes() const override;
  void on_start(const RunInfo& info) override { systems_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  void add_keys(std::int64_t key_at_facade);
  bool is_effect_of_copy(const Record& record) const;

  CheckedNodes facades_;
  RoutedStores stores_;
  EffectsBehind effects_;
  CheckedNodes systems_;
  struct Copy {
    std::optional<std::size_t> system;  // its place in stores_
    NodeId client;
    std::int64_t operation;
    friend auto operator<=>(const Copy&, const Copy&) = default;
  };
  std::set<std::pair<NodeId, std::int64_t>> keys_;  // of copies, as each group with effects receives them
  std::set<Copy> copies_;
  WritesWithOrigin writes_;
};

// Of facades that copy beside the request. Put to the test by every comparison.
class ShadowAddsNoLatency final : public Checker {
 public:
  explicit ShadowAddsNoLatency(std::vector<NodeId> facades);
  std::string name() const override { return "shadow-adds-no-latency"; }
  std::string claim() const override {
    return "No user request waits for a test copy sent to a new service, if the facade's shadow.copies is beside";
  }
  std::string counts() const override { return "every comparison"; }
  void on_start(const RunInfo& info) override { facades_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  CheckedNodes facades_;
};

// Who answered whom, by what the facade knew then.
class PassedRequests {
 public:
  PassedRequests(std::vector<NodeId> facades, std::size_t keys_per_user);
  struct Passed {
    std::size_t facade;
    NodeId service;  // names the route
    OperationNumber operation;
    std::int64_t user;
    Route route;
    std::optional<Side> side;  // nothing: the request waits until its user has moved
  };
  void on_start(const RunInfo& info);
  // Nothing where the Record is none of a request that a facade gave on, or has wait.
  std::optional<Passed> follow(const Record& record) {
    if (record.kind != RecordKind::event) return std::nullopt;
    const auto facade = facades_.position(record.node);
    return facade ? follow_facade(*facade, record) : std::nullopt;
  }
  const std::string& name(NodeId node) const { return names_[index(node)]; }

 private:
  std::optional<Passed> follow_facade(std::size_t facade, const Record& record);

  CheckedNodes facades_;
  std::int64_t keys_per_user_;
  std::vector<std::map<NodeId, Route>> known_;  // by facade
  std::vector<std::string> names_;              // of all nodes
};

// Within one epoch of a route each user has one system, whichever facade he comes to; in a later one with no smaller
// share nobody goes back. Put to the test by every request of a user who was seen before.
class StickyCanary final : public Checker {
 public:
  StickyCanary(std::vector<NodeId> facades, std::size_t keys_per_user) : passed_(std::move(facades), keys_per_user) {}
  std::string name() const override { return "sticky-canary"; }
  std::string claim() const override {
    return "A user routed to a new service stays there unless that service's percentage of users is reduced";
  }
  std::string counts() const override { return "every request from a returning user"; }
  void on_start(const RunInfo& info) override { passed_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  struct Seen {
    Route route;
    Side side;
  };
  PassedRequests passed_;
  std::map<std::pair<NodeId, std::int64_t>, std::vector<Seen>> seen_;  // by route and user: the latest two epochs
};

// The users of a canary are counted, not their requests: a few have most of these. Users who change sides together
// count as one, those who ask for the new system not at all. Put to the test by each step of a canary in which enough
// came.
class SharesHold final : public Checker {
 public:
  SharesHold(std::vector<NodeId> facades, std::size_t keys_per_user, Audience audience)
      : passed_(std::move(facades), keys_per_user), audience_(audience) {}
  std::string name() const override { return "shares-hold"; }
  std::string claim() const override {
    return "The fraction of users routed to a new service matches the configured percentage, within sampling error";
  }
  std::string counts() const override { return "every canary step with enough users"; }
  void on_start(const RunInfo& info) override { passed_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  struct Users {
    std::set<std::int64_t> all, moved, waiting;
    Record latest;
  };
  PassedRequests passed_;
  const Audience audience_;
  std::map<std::pair<NodeId, Share>, Users> users_;  // by route and share
  std::set<std::int64_t> waited_;                    // operations
};

// Put to the test by every request of a route whose old system is retired.
class RetiredIsSilent final : public Checker {
 public:
  RetiredIsSilent(std::vector<NodeId> facades, std::size_t keys_per_user)
      : passed_(std::move(facades), keys_per_user) {}
  std::string name() const override { return "retired-is-silent"; }
  std::string claim() const override {
    return "Once a part of the legacy system is retired, a facade sends no request to that part";
  }
  std::string counts() const override { return "every request on a retired route"; }
  void on_start(const RunInfo& info) override { passed_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  PassedRequests passed_;
};

// Which system a user's data are in follows from the latest epoch that any facade goes by. While he changes sides it is
// none: from when the change capture finds both alike. Put to the test by every write that a user's request leads to.
class SingleSystemOfRecord final : public Checker {
 public:
  // `routers` are the facades and the change capture of this migration. Those of a nested one record the same events.
  SingleSystemOfRecord(std::vector<NodeId> routers, RoutedStores stores, Audience audience)
      : routers_(std::move(routers)), stores_(std::move(stores)), audience_(audience) {}
  std::string name() const override { return "single-system-of-record"; }
  std::string claim() const override {
    return "Only one system, legacy or new, accepts a given user's writes at any time";
  }
  std::string counts() const override { return "every write by a user"; }
  std::vector<NodeId> also_observes() const override { return stores_.nodes(); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  struct Route {
    std::int64_t epoch = 0;
    Share share = 0;
    Share next = 0;  // users between both have no system
    // Their writes to the system that they are leaving. These do no harm if the cutover is abandoned.
    std::vector<std::pair<Record, std::string>> late_writes = {};
  };
  struct Asked {
    std::int64_t key = 0;
    bool is_written = false;  // what follows is a copy
  };
  void follow_router(const Record& record);
  void check_write(const Record& record, const Commit& write);

  CheckedNodes routers_;
  RoutedStores stores_;
  const Audience audience_;
  std::map<std::size_t, Route> known_;
  std::map<std::pair<NodeId, std::int64_t>, Asked> asked_;  // by client and operation
  WritesWithOrigin writes_;
};

// Compares what both systems hold: of those who change sides at that moment, and of everybody at the end of a run,
// where nothing has disturbed it for a while. Put to the test by each entity then, and by a backfill that stalls.
class BothSidesAgree final : public Checker {
 public:
  struct Backfill {
    bool has_bulk = false;
    Duration batch_time;  // the longest between two batches without a fault
  };
  // `routers` as for SingleSystemOfRecord.
  BothSidesAgree(std::vector<NodeId> routers, RoutedStores stores, Audience audience, Backfill backfill)
      : routers_(std::move(routers)), sides_(std::move(stores)), audience_(audience), backfill_(backfill) {}
  std::string name() const override { return "both-sides-agree"; }
  std::string claim() const override {
    return "The legacy and new systems hold the same data for a user who switches between them, and for all users once "
           "writes have stopped for a while";
  }
  std::string counts() const override { return "every entity that is compared"; }
  std::vector<NodeId> also_observes() const override { return sides_.stores().nodes(); }
  void on_start(const RunInfo& info) override { sides_.on_start(info.nodes); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  template <class IsWanted>
  void compare(std::size_t route, const Record& at, const IsWanted& is_wanted);
  void follow_fault(const Record& record);
  void follow_backfill(const Record& record);

  CheckedNodes routers_;
  BothSides sides_;
  const Audience audience_;
  std::map<std::size_t, std::pair<std::int64_t, Stage>> stages_;  // by route, with its epoch
  std::map<std::size_t, Record> backfilled_;                      // by route: the end of its backfill
  std::map<NameId, int> faults_;                                  // that are going on
  Record latest_{};                                               // fault
  Record progress_{};                                             // of the backfill that has not ended
  Backfill backfill_;
  bool is_in_bulk_ = backfill_.has_bulk;
};

}  // namespace orrery::strangler
