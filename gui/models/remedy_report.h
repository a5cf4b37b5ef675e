// The report of `orrery explain`, as the panel "What would help" shows it.
#pragma once

#include <vector>

#include <QJsonObject>
#include <QStringList>

#include "analysis/moves/overrides.h"

namespace orrery::gui {

// The members are those of explain::Remedy.
struct ListedRemedy {
  QString name, detail, figures, price, lesson, holds;
  double left = 0;
  bool isFragile = false;  // it suits only the user's fault
  moves::Overrides overrides = {};

  bool operator==(const ListedRemedy&) const = default;
};

struct CauseLine {
  QString text;
  bool isFinding = false;           // the following lines explain it
  moves::Overrides overrides = {};  // of the rerun that tested it, if there is one

  bool operator==(const CauseLine&) const = default;
};

struct RemedyReport {
  std::vector<ListedRemedy> remedies = {};
  std::vector<CauseLine> causes = {};  // empty if nothing went wrong
  QStringList rejected = {};
  QString summary = {};
  QStringList runnersUp = {};
};

// Reads what explain::report_json() writes.
RemedyReport remedyReportOf(const QJsonObject& json);

}  // namespace orrery::gui
