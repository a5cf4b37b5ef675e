// Exported pages in a browser, compared with the models that the window shows.
#include <cmath>
#include <fstream>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "run/findings/text.h"
#include "run/run_file/causes.h"
#include "run/run_file/event_text.h"
#include "support/browser.h"
#include "support/traced_run.h"
#include "view/claim/framing.h"
#include "view/event_prose.h"
#include "view/page/run_html.h"
#include "view/page/tables.h"
#include "view/scene/scene.h"
#include "view/text_metrics.h"
#include "view/theme.h"

namespace orrery {
namespace {

const scene::View kLaptopView{1240, 430};

class PageInBrowser {
 public:
  std::int64_t most_events_of_last = INT64_MAX;

  const run_file::RunFile& add(const Scenario& scenario) {
    const std::string path = folder_.file(std::to_string(files_.size()));
    test::run_traced(scenario, 1, path);
    return *files_.emplace_back(std::make_unique<run_file::RunFile>(test::open_run(path)));
  }

  // The value of an expression in the page. A frame sets the size, because Chromium's window has a minimum width.
  nlohmann::json ask(int width, int height, const std::string& expression) const {
    std::vector<ExportedRun> runs;
    runs.reserve(files_.size());
    for (const auto& file : files_) runs.push_back({*file, RecordId{1}, file->last()});
    runs.back().most_events = most_events_of_last;
    std::ofstream page(folder_.file("page.html"));
    page << fmt::format(R"(<meta charset="utf-8"><pre></pre><iframe width={} height={} srcdoc=")", width, height);
    write_page(runs, [&](std::string_view text) {
      for (const char character : text)
        character == '&' ? page << "&amp;" : character == '"' ? page << "&quot;" : page << character;
    });
    page << R"("></iframe><script>onload = () => {
      let answer;
      try { answer = frames[0].eval()"
         << nlohmann::json("(" + expression + ")") << R"(); } catch (error) { answer = { error: error.stack }; }
      document.querySelector("pre").textContent = JSON.stringify(answer)
        .replace(/[<>&\u007f-\uffff]/g, c => "\\u" + c.charCodeAt(0).toString(16).padStart(4, "0"));
      document.querySelector("iframe").remove();
    };</script>)";
    page.close();
    const std::string shown = test::rendered_page(folder_.file("page.html"), "1400,900");
    const std::size_t begin = shown.find("<pre>") + std::string_view("<pre>").size();
    auto answer = nlohmann::json::parse(shown.substr(begin, shown.find("</pre>") - begin));
    if (answer.contains("error")) FAIL(answer.at("error"));
    return answer;
  }

 private:
  test::TemporaryFolder folder_;
  std::vector<std::unique_ptr<run_file::RunFile>> files_;
};

void check_notes_and_nodes(const nlohmann::json& page, const run_file::RunFile& file) {
  const view::Marks marks(file);
  scene::Scene scene(file);
  run_file::EventTeller teller(file);
  run_file::FrameReader frames(file);
  nlohmann::json sentences = nlohmann::json::array();
  for (const run_file::Event& event : file.events(RecordId{1}, static_cast<std::size_t>(file.last())))
    sentences.push_back(
        (event.record.kind == RecordKind::timer_fired ? view::proseOf(file, teller, event) : teller.tell(event)).text);
  CHECK(page.at("sentences") == sentences);
  REQUIRE(page.at("notes").size() == static_cast<std::size_t>(file.note_count()));
  for (const nlohmann::json& note : page.at("notes")) {
    const RecordId event{note.at("event").get<std::uint64_t>()};
    INFO("event " << note.at("event"));
    CHECK_THAT(marks.latestNote(event)->text, Catch::Contains(note.at("text").get<std::string>()));
    nlohmann::json chain = nlohmann::json::array();
    for (const run_file::Cause& cause : run_file::chain_of(file, event).causes) chain.push_back(cause.event.record.id);
    CHECK(note.at("chain") == chain);
    const Instant time = frames.after(event).time;
    const scene::Content content = scene.reader().at(frames.at(time));
    CHECK(note.at("headline") == scene::headline_of(scene.reader(), content));
    CHECK_THAT(note.at("cards").get<std::string>(), Catch::Contains(scene.draw(content, time, kLaptopView).summary));
    CHECK(note.at("lag") == "");
  }
}

TEST_CASE("the page says of every event, sentence, cause and node what the window says", "[chromium][slow]") {
  if (test::skip_without_browser()) return;
  PageInBrowser page;
  const auto& election = page.add(test::scenario_of("leader-election/first-election"));
  const auto& trip = page.add(test::scenario_of("circuit-breaker/first-trip"));
  const auto runs = page.ask(1366, 768, R"(page.runs.map((run, k) => {
    openDetails(EVENTS);
    showEvent(-1);
    element("variants").children[k].click();
    const { events } = view, leads = run.notes.find(note => note.tone === "in-charge");
    const revealed = () => [...element("notes").children].filter(row => !row.hidden).length, before = revealed();
    element("ahead").click();
    const all = revealed();
    togglePlay();
    let played = 0;
    for (; view.isPlaying; played += 500) advance(500);
    return { before, all, played,
      votes: [...events.messages].filter(i => events.kind(i).name.includes("Vote") && i < leads.at)
        .map(i => watchedAt(events.time[i]) - watchedAt(events.from[i])),
      unseen: [...events.messages].filter(i => events.kind(i).name.includes("Vote") &&
        !frameAt(run.scene, (events.from[i] + events.time[i]) / 2, 1366).shapes.some(shape => shape.event === i + run.first)),
      sentences: Array.from({ length: run.count }, (_, i) => events.sentence(i)),
      notes: run.notes.map(({ at }) => (showEvent(at), { event: at + run.first, text: element("told").textContent,
        chain: events.causes(at).map(i => i + run.first), headline: element("headline").textContent,
        cards: element("scene").ariaLabel, lag: element("sampled").textContent })) };
  }))");
  check_notes_and_nodes(runs.at(0), election);
  check_notes_and_nodes(runs.at(1), trip);
  // The ending is covered until the reader asks for it, and each vote can be followed.
  CHECK(runs.at(0).at("before") == 0);
  CHECK(runs.at(0).at("all") == election.note_count());
  CHECK(runs.at(0).at("played").get<int>() > 3'000);
  CHECK(runs.at(0).at("played").get<int>() < 40'000);
  CHECK(runs.at(0).at("unseen").empty());
  REQUIRE(runs.at(0).at("votes").size() >= 3);
  for (const nlohmann::json& ms : runs.at(0).at("votes")) CHECK(ms.get<double>() >= 1'000);
}

TEST_CASE("a page that omits events agrees with a complete one wherever it shows any", "[chromium][slow]") {
  if (test::skip_without_browser()) return;
  PageInBrowser page;
  for (int copy = 0; copy < 2; ++copy) page.add(test::scenario_of("circuit-breaker/first-trip"));
  page.most_events_of_last = 100;
  const auto runs = page.ask(1366, 768, R"(page.runs.map((run, k) => {
    showRun(k);
    const { events } = view, { passages } = page.runs[1];
    const stored = [...events.time.keys()].filter(i => eventsOfRun(1).kinds[i] > 0);
    view.selected = 0;
    openDetails(EVENTS);
    showEvent(passages[0][1]);
    const inspector = element("inspector").textContent;
    openDetails(SPACE_TIME);
    view.draw();
    return { inspector, omitted: events.kinds.filter(kind => kind === 0).length, same: {
      count: run.count, isSorted: events.time.every((time, i) => i === 0 || time >= events.time[i - 1]),
      events: stored.map(i => [events.kind(i), events.time[i], events.from[i], events.node[i], events.cause[i]]),
      states: passages.flat().map(count => run.nodes.map((_, node) => events.stateOf(node, count))),
      chains: run.notes.map(({ at }) => events.causes(at).map(i => events.sentence(i))) } };
  }))");
  CHECK(runs.at(0).at("omitted") == 0);
  CHECK(runs.at(1).at("omitted").get<int>() > 400);
  CHECK(runs.at(1).at("same") == runs.at(0).at("same"));
  CHECK_THAT(runs.at(0).at("inspector").get<std::string>(), !Catch::Contains("--all-events"));
  CHECK_THAT(runs.at(1).at("inspector").get<std::string>(), Catch::Contains("--all-events"));
}

TEST_CASE("the page has the window's large figure at any instant, and a finding leads to its beginning",
          "[chromium][slow]") {
  if (test::skip_without_browser()) return;
  PageInBrowser browser;
  const std::array files{&browser.add(test::scenario_of("leader-election/leader-crash")),
                         &browser.add(test::scenario_of("circuit-breaker/first-trip"))};
  const auto runs = browser.ask(1366, 768, R"(page.runs.map((run, k) => {
    followAddress("#0s&panel=events&variant=" + (k + 1));
    showRun(k);
    const wasCovered = element("found").hidden, figures = [];
    for (const time of [2.1e9, ...Array.from({ length: 998 }, (_, i) => Math.round(run.end * i / 997))]) {
      view.now = time;
      drawHeadline();
      figures.push([time, element("value").textContent, element("measure").textContent, valueAt(run.timeline.readings, time)[2]]);
    }
    show(run.end);
    element("found").querySelector("button")?.click();
    return { wasCovered, figures, text: element("log").innerText, now: view.now };
  }))");
  for (std::size_t run = 0; run < files.size(); ++run) {
    const scene::Claim claim = scene::read_claim(files[run]->path()).value();
    for (const nlohmann::json& figure : runs.at(run).at("figures")) {
      const auto time = figure.at(0).get<std::int64_t>();
      const scene::Reading reading = scene::lead_reading(claim, Instant::nanoseconds(time));
      REQUIRE(figure == nlohmann::json{time, reading.value, reading.caption, page::colour_json({reading.ink})});
    }
  }
  const RunFinding first = files[1]->result().value_or(RunResult()).findings.at(0);
  CHECK(runs.at(1).at("wasCovered") == true);
  CHECK_THAT(runs.at(1).at("text").get<std::string>(), Catch::Contains(headline_text(first)));
  CHECK(runs.at(1).at("now") == first.episodes.at(0).begin.nanoseconds());
}

TEST_CASE("the page draws the window's scene, diagram and panel at the moment of its address (long)", "[chromium]") {
  if (test::skip_without_browser()) return;
  PageInBrowser page;
  page.add(test::scenario_of("leader-election/first-election"));
  const auto& file = page.add(test::scenario_of("sharding/first-rebalance"));
  const auto shown = page.ask(1366, 768, R"((() => {
    const drawn = {}, { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      (drawn[this.canvas.id] ??= []).push(text);
      fillText.call(this, text, ...rest);
    };
    followAddress("#3.2s&variant=2&narration=off");
    const { sampled, shapes } = currentScene(1366), cards = drawn.scene.splice(0), wasClosed = element("drawer").hidden;
    const moved = shapes.filter(shape => shape.motion?.outside === "rests")
      .map(shape => pixelsOfShape(shape, { ...IN_PIXELS, time: view.now })[0]);
    followAddress("#3.2s&narration=off&diagram=sharding&panel=sharding");
    return { sampled, cards, moved, wasClosed, drawn: drawn.scene, summary: element("scene").ariaLabel,
      text: document.body.innerText, good: cssColour(colour("good")),
      lanes: [...element("lanes").querySelectorAll("b")].map(label => label.textContent) };
  })())");
  const Instant time = Instant::at(Duration::milliseconds(3'200));
  const Instant sampled = Instant::nanoseconds(shown.at("sampled").get<std::int64_t>());
  CHECK(sampled <= time);
  CHECK(time - sampled < Duration::milliseconds(400));
  CHECK(shown.at("wasClosed") == true);
  CHECK(shown.at("good") == fmt::format("#{:06x}ff", picture::rgb_of({picture::Ink::good}, false)));
  scene::Scene scene(file);
  const scene::Content content = scene.reader().at(run_file::FrameReader(file).at(sampled));
  std::size_t moving = 0;
  for (const picture::Shape& shape : scene.draw(content, sampled, kLaptopView, {.names_messages = false}).shapes) {
    if (!shape.text.empty()) CHECK_THAT(shown.at("cards").dump(), Catch::Contains(nlohmann::json(shape.text).dump()));
    if (!shape.motion || shape.motion->outside != picture::Motion::Outside::rests) continue;
    const picture::Point by = offset_at(*shape.motion, time).value_or(picture::Point{});
    const auto at = shown.at("moved").at(moving++).get<std::vector<double>>();
    CHECK(std::hypot(shape.points[0].x + by.x - at[0], shape.points[0].y + by.y - at[1]) < 0.2);
  }
  CHECK(moving > 0);

  const auto diagrams = picture::diagrams_of(file);
  REQUIRE_FALSE(diagrams.empty());
  diagrams.front().source->refresh();
  const picture::Diagram diagram = diagrams.front().source->at(run_file::FrameReader(file).at(time));
  CHECK(shown.at("summary") == diagram.summary);
  for (const picture::Shape& shape : diagram.shapes)
    if (shape.form == picture::Form::label && !shape.text.empty() && shape.text.find('\n') == std::string::npos)
      CHECK_THAT(shown.at("drawn").dump(), Catch::Contains(nlohmann::json(shape.text).dump()));

  const auto panels = picture::panels_of(file);
  REQUIRE_FALSE(panels.empty());
  while (panels.front().source->read(10'000)) continue;
  nlohmann::json labels = nlohmann::json::array();
  for (const picture::Lane& lane : panels.front().source->lanes({Instant::start(), file.reached()}))
    labels.push_back(lane.label);
  CHECK(shown.at("lanes") == labels);

  const auto text = shown.at("text").get<std::string>();
  CHECK_THAT(text, !Catch::Contains(file.head().title));
  for (const run_file::Note& note : file.all_notes(100))
    if (note.who != "fault") CHECK_THAT(text, !Catch::Contains(note.who + " " + note.text));
}

TEST_CASE("at 390 pixels no sentence is cut, no text is small or too wide, and markup stays text (long)",
          "[chromium]") {
  if (test::skip_without_browser()) return;
  const std::string markup = "</script><!-- <b id=injected>bold</b> &amp;";
  PageInBrowser page;
  for (const char* name :
       {"sharding/first-rebalance", "strangler-fig/first-migration", "publish-subscribe/first-fan-out"}) {
    Scenario scenario = test::scenario_of(name);
    scenario.title = scenario.story = markup;
    page.add(scenario);
  }
  const auto runs = page.ask(390, 844, R"(page.runs.map((run, k) => {
    followAddress("#variant=" + (k + 1));
    const story = element("told").textContent, root = document.documentElement;
    const cut = [...run.notes.map(note => note.time), run.end].filter(time => {
      show(time);
      const inner = element("told").getBoundingClientRect(), outer = element("sentence").getBoundingClientRect();
      return inner.bottom > outer.bottom + 2 || inner.right > 390 || root.scrollWidth > root.clientWidth;
    });
    const texts = [], g = element("scene").getContext("2d");
    g.fillText = (text, x, y, width) => texts.push({ text, width, size: +g.font.match(/([\d.]+)px/)[1] });
    g.measureText = text => ({ width: 13 * text.length });  // as in a much wider font
    view.draw();
    return { story, cut, texts, title: element("title").textContent, injected: !!element("injected"),
      width: element("scene").clientWidth };
  }))");
  REQUIRE(runs.size() == 3);
  for (const nlohmann::json& run : runs) {
    CHECK(run.at("cut") == nlohmann::json::array());
    CHECK(run.at("width").get<int>() <= 390);
    CHECK(run.at("texts").size() > 5);
    for (const nlohmann::json& text : run.at("texts")) {
      const picture::Font font{text.at("size").get<double>(), true};
      CHECK(font.size >= picture::kTextSizeMin);
      CHECK(text.at("width").get<double>() < picture::text_width(text.at("text").get<std::string>(), font) + 6);
    }
    CHECK(run.at("title") == markup);
    CHECK(run.at("story") == markup);
    CHECK(run.at("injected") == false);
  }
}

}  // namespace
}  // namespace orrery
