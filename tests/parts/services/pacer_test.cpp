#include "parts/clients/pacer.h"

#include <cmath>
#include <filesystem>
#include <fstream>
#include <vector>

#include <unistd.h>

#include <catch2/catch.hpp>

#include "base/input/data_files.h"
#include "parts/services/form.h"
#include "support/fake_context.h"

using namespace orrery;
using namespace orrery::literals;
using orrery::test::FakeNode;
using orrery::test::FakeRun;
using orrery::test::form;

namespace {

struct Change {
  Duration at;
  double load;
};

// A node that begins operations, each of which ends at once or never.
class Paced final : public Node {
 public:
  Paced(const FormValue& arrivals, std::vector<Instant>& begun) : pacer(arrivals), begun_(begun) {}
  void on_start(Context& ctx) override { pacer.start(ctx); }
  void on_message(Context&, const Envelope&) override {}
  void on_timer(Context& ctx, TimerId timer) override {
    if (!pacer.on_timer(ctx, timer)) return;
    begun_.push_back(ctx.clock());
    const auto operation = static_cast<std::int64_t>(begun_.size());
    pacer.on_begun(ctx, operation);
    if (ends_at_once) pacer.on_end(ctx, operation);
  }
  void on_load_changed(Context& ctx, double before) override { pacer.on_load_changed(ctx, before); }

  Pacer pacer;
  bool ends_at_once = false;

 private:
  std::vector<Instant>& begun_;
};

struct PacedClient {
  explicit PacedClient(const FormValue& arrivals, std::uint64_t seed = 1)
      : run({"client-1"}, seed), node(run, NodeId{0}, [this, arrivals] {
          auto made = std::make_unique<Paced>(arrivals, begun);
          paced = made.get();
          return made;
        }) {
    node.start();
  }
  void run_until(Duration end, const std::vector<Change>& changes = {}) {
    for (const Change& change : changes) {
      fire_until(Instant::at(change.at));
      node.change_load(change.load);
    }
    fire_until(Instant::at(end));
  }
  void fire_until(Instant end) {
    // So many operations only begin where time stands still.
    while (begun.size() < 100'000) {
      const auto next = std::min_element(node.ctx.timers.begin(), node.ctx.timers.end(),
                                         [](const auto& a, const auto& b) { return a.due < b.due; });
      if (next == node.ctx.timers.end() || next->due > end) break;
      node.fire(next->id);
    }
    run.now = end;
  }
  std::size_t begun_within(Duration from, Duration to) const {
    return static_cast<std::size_t>(std::count_if(
        begun.begin(), begun.end(), [&](Instant at) { return at >= Instant::at(from) && at < Instant::at(to); }));
  }

  std::vector<Instant> begun;
  Paced* paced = nullptr;
  FakeRun run;
  FakeNode node;
};

std::vector<Instant> beginnings(std::string_view arrivals, Duration end, const std::vector<Change>& changes = {}) {
  PacedClient client(form(arrival_forms, arrivals));
  client.run_until(end, changes);
  return client.begun;
}

}  // namespace

TEST_CASE("constant arrivals come at the new rate from the instant at which the load changes") {
  const std::vector<Instant> begun = beginnings("constant rate=1/s", 7_s, {{5100_ms, 100}, {5900_ms, 1}});
  REQUIRE(begun.size() == 5 + 80 + 1);
  // Nine tenths of an interval were left, and are so again when the surge is over.
  CHECK(begun[4] == Instant::at(5_s));
  CHECK(begun[5] == Instant::at(5109_ms));
  CHECK(begun[84] == Instant::at(5899_ms));
  CHECK(begun[85] == Instant::at(6800_ms));
}

TEST_CASE("what is left of the wait for a Poisson arrival, or a session, becomes shorter as the load grows") {
  for (const char* text : {"poisson rate=1/s", "sessions rate=1/s requests=3 think=1s"}) {
    const Duration first = beginnings(text, 20_s).front().since_start();
    const Duration changed = beginnings(text, 20_s, {{first / 2, 4}}).front().since_start();
    CHECK(std::abs((changed - (first / 2 + first / 8)).nanoseconds()) <= 2);
  }
}

TEST_CASE("a surge brings as many Poisson arrivals as its rate and its length say, however short it is") {
  constexpr int kRuns = 300;
  double in_surge = 0, after = 0;
  for (int run = 0; run < kRuns; ++run) {
    PacedClient client(form(arrival_forms, "poisson rate=1/s"), static_cast<std::uint64_t>(run));
    client.run_until(7_s, {{5100_ms, 100}, {5900_ms, 1}});
    in_surge += static_cast<double>(client.begun_within(5100_ms, 5900_ms));
    after += static_cast<double>(client.begun_within(5900_ms, 7_s));
  }
  CHECK(in_surge == Approx(80 * kRuns).margin(4 * std::sqrt(80 * kRuns)));
  CHECK(after == Approx(1.1 * kRuns).margin(4 * std::sqrt(1.1 * kRuns)));
}

TEST_CASE("a ramp under a load that changes comes to the area that was drawn") {
  // 1/s to 3/s in 4 s: in the first t seconds t + t^2 / 4 arrivals, and 3 a second after the ramp.
  const auto area = [](double t) { return t < 4 ? t + t * t / 4 : 8 + 3 * (t - 4); };
  const char* const text = "ramp from=1/s to=3/s over=4s";
  const std::vector<Instant> plain = beginnings(text, 20_s);
  const double first = plain[0].seconds(), at = first / 3;
  const double changed = beginnings(text, 20_s, {{Duration::from_seconds(at), 0.2}}).front().seconds();
  CHECK(area(at) + 0.2 * (area(changed) - area(at)) == Approx(area(first)).epsilon(1e-6));
  // One that is awaited after the ramp is over.
  const auto late = std::find_if(plain.begin(), plain.end(), [](Instant one) { return one > Instant::at(6_s); });
  const double before = (late - 1)->seconds(), then = late->seconds(), middle = (before + then) / 2;
  const std::vector<Instant> faster = beginnings(text, 20_s, {{Duration::from_seconds(middle), 3}});
  CHECK(faster[static_cast<std::size_t>(late - plain.begin())].seconds() ==
        Approx(middle + (then - middle) / 3).epsilon(1e-6));
}

TEST_CASE("the next burst comes sooner as the load grows") {
  CHECK(beginnings("burst rate=1000/s size=2 every=10s", 7_s, {{5_s, 5}}) ==
        std::vector<Instant>{Instant::at(6_s), Instant::at(6_s + 200_us)});
}

TEST_CASE("recorded arrivals are replayed as fast as the load says, from the instant at which it changes") {
  const auto file = std::filesystem::temp_directory_path() / ("orrery-pacer-" + std::to_string(getpid()) + ".csv");
  std::ofstream(file) << "time\n1\n3\n4\n";
  const auto arrivals =
      read_form(arrival_forms, "trace file=" + file.filename().string(), DataFiles(file.parent_path().string()));
  std::filesystem::remove(file);
  REQUIRE(arrivals.has_value());
  PacedClient client(*arrivals);
  // The last change finds a trace that has ended, and brings nothing more.
  client.run_until(8000000_s, {{2_s, 4}, {5_s, 1000}});
  CHECK(client.begun == std::vector<Instant>{Instant::at(1_s), Instant::at(2250_ms), Instant::at(2500_ms)});
}

TEST_CASE("users of a closed loop who think already are done sooner as the load grows") {
  CHECK(beginnings("closed think=10s outstanding=2", 7_s, {{5_s, 5}}) ==
        std::vector<Instant>{Instant::at(6_s), Instant::at(6_s)});
}

TEST_CASE("a user of a session thinks as long as before whatever the load") {
  PacedClient client(form(arrival_forms, "sessions rate=0.001/s requests=1000000 think=10s"));
  const Duration first = client.run.now.since_start();
  client.paced->pacer.on_end(client.node.ctx, 1);
  client.run_until(first + 11_s, {{first + 5_s, 5}});
  CHECK(client.begun == std::vector<Instant>{Instant::at(first + 10_s)});
}

TEST_CASE("users who do not think, and whose operations end at once, do not stop time") {
  for (const char* text : {"closed think=0ns", "closed think=1ns", "sessions rate=1/s requests=1000000 think=0ns"}) {
    PacedClient client(form(arrival_forms, text));
    client.paced->ends_at_once = true;
    client.run_until(5_s);
    client.begun.clear();
    client.run_until(6_s);
    CHECK(client.begun.size() >= 999);
    CHECK(client.begun.size() <= 20'000);
  }
}

TEST_CASE("a user whose operation took some time begins the next when it has thought") {
  PacedClient client(form(arrival_forms, "closed think=0ns outstanding=2"));
  client.run_until(0_s);
  client.run_until(1_ns);
  client.paced->pacer.on_end(client.node.ctx, 2);
  client.run_until(1_ns);
  // The other began earlier than this one, at the instant at which it ends.
  client.paced->pacer.on_end(client.node.ctx, 1);
  client.run_until(1_ns);
  CHECK(client.begun == std::vector<Instant>{Instant(), Instant(), Instant::at(1_ns), Instant::at(1_ns)});
}

TEST_CASE("an arrival that is overdue stays so when the load changes") {
  PacedClient client(form(arrival_forms, "constant rate=1/s"));
  client.run.now = Instant::at(1200_ms);
  client.node.change_load(2);
  client.fire_until(Instant::at(1400_ms));
  CHECK(client.begun == std::vector<Instant>{Instant::at(1200_ms)});
}
