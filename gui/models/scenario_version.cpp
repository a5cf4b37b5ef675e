#include "models/scenario_version.h"

#include <QFileInfo>
#include <QLocale>

#include "models/qt_text.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "screens/run_list.h"
#include "study/builder/system_builder.h"

namespace orrery::gui {

namespace {

QString groupsPhrase(const ScenarioText& text) {
  constexpr qsizetype kGroupsMax = 4;
  QStringList names;
  for (const std::string& group : builder::SystemBuilder(text, {}).groups()) names << qt(group);
  if (names.size() > kGroupsMax)
    names = names.first(kGroupsMax - 1) << QObject::tr("%1 more groups").arg(names.size() - kGroupsMax + 1);
  return QLocale(QLocale::English, QLocale::UnitedKingdom).createSeparatedList(names);
}

}  // namespace

Version scenarioVersion(KeptDraft draft, const QString& reason) {
  const ScenarioText before = scenario_text_as(draft.source.toStdString(), draft.subject.toStdString());
  const ScenarioText after = scenario_text_as(draft.text.toStdString(), draft.subject.toStdString());
  const LoadOptions options{draft.variant.toStdString(), {}};
  const auto original = load_scenario_text(before, options), changed = load_scenario_text(after, options);
  const QString phrase = original && changed ? qt(screens::changes_phrase(*original, *changed)) : groupsPhrase(after);
  const QFileInfo file(draft.subject);
  QString title = file.fileName();
  for (const ScenarioText* text : {&before, &after})
    if (const std::string own = text_at(parse_map(text->text).value_or(empty_map()), "title"); !own.empty())
      title = qt(own);
  // The window may be started in another folder next time.
  if (file.isFile()) draft.subject = file.absoluteFilePath();
  return {.draft = std::move(draft),
          .title = title,
          .name = phrase.isEmpty() ? phrase : QObject::tr("With %1").arg(phrase),
          .reason = reason};
}

std::optional<QString> overwrittenText(const QString& path, const QString& text) {
  if (!QFileInfo(path).isFile()) return std::nullopt;
  const QString held = qt(read_text_file(path.toStdString()).value_or("")).remove(u'\r');
  return held.isEmpty() || held == text ? std::nullopt : std::optional(held);
}

}  // namespace orrery::gui
