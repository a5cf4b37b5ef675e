#include "models/challenge_work.h"

#include <algorithm>

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSettings>

#include "models/qt_text.h"

namespace orrery::gui {

namespace {

QString workDigest(const std::string& text) {
  return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex().left(16));
}

QString workGroup(const challenge::Challenge& task) {
  return qt("challenge-") + workDigest(task.name + "/" + task.title);
}

}  // namespace

std::optional<StageResult> ChallengeWork::resultOf(std::size_t stage) const {
  const QJsonValue json = grade[u"stages"][static_cast<qsizetype>(stage)];
  if (!json.isObject()) return std::nullopt;
  StageResult result{.hasPassed = json[u"status"].toString() == u"passed",
                     .isWatchable = json[u"watchable"].toBool(true),
                     .summary = json[u"summary"].toString()};
  if (!result.hasPassed && json[u"seed"].isDouble()) result.failingSeed = json[u"seed"].toVariant().toULongLong();
  return result;
}

ChallengeWork storedWork(const challenge::Challenge& task) {
  QSettings settings;
  settings.beginGroup(workGroup(task));
  ChallengeWork work{.text = settings.value("text", qt(task.start)).toString(),
                     .earlier = settings.value("earlier").toStringList(),
                     .hintsShown = std::clamp(settings.value("hints").toInt(), 0, static_cast<int>(task.hints.size())),
                     .bestPoints = settings.value("bestPoints").toLongLong(),
                     .bestPrice = settings.value("bestPrice").toLongLong()};
  if (settings.value("source").toString() != workDigest(task.source)) return work;
  work.grade = QJsonDocument::fromJson(settings.value("grade").toByteArray()).object();
  work.graded = settings.value("graded").toString();
  return work;
}

QString storeWork(const challenge::Challenge& task, const ChallengeWork& work) {
  constexpr qsizetype kStoredUndos = 10;
  QSettings settings;
  settings.beginGroup(workGroup(task));
  // An untouched design follows the author's changes of the start.
  work.text == qt(task.start) ? settings.remove("text") : settings.setValue("text", work.text);
  settings.setValue("earlier", work.earlier.last(std::min(kStoredUndos, work.earlier.size())));
  settings.setValue("hints", work.hintsShown);
  settings.setValue("bestPoints", work.bestPoints);
  settings.setValue("bestPrice", work.bestPrice);
  settings.setValue("source", workDigest(task.source));
  settings.setValue("grade", QJsonDocument(work.grade).toJson(QJsonDocument::Compact));
  settings.setValue("graded", work.graded);
  settings.sync();
  if (settings.status() != QSettings::AccessError) return {};
  return QObject::tr("Your work cannot be stored in %1. Save the design as a file.").arg(settings.fileName());
}

}  // namespace orrery::gui
