#include "models/challenge_work.h"

#include <algorithm>

#include <QCryptographicHash>
#include <QFileInfo>
#include <QJsonDocument>
#include <QSettings>

#include "models/qt_text.h"
#include "scenario/migration/stored_names.h"
#include "screens/words.h"
#include "teaching/challenge/screen.h"
#include "teaching/exercise/revision.h"

namespace orrery::gui {

namespace {

QString workDigest(const std::string& text) {
  return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex().left(16));
}

QString challengeFile(const challenge::Challenge& task) { return QFileInfo(qt(task.path)).absoluteFilePath(); }

std::string designIdentity(const challenge::Challenge& task, const QString& text) {
  challenge::Design design = challenge::design_of(task, text.toStdString());
  if (!design.is_allowed()) return design.text;
  std::erase_if(design.tree.entries, [](const YamlEntry& entry) {
    return entry.key == "title" || entry.key == "story" || entry.key == "show";
  });
  return flow_text(design.tree);
}

bool isSameDesign(const challenge::Challenge& task, const QString& one, const QString& other) {
  return one == other || designIdentity(task, one) == designIdentity(task, other);
}

ChallengeWork workIn(const QSettings& settings, const challenge::Challenge& task) {
  return {.text = settings.value("text", qt(task.start)).toString(),
          .hintsShown = std::clamp(settings.value("hints").toInt(), 0, static_cast<int>(task.hints.size())),
          .grade = QJsonDocument::fromJson(settings.value("grade").toByteArray()).object(),
          .graded = settings.value("graded").toString(),
          .gradedStages = settings.value("gradedStages").toString(),
          .best = {settings.value("bestText").toString(), settings.value("bestStages").toString(),
                   settings.value("bestPoints").toLongLong(), settings.value("bestPrice").toLongLong()}};
}

// Version 0.4.0 stored only the figures. If they are those of the latest check, its design may be among the texts.
void recoverBestText(const challenge::Challenge& task, const QStringList& texts, ChallengeWork& work) {
  const BestDesign latest = checkedDesign(task, {}, work.grade);
  if (latest.points == 0 || latest.points != work.best.points || latest.price != work.best.price) return;
  const auto found = std::find_if(texts.rbegin(), texts.rend(),
                                  [&](const QString& text) { return isSameDesign(task, text, work.graded); });
  if (found != texts.rend()) work.best = checkedDesign(task, *found, work.grade);
}

// The releases identified the stages by the digest of the whole file. Their `graded` is the design in flow style.
void migrateGrades(QSettings& settings, const challenge::Challenge& task) {
  ChallengeWork work = workIn(settings, task);
  const auto released = migration::released_digests(exercise::stages_digest(task));
  const auto stagesOf = [&](const char* key) {
    const QString stored = settings.value(key).toString();
    const bool isShipped = std::ranges::count(released, stored.toStdString()) > 0;
    return isShipped || stored == workDigest(task.source) ? stagesDigest(task) : QString();
  };
  work.gradedStages = stagesOf("source");
  work.best.stages = stagesOf("bestSource");
  if (work.best.text.isEmpty() && !work.gradedStages.isEmpty())
    recoverBestText(task, settings.value("earlier").toStringList() << work.text, work);
  for (const char* key : {"source", "bestSource"}) settings.remove(key);
  storeWork(task, work);
}

// The releases stored the steps of Undo, the latest last. They stay in the settings until the store has them all.
void migrateDesigns(QSettings& settings, const challenge::Challenge& task) {
  const ChallengeWork work = workIn(settings, task);
  std::vector<Version> versions;
  if (!work.best.text.isEmpty())
    versions.push_back(checkedVersion(task, work.best.text, {{"points", work.best.points}}));
  const QStringList texts = settings.value("earlier").toStringList() << work.text;
  for (qsizetype step = texts.size(); step > 0; --step)
    if (texts[step - 1] != qt(task.start))
      versions.push_back(
          designVersion(task, texts[step - 1], QObject::tr("Edit %1 of %2").arg(step).arg(texts.size())));
  qint64 order = 0;
  for (Version& version : versions) {
    version.timeMs = --order;
    if (!keepVersion(version).isEmpty()) return;
  }
  settings.remove("earlier");
}

}  // namespace

QString stagesDigest(const challenge::Challenge& task) { return qt(exercise::stages_digest(task)); }

screens::TaskWork::Check checkStateOf(const challenge::Challenge& task, const ChallengeWork& work) {
  using enum screens::TaskWork::Check;
  if (work.grade.isEmpty()) return none;
  if (work.gradedStages != stagesDigest(task)) return challenge_changed;
  return isSameDesign(task, work.text, work.graded) ? current : design_changed;
}

BestDesign checkedDesign(const challenge::Challenge& task, const QString& text, const QJsonObject& grade) {
  return {text, stagesDigest(task), grade[u"points"].toInteger(), grade[u"price"].toInteger()};
}

BestDesign betterDesign(const challenge::Challenge& task, const BestDesign& kept, const BestDesign& other) {
  const auto rank = [&](const BestDesign& one) {
    const bool isCurrent = one.isFor(task);
    const bool hasPassed = isCurrent && one.points == challenge::points_possible(task);
    return std::tuple(hasPassed, one.points, isCurrent, -one.price);
  };
  return other.points > 0 && rank(other) > rank(kept) ? other : kept;
}

QString progressText(const challenge::Challenge& task, const ChallengeWork& work) {
  using enum screens::TaskWork::Check;
  const screens::TaskWork::Check state = checkStateOf(task, work);
  const BestDesign& best = work.best;
  const BestDesign own = state == current ? checkedDesign(task, work.text, work.grade) : BestDesign();
  challenge::Challenge shown = task;
  if (best.points > own.points) shown.minutes = 0;  // a card has no room for all three
  QStringList parts{qt(challenge::progress_line(shown, own.points, own.price))};
  if (state == design_changed)
    parts << qt(screens::word("edited"));
  else if (state == current && own.points == 0)
    parts << (work.grade[u"points"].isDouble() ? QObject::tr("%1 points").arg(qt(challenge::points_line(task, 0)))
                                               : QObject::tr("Undecided"));
  else if (state == challenge_changed || (state == none && best.points > 0))
    parts << qt(screens::word("notChecked"));
  else if (state == none && work.text != qt(task.start))
    parts << qt(screens::word("started"));
  const QString unit = state == design_changed ? QString() : QObject::tr(" points");  // for lack of room
  if (best.points > own.points)
    parts << (best.isFor(task) ? QObject::tr("best: %1") : QObject::tr("earlier: %1")).arg(best.points) + unit;
  parts.removeAll(QString());
  return parts.join(QStringLiteral(" · "));
}

QString workKey(const challenge::Challenge& task) {
  const QSettings settings;
  const QStringList keys = settings.childGroups();
  QString own = qt("challenge-") + workDigest(task.name + "/" + task.title);
  if (keys.contains(own)) return own;
  for (const auto& [entry, value] : {std::pair(qt("/stages"), stagesDigest(task)), {qt("/path"), challengeFile(task)}})
    for (const QString& key : keys)
      if (settings.value(key + entry).toString() == value) return key;
  return own;
}

Version designVersion(const challenge::Challenge& task, const QString& text, const QString& reason) {
  return {.draft = {challengeFile(task), {}, {}, text},
          .challenge = workKey(task),
          .title = qt(task.title),
          .reason = reason};
}

Version checkedVersion(const challenge::Challenge& task, const QString& text, const QJsonObject& grade) {
  Version version = designVersion(task, text, {});
  const QJsonValue points = grade[u"points"];
  version.name = points.isDouble()
                     ? QObject::tr("Checked: %1").arg(qt(challenge::points_line(task, points.toInteger())))
                     : QObject::tr("Checked without a result");
  return version;
}

ChallengeWork storedWork(const challenge::Challenge& task) {
  QSettings settings;
  settings.beginGroup(workKey(task));
  if (settings.contains("source")) migrateGrades(settings, task);
  if (settings.contains("earlier")) migrateDesigns(settings, task);
  return workIn(settings, task);
}

QString storeWork(const challenge::Challenge& task, const ChallengeWork& work) {
  QSettings settings;
  settings.beginGroup(workKey(task));
  settings.setValue("stages", stagesDigest(task));
  settings.setValue("path", challengeFile(task));
  // An untouched design follows the author's changes of the start.
  work.text == qt(task.start) ? settings.remove("text") : settings.setValue("text", work.text);
  settings.setValue("hints", work.hintsShown);
  settings.setValue("bestPoints", work.best.points);
  settings.setValue("bestPrice", work.best.price);
  settings.setValue("bestText", work.best.text);
  settings.setValue("bestStages", work.best.stages);
  settings.setValue("grade", QJsonDocument(work.grade).toJson(QJsonDocument::Compact));
  settings.setValue("graded", work.graded);
  settings.setValue("gradedStages", work.gradedStages);
  settings.sync();
  if (settings.status() != QSettings::AccessError) return {};
  return QObject::tr("Your work cannot be stored in %1. Save the design as a file.").arg(settings.fileName());
}

}  // namespace orrery::gui
