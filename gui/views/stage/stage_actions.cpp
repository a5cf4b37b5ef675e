#include "views/stage/stage_actions.h"

#include "views/common/actions.h"
#include "views/stage/stage.h"

namespace orrery::gui {

QList<QAction*> makeDiagramActions(QWidget& room, Stage& stage) {
  if (stage.diagrams().offered().empty()) return {};
  return {
      makeAction(room, Stage::tr("Next diagram"), Stage::tr("Show the next pattern diagram, or the scene"),
                 {QKeySequence(Qt::Key_I)}, [&stage] { stage.showDiagram(stage.diagrams().next()); }),
      makeAction(room, Stage::tr("Diagram or scene"), Stage::tr("Switch between the pattern's diagram and the scene"),
                 {QKeySequence(Qt::SHIFT | Qt::Key_I)}, [&stage] {
                   stage.showDiagram(stage.diagrams().isShown() ? DiagramPane::kNone : stage.diagrams().next());
                 })};
}

QList<QAction*> makeRequestActions(QWidget& room, Stage& stage) {
  return {
      makeAction(room, Stage::tr("Follow a request"),
                 Stage::tr("Follow the request of the selected event or node, or the latest one; again to stop"),
                 {QKeySequence(Qt::Key_Y)}, [&stage] { stage.toggleFollowing(); }),
      makeAction(room, Stage::tr("Next step of the request"), Stage::tr("Go to the followed request's next message"),
                 {QKeySequence(Qt::ALT | Qt::Key_Right)}, [&stage] { stage.stepRequest(1); }),
      makeAction(room, Stage::tr("Previous step of the request"),
                 Stage::tr("Go to the followed request's previous message"), {QKeySequence(Qt::ALT | Qt::Key_Left)},
                 [&stage] { stage.stepRequest(-1); }),
      makeAction(room, Stage::tr("Follow the next request"),
                 Stage::tr("Follow the next request of the run or of the finding"),
                 {QKeySequence(Qt::ALT | Qt::Key_Down)}, [&stage] { stage.followNeighbour(1); }),
      makeAction(room, Stage::tr("Follow the previous request"),
                 Stage::tr("Follow the previous request of the run or of the finding"),
                 {QKeySequence(Qt::ALT | Qt::Key_Up)}, [&stage] { stage.followNeighbour(-1); }),
      makeAction(room, Stage::tr("History of the request's key"),
                 Stage::tr("Switch between the request's calls and the history of its key"),
                 {QKeySequence(Qt::SHIFT | Qt::Key_Y)}, [&stage] { stage.toggleRequestHistory(); }),
      makeAction(room, Stage::tr("Expand the request"),
                 Stage::tr("Give the request's chart the whole stage, or half of it"),
                 {QKeySequence(Qt::ALT | Qt::Key_Y)}, [&stage] { stage.toggleRequestExpanded(); })};
}

}  // namespace orrery::gui
