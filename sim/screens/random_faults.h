// The tab Random faults: the fuzzer's search, up to its first failure.
#pragma once

#include "screens/search_screen.h"

namespace orrery::screens {

class RandomFaults final : public SearchScreen {
 public:
  using SearchScreen::SearchScreen;

 private:
  void search() override;
  void read_progress(const Json& line) override;
  void read_report(const Json& report) override;
  Parts body() override;
  std::string status() const override;
  Parts introduction() override;
  std::string start_label() const override { return "Find a failure"; }

  void search_from_first_seed();
  // Each further search doubles the total, with new seeds.
  void search_on();
  Parts found_failure();
  Parts no_failure() const;
  Part expectations_button();

  bool has_expectations_ = false;  // that a search can check
  bool checks_expectations_ = false;
  std::uint64_t seeds_before_ = 0, seeds_ = 0;  // in the earlier searches, and with the latest one
  std::uint64_t seeds_done_ = 0;
  std::uint64_t runs_ = 0;  // that gave a result, in all searches
  bool is_shrinking_ = false;
  std::vector<std::string> unexercised_;  // the invariants that no search has exercised
  Json report_;                           // of the latest search
};

}  // namespace orrery::screens
