#include "presenters/challenge_session.h"

#include <QFileInfo>
#include <QJsonDocument>

#include "models/qt_text.h"
#include "models/save_file.h"
#include "models/scenario_version.h"
#include "screens/editable_design.h"
#include "screens/words.h"
#include "teaching/challenge/stage.h"

namespace orrery::gui {

ChallengeSession::ChallengeSession(const QString& program, challenge::Challenge task)
    : task_(std::move(task)),
      work_(storedWork(task_)),
      design_(challenge::design_of(task_, work_.text.toStdString())),
      editable_(screens::editable_design(task_, design_)),
      opened_(work_.text),
      stored_(work_.text),
      grader_(program) {
  constexpr int kTypingPauseMs = 600;
  typingPause_.setInterval(kTypingPauseMs);
  connect(&typingPause_, &QTimer::timeout, this, &ChallengeSession::finishTyping);
  grader_.useProcessGroup();
  connect(&grader_, &ChildCommand::finished, this, &ChallengeSession::finishCheck);
}

ChallengeSession::~ChallengeSession() {
  const QSignalBlocker silence(this);
  leave();
}

void ChallengeSession::leave() {
  finishTyping();
  if (work_.text != opened_) succeeds(keep(work_.text, tr("When you left")));
}

QString ChallengeSession::keep(const QString& text, const QString& reason) const {
  return text == qt(task_.start) ? QString() : keepVersion(designVersion(task_, text, reason));
}

bool ChallengeSession::succeeds(const QString& error) {
  if (!error.isEmpty()) emit failed(error);
  return error.isEmpty();
}

void ChallengeSession::edit(const QString& text) {
  finishTyping();
  if (text == work_.text) return;
  earlier_ << work_.text;
  undone_.clear();
  adopt(text);
}

void ChallengeSession::replace(const QString& text, const QString& reason) {
  finishTyping();
  if (text == work_.text) return;
  const QString error = keep(work_.text, reason);
  edit(text);
  succeeds(error);
}

bool ChallengeSession::save(const QString& path, Design which) {
  finishTyping();
  const QString text = which == Design::best ? work_.best.text : work_.text, name = QFileInfo(path).fileName();
  const std::optional<QString> held = overwrittenText(path, text);
  const QString error = held ? keep(*held, tr("Before %1 was overwritten").arg(name)) : QString();
  return succeeds(saveFile(path, text.toUtf8())) &&
         succeeds(recordVersion(designVersion(task_, text, tr("Saved as %1").arg(name)))) && succeeds(error);
}

void ChallengeSession::type(const QString& text) {
  typed_ = text;
  typingPause_.start();
}

void ChallengeSession::finishTyping() {
  if (!typingPause_.isActive()) return;
  typingPause_.stop();
  edit(std::exchange(typed_, {}));
}

void ChallengeSession::undo() {
  finishTyping();
  if (earlier_.isEmpty()) return;
  undone_ << work_.text;
  adopt(earlier_.takeLast());
}

void ChallengeSession::redo() {
  finishTyping();
  if (undone_.isEmpty()) return;
  earlier_ << work_.text;
  adopt(undone_.takeLast());
}

void ChallengeSession::adopt(const QString& text) {
  work_.text = text;
  design_ = challenge::design_of(task_, text.toStdString());
  editable_ = screens::editable_design(task_, design_);
  emit edited();
  publish();
}

void ChallengeSession::restoreBest() {
  if (work_.best.text.isEmpty()) return;
  replace(QString(work_.best.text), qt(screens::word("beforeBest")));
  check();
}

void ChallengeSession::showHint() {
  if (work_.hintsShown < std::ssize(task_.hints)) ++work_.hintsShown;
  publish();
}

// What another window has stored in the meantime becomes an earlier version.
void ChallengeSession::publish() {
  const ChallengeWork other = storedWork(task_);
  const bool isForeign = other.text != stored_ && other.text != work_.text;
  const QString foreignError = isForeign ? keep(other.text, tr("From another window")) : QString();
  // This session's result for a design is the newer one.
  if (other.best.text != checkedText_) work_.best = betterDesign(task_, work_.best, other.best);
  stored_ = work_.text;
  const QString error = storeWork(task_, work_);
  emit changed();
  succeeds(error.isEmpty() ? foreignError : error);
}

// It grades against a copy of the challenge, because the file may have changed since it was opened.
void ChallengeSession::check() {
  finishTyping();
  grader_.cancel();
  checking_ = work_.text;
  checkFolder_ = std::make_unique<QTemporaryDir>();
  const QString taskFile = checkFolder_->filePath(qt("challenge.yaml"));
  const QString designFile = checkFolder_->filePath(qt(challenge::kDesignFile));
  QString error = checkFolder_->errorString();
  if (error.isEmpty()) error = saveFile(taskFile, QByteArray::fromStdString(task_.source));
  if (error.isEmpty()) error = saveFile(designFile, work_.text.toUtf8());
  if (!error.isEmpty()) return finishCheck({.errors = error});
  grader_.start({qt("grade"), taskFile, designFile, qt("--json"), qt("--out"), checkFolder_->filePath(qt("grades"))});
  emit changed();
  // The check may be stopped, or outlast the page.
  succeeds(keepVersion(checkedVersion(task_, checking_, {})));
}

void ChallengeSession::stopCheck() {
  grader_.cancel();
  checkFolder_.reset();
  emit changed();
}

void ChallengeSession::finishCheck(const ChildCommand::Result& result) {
  checkFolder_.reset();
  const QJsonObject grade = QJsonDocument::fromJson(result.output)[u"submissions"][0].toObject();
  if (grade.isEmpty()) {
    emit changed();
    emit failed(result.why(tr("The check")));
    return;
  }
  work_.grade = grade;
  work_.graded = checking_;
  work_.gradedStages = stagesDigest(task_);
  if (grade[u"points"].isDouble()) {
    checkedText_ = checking_;
    // A changed challenge, or a newer version of Orrery, can judge the same design differently.
    if (work_.best.text == checking_) work_.best = {};
    work_.best = betterDesign(task_, work_.best, checkedDesign(task_, checking_, grade));
  }
  publish();
  succeeds(recordVersion(checkedVersion(task_, checking_, grade)));
  emit checked();
}

screens::TaskWork ChallengeSession::taskWork() const {
  const BestDesign& best = work_.best;
  return {.check = isChecking() ? screens::TaskWork::Check::running : checkStateOf(task_, work_),
          .grade = isChecking() ? "" : QJsonDocument(work_.grade).toJson(QJsonDocument::Compact).toStdString(),
          .hints_shown = static_cast<std::size_t>(work_.hintsShown),
          .best = screens::TaskWork::Best{best.text.toStdString(), best.points, best.price, best.isFor(task_)}};
}

std::uint64_t ChallengeSession::seedToWatch(std::size_t stage) const {
  return screens::Task(task_, design_, taskWork()).seed_to_watch(stage);
}

RunOrder ChallengeSession::orderOf(std::size_t stage, std::uint64_t seed) const {
  const challenge::Stage& shown = task_.stages.at(stage);
  return {qt(shown.id + ".yaml"), seed, {}, {}, qt(challenge::stage_text(task_, shown, design_).text)};
}

}  // namespace orrery::gui
