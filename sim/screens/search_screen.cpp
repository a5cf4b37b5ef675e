#include "screens/search_screen.h"

#include <algorithm>
#include <utility>

namespace orrery::screens {

void SearchScreen::show(const ShownRun& run) {
  shown_ = run;
  // The same text can have been run again, or saved under another name.
  if (is_in_searched_document() && run.written.gives_same_run(searched_.written)) searched_ = run;
  if (!has_search()) stop();
}

bool SearchScreen::has_search() const {
  if (state_ == State::idle) return false;
  if (!is_in_searched_document()) return !shown_copy().empty();
  return shown_.written.gives_same_run(searched_.written) || covers_shown();
}

std::string SearchScreen::shown_copy() const {
  if (is_in_searched_document()) return {};
  const auto copy =
      std::ranges::find_if(copies_, [&](const Copy& one) { return one.source.gives_same_run(shown_.written); });
  return copy == copies_.end() ? std::string() : copy->id;
}

void SearchScreen::open() {
  if (!has_search() && !shown_.is_text_ahead && starts_when_opened()) search_shown();
}

void SearchScreen::search_shown() {
  // From a copy, the user asks for the same search again. Its cells stay the same.
  if (!has_search() || shown_copy().empty()) {
    searched_ = shown_;
    copies_.clear();
  }
  search();
}

void SearchScreen::start(StartJob job) {
  stop();
  job.source = searched_.as_run;
  job_ = requests_.start(std::move(job));
  state_ = State::running;
  share_ = 0;
  error_.clear();
}

void SearchScreen::stop() {
  if (!is_running()) return;
  requests_.add(CancelJob{job_});
  state_ = State::stopped;
}

void SearchScreen::on_progress(int job, const Json& line) {
  if (is_running() && job == job_) read_progress(line);
}

void SearchScreen::on_report(int job, const Json& report) {
  if (!is_running() || job != job_) return;
  state_ = State::complete;
  read_report(report);
}

void SearchScreen::on_error(int job, const std::string& why) {
  if (!is_running() || job != job_) return;
  state_ = State::failed;
  error_ = why;
}

void SearchScreen::set_share(std::uint64_t done, std::uint64_t planned) {
  if (planned > 0) share_ = std::min(1.0, static_cast<double>(done) / static_cast<double>(planned));
}

void SearchScreen::open_copy(const std::string& id, OpenCopy copy) {
  std::erase_if(copies_, [&](const Copy& one) { return one.source.gives_same_run(copy.source); });
  copies_.push_back({id, copy.source});
  requests_.add(std::move(copy));
}

Part SearchScreen::cell_with(Part cell, const Overrides& overrides, const std::string& name,
                             std::optional<Instant> plays_from) {
  cell.is_current = cell.id == shown_copy();
  cell.act = [this, id = cell.id, overrides, name, plays_from] {
    const auto source = changed_source(searched_, overrides);
    source ? open_copy(id, {*source, name, plays_from}) : requests_.add(ShowError{source.error()});
  };
  return cell;
}

// The button keeps its place and its id, so that it keeps the keyboard's focus too.
Part SearchScreen::status_line() {
  std::string words;
  Part action = button("search", start_label(), "", [this] { search_shown(); });
  if (!has_search()) {
    action.is_strong = true;
  } else if (is_running()) {
    words = status();
    action = button("search", "Stop", "Stop the search, and keep what it has found", [this] { stop(); });
  } else {
    words = state_ == State::failed    ? "The search failed."
            : state_ == State::stopped ? "It was stopped early."
                                       : status();
    // The same text can give another run, if a program or a data file has changed.
    action.text = "Search again";
  }
  if (shown_.is_text_ahead && !is_running()) action.disabled_reason = words = kTextAhead;
  return group(Part::Type::line, {text(words, Shade::quiet), action}, "", "status");
}

View SearchScreen::view() {
  View view{.body = has_search() ? body() : introduction()};
  if (has_search()) {
    add_text(view.body, error_, Shade::bad);
    if (!shown_copy().empty()) view.foot = copy_details();
  }
  view.foot.push_back({.type = Part::Type::progress,
                       .text = "Progress of the search",
                       .id = "progress",
                       .share = is_running() ? share_ : -1});
  view.foot.push_back(status_line());
  return view;
}

}  // namespace orrery::screens
