#include "screens/analysis.h"

#include <algorithm>

#include "screens/batch.h"
#include "screens/random_faults.h"
#include "screens/remedies.h"
#include "screens/weak_points.h"

namespace orrery::screens {

std::optional<Analysis::Tab> Analysis::tab_named(std::string_view id) {
  const auto* found = std::ranges::find(kTabs, id, &TabWords::id);
  if (found == kTabs.end()) return std::nullopt;
  return static_cast<Tab>(found - kTabs.begin());
}

Analysis::Analysis(Use use) {
  if (use == Use::challenge) {
    screens_.push_back(std::make_unique<Causes>(requests_));
    return;
  }
  screens_.push_back(std::make_unique<Remedies>(requests_));
  screens_.push_back(std::make_unique<WeakPoints>(requests_));
  screens_.push_back(std::make_unique<RandomFaults>(requests_));
  screens_.push_back(std::make_unique<Batch>(requests_, use == Use::window));
}

void Analysis::show(const ShownRun& run) {
  for (const auto& one : screens_) one->show(run);
}

void Analysis::open(std::optional<Tab> tab) {
  if (tab && static_cast<std::size_t>(*tab) < screens_.size()) tab_ = *tab;
  screen().open();
}

void Analysis::close() {
  for (const auto& one : screens_) one->stop();
}

void Analysis::act(std::string_view id) { act_in(view(), id); }

void Analysis::on_progress(int job, const Json& line) {
  for (const auto& one : screens_) one->on_progress(job, line);
}

void Analysis::on_report(int job, const Json& report) {
  for (const auto& one : screens_) one->on_report(job, report);
}

void Analysis::on_error(int job, const std::string& why) {
  for (const auto& one : screens_) one->on_error(job, why);
}

bool Analysis::is_running() const {
  return std::ranges::any_of(screens_, [](const auto& one) { return one->is_running(); });
}

View Analysis::view() {
  View view = screen().view();
  // What one tab has drawn must not be taken for a part of the next.
  const std::string id(kTabs.at(static_cast<std::size_t>(tab_)).id);
  view.body = {group(Part::Type::column, std::move(view.body), "", "body of " + id)};
  if (screens_.size() == 1) return view;
  Parts tabs;
  for (std::size_t i = 0; i < kTabs.size(); ++i) {
    const auto tab = static_cast<Tab>(i);
    const auto& [name, label, tip] = kTabs.at(i);
    tabs.push_back(button(std::string(name), std::string(label), std::string(tip), [this, tab] { open(tab); }));
    tabs.back().type = Part::Type::tab;
    tabs.back().is_strong = tab == tab_;
  }
  view.head = {group(Part::Type::buttons, std::move(tabs), "Analyses", "tabs")};
  return view;
}

}  // namespace orrery::screens
