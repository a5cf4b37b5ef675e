#include "presenters/draft_backup.h"

#include <QDir>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QUuid>

#include "models/save_file.h"

namespace orrery::gui {

namespace {

QDir backupFolder() {
  return QDir(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation))
      .filePath(QStringLiteral("orrery/drafts"));
}

}  // namespace

DraftBackup::DraftBackup()
    : DraftBackup(backupFolder().filePath(QUuid::createUuid().toString(QUuid::Id128) + QStringLiteral(".json"))) {}

DraftBackup::DraftBackup(const QString& path) : path_(path), lock_(path + QStringLiteral(".lock")) {
  backupFolder().mkpath(QStringLiteral("."));
  // A lock is stale only when its process is gone, however old it is.
  lock_.setStaleLockTime(0);
  lock_.tryLock();
}

DraftBackup::~DraftBackup() {
  if (lock_.isLocked() && !path_.isEmpty()) QFile::remove(path_);
}

std::unique_ptr<DraftBackup> DraftBackup::orphan() {
  for (const QFileInfo& file : backupFolder().entryInfoList({QStringLiteral("*.json")}, QDir::Files, QDir::Time)) {
    std::unique_ptr<DraftBackup> backup(new DraftBackup(file.filePath()));
    if (backup->lock_.isLocked() && backup->read()) return backup;
    backup->abandon();
  }
  return nullptr;
}

QString DraftBackup::write(const KeptDraft& draft) const {
  return saveFile(path_, QJsonDocument(jsonOf(draft)).toJson());
}

std::optional<KeptDraft> DraftBackup::read() const { return draftIn(readJsonObject(path_)); }

}  // namespace orrery::gui
