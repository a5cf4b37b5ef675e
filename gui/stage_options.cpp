#include "stage_options.h"

#include "models/qt_text.h"
#include "scenario/picture_name.h"
#include "views/compare/compare_room.h"
#include "views/stage/stage.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"
#include "window_command.h"

namespace orrery::gui {

QString applyStageOptions(Stage& stage, RunSession& session, const WindowCommand& command) {
  if (!command.diagram.isEmpty() && !stage.showDiagram(command.diagram.toStdString())) {
    QStringList ids;
    for (const auto& one : stage.diagrams().offered()) ids << qt(diagram_name(one.id));
    ids << QLatin1String(DiagramPane::kNone);
    return QObject::tr("this run has no diagram '%1'; available: %2")
        .arg(qt(diagram_name(command.diagram.toStdString())), ids.join(QLatin1String(", ")));
  }
  if (command.isDiagramOnly && command.diagram.isEmpty() && !stage.diagrams().isShown())
    stage.showDiagram(stage.diagrams().next());
  if (command.isDiagramOnly && !stage.diagrams().isShown()) return QObject::tr("--diagram-only: no diagram is shown");
  if (command.request && !stage.followRequest(*command.request))
    return QObject::tr("--request: this run has no request %1").arg(qt(command.request->argument()));
  if (command.follow.isEmpty()) return {};
  const auto node = session.file().find_node(command.follow.toStdString());
  if (!node) return QObject::tr("--follow: this run has no node '%1'").arg(command.follow);
  const bool isFound = stage.followRequestAt(*node, command.until.value_or(command.seek.value_or(session.time())));
  if (!command.diagram.isEmpty()) stage.showDiagram(command.diagram.toStdString());
  return isFound ? QString() : QObject::tr("--follow: no request passes %1 at this time").arg(command.follow);
}

QString applyStageOptions(MainWindow& window, const WindowCommand& command) {
  if (CompareRoom* two = window.compareRoom()) {
    const QString error = applyStageOptions(two->stage(0), *two->comparison().sides()[0].session, command);
    return error.isEmpty() ? applyStageOptions(two->stage(1), *two->comparison().sides()[1].session, command) : error;
  }
  if (window.room() == nullptr) return {};
  if (command.isNarrationHidden) window.room()->setNarrationHidden(true);
  return applyStageOptions(window.room()->stage(), window.room()->session(), command);
}

void applyStageOptionsLater(MainWindow& window, const WindowCommand& command) {
  const auto whenOpened = [&window, command] {
    RunRoom& room = *window.room();
    if (command.isNarrationHidden) room.setNarrationHidden(true);
    const auto isDone = std::make_shared<bool>(false);
    const auto apply = [&window, &room, command, isDone] {
      const bool mustWait = (!command.follow.isEmpty() || command.request) && room.session().isRecording();
      if (mustWait || std::exchange(*isDone, true)) return;
      if (const QString error = applyStageOptions(window, command); !error.isEmpty()) room.showFailure(error);
    };
    QObject::connect(&room.session(), &RunSession::grew, &room, apply);
    apply();
  };
  if (window.room() != nullptr) return whenOpened();
  QObject::connect(&window, &MainWindow::roomOpened, &window, whenOpened, Qt::SingleShotConnection);
}

}  // namespace orrery::gui
