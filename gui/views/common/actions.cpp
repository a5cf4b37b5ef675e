#include "views/common/actions.h"

#include <QPainter>

#include "views/common/later.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

constexpr double kIconSide = 20;

void paintIcon(QPainter& painter, TransportIcon icon) {
  const auto triangle = [&](double left, double right) {
    painter.drawPolygon(QPolygonF(QList<QPointF>{{left, 4}, {right, kIconSide / 2}, {left, kIconSide - 4}}));
  };
  const auto bar = [&](double left) { painter.drawRect(QRectF(left, 4, 2.5, kIconSide - 8)); };
  if (icon < TransportIcon::play) painter.setTransform(QTransform(-1, 0, 0, 1, kIconSide, 0), true);  // mirrored
  switch (icon) {
    case TransportIcon::toStart:
    case TransportIcon::toEnd:
      triangle(4, 13);
      bar(14.5);
      break;
    case TransportIcon::previous:
    case TransportIcon::next:
      triangle(3, 10);
      triangle(10, 17);
      break;
    case TransportIcon::stepBack:
    case TransportIcon::step:
      bar(4);
      triangle(9, 16);
      break;
    case TransportIcon::play: triangle(5, 17); break;
    case TransportIcon::pause:
      painter.drawRect(QRectF(5, 4, 3.5, kIconSide - 8));
      painter.drawRect(QRectF(11.5, 4, 3.5, kIconSide - 8));
      break;
  }
}

QString withKey(const QString& tip, const QAction& action) {
  const QString key = action.shortcut().toString(QKeySequence::NativeText);
  return key.isEmpty() ? tip : QStringLiteral("%1 (%2)").arg(tip, key);
}

}  // namespace

QIcon transportIcon(TransportIcon icon) {
  constexpr int kRatio = 4;
  QPixmap pixmap(static_cast<int>(kIconSide) * kRatio, static_cast<int>(kIconSide) * kRatio);
  pixmap.fill(Qt::transparent);
  QPainter painter(&pixmap);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.scale(kRatio, kRatio);
  painter.setPen(Qt::NoPen);
  painter.setBrush(Look::instance().ink());
  paintIcon(painter, icon);
  painter.end();
  return QIcon(pixmap);
}

void disableAction(QAction& action, const QString& reason) {
  action.setEnabled(false);
  action.setToolTip(withKey(reason, action));
}

QAction* makeSeparator(QObject& owner) {
  auto* separator = new QAction(&owner);
  separator->setSeparator(true);
  return separator;
}

QAction* makeAction(QWidget& widget, const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                    std::function<void()> act) {
  auto* action = new QAction(text, &widget);
  action->setShortcuts(keys);
  action->setToolTip(withKey(tip, *action));
  action->setStatusTip(tip);
  widget.addAction(action);
  QObject::connect(action, &QAction::triggered, &widget,
                   [&widget, act = std::move(act)] { afterDialogs(widget, act); });
  return action;
}

}  // namespace orrery::gui
