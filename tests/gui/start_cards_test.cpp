// Each card of the start screen asks a question. Its starter must answer it soon, in the window and in the page.
#include <algorithm>
#include <map>

#include "gui/run_files.h"
#include "patterns/registry.h"
#include "presenters/playback.h"
#include "view/page/pace.h"
#include "view/patterns/emblems.h"
#include "view/run_scenario.h"

namespace orrery::gui::start_card_tests {
namespace {

// The narration states the question's premise. The answer is complete at the first such event after that.
struct Answer {
  std::string_view premise, event;
  std::vector<std::string> options = {};  // select the first variant
};

const std::map<std::string_view, Answer> kAnswers = {
    {"Who takes over when the leader dies?", {", the leader", "became_leader"}},
    {"How do you stop calling a failing service?", {"outage of database", "breaker_refused"}},
    {"Who retries, so that the application need not?", {"slowdown of backend", "retry_admitted"}},
    {"Which keys move when a shard is added?", {"adds shard-3", "resharding_ended", {"--variant", "ring"}}},
    {"What happens when a consumer falls behind?", {"crash of shipping", "partition_taken"}},
    {"Why can you not read your own write?", {"misses its own write", "projected"}},
    {"How is state rebuilt from its history?", {"crash of handler", "aggregate_loaded"}},
    {"How do you leave a monolith without an outage?", {"50% of the users", "route_retired"}}};

Record recordOf(const Answer& answer, const page::Source& source) {
  const auto premise = std::ranges::find_if(
      source.notes, [&](const run_file::Note& note) { return note.text.find(answer.premise) != std::string::npos; });
  REQUIRE(premise != source.notes.end());
  const auto events = source.file.events_of(RecordKind::event, Name(answer.event).id(), premise->event, 1);
  REQUIRE(events.size() == 1);
  return events[0].record;
}

double secondsInWindow(RunSession& session, const page::Source& source, const Record& answer) {
  Playback playback(session, source.marks);
  playback.setSelfDriven(false);
  playback.setSlowMotion(view::slowMotionOf(source.file, source.show));
  playback.play();
  int frames = 0;
  for (; playback.isPlaying() && session.event() < answer.id; ++frames) playback.advance(Duration::milliseconds(20));
  return frames / 50.0;
}

// The player rests for a second at each hold.
double secondsInPage(const page::Source& source, const Record& answer) {
  const page::Pace pace(source);
  const auto holds = std::ranges::lower_bound(pace.holds, source.position(answer.id)) - pace.holds.begin();
  return pace.watched_at(answer.time) / 1000 + static_cast<double>(holds);
}

TEST_CASE("each start card's question is answered within 15 seconds of playback", "[slow]") {
  for (const picture::Emblem& card : picture::emblems()) {
    INFO(card.question);
    const Answer& answer = kAnswers.at(card.question);
    const test::MadeRun run(std::string(find_pattern(card.pattern)->explanation.first), answer.options);
    const auto session = run.session();
    const page::Source source({.file = session->file(), .last = session->last()});
    const Record record = recordOf(answer, source);
    const double inWindow = secondsInWindow(*session, source, record), inPage = secondsInPage(source, record);
    CHECK(inWindow < 15);
    CHECK(inPage < 15);
    CHECK(inWindow == Approx(inPage).margin(0.5));
  }
}

}  // namespace
}  // namespace orrery::gui::start_card_tests
