// A student's work on a challenge: the design with its history, the hints and Check. Every change is stored at once.
#pragma once

#include <memory>

#include <QTemporaryDir>
#include <QTimer>

#include "models/challenge_work.h"
#include "presenters/child_run.h"
#include "screens/editable.h"
#include "screens/task.h"
#include "teaching/challenge/design.h"

namespace orrery::gui {

class ChallengeSession final : public QObject {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  ChallengeSession(const QString& program, challenge::Challenge task);
  ~ChallengeSession() override;

  const challenge::Challenge& task() const { return task_; }
  const challenge::Design& design() const { return design_; }
  const ChallengeWork& work() const { return work_; }
  // Of design().
  std::shared_ptr<const screens::Editable> editable() const { return editable_; }
  // For the task's presenter, without what only the page of the challenge knows.
  screens::TaskWork taskWork() const;

  void edit(const QString& text);
  // An edit that first keeps the present design as an earlier version, for this reason.
  void replace(const QString& text, const QString& reason);
  // The text becomes an edit after a pause in typing, or with finishTyping().
  void type(const QString& text);
  void finishTyping();
  bool canUndo() const { return !earlier_.isEmpty(); }
  void undo();
  void redo();
  // Replaces the design by the best one as one step of Undo, and checks it.
  void restoreBest();
  void showHint();
  enum class Design : std::uint8_t { present, best };
  // False if the file was not written, or no version was kept. failed() then says why.
  bool save(const QString& path, Design which);
  // Keeps the design as an earlier version if this session has changed it. The destructor calls it too.
  void leave();

  void check();
  void stopCheck();
  bool isChecking() const { return checkFolder_ != nullptr; }
  // Whether the latest check describes this design.
  bool isChecked() const { return checkStateOf(task_, work_) == screens::TaskWork::Check::current; }
  // The seed at which the latest check failed, or else the stage's first.
  std::uint64_t seedToWatch(std::size_t stage) const;
  RunOrder orderOf(std::size_t stage, std::uint64_t seed) const;

 signals:
  void edited();   // design() is another one
  void changed();  // anything, also after edited()
  void checked();
  void failed(const QString& why);

 private:
  void adopt(const QString& text);
  void finishCheck(const ChildCommand::Result& result);
  void publish();
  // The first design needs no version.
  QString keep(const QString& text, const QString& reason) const;
  // Emits failed() unless the error is empty, and says whether it was.
  bool succeeds(const QString& error);

  const challenge::Challenge task_;
  ChallengeWork work_;
  challenge::Design design_;
  std::shared_ptr<const screens::Editable> editable_;
  QStringList earlier_, undone_;  // for Undo and Redo, the next step last
  const QString opened_;
  QString stored_;  // the text that this session last read or wrote
  QString typed_;   // valid while typingPause_ runs
  QTimer typingPause_;
  QString checking_, checkedText_;  // the designs of the running check and of the latest decided one
  std::unique_ptr<QTemporaryDir> checkFolder_;
  ChildCommand grader_;
};

}  // namespace orrery::gui
