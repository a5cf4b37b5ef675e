// The runs that came of one another: a run, and what became of it with one thing changed or broken. The run file of
// each branch lives as long as the tree. The user sees them as one list of runs.
#pragma once

#include <memory>
#include <vector>

#include <QObject>

#include "base/core/time.h"
#include "models/variant_edit.h"
#include "presenters/child_run.h"
#include "presenters/reproduction_check.h"
#include "screens/run_list.h"
#include "view/claim/claim.h"

namespace orrery::gui {

class Branches final : public QObject {
  Q_OBJECT
 public:
  enum class Progress { starting, running, ended, failed };

  // `program` is the command orrery.
  explicit Branches(QString program, QObject* parent = nullptr);
  ~Branches() override;

  // Each branch is a run of one document: by default a trunk of a new one, and any other of its parent's.
  static int newDocument();
  int documentOf(int branch) const { return one(branch).document; }

  // A trunk: a run that is to begin, or a file that was there before. Gives its number.
  int run(const RunOrder& order, std::optional<int> document = {});
  // The list calls such a file by its name, unless that is empty.
  int take(const QString& path, const RunOrder& order, const QString& name);
  // Runs the order as a branch of another; `at` is when it leaves that one, nothing where the two may differ from the
  // start on. Gives its number.
  int branchOff(int from, const RunOrder& order, const QString& name, std::optional<Instant> at,
                std::optional<int> document = {});

  // A branch that is run only to be compared, and is not to replace the one that is shown. An earlier run of this order
  // is used again. `remedy` is the name of the change, or empty.
  int runAside(int from, const RunOrder& order, const QString& remedy);
  bool isAside(int branch) const { return one(branch).isAside; }

  // Whether a fault or command began the branch, so that it should play on from there. True only once.
  bool takeAction(int branch) {
    return !std::exchange(all_[static_cast<std::size_t>(branch)]->wasPlayed, true) && one(branch).at.has_value();
  }

  // A run that was chosen in a batch. It has a document of its own.
  void setOfBatch(int branch) { all_[static_cast<std::size_t>(branch)]->isOfBatch = true; }
  bool isOfBatch(int branch) const { return one(branch).isOfBatch; }
  // Such a run with this order, unless it has failed or the user has changed its document.
  std::optional<int> findOfBatch(const RunOrder& order) const;
  // The branch that was shown last, apart from the runs of a batch.
  std::optional<int> lastOwn() const { return lastOwn_; }

  // What the runs that come of a branch take over from its claim.
  void setLegacy(int branch, const scene::Precedent& legacy) {
    all_[static_cast<std::size_t>(branch)]->legacy = legacy;
  }
  // For a branch that has no parent to take it from.
  void setPrecedent(int branch, const scene::Precedent& given) {
    all_[static_cast<std::size_t>(branch)]->precedent = given;
  }
  // The legacy of its nearest ancestor that has been shown, or else the given precedent.
  scene::Precedent precedentOf(int branch) const;

  const QString& program() const { return program_; }
  int count() const { return static_cast<int>(all_.size()); }
  const RunOrder& order(int branch) const { return one(branch).order; }
  const QString& name(int branch) const { return one(branch).name; }
  // Of its run file; there once it is no longer starting.
  QString path(int branch) const;
  Progress progress(int branch) const { return one(branch).progress; }
  std::optional<int> parentOf(int branch) const { return one(branch).parent; }
  // Its ancestors that are runs of the same document, the latest first.
  std::vector<int> earlierInDocument(int branch) const;
  // A finished branch that differs from this one only in its variant.
  std::optional<int> findVariant(int branch, const QString& variant) const;
  // The first readable branch that was ordered like this one, but with another variant.
  std::optional<int> findOtherVariant(int branch) const;
  // The edits of one sort that led to a branch without interruption: of settings, of the load, of faults, or of groups
  // and links. Edits that leave the run as it is do not interrupt them.
  struct Series {
    int start = 0;                              // the branch before them; without any, the parent; of a trunk, itself
    std::vector<editing::DifferenceWords> changes = {};  // of settings or of the load, since `start`
    std::string lastPart = {};                  // that the last edit changed
  };
  Series seriesOf(int branch) const;
  // nullptr of a file that was there before.
  ChildRun* child(int branch) const { return one(branch).child.get(); }
  // Stops it where it still runs. One that has not begun is as if it had failed.
  void cancel(int branch);
  bool isAnyStarting() const;

  void setShown(int branch);
  int shown() const { return shown_; }

  // It has every branch whose run file can be read.
  const screens::RunList& runs();
  // The list then names the branch as a remedy for that earlier one. Call it before the branch has opened.
  void setRemedy(int branch, int before) { all_[static_cast<std::size_t>(branch)]->remedied = before; }

  // What was changed from one order to the next: "seed 7", "system.server.count = 5, +2 more". `textBefore` is what the
  // first was run from, with what was set; an edited text is held against it.
  static QString changeText(const RunOrder& before, const RunOrder& after, const QString& textBefore);

 signals:
  void changed(int branch);                     // it was started, or its progress differs
  void opened(int branch);                      // its run file can be read from now on
  void failed(int branch, const QString& why);  // no run, or no more of it
  // Branches start from a stored run that this version does not reproduce. Repeated after each `opened`.
  void warned(const QString& text);

 private:
  struct Branch {
    std::optional<int> parent;
    QString name, title, path;
    std::optional<int> remedied;
    RunOrder order;
    std::unique_ptr<ChildRun> child;
    Progress progress = Progress::starting;
    std::optional<Instant> at;
    std::optional<scene::Precedent> legacy;
    scene::Precedent precedent;
    int document = newDocument();
    bool isAside = false, isOfBatch = false, wasPlayed = false;
    std::unique_ptr<ReproductionCheck> check;  // of a stored run, from its first branch on
  };

  const Branch& one(int branch) const { return *all_[static_cast<std::size_t>(branch)]; }
  int add(std::unique_ptr<Branch> branch);
  void start(int branch);
  void checkStoredRun(int branch);
  // Why the stored run at the root of the branch is not reproduced; empty if it is, or if that is not yet known.
  QString warning(int branch) const;

  QString program_;
  std::vector<std::unique_ptr<Branch>> all_;  // each after its parent
  screens::RunList runs_;
  int shown_ = 0;
  std::optional<int> lastOwn_;
};

}  // namespace orrery::gui
