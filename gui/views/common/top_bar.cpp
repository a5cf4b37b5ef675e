#include "views/common/top_bar.h"

#include <QEvent>
#include <QMenu>
#include <QShortcut>

#include "views/common/look.h"

namespace orrery::gui {

namespace {

// In pixels at scale 1.
constexpr int kBarHeight = 46, kBarMargin = 14, kBarGap = 14, kSubjectWidthMin = 590;

bool isInBar(const QWidget* part) { return part != nullptr && !part->isHidden(); }

void placeInBar(QWidget& part, int left, const QRect& line, int width) {
  const int height = std::min(part.sizeHint().height(), line.height());
  part.setGeometry(left, line.top() + (line.height() - height) / 2, width, height);
}

}  // namespace

TopBar::TopBar(const QString& wayBack, QWidget* parent)
    : QWidget(parent),
      back_(new Pill(tr("‹ Back"), Pill::Style::flat, this)),
      title_(new ElidedLabel(this)),
      buttons_(new QWidget(this)),
      menu_(new Pill(tr("Menu"), Pill::Style::flat, this)) {
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  buttons_->setLayout(new QHBoxLayout);
  buttons_->layout()->setContentsMargins(0, 0, 0, 0);
  buttons_->layout()->setSpacing(0);
  back_->setInk(picture::Ink::quiet);
  setWayBack(wayBack);
  back_->setHidden(wayBack.isEmpty());
  connect(back_, &Pill::clicked, this, &TopBar::backWanted);
  menu_->setMenu(new QMenu(menu_));
  followLook(*this, [this] { arrange(); });
}

void TopBar::setWayBack(const QString& wayBack) { back_->setToolTip(wayBack.toHtmlEscaped()); }

void TopBar::setTitle(const QString& title) {
  title_->setText(title);
  arrange();
}

void TopBar::setRun(Pill* list, Pill* verdict) {
  list_ = list;
  verdict_ = verdict;
  setTabOrder(back_, list_);
  setTabOrder(list_, verdict_);
}

void TopBar::addButton(Pill* button) {
  buttons_->layout()->addWidget(button);
  setTabOrder(button, menu_);
}

void TopBar::setMenus(const QList<QAction*>& menus) {
  menu_->menu()->addActions(menus);
  for (QAction* entry : menus)
    connect(new QShortcut(QKeySequence::mnemonic(entry->text()), menu_), &QShortcut::activated, this, [this, entry] {
      if (!entry->isEnabled()) return;
      QMenu* opened = QMenu::menuInAction(entry);
      opened->popup(mapToGlobal(QPoint(width() - opened->sizeHint().width(), height())));
      opened->setActiveAction(opened->actions().value(0));
    });
}

void TopBar::setPresenting(bool presenting) {
  for (QWidget* part : std::initializer_list<QWidget*>{back_, buttons_, menu_}) part->setVisible(!presenting);
  arrange();
}

// Only the width decides on the second line, so the bar keeps its height from one run to the next.
void TopBar::arrange() {
  const int margin = scaledPixels(kBarMargin), gap = scaledPixels(kBarGap);
  const QRect line(margin, 0, width() - 2 * margin, scaledPixels(kBarHeight) - 1);
  QRect rest = line;
  if (isInBar(back_)) {
    placeInBar(*back_, rest.left(), line, back_->sizeHint().width());
    rest.setLeft(back_->geometry().right() + 1);
  }
  for (QWidget* part : QWidgetList{menu_, buttons_}) {
    if (!isInBar(part)) continue;
    rest.setRight(rest.right() - part->sizeHint().width());
    placeInBar(*part, rest.right() + 1, line, part->sizeHint().width());
  }
  const bool hasSecondLine = list_ != nullptr && rest.width() < scaledPixels(kSubjectWidthMin);
  setFixedHeight((hasSecondLine ? 2 : 1) * line.height() + 1);
  arrangeSubject((hasSecondLine ? line.translated(0, line.height()) : rest).adjusted(gap * 2 / 3, 0, -gap / 2, 0));
}

void TopBar::arrangeSubject(QRect area) {
  const int gap = scaledPixels(kBarGap), share = std::max(scaledPixels(150), area.width() * 3 / 10);
  const int whole = QFontMetrics(Look::instance().heading()).horizontalAdvance(title_->text()) + 2;
  int listWidth = 0;
  if (list_ != nullptr) {
    // A name tells every change, and a verdict every cost, so both can be long.
    list_->setWrapWidth(share - 2 * gap);
    listWidth = list_->sizeHint().width();
    verdict_->setWrapWidth(std::max(share, area.width() - whole - listWidth - 2 * gap) - 2 * gap);
    placeInBar(*verdict_, area.right() + 1 - verdict_->sizeHint().width(), area, verdict_->sizeHint().width());
    area.setRight((isInBar(verdict_) ? verdict_->x() : area.right()) - gap);
  }
  const int room = std::max(0, area.width() - (list_ != nullptr ? listWidth + gap : 0));
  title_->setFont(Look::instance().heading(whole <= room ? 15 : 12));
  title_->setWordWrap(whole > room);
  title_->setGeometry(area.left(), area.top(), std::min(whole, room), area.height());
  if (list_ != nullptr) placeInBar(*list_, title_->geometry().right() + gap, area, listWidth);
}

bool TopBar::event(QEvent* happened) {
  const QEvent::Type type = happened->type();
  if (type == QEvent::Resize || type == QEvent::LayoutRequest || type == QEvent::Show) arrange();
  return QWidget::event(happened);
}

void TopBar::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), Look::instance().panel());
  painter.fillRect(0, height() - 1, width(), 1, Look::instance().hairline());
}

}  // namespace orrery::gui
