#include "presenters/workspace.h"

#include "base/core/check.h"

namespace orrery::gui {

bool Workspace::isStarting() const {
  return (coming_ != nullptr && coming_->isAnyStarting()) || (runs_ != nullptr && runs_->isAnyStarting());
}

std::unique_ptr<Branches> Workspace::makeRuns() {
  auto branches = std::make_unique<Branches>(program_);
  connect(branches.get(), &Branches::changed, this, &Workspace::changed);
  emit began(*branches);
  return branches;
}

Branches& Workspace::beginNext() {
  if (runs_ != nullptr) cancelStarting();
  coming_ = makeRuns();
  return *coming_;
}

Branches& Workspace::keepRuns() {
  if (runs_ == nullptr) runs_ = makeRuns();
  return *runs_;
}

int Workspace::change(const RunOrder& order, const QString& name, Instant moment, std::optional<Instant> at,
                      std::optional<int> document) {
  ORRERY_CHECK(runs_ != nullptr, "only a run that is shown can be changed");
  cancelStarting();
  // The run that is shown may not have reached the moment that an earlier change has asked for.
  wantedMoment_ = at.value_or(wantedMoment_.value_or(moment));
  return runs_->branchOff(runs_->shown(), order, name, at, document);
}

bool Workspace::wants(const Branches& branches, int branch) const {
  return !branches.isAside(branch) && (&branches == coming() || (&branches == runs() && branch >= firstWanted_));
}

void Workspace::show(Branches& branches, int branch) {
  if (&branches == coming()) {
    runs_ = std::move(coming_);
    firstWanted_ = 0;
    emit changed();
  }
  ORRERY_CHECK(&branches == runs(), "the runs belong to this workspace");
  branches.setShown(branch);
}

void Workspace::abandonComing() {
  coming_.release()->deleteLater();
  emit changed();
}

void Workspace::dropComing() {
  coming_.reset();
  emit changed();
}

void Workspace::cancelStarting() {
  for (int branch = 0; branch < runs_->count(); ++branch)
    if (runs_->progress(branch) == Branches::Progress::starting) runs_->cancel(branch);
  firstWanted_ = runs_->count();
}

void Workspace::supersede() {
  dropComing();
  if (runs_ != nullptr) cancelStarting();
}

void Workspace::close() {
  runs_.reset();
  firstWanted_ = 0;
  emit changed();
}

void Workspace::varyShown(const scene::Precedent& precedent) {
  batchRuns_ = runs();
  batchPrecedent_ = precedent;
}

void Workspace::varyOther() {
  batchRuns_ = nullptr;
  batchPrecedent_ = {};
}

int Workspace::runOfBatch(const RunOrder& order, const std::optional<QString>& change) {
  if (batchRuns_ == nullptr) batchRuns_ = &beginNext();
  if (const auto earlier = batchRuns_->findOfBatch(order)) return *earlier;
  // Showing a run writes its seed and overrides into its document, so each of these gets a new one.
  const int branch = change && order.results.isEmpty() && hasRunsOfBatch()
                         ? runs_->branchOff(runs_->shown(), order, *change, std::nullopt, Branches::newDocument())
                         : batchRuns_->run(order);
  // A run can ask for a program in a dialog, during which the user can leave.
  if (batchRuns_ == nullptr) return branch;
  batchRuns_->setOfBatch(branch);
  batchRuns_->setPrecedent(branch, batchPrecedent_);
  return branch;
}

Workspace::WayBack Workspace::wayBack(bool hasLesson) const {
  using enum WayBack::Place;
  ORRERY_CHECK(runs_ != nullptr, "a run has been shown");
  // The user can have changed a run of the batch since.
  const std::vector<int> earlier = runs_->earlierInDocument(runs_->shown());
  if (hasRunsOfBatch() && runs_->isOfBatch(earlier.empty() ? runs_->shown() : earlier.back()))
    return {batch, tr("Return to the results of the batch")};
  if (const auto origin = runs_->runs().origin_of(runs_->shown()))
    return {original, tr("This run is a copy. Return to your own scenario"), *origin};
  if (hasLesson) return {lesson, tr("Return to the lesson")};
  return {startScreen, tr("Return to the start screen")};
}

}  // namespace orrery::gui
