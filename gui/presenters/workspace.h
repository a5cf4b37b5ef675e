// The runs that the window works with: those of the open scenario, those of the next one, and the way back from each.
// It has no widget.
#pragma once

#include <memory>
#include <optional>

#include <QPointer>

#include "presenters/branches.h"

namespace orrery::gui {

class Workspace final : public QObject {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  explicit Workspace(QString program) : program_(std::move(program)) {}

  // Null until a run has been shown.
  Branches* runs() const { return runs_.get(); }
  // The runs of the next scenario, or null. They replace the present ones when the first of them is shown.
  Branches* coming() const { return coming_.get(); }
  // Whether a run has been ordered that cannot be shown yet.
  bool isStarting() const;

  // Returns the new and empty coming(). No run that was ordered earlier will be shown.
  Branches& beginNext();
  // Returns runs(), which is made if there is none. It is for stored runs, which can be shown at once.
  Branches& keepRuns();
  // Runs a change of the shown run, which is to be seen from `moment` on. It supersedes the changes that are still
  // starting. `at` and `document` are as in Branches::branchOff().
  int change(const RunOrder& order, const QString& name, Instant moment, std::optional<Instant> at,
             std::optional<int> document);
  // Whether this run, which has just opened, is to be shown.
  bool wants(const Branches& branches, int branch) const;
  // The runs must be runs() or coming(), and nothing may refer to those that are replaced.
  void show(Branches& branches, int branch);
  // Drops the coming runs while they are emitting the failure of their first.
  void abandonComing();
  void dropComing();
  // No run that has been ordered so far will be shown.
  void supersede();
  // Drops the present runs.
  void close();

  // The moment at which the next run is to be shown.
  const std::optional<Instant>& wantedMoment() const { return wantedMoment_; }
  void setWantedMoment(std::optional<Instant> moment) { wantedMoment_ = moment; }

  // The batch varies the present runs' scenario. The runs that are chosen there join them.
  void varyShown(const scene::Precedent& precedent);
  // The batch has a scenario of its own. The first run that is chosen there begins new runs.
  void varyOther();
  // Where the runs that are chosen in the batch go. It is null until there is such a place.
  Branches* batchRuns() const { return batchRuns_; }
  bool hasRunsOfBatch() const { return batchRuns_ != nullptr && batchRuns_ == runs(); }
  // Starts the run unless it is there. With a `change`, it is listed as that change of the shown run.
  int runOfBatch(const RunOrder& order, const std::optional<QString>& change);

  struct WayBack {
    enum class Place : std::uint8_t { batch, original, lesson, startScreen };

    Place place;
    QString tip;
    int original = 0;  // the run of which the shown one is a copy
  };
  // A run must have been shown.
  WayBack wayBack(bool hasLesson) const;

 signals:
  // These runs have been made, and are still empty.
  void began(orrery::gui::Branches& branches);
  // The result of isStarting() may differ.
  void changed();

 private:
  std::unique_ptr<Branches> makeRuns();
  void cancelStarting();

  const QString program_;
  std::unique_ptr<Branches> runs_, coming_;
  int firstWanted_ = 0;  // the earlier branches of runs_ were superseded
  std::optional<Instant> wantedMoment_;
  QPointer<Branches> batchRuns_;
  scene::Precedent batchPrecedent_;  // of the scene that the batch varies
};

}  // namespace orrery::gui
