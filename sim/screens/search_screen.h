// A screen that starts a job for the run on the stage, and shows its report while that run or one of its copies is
// shown.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "screens/part.h"
#include "screens/report.h"
#include "screens/requests.h"

namespace orrery::screens {

class SearchScreen {
 public:
  // The requests must outlive it.
  explicit SearchScreen(Requests& requests) : requests_(requests) {}
  SearchScreen(const SearchScreen&) = delete;
  SearchScreen& operator=(const SearchScreen&) = delete;
  virtual ~SearchScreen() = default;

  // A job stops as soon as a run is shown that it is not about.
  void show(const ShownRun& run);
  // The user has turned to this screen. It starts its job, unless it has something to show already.
  void open();
  // Keeps what has been found.
  void stop();
  bool is_running() const { return state_ == State::running; }

  // These ignore the jobs of other screens, and those that were cancelled.
  void on_progress(int job, const Json& line);
  void on_report(int job, const Json& report);
  void on_error(int job, const std::string& why);

  // Its actions refer to this screen.
  View view();

 protected:
  enum class State : std::uint8_t { idle, running, stopped, failed, complete };

  // Begins a search of searched(), and calls start().
  virtual void search() = 0;
  virtual void read_progress(const Json& line) = 0;
  virtual void read_report(const Json& report) = 0;
  // These are called only while has_search().
  virtual Parts body() = 0;
  virtual std::string status() const = 0;
  virtual Parts copy_details() { return {}; }
  // Before there is a search of the shown run: what a search does.
  virtual Parts introduction() = 0;
  virtual std::string start_label() const = 0;
  virtual bool starts_when_opened() const { return true; }
  // Whether the report is also about the shown run, which is another one of the searched document.
  virtual bool covers_shown() const { return false; }

  void start(StartJob job);
  // Runs that the screen has opened, each with the id of the part that opened it.
  void open_copy(const std::string& id, OpenCopy copy);
  // A cell that opens the searched run with these overrides.
  Part cell_with(Part cell, const Overrides& overrides, const std::string& name,
                 std::optional<Instant> plays_from = {});

  bool has_search() const;
  bool is_in_searched_document() const { return shown_.document == searched_.document; }
  // Empty unless a copy is shown.
  std::string shown_copy() const;
  State state() const { return state_; }
  const ShownRun& shown() const { return shown_; }
  const ShownRun& searched() const { return searched_; }
  Requests& requests() { return requests_; }
  void set_share(std::uint64_t done, std::uint64_t planned);

 private:
  struct Copy {
    std::string id;
    Source source;
  };

  void search_shown();
  Part status_line();

  Requests& requests_;
  ShownRun shown_, searched_;
  std::vector<Copy> copies_;
  State state_ = State::idle;
  int job_ = 0;
  double share_ = 0;
  std::string error_;
};

// Why nothing can be searched or applied while the text is ahead of its run.
inline constexpr const char* kTextAhead = "The text has changed since this run.";

}  // namespace orrery::screens
