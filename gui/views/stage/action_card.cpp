#include "views/stage/action_card.h"

#include <algorithm>

#include <QAbstractButton>
#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>

#include "views/common/elided_lines.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

constexpr int kCardWidth = 300;
constexpr int kCardGutter = 18, kCardShadow = 4;  // pixels around the card's face

int cardPixels(double pixels) { return qRound(pixels * Look::instance().scale()); }

class CardButton final : public QAbstractButton {
 public:
  CardButton(const QAction& action, ActionCard::Style style, QWidget* parent)
      : QAbstractButton(parent), action_(action), style_(style) {
    QFont words = Look::instance().words();
    if (style != ActionCard::Style::plain) words.setWeight(hasFace() ? QFont::Medium : QFont::DemiBold);
    setFont(words);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(hasFace() ? QSizePolicy::Ignored : QSizePolicy::Fixed, QSizePolicy::Fixed);
    const auto relabel = [this] {
      setAccessibleName(action_.iconText());
      setToolTip(action_.toolTip());
      updateGeometry();
      update();
    };
    connect(&action, &QAction::changed, this, relabel);
    relabel();
  }

  QSize sizeHint() const override {
    return {fontMetrics().horizontalAdvance(label()) + 2 * kPadding + 1,
            cardPixels(hasFace() ? 30 : 24) + static_cast<int>(lines().size() - 1) * fontMetrics().lineSpacing()};
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    using enum ActionCard::Style;
    const Look& look = Look::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(style_ == outlined ? QPen(colourOf({picture::Ink::quiet, 0, 0.3})) : QPen(Qt::NoPen));
    if (hasFocus()) painter.setPen(QPen(look.of(Tone::serving), 2));
    painter.setBrush(colourOf({picture::Ink::quiet, 0, (style_ == filled ? 0.11 : 0) + (underMouse() ? 0.1 : 0)}));
    const double inset = hasFocus() ? 1 : 0.5;
    painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 6, 6);
    painter.setPen(hasFace() ? look.ink() : style_ == plain ? look.quietInk() : look.of(Tone::serving));
    painter.drawText(rect(), Qt::AlignCenter, lines().join(u'\n'));
  }

 private:
  static constexpr int kPadding = 3;

  bool hasFace() const { return style_ == ActionCard::Style::outlined || style_ == ActionCard::Style::filled; }
  QString label() const { return action_.iconText() + (action_.menu() != nullptr ? QStringLiteral(" ▾") : QString()); }
  QStringList lines() const { return linesWithin(label(), font(), QSizeF(cardPixels(kCardWidth - 50), 1000)); }

  const QAction& action_;
  ActionCard::Style style_;
};

}  // namespace

ActionCard::ActionCard(QWidget& room, QWidget& stage) : QWidget(&room), stage_(stage), column_(new QVBoxLayout(this)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setAttribute(Qt::WA_NoMousePropagation);
  const int side = kCardGutter + cardPixels(15);
  column_->setContentsMargins(side, cardPixels(10), side, cardPixels(15) + kCardShadow);
  column_->setSpacing(cardPixels(3));
  stage.installEventFilter(this);
  connect(&Look::instance(), &Look::changed, this, &QWidget::close);
}

QWidget* ActionCard::makeButton(QAction& action, Style style) {
  auto* button = new CardButton(action, style, this);
  connect(button, &QAbstractButton::clicked, this, [this, button, &action] {
    if (QMenu* menu = action.menu()) return menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
    close();
    action.trigger();
  });
  buttons_ << button;
  if (first_ == nullptr && style != Style::link) first_ = button;
  return button;
}

void ActionCard::addTitle(const QString& title, QAction* corner) {
  setAccessibleName(title);
  auto* label = new QLabel(title, this);
  QFont bold = Look::instance().words(15);
  bold.setWeight(QFont::DemiBold);
  label->setFont(bold);
  label->setWordWrap(true);
  auto* row = new QHBoxLayout;
  row->addWidget(label, 1);
  if (corner != nullptr) row->addWidget(makeButton(*corner, Style::link));
  column_->addLayout(row);
}

void ActionCard::addLine(const QString& text, const QColor& colour) {
  if (text.isEmpty()) return;
  auto* label = new QLabel(text, this);
  label->setWordWrap(true);
  QPalette colours = label->palette();
  colours.setColor(QPalette::WindowText, colour);
  label->setPalette(colours);
  column_->addWidget(label);
}

void ActionCard::addRow(const QList<QAction*>& row, Style style) {
  column_->addSpacing(cardPixels(first_ == nullptr ? 8 : 2));
  auto* line = new QHBoxLayout;
  line->setSpacing(cardPixels(5));
  for (QAction* action : row) {
    if (style == Style::plain && action == row.back()) line->addStretch();
    QWidget* button = makeButton(*action, style);
    line->addWidget(button, style == Style::plain ? 0 : button->sizeHint().width() + cardPixels(40));
  }
  column_->addLayout(line);
}

void ActionCard::showBeside(const QRectF& target, bool takesFocus) {
  ensurePolished();
  const int wide = cardPixels(kCardWidth) + 2 * kCardGutter, high = heightForWidth(wide);
  const QRect area(stage_.mapTo(parentWidget(), QPoint()), stage_.size());
  const QRect beside = target.toRect().translated(area.topLeft());
  const bool isRight = area.right() - beside.right() >= std::min(wide, beside.left() - area.left());
  const int left = std::min(isRight ? beside.right() + 1 : beside.left() - wide, parentWidget()->width() - wide);
  const int top = std::min(std::max(beside.center().y() - high / 2, area.top()), area.bottom() - high);
  setGeometry(std::max(0, left), std::max(0, top), wide, high);
  const QPointF start(isRight ? 0 : wide - kCardGutter, beside.center().y() - y() + 0.5);
  connector_ = {start, start + QPointF(kCardGutter, 0)};
  show();
  raise();
  if (takesFocus && first_ != nullptr) first_->setFocus();
}

void ActionCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paintCardFace(painter, QRectF(rect()).adjusted(kCardGutter + 0.5, 0.5, -kCardGutter - 0.5, -kCardShadow - 0.5));
  painter.drawLine(connector_);
}

void ActionCard::closeEvent(QCloseEvent*) {
  stage_.removeEventFilter(this);
  if (isAncestorOf(window()->focusWidget())) stage_.setFocus();
}

bool ActionCard::focusNextPrevChild(bool next) {
  const qsizetype count = buttons_.size();
  buttons_[(buttons_.indexOf(focusWidget()) + (next ? 1 : count - 1)) % count]->setFocus(Qt::TabFocusReason);
  return true;
}

std::function<void()> ActionCard::responseTo(const QKeyEvent& key) {
  if ((key.modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier) return {};
  if (key.key() == Qt::Key_Escape) return [this] { close(); };
  auto* button = qobject_cast<QAbstractButton*>(window()->focusWidget());
  if (!buttons_.contains(button)) return {};
  if (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter || key.key() == Qt::Key_Space)
    return [button] { button->click(); };
  const QKeySequence typed(Qt::ALT | static_cast<Qt::Key>(key.key()));
  for (QAction* action : actions())
    if (action->menu() == nullptr && QKeySequence::mnemonic(action->text()) == typed)
      return [this, action] {
        close();
        action->trigger();
      };
  return {};
}

bool ActionCard::event(QEvent* event) {
  if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) return QWidget::event(event);
  const std::function<void()> respond = responseTo(*static_cast<QKeyEvent*>(event));
  event->setAccepted(respond != nullptr);
  if (respond == nullptr) return false;
  if (event->type() == QEvent::KeyPress) respond();
  return true;
}

bool ActionCard::eventFilter(QObject*, QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::ShortcutOverride || type == QEvent::KeyPress)
    return static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape && ActionCard::event(event);
  if (type == QEvent::MouseButtonPress || type == QEvent::Wheel || type == QEvent::Resize || type == QEvent::Hide)
    close();
  return false;
}

}  // namespace orrery::gui
