// The scene, headline and timeline of every variant of every shipped scenario, at several instants and sizes.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <random>
#include <span>

#include <catch2/catch.hpp>

#include "scenario/library.h"
#include "support/suite.h"
#include "support/test_part.h"
#include "support/traced_run.h"
#include "view/claim/framing.h"
#include "view/scene_checks.h"

namespace orrery::scene {
namespace {

// Ends the largest runs early, unless ORRERY_WHOLE_RUNS is set.
class RecordLimit final : public Sink {
 public:
  void on_start(const RunInfo& info) override { stop_ = info.stop; }
  void on_batch(const RecordBatch& batch) override {
    count_ += batch.records.size();
    if (count_ > 150'000 && std::getenv("ORRERY_WHOLE_RUNS") == nullptr) stop_();
  }

 private:
  std::function<void()> stop_;
  std::size_t count_ = 0;
};

// At random, and just after the first faults, when averages are most likely to be stale.
std::vector<Instant> instants_to_check(const ContentReader& reader, std::mt19937& random) {
  const Instant end = reader.file().reached();
  std::vector<Instant> instants{end};
  while (instants.size() < 5)
    instants.push_back(
        Instant::at(Duration::nanoseconds(end.nanoseconds() / 1000 * static_cast<std::int64_t>(random() % 1000))));
  for (const view::FaultSpan& fault : reader.marks().faults())
    if (instants.size() < 8) instants.push_back(std::min(end, fault.from + Duration::milliseconds(20)));
  return instants;
}

void check_framing(const ContentReader& reader, const std::string& headline, const Claim& claim, Instant time,
                   double width) {
  const picture::Diagram header = draw_header(headline, {&claim, 1}, time, width);
  CHECK(test::unreadable_in(header, time) == test::Findings{});
  CHECK(std::ranges::any_of(header.shapes, [](const picture::Shape& shape) {
    return shape.is_bold && !shape.text.empty() && shape.text_size > 21;
  }));
  const TimelineView view{
      .span = {Instant::start(), reader.file().reached().since_start()}, .width = width, .time = time};
  CHECK(test::unreadable_in(draw_timeline(reader.file(), reader.marks(), {&claim, 1}, view), time) == test::Findings{});
}

void check_scenes_of(const std::string& path, std::span<const View> views, std::mt19937& random) {
  const run_file::RunFile file = test::open_run(path);
  const auto claim = read_claim(path);
  REQUIRE(claim.has_value());
  Scene drawn(file);
  run_file::FrameReader frames(file);
  for (const Instant time : instants_to_check(drawn.reader(), random)) {
    const run_file::Frame& frame = frames.at(time);
    const Content content = drawn.reader().at(frame);
    const std::string headline = headline_of(drawn.reader(), content);
    INFO(to_text(time) << ": " << headline);
    CHECK(test::untrue_in(content, file, frame) == test::Findings{});
    CHECK(test::stale_in(headline, file, frame) == test::Findings{});
    CHECK(std::ranges::count(headline.substr(0, headline.find(". ")), ' ') < 20);
    for (const View& view : views) {
      INFO("at a width of " << view.width);
      const picture::Diagram diagram = drawn.draw(content, time, view);
      CHECK(diagram.width == view.width);
      CHECK(test::unreadable_in(diagram, time) == test::Findings{});
      check_framing(drawn.reader(), headline, *claim, time, view.width);
    }
  }
}

void check_variants_of(const LibraryEntry& entry) {
  std::mt19937 random(1);
  std::array views{View{1366, 480}, View{1024, 320}, View{366, 0}};
  const std::vector<Scenario> variants = ParsedScenario(read_scenario_text(entry.path).value()).load_each().value();
  // The variants share the sizes among them, because each layout takes a search.
  const std::size_t count = (views.size() + variants.size() - 1) / variants.size();
  for (const Scenario& scenario : variants) {
    INFO(entry.name << " " << scenario.variant);
    const test::TemporaryFolder folder;
    RecordLimit limit;
    test::run_traced(scenario, 1, folder.file("run.orrery"), &limit);
    check_scenes_of(folder.file("run.orrery"), std::span(views).first(count), random);
    std::ranges::rotate(views, views.begin() + count);
  }
}

void check_library(const std::string& part_of_name) {
  std::vector<LibraryEntry> entries = library_entries(ORRERY_SOURCE_DIR "/scenarios");
  std::erase_if(entries, [&](const auto& one) { return ("/" + one.name).find(part_of_name) == std::string::npos; });
  for (const LibraryEntry& entry : test::sweep_of(entries, 2)) check_variants_of(entry);
}

TEST_CASE("the scenes of the starters are readable and true (sampled)", "[slow]") { check_library("/first-"); }

TEST_CASE("the scenes of the shipped scenarios are readable and true", "[.scenes]") {
  check_library("/" + test::test_part() + "/");
}

}  // namespace
}  // namespace orrery::scene
