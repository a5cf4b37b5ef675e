#include "run/narrator.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

namespace orrery {

Narrator::Narrator(Weight least, Paint paint, Page page, Writer writer, std::size_t line_limit)
    : story_(least, [this](const StoryLine& line) { take_line(line); }),
      folder_([this](const StoryLine& line, std::size_t count) { write_line(line, count); }),
      paint_(paint),
      page_(page),
      writer_(std::move(writer)),
      tells_all_(least == Weight::detail),
      line_limit_(least == Weight::detail ? 0 : line_limit) {}

void Narrator::abridge(std::size_t rows, std::span<const RunResult> earlier) {
  rows_ = rows;
  for (const RunResult& result : earlier) alike_.push_back(&result);
}

void Narrator::resume() {
  if (!wait_) return;
  std::exchange(wait_, nullptr)();
  for (const auto& [reached, line] : std::exchange(deferred_, {})) {
    folder_.advance(reached);
    take_line(line);
  }
  if (end_) write_end(*end_);
}

void Narrator::on_start(const RunInfo& info) {
  constexpr std::size_t kLongestName = 24;
  who_width_ = std::string_view("fault").size();
  for (const RunInfo::NodeInfo& node : info.nodes)
    who_width_ = std::max({who_width_, columns(node.name), columns(node.group)});
  who_width_ = std::min(who_width_, kLongestName);
  planned_end_ = info.end;
  story_.on_start(info);
}

void Narrator::on_batch(const RecordBatch& batch) {
  story_.on_batch(batch);
  if (deferred_.size() >= kHeldMax) resume();
  if (!batch.records.empty()) reached_ = batch.records.back().time;
  folder_.advance(reached_);
  if (pending_.empty()) return;
  writer_(pending_);
  pending_.clear();
}

void Narrator::on_finish(Instant end) {
  story_.on_finish(end);
  end_ = end;
  if (!wait_) write_end(end);
}

void Narrator::write_end(Instant end) {
  folder_.flush();
  if (rows_ > 0)
    write_abridged(end);
  else if (omitted_ > 0)
    pending_ += fmt::format("  ... and {} more line{} with --narration\n", omitted_, omitted_ == 1 ? "" : "s");
  pending_ += paint_.faint(time_text(end) + (end < planned_end_ ? "  the run aborts" : "  the run ends")) + '\n';
  writer_(pending_);
  pending_.clear();
}

std::string Narrator::time_text(Instant instant) const {
  return tells_all_ ? fmt::format("{:>14}", kMessageClock.text(instant))
                    : fmt::format("{:>11}", kTurnClock.text(instant));
}

bool Narrator::is_shared(const StoryLine& line) {
  const auto content = [](const StoryLine& one) { return std::tie(one.time, one.who, one.text); };
  std::erase_if(alike_, [&](const RunResult* other) {
    return position_ >= other->story.size() || content(other->story[position_]) != content(line);
  });
  ++position_;
  if (alike_.empty()) return false;
  if (!line.is_redundant)
    shared_note_ = fmt::format("as in {} until {}", alike_.front()->variant, kTurnClock.text(line.time));
  return true;
}

// The first faults and the first failure are kept, and then the lines that stay the latest news for longest.
void Narrator::write_abridged(Instant end) {
  enum class Priority : std::uint8_t { required, leading, other };
  std::map<Tone, std::size_t> seen;
  std::vector<std::tuple<Priority, Duration, std::size_t>> ranked;
  for (std::size_t i = 0; i < held_.size(); ++i) {
    const StoryLine& line = held_[i].line;
    const std::size_t quota = line.tone == Tone::fault ? rows_ / 2 : line.tone == Tone::failing ? 1 : 0;
    if (line.is_warning || (line.is_output && i < line_limit_))
      ranked.emplace_back(Priority::required, Duration(), i);
    else if (seen[line.tone]++ < quota)
      ranked.emplace_back(Priority::leading, Duration(), i);
    else
      ranked.emplace_back(Priority::other, line.time - (i + 1 < held_.size() ? held_[i + 1].line.time : end), i);
  }
  std::ranges::sort(ranked);
  std::map<std::size_t, std::string> kept;
  for (const auto& [priority, rank, i] : ranked) {
    const std::string text = line_text(held_[i].line);
    const auto rows = static_cast<std::size_t>(priority == Priority::required ? 0 : std::ranges::count(text, '\n'));
    if (lines_ + rows > rows_) {
      omitted_ += held_[i].count;
      continue;
    }
    lines_ += rows;
    kept[i] = text;
  }
  std::string note = shared_note_;
  if (omitted_ > 0)
    note +=
        fmt::format("{}{} more line{} with --narration", note.empty() ? "" : "; ", omitted_, omitted_ == 1 ? "" : "s");
  if (!note.empty()) pending_ += paint_.faint(fmt::format("{:>11}  {}", "...", hanging(note, 13, page_))) + '\n';
  for (const auto& [i, text] : kept) pending_ += text;
}

void Narrator::take_line(const StoryLine& line) {
  if (wait_)
    deferred_.emplace_back(reached_, line);
  else if (tells_all_)
    write_line(line, 1);
  else if (!is_shared(line) && !line.is_redundant)
    folder_.add(line);
}

void Narrator::write_line(const StoryLine& line, std::size_t count) {
  if (!line.is_warning && ((line_limit_ != 0 && lines_ >= line_limit_) || held_.size() >= kHeldMax)) {
    omitted_ += count;
    return;
  }
  if (rows_ > 0) return held_.push_back({line, count});
  ++lines_;
  pending_ += line_text(line);
}

std::string Narrator::line_text(const StoryLine& line) const {
  const std::string who = padded(line.who, who_width_);
  const bool is_detail = line.weight == Weight::detail;
  const std::string time = time_text(line.time);
  std::string text = paint_.faint(time) + "  " + (is_detail ? paint_.faint(who) : paint_.bold(who)) + "  ";
  const std::size_t used = columns(time) + 2 + columns(who) + 2;
  bool is_first = true;
  // What a program printed stays on one line, where its author will search for it.
  for (const std::string& part : broken(line.text, used, {page_.width, page_.breaks && !line.is_output})) {
    if (!std::exchange(is_first, false)) text += std::string(used, ' ');
    text += (is_detail && line.tone == Tone::plain ? paint_.faint(part) : paint_.tone(line.tone, part)) + '\n';
  }
  return text;
}

}  // namespace orrery
