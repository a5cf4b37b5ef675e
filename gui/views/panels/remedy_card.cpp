#include "views/panels/remedy_card.h"

#include <algorithm>

#include <QBoxLayout>
#include <QPainter>

#include "views/common/elided_lines.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"
#include "views/common/text_blocks.h"

namespace orrery::gui {

namespace {

// Longer than a reaction and than a double click.
constexpr int kCardSettlingMs = 700;

class RemainingHarmBar final : public QWidget {
 public:
  explicit RemainingHarmBar(double share) : share_(std::clamp(share, 0.0, 1.0)) {
    setToolTip(tr("%1% of the harm remains").arg(qRound(100 * share_)));
    setAccessibleName(toolTip());
    followLook(*this, [this] { setFixedHeight(scaledPixels(8)); });
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    const double radius = height() / 2.0;
    painter.setBrush(Look::instance().hairline());
    painter.drawRoundedRect(rect(), radius, radius);
    if (share_ == 0) return;
    painter.setBrush(colourOf({picture::Ink::refusing}));
    painter.drawRoundedRect(QRectF(0, 0, std::max(2 * radius, share_ * width()), height()), radius, radius);
  }

 private:
  double share_;
};

}  // namespace

RemedyCard::RemedyCard(ListedRemedy remedy, Role role, bool hasExports, QWidget* parent)
    : QFrame(parent), remedy_(std::move(remedy)), role_(role) {
  setAccessibleName(remedy_.name);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(14, 9, 14, 11);
  column->setSpacing(5);
  column->addLayout(makeTitleRow());
  column->addWidget(makeTextLabel(remedy_.detail, picture::Ink::text));
  column->addWidget(new RemainingHarmBar(remedy_.left));
  column->addWidget(makeTextLabel(remedy_.figures, remedy_.isFragile ? picture::Ink::text : picture::Ink::good, true));
  column->addWidget(makeTextLabel(remedy_.holds, remedy_.isFragile ? picture::Ink::refusing : picture::Ink::text));
  column->addWidget(makeTextLabel(tr("Price: %1").arg(remedy_.price), picture::Ink::quiet));
  column->addLayout(makeButtonRow(hasExports));
  for (Pill* button : findChildren<Pill*>()) button->setAccessibleDescription(remedy_.name);
  settling_.setSingleShot(true);
  connect(&settling_, &QTimer::timeout, this, &RemedyCard::enableButtons);
  settling_.start(kCardSettlingMs);
  enableButtons();
}

QLayout* RemedyCard::makeTitleRow() {
  auto* row = new QHBoxLayout;
  row->addWidget(makeTextLabel(remedy_.name, picture::Ink::text, true, 14), 1);
  if (remedy_.lesson.isEmpty()) return row;
  auto* lesson = new Pill(tr("Lesson ›"), Pill::Style::small, this);
  lesson->setInk(picture::Ink::serving);
  lesson->setToolTip(tr("Open %1 in a new window").arg(remedy_.lesson));
  connect(lesson, &Pill::clicked, this, &RemedyCard::lessonWanted);
  row->addWidget(lesson, 0, Qt::AlignTop);
  return row;
}

QLayout* RemedyCard::makeButtonRow(bool hasExports) {
  auto* row = new QHBoxLayout;
  row->setContentsMargins(0, 3, 0, 0);
  const auto add = [&](const QString& label, const QString& tip) {
    auto* button = new Pill(label, Pill::Style::outlined, this);
    button->setToolTip(tip);
    row->addWidget(button);
    return button;
  };
  const bool isApplied = role_ == Role::applied;
  edit_ = isApplied ? add(tr("Undo"), tr("Take this remedy out of the scenario"))
                    : add(role_ == Role::alternative ? tr("Apply instead") : tr("Apply"),
                          tr("Write this remedy into the scenario, and run it"));
  edit_->setPrimary(role_ == Role::best);
  connect(edit_, &Pill::clicked, this, isApplied ? &RemedyCard::undoWanted : &RemedyCard::applyWanted);
  connect(add(tr("Compare"), tr("Show the runs without and with this remedy side by side")), &Pill::clicked, this,
          &RemedyCard::comparisonWanted);
  if (hasExports) {
    const Pill* button = add(tr("Export…"), tr("Save the call's policy for a real proxy or library"));
    connect(button, &Pill::clicked, this,
            [this, button] { emit exportWanted(button->mapToGlobal(button->rect().bottomLeft())); });
  }
  row->addStretch(1);
  if (!isApplied) return row;
  QLabel* mark = makeTextLabel(tr("✓ Applied"), picture::Ink::good, true);
  mark->setWordWrap(false);
  row->addWidget(mark);
  return row;
}

void RemedyCard::setEditable(bool isEditable) {
  isEditable_ = isEditable;
  enableButtons();
}

void RemedyCard::enableButtons() {
  for (Pill* button : findChildren<Pill*>()) button->setEnabled(isSettled() && (isEditable_ || button != edit_));
}

void RemedyCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(role_ == Role::best ? Look::instance().ink() : Look::instance().hairline());
  if (role_ == Role::applied) {
    painter.setPen(textColourOf(picture::Ink::good));
    painter.setBrush(colourOf({picture::Ink::good, 0, 0.07}));
  }
  painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 10, 10);
}

}  // namespace orrery::gui
