// The tab Weak points: the faults that did unexpected harm, and the matrix of all that were tried.
#pragma once

#include "screens/search_screen.h"

namespace orrery::screens {

class WeakPoints final : public SearchScreen {
 public:
  using SearchScreen::SearchScreen;

 private:
  void search() override;
  void read_progress(const Json& line) override;
  void read_report(const Json& report) override;
  Parts body() override;
  std::string status() const override;
  Parts copy_details() override;
  Parts introduction() override;
  std::string start_label() const override { return "Find weak points"; }

  Part cell(const Json& json, const std::string& id, const std::string& title);
  Part cell(std::size_t position);
  // The changes of all assumed limits.
  std::vector<Json> limit_changes() const;
  Part matrix();
  Parts surprises();

  Json report_;
};

}  // namespace orrery::screens
