// The figures on the cards of elections, databases and shards, against the nodes' own state and events.
#include <algorithm>
#include <random>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "support/traced_run.h"
#include "view/cards/content_reader.h"
#include "view/patterns/leader_election/raft_model.h"
#include "view/record_feed.h"

namespace orrery::scene {
namespace {

using Catch::Contains;

class ReplicaRun {
 public:
  using Overrides = std::vector<std::pair<std::string, std::string>>;
  explicit ReplicaRun(const std::string& scenario, Overrides overrides = {})
      : file_(record(scenario, std::move(overrides))), frames_(file_), reader_(file_) {}

  const run_file::RunFile& file() const { return file_; }
  const Content& content() const { return content_; }
  run_file::Frame after(RecordId event) { return show(frames_.after(event)); }
  run_file::Frame seek(std::int64_t milliseconds) {
    return show(frames_.at(Instant::at(Duration::milliseconds(milliseconds))));
  }
  NodeId node(std::string_view name) const { return file_.find_node(name).value_or(kNoNode); }
  std::vector<Record> events(std::string_view name) const {
    std::vector<Record> found;
    for (const run_file::Event& event : file_.events_of(RecordKind::event, name_id(name), RecordId{1}, 100'000))
      found.push_back(event.record);
    REQUIRE_FALSE(found.empty());
    return found;
  }

  // Each text is enclosed in bars.
  std::string card(NodeId id) const {
    std::string text = fmt::format("|{}|", content_.nodes.at(index(id)).state.text);
    for (const Part& part : content_.nodes.at(index(id)).parts) text += fmt::format("{}|", part.label.text);
    return text;
  }
  std::string card(std::string_view name) const { return card(node(name)); }
  std::string conditions() const {
    std::string text;
    for (const Condition& condition : content_.conditions) text += fmt::format("{}. ", condition.text);
    return text;
  }

 private:
  run_file::RunFile record(const std::string& scenario, Overrides overrides) const {
    const std::string path = folder_.path() / "run.orrery";
    test::run_traced(test::scenario_of(scenario, std::move(overrides)), 1, path);
    return test::open_run(path);
  }
  run_file::Frame show(const run_file::Frame& frame) {
    content_ = reader_.at(frame);
    return frame;
  }

  test::TemporaryFolder folder_;
  run_file::RunFile file_;
  run_file::FrameReader frames_;
  ContentReader reader_;
  Content content_;
};

picture::RaftModel raft_model_of(const run_file::RunFile& file) {
  picture::RaftModel model(file);
  picture::RecordFeed(file, picture::RaftModel::events(), {RecordKind::restarted})
      .read_all([&](const run_file::Event& event) { model.follow(event.record); });
  return model;
}

}  // namespace

TEST_CASE("replica cards: a candidate's votes are those that it counted itself") {
  const ReplicaRun run("leader-election/split-votes", {{"system.server.election_timeout", "150ms..152ms"}});
  picture::RaftModel model = raft_model_of(run.file());
  for (const char* outcome : {"campaign_timed_out", "became_leader"})
    for (const Record& end : run.events(outcome)) {
      const Record campaign = model.records().latest({Name{"campaign_started"}}, end.node, end.id);
      CHECK(model.votes_held(run.file(), campaign, end.id) == end.b);
      CHECK(model.votes_held(run.file(), campaign, campaign.id) == 0);
      CHECK(std::ranges::count(model.votes_between(campaign.time, end.time), end.node, &Record::peer) >= end.b);
    }
}

TEST_CASE("replica cards: a minority's entries cannot be committed, and are overwritten") {
  ReplicaRun run("leader-election/majority-partition", {{"system.client.arrivals", "poisson rate=10/s"}});
  const picture::RaftModel model = raft_model_of(run.file());
  std::map<NodeId, std::vector<std::int64_t>> logs;
  std::map<NodeId, std::int64_t> overwritten;
  picture::RecordFeed(run.file(), {Name{"entry_appended"}, Name{"log_truncated"}})
      .read_all([&](const run_file::Event& event) {
        const Record& record = event.record;
        std::vector<std::int64_t>& terms = logs[record.node];
        if (record.name == name_id("entry_appended")) {
          terms.push_back(record.b);
        } else {
          overwritten[record.node] = std::ssize(terms) - record.a;
          terms.resize(static_cast<std::size_t>(record.a));
        }
        const picture::RaftModel::Log log = model.log(record.node, record.id);
        std::vector<std::int64_t> shown(static_cast<std::size_t>(log.last));
        std::int64_t entry = 0;
        for (std::int64_t& term : shown) term = model.term_of(log, ++entry);
        REQUIRE(shown == terms);
      });

  const NodeId deposed = run.events("became_leader").front().node;
  const RecordId now = run.seek(4'000).event;
  const auto latest = [&](std::string_view name) {
    return run.file().latest_of(RecordKind::event, name_id(name), deposed, now, 1).at(0).record.a;
  };
  CHECK_THAT(run.card(deposed), Contains(fmt::format("|{} entries cannot be committed|",
                                                     latest("entry_appended") - latest("entries_committed"))));
  CHECK_THAT(run.conditions(), Contains("Two leaders"));
  run.after(run.file().last());
  CHECK_THAT(run.card(deposed), Contains(fmt::format("|{} entries overwritten|", overwritten.at(deposed))));
  CHECK_THAT(run.conditions(), !Contains("cannot commit"));
  run.seek(1'900);
  CHECK_THAT(run.card(deposed), !Contains("overwritten") && !Contains("cannot"));
}

TEST_CASE("replica cards: a crashed server keeps its log and falls behind, unless it loses its disk") {
  const std::string disk = GENERATE("keep", "lose");
  ReplicaRun run("leader-election/disk-lost", {{"system.client.arrivals", "poisson rate=10/s"},
                                               {"system.server.snapshot_after", "20"},
                                               {"faults.disk-dies.disk", disk}});
  const picture::RaftModel model = raft_model_of(run.file());
  const Record restart = run.file().events_of(RecordKind::restarted, kNoName, RecordId{1}, 1).at(0).record;
  const RecordId now = run.seek(4'900).event;
  const auto last = [&](NodeId node) {
    return run.file().latest_of(RecordKind::event, name_id("entry_appended"), node, now, 1).at(0).record.a;
  };
  if (disk == "keep") {
    CHECK_THAT(run.card(restart.node),
               Contains(fmt::format("|{} entries behind|",
                                    last(run.events("became_leader").front().node) - last(restart.node))));
    return;
  }
  CHECK(run.card(restart.node) == "|down|disk lost|");
  CHECK(model.log(restart.node, restart.id).last == 0);
  const Record installed = run.events("snapshot_installed").back();
  CHECK(model.log(installed.node, installed.id).last == installed.a);
}

TEST_CASE("replica cards: a crash that undoes a truncation brings back the terms of the old entries") {
  const ReplicaRun run("leader-election/first-election", {});
  const NodeId server = run.events("became_leader").front().node;
  picture::RaftModel model(run.file());
  Record record{};
  record.kind = RecordKind::event;
  record.node = server;
  const auto follow = [&](std::string_view event, std::int64_t entry, std::int64_t term = 0) {
    record.id = next(record.id);
    record.name = name_id(event);
    record.a = entry;
    record.b = term;
    model.follow(record);
  };
  const auto terms_at = [&](RecordId now) {
    const picture::RaftModel::Log log = model.log(server, now);
    std::vector<std::int64_t> terms(static_cast<std::size_t>(log.last));
    std::ranges::generate(terms, [&, entry = 0]() mutable { return model.term_of(log, ++entry); });
    return terms;
  };
  follow("entry_appended", 1, 1);
  follow("entry_appended", 2, 2);
  follow("entry_appended", 3, 2);
  follow("log_truncated", 1);
  follow("entry_appended", 2, 3);
  const RecordId overwritten = record.id;
  follow("log_recalled", 3);
  follow("entry_recalled", 3, 2);
  CHECK(terms_at(overwritten) == std::vector<std::int64_t>{1, 3});
  CHECK(terms_at(record.id) == std::vector<std::int64_t>{1, 2, 2});
}

TEST_CASE("replica cards: batches grow with the load (long)") {
  ReplicaRun run("leader-election/overload", {{"faults.surge.for", "2s"}});
  const NodeId leader = run.events("became_leader").front().node;
  run.seek(2'500);
  CHECK_THAT(run.card(leader), !Contains("per disk flush"));
  const run_file::Frame frame = run.seek(4'500);
  CHECK_THAT(run.card(leader), Contains("per disk flush"));
  double entries = 0, flushes = 0;
  for (const run_file::Event& event : run.file().events(RecordId{number(frame.event) - 10'000}, 10'000)) {
    if (event.record.name == name_id("entry_appended")) ++entries;
    if (event.record.kind == RecordKind::synced) ++flushes;
  }
  CHECK(raft_model_of(run.file()).batch_size(run.file(), frame.event, frame.time) ==
        Approx(entries / flushes).margin(0.15));
}

TEST_CASE("replica cards: a paused leader's lease expires, and its write is accepted only without fencing") {
  for (const bool is_fenced : {false, true}) {
    ReplicaRun run("leader-election/fencing-token", {{"system.worker.election.fencing", is_fenced ? "true" : "false"}});
    run.seek(8'000);
    CHECK_THAT(run.card(run.events("leadership_acquired").front().node), Contains("expired"));
    CHECK_THAT(run.conditions(), Contains("leads, but the paused"));
    CHECK_THAT(run.card("database-1"), !Contains("stale"));
    run.after(run.file().last());
    CHECK_THAT(run.card("database-1"),
               Contains(fmt::format("|{} stale write {}|",
                                    run.events(is_fenced ? "write_fenced" : "late_write_accepted").size(),
                                    is_fenced ? "rejected" : "accepted")));
  }
}

TEST_CASE("replica cards: only the instance behind the partition has stale configuration") {
  ReplicaRun run("leader-election/config-change-partition", {{"system.user.arrivals", "poisson rate=5/s"}});
  run.seek(5'000);
  CHECK_THAT(run.card("api-4"), Contains("|stale config v0|"));
  CHECK_THAT(run.card("api-1"), Contains("|config v1 (timeout 500 ms)|"));
  run.after(run.file().last());
  CHECK_THAT(run.card("api-4"), Contains("|config v1 (timeout 500 ms)|"));
}

TEST_CASE("replica cards: an instance that rejects a configuration stays stale") {
  ReplicaRun run("../tests/patterns/leader_election/cases/config-rejected");
  run.seek(2'500);
  CHECK_THAT(run.card("api-1"), Contains("|stale config v1|"));
  CHECK_THAT(run.conditions(), Contains("Configuration v2 was rejected by api"));
  run.after(run.file().last());
  CHECK_THAT(run.card("api-1"), Contains("|config v3|"));
}

TEST_CASE("replica cards: the commits lost in a failover are those that the old primary later discards") {
  ReplicaRun run("cqrs/primary-failover");
  const Record promoted = run.events("standby_promoted").front(), rewound = run.events("log_rewound").front();
  run.after(RecordId{number(promoted.id) - 1});
  CHECK_THAT(run.card(rewound.node), !Contains("commits lost"));
  run.after(promoted.id);
  CHECK_THAT(run.card(rewound.node), Contains(fmt::format("|{} commits lost|", rewound.a)));
}

TEST_CASE("replica cards: each shard shows the share of the chunks that it reports itself") {
  ReplicaRun run("sharding/first-rebalance", {{"system.directory.placement", "modulo"}});
  std::mt19937 random(1);
  for (int sample = 0; sample < 40; ++sample) {
    const run_file::Frame frame = run.seek(100 + static_cast<std::int64_t>(random() % 9'000));
    for (const char* name : {"shard-1", "shard-2"}) {
      const std::int64_t percent = frame.state.nodes.at(index(run.node(name))).field(name_id("share"))->value;
      CHECK_THAT(run.card(name), Contains(fmt::format("|{} chunk", (percent * 12 + 50) / 100)));
    }
  }
  const std::vector<Record> moves = run.events("range_handed_over");
  for (const Record& paused : run.events("range_paused")) {
    run.after(paused.id);
    CHECK(std::ranges::any_of(run.content().transfers, [&](const Transfer& transfer) {
      return transfer.from == paused.node && transfer.to == paused.peer &&
             transfer.item.text == std::to_string(paused.a);
    }));
  }
  run.after(run.file().last());
  CHECK(run.content().transfers.empty());
  CHECK_THAT(run.card("directory-1"), Contains(fmt::format("|{} of all 12 chunks moved|", moves.size())));
}

TEST_CASE("replica cards: the orphans explain the excess of a count") {
  ReplicaRun run("sharding/counted-twice",
                 {{"system.shard.counts", "held"}, {"system.user.arrivals", "poisson rate=1/s"}});
  const Record highest = std::ranges::max(run.events("counted"), {}, &Record::b);
  for (const Record& query : {highest, run.events("counted").back()}) {
    run.after(query.id);
    double orphans = 0;
    for (const Card& card : run.content().nodes)
      for (const Part& part : card.parts)
        if (part.label.text.find("orphaned") != std::string::npos) orphans += std::stod(part.label.text);
    // A chunk that is still being copied is counted twice as well.
    CHECK(static_cast<double>(query.b - 10'000) * 48 / 10'000 == Approx(orphans).margin(1.05));
  }
  CHECK(highest.b > 11'000);
}

TEST_CASE("replica cards: Redis promotes a replica only while most masters are up") {
  ReplicaRun run("sharding/two-of-three-masters", {{"system.user.arrivals", "poisson rate=1/s"}});
  run.seek(7'000);
  CHECK_THAT(run.card("shard-2"), Contains("|master|") && Contains("replaced shard-1"));
  run.seek(28'000);
  CHECK_THAT(run.conditions(), Contains("only 1 of 3 masters"));
  CHECK(run.events("promoted").size() == 2);
}

}  // namespace orrery::scene
