// What a student has done in a challenge. It is stored with the window's settings.
#pragma once

#include <optional>

#include <QJsonObject>
#include <QStringList>

#include "challenge/challenge.h"

namespace orrery::gui {

struct StageResult {
  bool hasPassed = false, isWatchable = true;
  std::optional<std::uint64_t> failingSeed = {};
  QString summary = {};
};

struct ChallengeWork {
  QString text = {};
  QStringList earlier = {};  // for Undo, the latest last
  int hintsShown = 0;
  QJsonObject grade = {};  // of the latest check: a submission of `orrery grade --json`
  QString graded = {};     // identifies the design of that check
  qint64 bestPoints = 0, bestPrice = 0;

  qint64 points() const { return grade[u"points"].toInteger(); }
  // Nothing before the first check.
  std::optional<StageResult> resultOf(std::size_t stage) const;
};

// Work belongs to a challenge's name and title, so it survives a move or a correction of the file. A grade belongs to
// the file's exact text.
ChallengeWork storedWork(const challenge::Challenge& task);
// Returns why it failed, or an empty text.
QString storeWork(const challenge::Challenge& task, const ChallengeWork& work);

}  // namespace orrery::gui
