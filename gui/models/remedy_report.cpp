#include "models/remedy_report.h"

#include <QJsonArray>

#include "models/qt_text.h"

namespace orrery::gui {

namespace {

moves::Overrides overridesInReport(const QJsonValue& owner) {
  moves::Overrides overrides;
  for (const auto& one : owner[u"overrides"].toArray())
    overrides.emplace_back(one[u"path"].toString().toStdString(), one[u"value"].toString().toStdString());
  return overrides;
}

ListedRemedy listedRemedyOf(const QJsonValue& json) {
  return {.name = json[u"name"].toString(),
          .detail = json[u"detail"].toString(),
          .figures = json[u"figures"].toString(),
          .price = json[u"price"].toString(),
          .lesson = json[u"lesson"].toString(),
          .holds = json[u"holds"].toString(),
          .left = json[u"left"].toDouble(),
          .isFragile = json[u"fragile"].toBool(),
          .overrides = overridesInReport(json)};
}

void addCauseLines(const QJsonValue& finding, std::vector<CauseLine>& lines) {
  lines.push_back({finding[u"text"].toString(), true});
  for (const auto& line : finding[u"lines"].toArray()) {
    const QString type = line[u"type"].toString();
    if (type == u"helps" || type == u"no_help") continue;
    lines.push_back({QStringLiteral("%1: %2").arg(capitalised(line[u"label"].toString()), line[u"text"].toString()),
                     false, overridesInReport(line)});
  }
}

}  // namespace

RemedyReport remedyReportOf(const QJsonObject& json) {
  RemedyReport report{.rejected = json[u"rejected"].toVariant().toStringList(),
                      .summary = json[u"summary"].toString(),
                      .runnersUp = json[u"runners_up"].toVariant().toStringList()};
  for (const auto& remedy : json[u"remedies"].toArray()) report.remedies.push_back(listedRemedyOf(remedy));
  for (const auto& finding : json[u"findings"].toArray()) addCauseLines(finding, report.causes);
  return report;
}

}  // namespace orrery::gui
