#include "views/parts/screen_view.h"

#include <QApplication>
#include <QBoxLayout>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>

#include "views/common/pill.h"
#include "views/common/text_blocks.h"

namespace orrery::gui {

namespace {

QLayout& sectionLayout(QWidget& section, QMargins margins) {
  auto* column = new QVBoxLayout(&section);
  column->setContentsMargins(margins);
  column->setSpacing(4);
  return *column;
}

void addInLayoutOrder(const QLayout* layout, QWidgetList& all) {
  for (int i = 0; layout != nullptr && i < layout->count(); ++i) {
    addInLayoutOrder(layout->itemAt(i)->layout(), all);
    if (QWidget* part = layout->itemAt(i)->widget()) {
      all << part;
      const auto* area = qobject_cast<QScrollArea*>(part);
      addInLayoutOrder((area != nullptr ? area->widget() : part)->layout(), all);
    }
  }
}

}  // namespace

ScreenView::ScreenView(const QString& name, QWidget* parent)
    : QWidget(parent), area_(new QScrollArea(this)), head_(new QWidget(this)), foot_(new QWidget(this)) {
  setAccessibleName(name);
  setBackgroundRole(QPalette::Base);
  setAutoFillBackground(true);
  area_->setAccessibleName(name);
  QVBoxLayout& scrolled = makeScrollingColumn(*area_, {16, 6, 4, 8}, 0);
  auto* body = new QWidget;
  scrolled.addWidget(body);
  scrolled.addStretch(1);
  // A scroll bar that appeared later would wrap the text again, and so move the buttons.
  area_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
  QScrollBar* bar = area_->verticalScrollBar();
  connect(bar, &QScrollBar::rangeChanged, bar, [bar](int, int maximum) { bar->setEnabled(maximum > 0); });
  bar->setEnabled(false);
  setFocusProxy(area_);
  connect(qApp, &QApplication::focusChanged, this, [this](QWidget*, QWidget* focused) {
    if (area_->widget()->isAncestorOf(focused)) area_->ensureWidgetVisible(focused, 0, 30);
  });

  const PartActions act{
      [this](const QString& id) { emit acted(id); },
      [this](const QString& id, const std::string& value, bool insists) { emit entered(id, value, insists); },
      [this](const QString& id, QPoint position, bool isReleased) { emit dragged(id, position, isReleased); }};
  sections_.emplace_back(sectionLayout(*head_, {16, 8, 12, 2}), act);
  sections_.emplace_back(sectionLayout(*body, {}), act);
  sections_.emplace_back(sectionLayout(*foot_, {16, 4, 16, 8}), act);
  QLayout& column = sectionLayout(*this, {});
  column.setSpacing(0);
  for (QWidget* section : QWidgetList{head_, area_, foot_}) column.addWidget(section);
  static_cast<QBoxLayout&>(column).setStretch(1, 1);
}

// Deleting a widget that has the focus emits a signal.
ScreenView::~ScreenView() { disconnect(qApp, nullptr, this, nullptr); }

void ScreenView::setView(const screens::View& view) {
  const bool hadFocus = isAncestorOf(QApplication::focusWidget());
  sections_[0].update(view.head);
  sections_[1].update(view.body);
  sections_[2].update(view.foot);
  head_->setVisible(!view.head.empty());
  foot_->setVisible(!view.foot.empty());
  const std::string bodyId = view.body.empty() ? "" : view.body.front().id;
  if (std::exchange(bodyId_, bodyId) != bodyId) area_->verticalScrollBar()->setValue(0);
  if (hadFocus && !isAncestorOf(QApplication::focusWidget())) setFocus();
}

void ScreenView::focusNextStep() {
  const QList<Pill*> buttons = foot_->findChildren<Pill*>();
  if (const auto next = std::ranges::find_if(buttons, &Pill::isPrimary); next != buttons.end()) (*next)->setFocus();
}

void ScreenView::focusFirstOfBody() {
  QWidgetList all;
  addInLayoutOrder(area_->widget()->layout(), all);
  const auto first =
      std::ranges::find_if(all, [](const QWidget* one) { return (one->focusPolicy() & Qt::TabFocus) != 0; });
  first != all.end() ? (*first)->setFocus(Qt::TabFocusReason) : setFocus();
}

// The part has its place only once the nested layouts have run.
void ScreenView::reveal(const std::string& id) {
  constexpr int kLayoutMs = 30;
  QTimer::singleShot(kLayoutMs, this, [this, name = QString::fromStdString(id)] {
    const QWidget* part = area_->findChild<QWidget*>(name);
    if (part == nullptr) return;
    for (const int edge : {part->height(), 0})
      area_->ensureVisible(0, part->mapTo(area_->widget(), QPoint(0, edge)).y(), 0, 12);
  });
}

// Parts appear in any order, and Qt's own chain has that of their creation.
void ScreenView::orderTabStops() {
  QWidgetList all;
  addInLayoutOrder(layout(), all);
  all.removeIf([](const QWidget* one) { return (one->focusPolicy() & Qt::TabFocus) == 0; });
  for (qsizetype i = 1; i < all.size(); ++i) setTabOrder(all[i - 1], all[i]);
}

bool ScreenView::focusNextPrevChild(bool next) {
  orderTabStops();
  return QWidget::focusNextPrevChild(next);
}

}  // namespace orrery::gui
