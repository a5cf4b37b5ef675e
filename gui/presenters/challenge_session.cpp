#include "presenters/challenge_session.h"

#include <QJsonDocument>

#include "challenge/stage.h"
#include "models/qt_text.h"
#include "models/save_file.h"

namespace orrery::gui {

namespace {

QString designIdentity(const challenge::Design& design) {
  if (!design.is_allowed()) return qt(design.text);
  YamlNode tree = design.tree;
  std::erase_if(tree.entries, [](const YamlEntry& entry) { return entry.key == "show"; });
  return qt(flow_text(tree));
}

void keepBestCheck(ChallengeWork& work, qint64 points, qint64 price) {
  if (std::pair(points, -price) <= std::pair(work.bestPoints, -work.bestPrice)) return;
  work.bestPoints = points;
  work.bestPrice = price;
}

}  // namespace

ChallengeSession::ChallengeSession(const QString& program, challenge::Challenge task)
    : task_(std::move(task)),
      work_(storedWork(task_)),
      design_(challenge::design_of(task_, work_.text.toStdString())),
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
  finishTyping();
}

void ChallengeSession::edit(const QString& text) {
  finishTyping();
  if (text == work_.text) return;
  work_.earlier << work_.text;
  undone_.clear();
  adopt(text);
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
  if (work_.earlier.isEmpty()) return;
  undone_ << work_.text;
  adopt(work_.earlier.takeLast());
}

void ChallengeSession::redo() {
  finishTyping();
  if (undone_.isEmpty()) return;
  work_.earlier << work_.text;
  adopt(undone_.takeLast());
}

void ChallengeSession::adopt(const QString& text) {
  work_.text = text;
  design_ = challenge::design_of(task_, text.toStdString());
  emit edited();
  publish();
}

void ChallengeSession::showHint() {
  if (work_.hintsShown < std::ssize(task_.hints)) ++work_.hintsShown;
  publish();
}

// What another window has stored in the meantime stays reachable through Undo.
void ChallengeSession::publish() {
  const ChallengeWork other = storedWork(task_);
  if (other.text != stored_ && other.text != work_.text) work_.earlier << other.text;
  keepBestCheck(work_, other.bestPoints, other.bestPrice);
  stored_ = work_.text;
  const QString error = storeWork(task_, work_);
  emit changed();
  if (!error.isEmpty()) emit failed(error);
}

// It grades against a copy of the challenge, because the file may have changed since it was opened.
void ChallengeSession::check() {
  finishTyping();
  grader_.cancel();
  checking_ = designIdentity(design_);
  checkFolder_ = std::make_unique<QTemporaryDir>();
  const QString taskFile = checkFolder_->filePath(qt("challenge.yaml"));
  const QString designFile = checkFolder_->filePath(qt(challenge::kDesignFile));
  QString error = checkFolder_->errorString();
  if (error.isEmpty()) error = saveFile(taskFile, QByteArray::fromStdString(task_.source));
  if (error.isEmpty()) error = saveFile(designFile, work_.text.toUtf8());
  if (!error.isEmpty()) return finishCheck({.errors = error});
  grader_.start({qt("grade"), taskFile, designFile, qt("--json"), qt("--out"), checkFolder_->filePath(qt("grades"))});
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
  keepBestCheck(work_, work_.points(), grade[u"price"].toInteger());
  publish();
  emit checked();
}

bool ChallengeSession::isChecked() const { return !work_.grade.isEmpty() && work_.graded == designIdentity(design_); }

bool ChallengeSession::hasPassed() const { return isChecked() && work_.grade[u"status"].toString() == u"passed"; }

std::uint64_t ChallengeSession::seedToWatch(std::size_t stage) const {
  return work_.resultOf(stage).value_or(StageResult()).failingSeed.value_or(task_.stages.at(stage).seeds[0]);
}

RunOrder ChallengeSession::orderOf(std::size_t stage, std::uint64_t seed) const {
  const challenge::Stage& shown = task_.stages.at(stage);
  return {qt(shown.id + ".yaml"), seed, {}, {}, qt(challenge::stage_text(task_, shown, design_).text)};
}

}  // namespace orrery::gui
