// Limits per host and their queue, backups, slow start, and the balancers of nginx and HAProxy.
#include <map>
#include <string>

#include "parts/calls/policies/host_values.h"
#include "parts/services/caller_fixture.h"

using namespace orrery;
using namespace orrery::calls;
using namespace orrery::literals;
using namespace orrery::test;

namespace {

struct QueueFixture : CallerFixture {
  using CallerFixture::CallerFixture;

  // Makes calls that stay open. Returns the number of each one's host, or '-' for one that was not sent.
  std::string open_calls(int count) {
    std::string hosts;
    for (int i = 0; i < count; ++i) {
      call();
      const bool is_sent = !node.sent<ServiceCall>().empty();
      if (is_sent) open.push_back(sent());
      hosts += is_sent ? std::to_string(index(sent().first) + 1) : "-";
    }
    return hosts;
  }
  std::string answered_calls(int count) {
    std::string hosts;
    for (int i = 0; i < count; ++i) {
      hosts += open_calls(1);
      answer(open.back(), AnswerStatus::ok);
    }
    return hosts;
  }
  void set_health(NodeId host, bool is_healthy) { calling->tell_health(node.ctx, host, is_healthy); }

  std::vector<std::pair<NodeId, ServiceCall>> open;
};

}  // namespace

TEST_CASE("values per host are given in order or by name") {
  CHECK(host_values("4 0 2", kHostLimits) == std::vector<std::int64_t>{4, 0, 2});
  CHECK(host_values("web-api-3=7 web-api-1=2", kHostLimits) == std::vector<std::int64_t>{2, 0, 7, 0});
  CHECK(host_values("web-2", kHostFlags) == std::vector<std::int64_t>{0, 1, 0});
  for (const char* wrong : {"", "-1", "four", "web-1", "4 web-2=1", "web-0=1", "web-1=", "web-1=1 web-1=2"})
    CHECK_FALSE(host_values_error(wrong, kHostLimits).empty());
  CHECK(unknown_host("web-3=1", "web", 3).empty());
  CHECK_FALSE(unknown_host("web-4", "web", 3).empty());
  CHECK_FALSE(unknown_host("api-1", "web", 3).empty());
}

TEST_CASE("a full host is skipped, and without a queue a call fails when all are full") {
  for (const char* balance : {"round-robin", "weighted-round-robin", "spaced-round-robin", "random", "least-request",
                              "least-connections", "client-hash", "ring-hash", "peak-ewma"}) {
    QueueFixture caller({{"timeout", "1s"}, {"balance", balance}, {"host_limit.requests", "1 3 2"}});
    CAPTURE(balance);
    CHECK(std::ranges::is_permutation(caller.open_calls(6), std::string("122233")));
    CHECK(caller.open_calls(1) == "-");
    CHECK(caller.ended.at(0).end.failure == Failure::no_host);
    CHECK(caller.count(kLimitRefused) == 1);
  }
}

TEST_CASE("a host that ends a request takes the oldest queued attempt, and a queue timeout is not retried") {
  QueueFixture caller({{"timeout", "9s"},
                       {"retry.max_attempts", "3"},
                       {"host_limit.requests", "1"},
                       {"host_limit.queue_timeout", "1s"}});
  CHECK(caller.open_calls(5).ends_with("--"));
  caller.answer(caller.open[1], AnswerStatus::ok);
  CHECK(caller.sent().first == caller.open[1].first);
  CHECK(caller.sent().second.origin.operation == 4);
  caller.node.fire(kTurn);
  CHECK(caller.ended.at(1).ticket == 5);
  CHECK(caller.ended.at(1).end.failure == Failure::overflow);
}

TEST_CASE("a retry on the same host keeps its place, but a redispatched one joins the end of the queue") {
  for (const auto& [previous_hosts, next] : std::map<std::string_view, int>{{"same", 1}, {"avoid-last", 4}}) {
    QueueFixture caller({{"timeout", "9s"},
                         {"retry.previous_hosts", previous_hosts},
                         {"host_limit.requests", "1"},
                         {"host_limit.queue_timeout", "9s"}});
    caller.open_calls(4);
    caller.answer(caller.open[0], AnswerStatus::failed);
    if (previous_hosts == "same") caller.node.fire(kPause);
    CHECK(caller.sent().first == caller.open[0].first);
    CHECK(caller.sent().second.origin.operation == next);
  }
}

TEST_CASE("without keeps_place, a retry after a timeout exceeds the limit of its host") {
  QueueFixture caller({{"timeout", "1s"},
                       {"retry.previous_hosts", "same"},
                       {"retry.keeps_place", "false"},
                       {"host_limit.requests", "1"}});
  const std::string hosts = caller.open_calls(3);
  caller.node.fire(kTimeout);
  caller.node.fire(kPause);
  CHECK(caller.sent().first == caller.open[0].first);
  CHECK(caller.open_calls(2) == hosts.substr(0, 1) + "-");
}

TEST_CASE("with HAProxy's round robin, a backup gets nothing until the queue has emptied") {
  QueueFixture caller({{"timeout", "9s"},
                       {"balance", "spaced-round-robin"},
                       {"host_limit.requests", "1"},
                       {"host_limit.queue_timeout", "1s"},
                       {"backups.hosts", "target-2 target-3"},
                       {"backups.mode", "first"}});
  CHECK(caller.open_calls(2) == "1-");
  caller.set_health(kT1, false);
  CHECK(caller.open_calls(1) == "-");
  caller.node.fire(kTurn);
  caller.node.fire(kTurn);
  CHECK(caller.open_calls(2) == "2-");
  // The last attempt waits for the backup, even when the primary is back.
  caller.set_health(kT1, true);
  caller.answer(caller.open[0], AnswerStatus::ok);
  CHECK(caller.node.sent<ServiceCall>().empty());
  caller.answer(caller.open[1], AnswerStatus::ok);
  CHECK(caller.sent().first == kT2);
}

TEST_CASE("ring-random queues an attempt for a full host although others have room") {
  QueueFixture caller({{"timeout", "9s"},
                       {"balance", "ring-random"},
                       {"weights", "9 1"},
                       {"host_limit.requests", "1 0"},
                       {"host_limit.queue_timeout", "9s"}});
  const std::string hosts = caller.open_calls(30);
  CHECK(std::ranges::count(hosts, '1') == 1);
  CHECK(caller.count(kAwaitingHost) > 10);
}

TEST_CASE("backups take the overflow in nginx's mode, and otherwise wait until no primary is healthy") {
  struct Row {
    std::string_view mode, while_full, while_down;
  };
  for (const Row& row : {Row{"overflow", "123", "2323"}, Row{"first", "1--", "2222"}, Row{"all", "1--", "2323"}}) {
    QueueFixture caller({{"timeout", "1s"},
                         {"balance", "least-connections like=haproxy"},
                         {"host_limit.requests", "1 0"},
                         {"backups.hosts", "target-2 target-3"},
                         {"backups.mode", row.mode}});
    CHECK(caller.open_calls(3) == row.while_full);
    caller.answer(caller.open[0], AnswerStatus::ok);
    caller.set_health(kT1, false);
    CHECK(caller.open_calls(4) == row.while_down);
    caller.set_health(kT1, true);
    CHECK(caller.open_calls(1) == "1");
  }
}

TEST_CASE("a host in slow start takes more queued attempts each second") {
  QueueFixture caller({{"timeout", "1min"},
                       {"balance", "spaced-round-robin"},
                       {"slow_start", "4s"},
                       {"host_limit.requests", "8 1"},
                       {"host_limit.queue_timeout", "1min"}});
  caller.set_health(kT1, false);
  caller.open_calls(20);
  caller.set_health(kT1, true);
  CHECK(caller.count(kAttempted) == 2 + 1);
  for (const int limit : {2, 4, 6, 8}) {
    caller.node.fire(kTurn);
    CHECK(caller.count(kAttempted) == 2 + limit);
  }
}

TEST_CASE("slow start begins at a sixteenth of the weight") {
  for (const char* balance : {"spaced-round-robin", "weighted-round-robin"}) {
    QueueFixture caller({{"timeout", "1s"}, {"balance", balance}, {"slow_start", "1min"}});
    caller.set_health(kT1, false);
    caller.set_health(kT1, true);
    CHECK(std::ranges::count(caller.answered_calls(99), '1') == 3);
  }
}

TEST_CASE("among idle hosts, nginx's least connections follows the weights and HAProxy's does not") {
  QueueFixture nginx({{"timeout", "1s"}, {"balance", "least-connections"}, {"weights", "5 1"}});
  CHECK(nginx.answered_calls(7) == "1121311");
  CHECK(std::ranges::count(nginx.open_calls(14), '1') == 10);
  QueueFixture haproxy({{"timeout", "1s"}, {"balance", "least-connections like=haproxy"}, {"weights", "5 1"}});
  CHECK(haproxy.answered_calls(6) == "123123");
  CHECK(haproxy.open_calls(14) == "12311111111231");
}

TEST_CASE("client-hash moves a client only while its own host is unavailable") {
  QueueFixture caller({{"timeout", "1s"}, {"balance", "client-hash"}});
  const std::string own = caller.open_calls(1);
  for (const NodeId host : {kT1, kT2, kT3}) {
    ++caller.calling->key;
    caller.set_health(host, false);
    CHECK((caller.open_calls(1) == own) == (host != caller.open[0].first));
    caller.set_health(host, true);
    CHECK(caller.open_calls(1) == own);
  }
}

TEST_CASE("retry.within prevents a late retry, but does not shorten an attempt") {
  QueueFixture caller({{"timeout", "1s"}, {"retry.backoff", "0ms..0ms"}, {"retry.within", "1500ms"}});
  caller.call();
  caller.node.fire(kTimeout);
  caller.node.fire(kPause);
  CHECK(caller.sent().second.left == 1_s);
  caller.node.fire(kTimeout);
  CHECK(caller.ended.at(0).end.attempts == 2);
}
