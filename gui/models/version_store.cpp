#include "models/version_store.h"

#include <algorithm>

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QJsonDocument>
#include <QSettings>
#include <QStandardPaths>

#include "models/save_file.h"

namespace orrery::gui {

namespace {

QString& chosenVersionFolder() {
  static QString folder;
  return folder;
}

QString versionPath(const Version& version) {
  const QByteArray identity = (version.challenge + u'\n' + version.draft.text).toUtf8();
  const QByteArray digest = QCryptographicHash::hash(identity, QCryptographicHash::Sha256).toHex().left(32);
  return QDir(versionFolder()).filePath(QString::fromLatin1(digest) + QStringLiteral(".json"));
}

std::optional<Version> readVersion(const QString& path) {
  const QJsonObject stored = readJsonObject(path);
  const std::optional<KeptDraft> draft = draftIn(stored);
  if (!draft) return std::nullopt;
  return Version{.draft = *draft,
                 .challenge = stored[u"challenge"].toString(),
                 .title = stored[u"title"].toString(),
                 .name = stored[u"name"].toString(),
                 .reason = stored[u"reason"].toString(),
                 .timeMs = stored[u"time_ms"].toInteger()};
}

// One action can keep two versions within a millisecond, and they must stay in order.
qint64 nextVersionTimeMs() {
  static qint64 latest = 0;
  latest = std::max(latest + 1, QDateTime::currentMSecsSinceEpoch());
  return latest;
}

QString writeVersion(const Version& version) {
  QJsonObject stored = jsonOf(version.draft);
  stored[u"challenge"] = version.challenge;
  stored[u"title"] = version.title;
  stored[u"name"] = version.name;
  stored[u"reason"] = version.reason;
  stored[u"time_ms"] = version.timeMs != 0 ? version.timeMs : nextVersionTimeMs();
  QDir().mkpath(versionFolder());
  const QString error = saveFile(versionPath(version), QJsonDocument(stored).toJson());
  return error.isEmpty() ? error : QObject::tr("This version cannot be kept: %1").arg(error);
}

// Each run is a list of its scenario, variant, seed, text, name and title. The text has the seed too.
void migrateKeptRuns() {
  QSettings settings;
  const QString key = QStringLiteral("keptRuns");
  qint64 order = 0;
  for (const QVariant& stored : settings.value(key).toList()) {
    const QStringList run = stored.toStringList();
    const Version version{.draft = {run.value(0), run.value(1), {}, run.value(3)},
                          .title = run.value(5),
                          .name = run.value(4),
                          .timeMs = --order};
    if (!keepVersion(version).isEmpty()) return;
  }
  if (order != 0) settings.remove(key);
}

}  // namespace

QJsonObject jsonOf(const KeptDraft& draft) {
  return {{"subject", draft.subject},
          {"variant", draft.variant},
          {"source", draft.source},
          {"text", draft.text},
          {"is_copy", draft.isCopy}};
}

std::optional<KeptDraft> draftIn(const QJsonObject& object) {
  if (!object[u"text"].isString()) return std::nullopt;
  return KeptDraft{object[u"subject"].toString(), object[u"variant"].toString(), object[u"source"].toString(),
                   object[u"text"].toString(), object[u"is_copy"].toBool()};
}

QJsonObject readJsonObject(const QString& path) {
  QFile file(path);
  return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object() : QJsonObject();
}

QString Version::label() const {
  return name.isEmpty() || reason.isEmpty() ? name + reason : name + QStringLiteral(" · ") + reason;
}

QString Version::timeText() const {
  return timeMs > 0 ? QDateTime::fromMSecsSinceEpoch(timeMs).toString(u"d MMM yyyy, HH:mm") : QString();
}

QString keepVersion(const Version& version) {
  return readVersion(versionPath(version)) ? QString() : writeVersion(version);
}

QString recordVersion(Version version) {
  const Version earlier = readVersion(versionPath(version)).value_or(Version());
  if (version.name.isEmpty()) version.name = earlier.name;
  if (version.reason.isEmpty()) version.reason = earlier.reason;
  return writeVersion(version);
}

std::vector<Version> storedVersions() {
  migrateKeptRuns();
  std::vector<Version> all;
  for (const QFileInfo& file : QDir(versionFolder()).entryInfoList({QStringLiteral("*.json")}, QDir::Files))
    if (std::optional<Version> version = readVersion(file.filePath())) all.push_back(*std::move(version));
  std::ranges::stable_sort(all, std::greater(), &Version::timeMs);
  return all;
}

QString versionFolder() {
  if (!chosenVersionFolder().isEmpty()) return chosenVersionFolder();
  return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/orrery/versions");
}

void setVersionFolder(const QString& path) { chosenVersionFolder() = path; }

}  // namespace orrery::gui
