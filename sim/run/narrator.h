// Writes the story of a run, line by line as it happens:
//
//      2.000 s  fault     crash of server-3, the leader
//      2.213 s  server-1  starts an election for term 2 after 213 ms without a heartbeat
//
// Except with Weight::detail, it skips redundant lines and folds repetition.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "run/result.h"
#include "run/story.h"
#include "run/story_folder.h"
#include "run/terminal.h"

namespace orrery {

class Narrator final : public Sink {
 public:
  using Writer = std::function<void(std::string_view text)>;

  static constexpr std::size_t kLineLimit = 100;

  // A story of more lines than `line_limit` is cut there, with a word about it; with Weight::detail it never is.
  Narrator(Weight least, Paint paint, Page page, Writer writer, std::size_t line_limit = kLineLimit);

  // For one of several variants: when the run ends, writes only the main lines, in about `rows` rows, and without the
  // beginning that it shares with an earlier run. `earlier` must outlive this.
  void abridge(std::size_t rows, std::span<const RunResult> earlier);

  // Stores the lines instead of writing them, until resume() is called or there are too many. `wait` is then called
  // once, and must return when this may write. It may still call abridge().
  void defer(std::function<void()> wait) { wait_ = std::move(wait); }
  void resume();

  // For RunRequest::story; nullptr with Weight::detail, whose lines are not those of a result.
  Story* shared_story() { return tells_all_ ? nullptr : &story_; }

  bool wants_descriptions() const override { return story_.wants_descriptions(); }
  bool wants_spans() const override { return story_.wants_spans(); }
  bool reads_traffic() const override { return story_.reads_traffic(); }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  static constexpr std::size_t kHeldMax = 10'000;

  struct HeldLine {
    StoryLine line;
    std::size_t count;
  };

  bool is_shared(const StoryLine& line);
  void write_end(Instant end);
  void write_abridged(Instant end);
  std::string line_text(const StoryLine& line) const;
  void take_line(const StoryLine& line);
  void write_line(const StoryLine& line, std::size_t count);
  std::string time_text(Instant instant) const;

  Story story_;
  StoryFolder folder_;
  Paint paint_;
  Page page_;
  Writer writer_;
  bool tells_all_;
  std::size_t line_limit_;  // 0: none
  std::size_t lines_ = 0;
  std::size_t omitted_ = 0;  // lines of the unfolded story
  std::size_t who_width_ = 0;
  Instant planned_end_;
  std::string pending_;  // written once a batch

  std::function<void()> wait_;                           // empty unless writing is deferred
  Instant reached_;                                      // by the last whole batch
  std::vector<std::pair<Instant, StoryLine>> deferred_;  // each with `reached_`, which decides what is folded
  std::optional<Instant> end_;

  std::size_t rows_ = 0;  // 0: not abridged
  std::vector<HeldLine> held_;
  std::vector<const RunResult*> alike_;  // the earlier runs whose stories begin with all lines so far
  std::size_t position_ = 0;             // in those stories
  std::string shared_note_;
};

}  // namespace orrery
