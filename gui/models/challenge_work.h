// What a student has done in a challenge. It is stored with the window's settings.
#pragma once

#include <QJsonObject>

#include "models/version_store.h"
#include "screens/task.h"
#include "teaching/challenge/design.h"

namespace orrery::gui {

// Identifies all that a grade depends on. The challenge's prose and comments do not count.
QString stagesDigest(const challenge::Challenge& task);

// The checked design with the most points, and among those the cheapest.
struct BestDesign {
  QString text = {};    // empty if only its figures are known, as in the settings of version 0.4.0
  QString stages = {};  // stagesDigest() at the time of the check
  qint64 points = 0, price = 0;

  // Whether the figures hold for the present stages.
  bool isFor(const challenge::Challenge& task) const { return stages == stagesDigest(task); }
};

struct ChallengeWork {
  QString text = {};
  int hintsShown = 0;
  QJsonObject grade = {};     // of the latest check: a submission of `orrery grade --json`
  QString graded = {};        // the design of that check
  QString gradedStages = {};  // stagesDigest() at that check
  BestDesign best = {};

  qint64 points() const { return grade[u"points"].toInteger(); }
};

// Whether the latest check describes `work.text` under the present stages. A design's title, comments and places of
// cards do not count. Both the challenge's page and its card follow this.
screens::TaskWork::Check checkStateOf(const challenge::Challenge& task, const ChallengeWork& work);
// `grade` is the result of checking `text`.
BestDesign checkedDesign(const challenge::Challenge& task, const QString& text, const QJsonObject& grade);
// A design for earlier stages may still pass, so it yields only to one that is as good.
BestDesign betterDesign(const challenge::Challenge& task, const BestDesign& kept, const BestDesign& other);
// For the gallery. It describes the design that the student would save, and names the best one if that is better.
QString progressText(const challenge::Challenge& task, const ChallengeWork& work);

// Identifies the challenge's work and versions. They stay with a challenge that keeps its name and title, or its
// stages, or its path.
QString workKey(const challenge::Challenge& task);
Version designVersion(const challenge::Challenge& task, const QString& text, const QString& reason);
// Its name gives the points, unless the grade is undecided.
Version checkedVersion(const challenge::Challenge& task, const QString& text, const QJsonObject& grade);

// It first migrates what versions 0.4.0 and 0.5.0 have stored for this challenge.
ChallengeWork storedWork(const challenge::Challenge& task);
// Returns why it failed, or an empty text.
QString storeWork(const challenge::Challenge& task, const ChallengeWork& work);

}  // namespace orrery::gui
