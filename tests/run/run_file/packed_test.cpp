// A packed run file must read exactly like the one with rows, which SQLite encodes and searches.
#include <set>

#include <fmt/ranges.h>

#include "base/core/random.h"
#include "run/run_file/cut_copy.h"
#include "run/run_file/frame.h"
#include "run/run_file/sqlite.h"
#include "support/traced_run.h"

using namespace orrery;
using namespace orrery::run_file;
using orrery::test::open_run;
using orrery::test::scenario_of;
using orrery::test::TemporaryFolder;

namespace {

RunFile record_as(EventForm form, const Scenario& scenario, std::uint64_t seed, const std::string& path) {
  RunRequest request;
  request.seed = seed;
  request.until = Instant::at(Duration::seconds(8));
  const auto result = launch([&] { return run_traced(scenario, request, path, form); });
  if (!result) FAIL(result.error().text);
  return open_run(path);
}

// The bytes of the Records, and the details.
std::string image_of(const std::vector<Event>& events) {
  std::string image;
  for (const Event& event : events)
    image.append(reinterpret_cast<const char*>(&event.record), sizeof event.record).append(event.details);
  return image;
}

std::string image_of(const std::vector<TimerChange>& changes) {
  std::string image;
  for (const TimerChange& one : changes)
    image += fmt::format("{} {} {} {} {} {}\n", static_cast<std::uint64_t>(one.event), index(one.node),
                         static_cast<std::uint32_t>(one.name), one.number, one.due ? one.due->nanoseconds() : -1,
                         one.replaces ? std::to_string(*one.replaces) : "-");
  return image;
}

std::string image_of(const Frame& frame) {
  std::set<std::string> facts;
  for (const auto& [number, timer] : frame.state.timers)
    facts.insert(fmt::format("timer {} {} {}", number, timer.set_at.nanoseconds(), timer.due.nanoseconds()));
  for (const MessageUnderWay& message : frame.messages)
    facts.insert(fmt::format("message {}", static_cast<std::uint64_t>(message.ends)));
  for (const NodeState& node : frame.state.nodes)
    for (const ShownField& field : node.fields)
      facts.insert(fmt::format("field {} {}", static_cast<std::uint64_t>(field.event), field.value));
  return fmt::format("{}", fmt::join(facts, "\n"));
}

void check_same_reading(const RunFile& rows, const RunFile& packed, RandomStream& random) {
  REQUIRE(packed.last() == rows.last());
  const auto count = static_cast<std::size_t>(rows.last());
  CHECK((image_of(packed.events(RecordId{1}, count + 9)) == image_of(rows.events(RecordId{1}, count + 9))));
  CHECK((image_of(packed.timer_changes({}, RecordId{count + 9})) ==
         image_of(rows.timer_changes({}, RecordId{count + 9}))));
  CHECK_FALSE(packed.event(next(packed.last())));
  FrameReader frames_of_rows(rows), frames_of_packed(packed);
  for (int trial = 0; trial < 20; ++trial) {
    // Half of the trials are at the end of a block.
    const std::uint64_t drawn = random.below(count) + 1;
    const RecordId id{trial % 2 == 0 ? drawn : std::max<std::uint64_t>(1, drawn / 1024 * 1024)};
    CAPTURE(id);
    const Record record = rows.events(id, 1).at(0).record;
    const auto answers = [&](const RunFile& file) {
      std::vector<Event> crashes;
      file.for_each_of(RecordKind::crashed, [&](const Event& event) { crashes.push_back(event); });
      return std::vector{image_of(crashes),
                         image_of(file.way_back(id, RecordId{1})),
                         image_of(file.events_of(record.kind, record.name, id, 50)),
                         image_of(file.latest_of(RecordKind::state, kNoName, record.node, id, 5)),
                         image_of(file.timer_changes(id, next(id))),
                         std::to_string(static_cast<std::uint64_t>(file.last_until(record.time)))};
    };
    CHECK((answers(packed) == answers(rows)));
    CHECK(image_of(frames_of_packed.after(id)) == image_of(frames_of_rows.after(id)));
  }
}

}  // namespace

TEST_CASE("a packed run file reads like one with rows, also when it is cut", "[slow]") {
  const auto* name = GENERATE("leader-election/leader-crash", "circuit-breaker/cascade", "composed/shop");
  CAPTURE(name);
  const TemporaryFolder folder;
  RandomStream random(1, name, "packed");
  const Scenario scenario = scenario_of(name);
  const RunFile rows = record_as(EventForm::rows, scenario, 7, folder.file("rows.orrery")),
                packed = record_as(EventForm::packed, scenario, 7, folder.file("packed.orrery"));
  CHECK(packed.fingerprint() == rows.fingerprint());
  check_same_reading(rows, packed, random);

  const Record cut = rows.events(RecordId{random.below(static_cast<std::uint64_t>(rows.last())) + 1}, 1).at(0).record;
  check_same_reading(cut_copy(rows, cut.id, cut.time, folder.file("rows.cut")).value(),
                     cut_copy(packed, cut.id, cut.time, folder.file("packed.cut")).value(), random);
}

TEST_CASE("damage to a block is reported", "[slow]") {
  const auto [change, message] = GENERATE(table<std::string, std::string>({
      {"DELETE FROM blocks WHERE id = 2", "block 2 is missing"},
      {"DELETE FROM blocks WHERE id > 2", "its events end at"},
      {"UPDATE blocks SET last = 1 WHERE id = 2", "the last event of a block is 1"},
      {"UPDATE blocks SET last = last + 1 WHERE id = 2", "block 2 cannot be decoded"},
      {"UPDATE blocks SET ends = substr(ends, 1, 9) WHERE id = 2", "block 2 cannot be decoded"},
      {"UPDATE blocks SET events = substr(events, 1, 999) WHERE id = 2", "block 2 cannot be decoded"},
      {"UPDATE blocks SET events = zeroblob(length(events)) WHERE id = 2", "its kind is unknown"},
      {"UPDATE blocks SET \"begin\" = 9223372036854775807 WHERE id = 2", "its time is"},
      {"UPDATE blocks SET timers = x'01017f010000' WHERE id = 2", "block 2 cannot be decoded"},
      {"UPDATE blocks SET timers = x'ffffffffffffffffffffff' WHERE id = 2", "block 2 cannot be decoded"},
  }));
  CAPTURE(change);
  const TemporaryFolder folder;
  const std::string path = folder.file("run.orrery");
  record_as(EventForm::packed, scenario_of("leader-election/leader-crash"), 1, path);
  Database(path, Database::Mode::create).execute(change);
  const auto file = RunFile::open(path);
  std::string error = file ? "" : file.error();
  try {
    if (file) file->events(RecordId{1}, static_cast<std::size_t>(file->last()));
    if (file) file->timer_changes(RecordId{1}, file->last());
  } catch (const SqliteError& damage) {
    error = damage.what();
  }
  CAPTURE(error);
  CHECK(error.find(message) != std::string::npos);
}
