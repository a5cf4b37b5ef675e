#include "views/build/sketch_page.h"

#include "models/qt_text.h"
#include "scenario/document/yaml_nodes.h"
#include "study/builder/system_sketch.h"
#include "view/claim/framing.h"
#include "view/patterns/emblems.h"
#include "views/common/empty_state.h"
#include "views/common/look.h"
#include "views/common/top_bar.h"
#include "views/editor/editor_desk.h"

namespace orrery::gui {

namespace {

// As much as a run's timeline and the row above it take, so that the cards stay about where they are.
constexpr int kFooterHeight = 180, kToolRowHeight = 39;

}  // namespace

SketchPage::SketchPage(EditorDesk& desk, QWidget* parent)
    : QWidget(parent), desk_(desk), bar_(new TopBar(tr("Return to the start screen"), this)) {
  setAccessibleName(tr("Stage"));
  setFocusPolicy(Qt::StrongFocus);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->addWidget(bar_);
  column->addStretch();
  connect(&desk_, &EditorDesk::changed, this, &SketchPage::refresh);
  connect(&Look::instance(), &Look::changed, this, &SketchPage::refresh);
}

QRect SketchPage::stageArea() const {
  const int top = bar_->height() + scaledPixels(scene::kHeaderHeight);
  return {0, top, width() - leftFree_, std::max(100, height() - top - scaledPixels(kFooterHeight + kToolRowHeight))};
}

ShapeMapping SketchPage::mapping() const { return uniformMapping(stageArea().topLeft(), Look::instance().scale()); }

DrawnScene SketchPage::scene() {
  return {[this] { return std::span<const picture::Shape>(sketch_.shapes); }, [this] { return mapping(); },
          [this](NodeId node) { return groups_.at(index(node)); },
          [this](QPointF at) {
            const QRect area = stageArea();
            return std::pair((at.x() - area.x()) / area.width(), (at.y() - area.y()) / area.height());
          }};
}

void SketchPage::leaveRoom(int pixels) {
  if (std::exchange(leftFree_, pixels) != pixels) refresh();
}

void SketchPage::refresh() {
  if (!desk_.isActive() || isHidden()) return;
  const builder::SystemBuilder& system = desk_.system();
  const QSizeF size = QSizeF(stageArea().size()) / Look::instance().scale();
  const QString title = qt(text_at(system.root(), "title")).simplified();
  bar_->setTitle(title.isEmpty() ? tr("Draft scenario") : title);
  groups_ = system.groups();
  isBlank_ = builder::isBlank(system);
  header_ = scene::draw_header(builder::adviceFor(system), {}, {}, std::max(600.0, size.width()));
  sketch_ = builder::sketchOf(system, {size.width(), size.height()});
  update();
}

QString SketchPage::textEquivalent() const { return qt(header_.summary + "\n" + sketch_.summary); }

void SketchPage::paintEvent(QPaintEvent* /*event*/) {
  const Look& look = Look::instance();
  QPainter painter(this);
  paintShapes(painter, header_.shapes, uniformMapping(QPointF(0, bar_->height()), look.scale()));
  paintShapes(painter, sketch_.shapes, mapping());
  painter.setRenderHint(QPainter::Antialiasing);
  const int top = groups_.empty() ? stageArea().top() : height() - scaledPixels(kFooterHeight);
  const QRect card = rect().adjusted(24, top, -24 - leftFree_, -24);
  painter.setPen(isBlank_ ? QPen(colourOf({picture::Ink::quiet, 0, 0.4}), 1.5, Qt::DashLine) : QPen(look.hairline()));
  painter.setBrush(look.panel());
  painter.drawRoundedRect(card, 14, 14);
  if (!groups_.empty())
    return paintEmptyState(painter, card, tr("No timeline yet"),
                           tr("The system runs as soon as it is complete and has no errors."));
  paintEmptyState(painter, card, isBlank_ ? tr("Drop a part here") : tr("The scenario's text has an error"),
                  isBlank_ ? tr("Connect two parts, and the system runs at once.")
                           : tr("Press F8 to go to the marked line. Correct it to see the system here."));
  if (!isBlank_) return;
  const picture::Diagram& example = picture::emblems().front().picture;
  paintShapes(painter, example.shapes,
              fittedMapping(example, QRectF(card.center() - QPoint(130, 160), QSize(260, 120))));
}

}  // namespace orrery::gui
