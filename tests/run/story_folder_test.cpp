#include "run/story_folder.h"

#include <algorithm>
#include <array>
#include <regex>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "base/core/random.h"

using namespace orrery;

namespace {

using Sentences = std::vector<std::string>;

StoryLine line_at(std::int64_t second, const std::string& who, const std::string& text) {
  return {Instant::at(Duration::seconds(second)), who, who == "fault" ? Tone::fault : Tone::plain, Weight::story, text};
}

std::vector<StoryLine> every_second(std::size_t count, const std::string& text) {
  std::vector<StoryLine> lines(count);
  for (std::size_t i = 0; i < count; ++i) lines[i] = line_at(static_cast<std::int64_t>(i), "a-1", text);
  return lines;
}

Sentences folded(const std::vector<StoryLine>& lines) {
  Sentences sentences;
  StoryFolder folder([&](const StoryLine& line, std::size_t) { sentences.push_back(line.who + " " + line.text); });
  for (const StoryLine& line : lines) folder.add(line);
  folder.flush();
  return sentences;
}

}  // namespace

TEST_CASE("a cycle of lines is told once, and then once more with its counts") {
  std::vector<StoryLine> lines;
  for (std::int64_t i = 0; i < 15; ++i) {
    const std::string node = fmt::format("bank-{}", 1 + i % 3);
    lines.push_back(line_at(2 * i, "fault", "crash of " + node));
    lines.push_back(line_at(2 * i + 1, "ledger-1", fmt::format("replays {} event{}", i + 1, i == 0 ? "" : "s")));
  }
  CHECK(folded(lines) == Sentences{"fault crash of bank-1", "ledger-1 replays 1 event",
                                   "fault crash of bank-2 (and 13 more times until 28.000 s, across bank-1 to bank-3)",
                                   "ledger-1 replays 2 events (and 13 more times until 29.000 s)"});
}

TEST_CASE("no fold reaches across a distinct event or a warning") {
  std::vector<StoryLine> lines = every_second(13, "retries");
  lines[4].text = "gives up";
  lines[8].is_warning = true;
  CHECK(folded(lines) == Sentences{"a-1 retries", "a-1 retries (and 2 more times until 3.000 s)", "a-1 gives up",
                                   "a-1 retries (and 2 more times until 7.000 s)", "a-1 retries",
                                   "a-1 retries (and 3 more times until 12.000 s)"});
}

TEST_CASE("steps of a rollout, settings of faults, other groups and a program's prints are not repetition") {
  for (const auto& [who, text] : {std::pair{"migration-1", "sends {}% of the users to api-1"},
                                  {"fault", "slowdown of api-1 (factor {})"},
                                  {"group{}-1", "restarts"},
                                  {"api-1", "prints: step {}"}}) {
    std::vector<StoryLine> lines;
    for (std::int64_t i = 1; i <= 9; ++i)
      lines.push_back(line_at(i, fmt::format(fmt::runtime(who), i), fmt::format(fmt::runtime(text), i)));
    for (StoryLine& line : lines) line.is_output = line.who == "api-1";
    CHECK(folded(lines).size() == lines.size());
  }
}

TEST_CASE("a loss is not folded into lines that report none") {
  std::vector<StoryLine> lines = every_second(9, "discards 0 writes");
  lines[6].text = "discards 50 writes";
  CHECK(std::ranges::count(folded(lines), "a-1 discards 50 writes") == 1);
}

TEST_CASE("what several nodes say at one instant is one line") {
  std::vector<StoryLine> lines;
  for (int i = 1; i <= 12; ++i) lines.push_back(line_at(5, fmt::format("worker-{}", i), "resumes"));
  CHECK(folded(lines) == Sentences{"worker-1 resumes (also worker-2 to worker-12)"});
}

TEST_CASE("a new kind of line is passed on as soon as its instant is over") {
  std::size_t told = 0;
  StoryFolder folder([&](const StoryLine&, std::size_t count) { told += count; });
  folder.add(line_at(1, "a-1", "restarts"));
  folder.advance(Instant::at(Duration::seconds(1)));
  CHECK(told == 0);
  folder.advance(Instant::at(Duration::seconds(2)));
  CHECK(told == 1);
}

TEST_CASE("in random stories, the folds cover every line once and count what lies between their two times") {
  constexpr std::array kVerbs = {"retries", "restarts", "resumes", "steps down", "recovers"};
  const std::regex fold(R"(\(and ([0-9]+) more times until ([0-9]+)\.000 s)");
  std::size_t folds = 0;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    RandomStream random(seed, "test", "story");
    std::vector<std::size_t> verbs;  // by second
    std::vector<int> covered(200);
    StoryFolder folder([&](const StoryLine& line, std::size_t count) {
      const auto first = static_cast<std::size_t>(line.time.since_start() / Duration::seconds(1));
      std::smatch match;
      const bool is_fold = std::regex_search(line.text, match, fold);
      std::size_t found = 0;
      for (std::size_t second = first; second <= (is_fold ? std::stoul(match[2]) : first); ++second) {
        if (verbs[second] != verbs[first]) continue;
        ++found;
        ++covered[second];
      }
      CHECK(found == count);
      CHECK(found == (is_fold ? std::stoul(match[1]) + 1 : 1));
      folds += is_fold ? 1 : 0;
    });
    for (std::int64_t second = 0; second < 200; ++second) {
      verbs.push_back(random.chance(0.95) ? random.below(2) : 2 + random.below(3));
      folder.add(line_at(second, fmt::format("a-{}", 1 + random.below(3)),
                         fmt::format("{} after {} ms", kVerbs[verbs.back()], 1 + random.below(500))));
    }
    folder.flush();
    CHECK(covered == std::vector<int>(200, 1));
  }
  CHECK(folds > 100);
}
