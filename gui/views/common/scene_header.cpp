#include "views/common/scene_header.h"

#include <QHelpEvent>
#include <QToolTip>

#include "models/qt_text.h"
#include "view/claim/framing.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"
#include "views/stage/stage.h"

namespace orrery::gui {

SceneHeader::SceneHeader(RunSession& session, Stage& stage, const Claims& claims, std::optional<std::size_t> position,
                         QWidget* parent)
    : QWidget(parent), session_(session), stage_(stage), claims_(claims), position_(position) {
  setAccessibleName(tr("Headline"));
  for (const auto changed : {&RunSession::moved, &RunSession::grew})
    connect(&session_, changed, this, qOverload<>(&QWidget::update));
  connect(&claims_, &Claims::changed, this, qOverload<>(&QWidget::update));
  followLook(*this, [this] { fitHeight(); });
}

void SceneHeader::setNarration(Narration narration) {
  narration_ = narration;
  update();
}

std::string SceneHeader::headline() const try {
  if (narration_ == Narration::none) return {};
  const bool isOver = narration_ == Narration::conditionThenResult && session_.time() >= session_.reached();
  if ((isOver || narration_ == Narration::consequence) && !session_.consequence().empty())
    return session_.consequence();
  if (isOver && stage_.content().closing.empty() && !claims_.closingSentence().empty())
    return qt(claims_.closingSentence()).simplified().toStdString();
  return scene::headline_of(stage_.scene().reader(), stage_.content());
} catch (const SqliteError& error) {
  return error.what();
}

picture::Diagram SceneHeader::draw() const {
  constexpr double kWidthMin = 240;
  std::span<const scene::Claim> claims = claims_.all();
  if (position_) claims = *position_ < claims.size() ? claims.subspan(*position_, 1) : claims.first(0);
  const std::string text = headline();
  scene::HeaderExtras extras{&session_.file().info()};
  if (scene::RivalRun* rival = claims_.rival(); rival != nullptr && session_.time() < session_.reached()) {
    extras.rival = rival->name();
    try {
      extras.rival_text = rival->difference_at(session_.time(), stage_.content());
    } catch (const SqliteError& error) {
      extras.rival_text = error.what();
    }
  }
  return scene::draw_header(text, claims, session_.time(), std::max(kWidthMin, width() / Look::instance().scale()),
                            extras);
}

QString SceneHeader::textEquivalent() const { return qt(draw().summary); }

void SceneHeader::fitHeight() {
  setFixedHeight(scaledPixels(scene::draw_header({}, {}, {}, width() / Look::instance().scale()).height));
}

void SceneHeader::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), Look::instance().ground());
  paintShapes(painter, draw().shapes, uniformMapping({}, Look::instance().scale()));
}

bool SceneHeader::event(QEvent* happened) {
  if (happened->type() == QEvent::Resize) fitHeight();
  if (happened->type() != QEvent::ToolTip) return QWidget::event(happened);
  const auto* help = static_cast<QHelpEvent*>(happened);
  const picture::Diagram drawn = draw();
  const picture::Shape* shape = shapeAt(drawn.shapes, uniformMapping({}, Look::instance().scale()), help->pos());
  QToolTip::showText(help->globalPos(), qt(shape != nullptr ? shape->tip : drawn.summary), this);
  return true;
}

}  // namespace orrery::gui
