// The figures on the cards of logs, projections and topics, against the metrics, the ledger and the Records.
#include <algorithm>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "support/command.h"
#include "support/temporary_folder.h"
#include "view/cards/content_reader.h"

namespace orrery::scene {
namespace {

struct EventRun {
  EventRun(const std::string& scenario, const std::string& variant, const std::string& until)
      : file(record(scenario, variant, until)), frames(file), reader(file) {}

  run_file::RunFile record(const std::string& scenario, const std::string& variant, const std::string& until) const {
    std::vector<std::string> words{"run", scenario, "--quiet", "--until", until, "--trace", folder.file("run.orrery")};
    if (!variant.empty()) words.insert(words.end(), {"--variant", variant});
    const test::Outcome outcome = test::run_command(ORRERY_PROGRAM, words);
    INFO(outcome.err);
    REQUIRE(outcome.exit_code != 2);
    return run_file::RunFile::open(folder.file("run.orrery")).value();
  }

  const run_file::Frame& at(std::int64_t milliseconds) {
    return frames.at(Instant::at(Duration::milliseconds(milliseconds)));
  }
  const run_file::Frame& end() { return frames.at(file.reached()); }

  // The texts of the group's card, each after a bar.
  std::string card(const std::string& group, const run_file::Frame& frame) {
    const Content content = reader.at(frame);
    const Card& shown = content.groups.contains(group)
                            ? content.groups.at(group)
                            : content.nodes.at(index(file.find_node(group + "-1").value_or(kNoNode)));
    std::string text = "|" + shown.state.text;
    for (const Part& part : shown.parts) {
      text.append("|").append(part.label.text);
      for (const Item& item : part.items) text.append("|").append(item.text).append(item.note);
    }
    return text + "|";
  }

  std::string losses(const run_file::Frame& frame) {
    std::string text;
    for (const Condition& condition : reader.at(frame).conditions)
      if (condition.rank == Condition::Rank::loss) text += condition.text;
    return text;
  }

  std::int64_t count(std::string_view event, RecordId until) const {
    return std::ranges::count_if(file.events_of(RecordKind::event, name_id(event), RecordId{1}, 100'000),
                                 [&](const run_file::Event& one) { return one.record.id <= until; });
  }

  std::int64_t ledger(const std::string& group, std::string_view metric) const {
    const RunResult result = file.result().value_or(RunResult());
    const auto account = std::ranges::find(result.data.accounts, group, &DataAccount::group);
    REQUIRE(account != result.data.accounts.end());
    return account->count(metric);
  }

  test::TemporaryFolder folder;
  run_file::RunFile file;
  run_file::FrameReader frames;
  ContentReader reader;
};

TEST_CASE("event cards: a read model's lag is the same on its card, diagram and panel as in the Records (long)") {
  EventRun run("cqrs/burst", "", "9s");
  const auto diagrams = picture::diagrams_of(run.file);
  const auto panel = std::ranges::find(picture::panel_kinds(), "cqrs", &picture::PanelKind::id)->make(run.file);
  while (panel->read(500)) {
  }
  for (const std::int64_t time : {8500, 6317, 8999, 7123}) {
    const run_file::Frame& frame = run.at(time);
    const std::int64_t lag = run.count("event_stored", frame.event) - run.count("projected", frame.event);
    REQUIRE(lag > 100);
    CHECK_THAT(run.card("page", frame), Catch::Contains(fmt::format("|{} behind|", lag)));
    CHECK_THAT(diagrams.at(0).source->at(frame).summary, Catch::Contains(fmt::format(" {} behind", lag)));
    CHECK_THAT(panel->summary(frame), Catch::Contains(fmt::format("lags by {}\n", lag)));
  }
}

TEST_CASE("event cards: a missed change is shown as missed from then on") {
  EventRun run("cqrs/write-and-publish", "told-once", "2500ms");
  const std::int64_t lost = run.ledger("page", "data_lost");
  CHECK(run.losses(run.at(1900)).empty());
  CHECK(run.reader.at(run.at(1900)).settings.at("orders").at(0).text == "commits first and publishes later");
  CHECK(run.losses(run.end()) == fmt::format("page lost {} writes", lost));
  CHECK_THAT(picture::diagrams_of(run.file).at(0).source->at(run.end()).summary,
             Catch::Contains(fmt::format(" {} missed", lost)) && !Catch::Contains("caught up"));
}

TEST_CASE("event cards: a count in mid-run is that of a run that ends there", "[slow]") {
  const std::string mailer = ORRERY_SOURCE_DIR "/tests/view/discarding-mailer.yaml";
  EventRun whole(mailer, "", "6s");
  for (const std::int64_t time : {1730, 3000, 5000}) {
    const EventRun cut(mailer, "", fmt::format("{}ms", time));
    CHECK_THAT(whole.card("mailer", whole.at(time)),
               Catch::Contains(fmt::format("{} messages lost", cut.ledger("mailer", "data_lost"))) &&
                   !Catch::Contains("dead-lettered"));
  }
  EventRun view("cqrs/checkpoint", "position-first", "4s");
  const EventRun cut("cqrs/checkpoint", "position-first", "3500ms");
  const RunResult result = cut.file.result().value_or(RunResult());
  const auto page = std::ranges::find(result.data.accounts, "page", &DataAccount::group);
  CHECK_THAT(view.card("page", view.at(3500)),
             Catch::Contains(fmt::format("|{} changes applied|", page->kept)) && Catch::Contains("|at least "));
}

TEST_CASE("event cards: no sentence names a setting that its group lacks") {
  EventRun run(ORRERY_SOURCE_DIR "/tests/view/discarding-mailer.yaml", "", "3s");
  std::string said;
  for (const Condition& condition : run.reader.at(run.end()).conditions) said += condition.text + "\n";
  CHECK_THAT(said, Catch::Contains("gateway is at its limit of retries") && Catch::Contains("mailer has discarded"));
  CHECK_THAT(said, !Catch::Contains("budget") && !Catch::Contains("poison"));
}

TEST_CASE("event cards: a view that waits at gaps or remembers them misses nothing") {
  EventRun waits("cqrs/hole-in-the-numbers", "waits", "2s"), remembers("cqrs/old-neighbour", "reader", "4s");
  for (std::int64_t time = 37; time < 2000; time += 131) {
    CHECK(waits.losses(waits.at(time)).empty());
    CHECK(remembers.losses(remembers.at(2 * time)).empty());
  }
}

TEST_CASE("event cards: losses and duplicates are those of the ledger (long)") {
  struct Case {
    std::string scenario, variant, until, group, metric, text;
  };
  for (const Case& one : std::vector<Case>{
           {"cqrs/checkpoint", "figures-first", "1900ms", "page", "data_duplicated", "applied again"},
           {"publish-subscribe/fail-over", "leader", "9s", "mailer", "data_lost", "messages lost"},
           {"publish-subscribe/away-for-too-long", "short", "25s", "reporter", "data_lost", "messages lost"},
           {"publish-subscribe/old-command", "retained", "90s", "gate", "data_duplicated", "processed again"},
           {"event-sourcing/refused-transfer", "ticked", "7s", "clerk", "data_lost", "write lost"}}) {
    INFO(one.scenario);
    EventRun run(one.scenario, one.variant, one.until);
    CHECK_THAT(run.card(one.group, run.end()),
               Catch::Contains(fmt::format("|{} {}", run.ledger(one.group, one.metric), one.text)));
    CHECK_THAT(run.card(one.group, run.at(900)), !Catch::Contains(one.text));
  }
}

TEST_CASE("event cards: an event store's figures are those of its state and its Records") {
  EventRun run("event-sourcing/new-program", "passes-over", "25s");
  const std::size_t store = index(run.file.find_node("journal-1").value_or(kNoNode));
  for (const std::int64_t time : {24'000, 16'411, 21'077}) {
    const run_file::Frame& frame = run.at(time);
    const run_file::ShownField* length = frame.state.nodes.at(store).field(name_id("log_end"));
    REQUIRE(length != nullptr);
    const std::int64_t unshipped =
        run.count("bought", frame.event) + run.count("paid", frame.event) - run.count("shipped", frame.event);
    CHECK_THAT(run.card("journal", frame), Catch::Contains(fmt::format("|{} events|", length->value)) &&
                                               Catch::Contains(fmt::format("|{} paid orders not shipped", unshipped)));
  }
}

TEST_CASE("event cards: the starters show a stale read, a replay and a lagging consumer") {
  EventRun stale("cqrs/first-stale-read", "", "7s");
  CHECK_THAT(stale.card("reader", stale.at(6500)),
             Catch::Contains("last read v1: stale") && Catch::Contains("|2 stale reads"));
  EventRun replay("event-sourcing/first-replay", "", "7s");
  CHECK_THAT(replay.card("store", replay.at(5500)), Catch::Contains("balance 60"));
  CHECK_THAT(replay.card("handler", replay.at(6500)), Catch::Contains("replayed 4 events"));
  EventRun fan_out("publish-subscribe/first-fan-out", "", "7s");
  CHECK_THAT(fan_out.card("billing", fan_out.end()), Catch::Contains("|lag 0|") && Catch::Contains("|10 processed"));
  CHECK_THAT(fan_out.card("shipping", fan_out.end()), Catch::Contains("|lag 5|"));
}

}  // namespace
}  // namespace orrery::scene
