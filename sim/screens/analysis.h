// The panel Analyse. Each of its tabs judges the design of the run on the stage.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string_view>

#include "screens/search_screen.h"

namespace orrery::screens {

class Analysis {
 public:
  enum class Tab : std::uint8_t { remedies, weak_points, random_faults, batch };
  enum class Use : std::uint8_t {
    window,
    page,       // it cannot run experiments
    challenge,  // it has only the causes, because finding the remedy is the student's task
  };
  struct TabWords {
    std::string_view id, label, tip;
  };
  static constexpr std::array<TabWords, 4> kTabs{
      {{"remedies", "Remedies", "Explain what went wrong, and test remedies by rerunning"},
       {"weak-points", "Weak points", "Try crashes, hangs and overload on every group"},
       {"random-faults", "Random faults", "Run the scenario under random faults, and find the smallest failing run"},
       {"batch", "Batch", "Run many seeds, or compare settings"}}};
  static std::optional<Tab> tab_named(std::string_view id);

  explicit Analysis(Use use);

  // Call it for each new run on the stage, and whenever a member of that run changes.
  void show(const ShownRun& run);
  // The panel is opened, at this tab or else at the one that it had. A run must have been shown.
  void open(std::optional<Tab> tab = {});
  // Stops every search.
  void close();
  // By the id of a part of view().
  void act(std::string_view id);

  void on_progress(int job, const Json& line);
  void on_report(int job, const Json& report);
  void on_error(int job, const std::string& why);

  Tab tab() const { return tab_; }
  bool is_running() const;
  View view();
  // The front end carries these out in order, after each of the calls above.
  std::vector<Request> take_requests() { return requests_.take(); }

 private:
  SearchScreen& screen() { return *screens_.at(static_cast<std::size_t>(tab_)); }

  Requests requests_;
  std::vector<std::unique_ptr<SearchScreen>> screens_;  // by Tab
  Tab tab_ = Tab::remedies;
};

}  // namespace orrery::screens
