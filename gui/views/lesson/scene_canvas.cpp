#include "views/lesson/scene_canvas.h"

#include <algorithm>
#include <utility>

#include <QPainter>

#include "lesson/highlight.h"
#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

SceneCanvas::SceneCanvas(std::shared_ptr<LessonRun> run, const lesson::Scene& scene, QWidget* parent)
    : QWidget(parent), run_(std::move(run)), scene_(scene), diagram_(run_->diagram(scene.diagram)) {
  setAccessibleName(diagram_ != nullptr ? tr("Diagram") : tr("Stage"));
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  if (diagram_ != nullptr) return;
  stage_ = std::make_unique<StageScene>(run_->session(), run_->marks(), run_->show());
  connect(&stage_->force(), &ForceJob::done, this, [this] {
    stage_->layOutAnew();
    update();
  });
  connect(&Look::instance(), &Look::changed, this, [this] { stage_->rescale(); });
}

void SceneCanvas::play(Instant time, Duration elapsed) {
  RunSession& session = run_->session();
  const RecordId before = session.event();
  seekInScene(session, scene_, time);
  const bool hasJumped = std::exchange(isAtStop_, false) || elapsed <= elapsed_;
  elapsed_ = elapsed;
  if (stage_ != nullptr) hasJumped ? stage_->forgetPassing() : stage_->follow(before, session.event(), elapsed);
  update();
}

void SceneCanvas::showStop() {
  seekInScene(run_->session(), scene_, Instant::max());
  isAtStop_ = true;
  if (stage_ != nullptr) {
    stage_->forgetPassing();
    // A message that has just arrived stays visible.
    const auto last = run_->session().file().event(RecordId{scene_.event});
    if (last && last->record.time == run_->session().time())
      stage_->follow(RecordId{scene_.event - 1}, RecordId{scene_.event}, elapsed_);
  }
  update();
}

QString SceneCanvas::textEquivalent() const {
  if (!isAtStop_) return tr("Playing");
  const run_file::Frame& frame = run_->session().frame();
  try {
    return qt(stage_ != nullptr ? stage_->glyphs().describe(frame) : diagram_->at(frame).summary);
  } catch (const SqliteError& error) {
    return QString::fromUtf8(error.what());
  }
}

void SceneCanvas::resizeEvent(QResizeEvent*) {
  if (stage_ != nullptr) stage_->setSize(size());
}

void SceneCanvas::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  try {
    if (stage_ == nullptr) return paintDiagram(painter);
    stage_->paint(painter, devicePixelRatioF(), elapsed_);
    if (isAtStop_) paintStageHighlight(painter, *stage_);
    const auto hasTerm = [this](NodeId node) { return stage_->pictureOf(node).glyph.term.has_value(); };
    if (std::ranges::none_of(stage_->shown(), hasTerm)) return;
    painter.setFont(Look::instance().words(10));
    painter.setPen(Look::instance().quietInk());
    painter.drawText(rect(), Qt::AlignRight | Qt::AlignBottom, tr("Number beside a node: its term or epoch"));
  } catch (const SqliteError& error) {
    painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap, QString::fromUtf8(error.what()));
  }
}

void SceneCanvas::paintDiagram(QPainter& painter) {
  const RunSession& session = run_->session();
  const picture::Diagram diagram = diagram_->at(session.frame());
  constexpr double kOutlineRoom = 12;
  const double scale = std::min(width() / (diagram.width + kOutlineRoom), height() / (diagram.height + kOutlineRoom));
  const QPointF origin = QRectF(rect()).center() - QPointF(diagram.width, diagram.height) * scale / 2;
  const ShapeMapping mapping{
      [=](picture::Point point) { return origin + QPointF(point.x, point.y) * scale; }, scale, {}, session.time()};
  paintShapes(painter, diagram.shapes, mapping);
  if (isAtStop_) paintShapes(painter, lesson::outlines(diagram, scene_.highlight, session.file().info()), mapping);
}

void SceneCanvas::paintStageHighlight(QPainter& painter, const StageScene& stage) const {
  const Look& look = Look::instance();
  const run_file::RunFile& file = run_->session().file();
  std::vector<NodeId> nodes;
  for (const std::string& name : scene_.highlight.nodes)
    if (const auto node = file.find_node(name)) nodes.push_back(*node);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setBrush(Qt::NoBrush);
  painter.setPen(QPen(look.ink(), 2.5 * look.scale(), Qt::SolidLine, Qt::RoundCap));
  if (const auto event = file.event(RecordId{scene_.highlight.event})) {
    const Record& record = event->record;
    const bool isMessage = record.kind == RecordKind::delivered || record.kind == RecordKind::dropped;
    const auto way = isMessage ? stage.way(record.peer, record.node) : std::nullopt;
    way ? way->draw(painter) : nodes.push_back(record.node);
  }
  for (const NodeId node : nodes) {
    const auto slot = stage.slotOf(node);
    const auto at = stage.pixelsOf(node);
    if (!slot || !at) continue;
    const NodePicture shown = stage.pictureOf(stage.shown()[*slot]);
    const double reach = shown.radius * kArcsReach, margin = 3 * look.scale();
    const QRectF area = QRectF(-reach, -reach, 2 * reach, 2 * reach) | labelAreaOf(shown);
    painter.drawRoundedRect(
        area.translated(*at).adjusted(-margin, -margin, margin, margin) & rect().adjusted(2, 2, -2, -2), 3 * margin,
        3 * margin);
  }
}

}  // namespace orrery::gui
