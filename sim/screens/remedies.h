// The tab Remedies: the map of limits, a card for each remedy, and the tested causes.
#pragma once

#include <map>

#include "bridges/export/changed_policies.h"
#include "screens/search_screen.h"

namespace orrery::screens {

class Remedies final : public SearchScreen {
 public:
  using SearchScreen::SearchScreen;

 private:
  // What is derived from a remedy's overrides.
  struct Repair {
    tl::expected<Source, std::string> source;
    std::vector<PolicyExport> exports;
  };

  void search() override;
  void read_progress(const Json& line) override;
  void read_report(const Json& report) override;
  Parts body() override;
  std::string status() const override;
  Parts copy_details() override;
  Parts introduction() override;
  std::string start_label() const override;
  bool starts_when_opened() const override { return shown().has_harm; }
  bool covers_shown() const override { return applied_remedy() != nullptr; }

  // Null unless the shown run is the searched one with one of the remedies.
  const Json* applied_remedy() const;
  bool is_mapping() const;
  std::string why_not_editable() const;
  Part map(std::size_t position, Part::Type type);
  Part card(std::size_t position);
  Part edit_button(const Json& remedy, bool is_best);
  Parts card_buttons(const Json& remedy, bool is_best);
  Part tested_causes();

  Json report_;
  std::map<std::string, Repair> repairs_;  // by the remedy's option
  std::uint64_t runs_ = 0;
};

// The causes alone, for a student who has to find the remedy.
class Causes final : public SearchScreen {
 public:
  using SearchScreen::SearchScreen;

 private:
  void search() override;
  void read_progress(const Json& line) override;
  void read_report(const Json& report) override { report_ = report; }
  Parts body() override;
  std::string status() const override;
  Parts introduction() override;
  std::string start_label() const override { return "Test the causes"; }

  Json report_;
};

}  // namespace orrery::screens
