// The earlier versions of a user's scenarios and designs. A version is kept when the work is saved, checked, replaced
// or left. Each is a file that is named after its text, so equal texts are kept once and several windows need no lock.
// Nothing deletes a version.
#pragma once

#include <optional>
#include <vector>

#include <QJsonObject>
#include <QString>

namespace orrery::gui {

struct KeptDraft {
  QString subject, variant;
  QString source;  // what the subject's file held
  QString text;
  bool isCopy = false;  // it must not be saved over the subject's file
};

QJsonObject jsonOf(const KeptDraft& draft);
// Nothing unless the object has a text.
std::optional<KeptDraft> draftIn(const QJsonObject& object);
// Empty if the file cannot be read.
QJsonObject readJsonObject(const QString& path);

struct Version {
  KeptDraft draft = {};    // of a design, the subject is its challenge's file
  QString challenge = {};  // identifies the challenge of a design; empty for a scenario
  QString title = {};      // of the scenario or challenge
  QString name = {};       // what the text is: "With three crashes", "Checked: 35 of 100"
  QString reason = {};     // why it was kept: "Before Start again"
  qint64 timeMs = 0;       // since the epoch; 0: now; negative: unknown, and the value only gives the order

  // The name and the reason.
  QString label() const;
  // Empty if it is unknown.
  QString timeText() const;
};

// For a text that is replaced or left. If it is kept already, nothing changes. Returns the error, or an empty text.
QString keepVersion(const Version& version);
// For a text that is saved or checked. If it is kept already, it gets the new time, and any new name or reason.
QString recordVersion(Version version);
// The latest first. It first moves the changed runs that version 0.5.0 kept in the settings into the store.
std::vector<Version> storedVersions();

QString versionFolder();
// In place of the user's own folder.
void setVersionFolder(const QString& path);

}  // namespace orrery::gui
