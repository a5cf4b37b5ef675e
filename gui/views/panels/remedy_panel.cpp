#include "views/panels/remedy_panel.h"

#include <algorithm>

#include <QBoxLayout>
#include <QProgressBar>
#include <QScrollArea>
#include <QScrollBar>

#include "views/common/elided_label.h"
#include "views/common/later.h"
#include "views/common/pill.h"
#include "views/common/text_blocks.h"
#include "views/panels/remedy_card.h"
#include "views/window/remedy_desk.h"

namespace orrery::gui {

// A title that shows or hides its rows. It is hidden while it has none.
class FoldedList final : public QWidget {
 public:
  explicit FoldedList(QWidget* parent)
      : QWidget(parent), toggle_(new Pill(QString(), Pill::Style::small, this)), rows_(new QWidget(this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(toggle_);
    column->addWidget(rows_);
    (new QVBoxLayout(rows_))->setContentsMargins(14, 0, 0, 8);
    connect(toggle_, &Pill::clicked, this, [this] { setOpen(rows_->isHidden()); });
    setOpen(false);
    hide();
  }

  void fill(const QString& title, const QList<QWidget*>& rows) {
    title_ = title;
    qDeleteAll(rows_->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    for (QWidget* row : rows) rows_->layout()->addWidget(row);
    setOpen(!rows_->isHidden());
    setVisible(!rows.isEmpty());
  }

 private:
  void setOpen(bool isOpen) {
    rows_->setVisible(isOpen);
    toggle_->setText((isOpen ? tr("− %1") : tr("+ %1")).arg(title_));
  }

  Pill* toggle_;
  QWidget* rows_;
  QString title_;
};

namespace {

QString searchStatusText(const RemedyDesk& desk) {
  const Explainer::State& state = desk.state();
  if (!desk.hasSearch()) return RemedyPanel::tr("This run has not been searched yet.");
  if (desk.isTextAhead()) return RemedyPanel::tr("The text has changed since this run.");
  if (desk.isSearching()) return RemedyPanel::tr("Testing changes: run %1…").arg(state.runsDone + 1);
  if (desk.applied()) return RemedyPanel::tr("The run now includes the marked remedy.");
  if (!state.error.isEmpty()) return RemedyPanel::tr("The search failed.");
  if (!state.isComplete) return RemedyPanel::tr("The search was stopped early.");
  if (!state.report.remedies.empty()) return RemedyPanel::tr("Each remedy was tested by rerunning.");
  return state.report.causes.empty() ? RemedyPanel::tr("There is nothing to repair.")
                                     : RemedyPanel::tr("No remedy was found.");
}

// The cards must not move when the search ends.
void keepPlaceWhenHidden(QWidget& widget) {
  QSizePolicy policy = widget.sizePolicy();
  policy.setRetainSizeWhenHidden(true);
  widget.setSizePolicy(policy);
}

}  // namespace

RemedyPanel::RemedyPanel(RemedyDesk& desk) : desk_(desk) {
  setAccessibleName(tr("What would help"));
  setBackgroundRole(QPalette::Base);
  setAutoFillBackground(true);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addLayout(makeHead());
  column->addWidget(makeBody(), 1);
  connect(&desk_, &RemedyDesk::changed, this, &RemedyPanel::refresh);
  refresh();
  // The cards have their places once the layouts have run.
  QTimer::singleShot(0, this, &RemedyPanel::revealApplied);
}

void RemedyPanel::revealApplied() {
  for (RemedyCard* card : cards_)
    if (card->remedy() == shownApplied_) findChild<QScrollArea*>()->ensureWidgetVisible(card, 0, 0);
}

bool RemedyPanel::isBusy() const { return desk_.isSearching() || !std::ranges::all_of(cards_, &RemedyCard::isSettled); }

QLayout* RemedyPanel::makeHead() {
  cancel_ = new Pill(tr("Cancel"), Pill::Style::outlined, this);
  connect(cancel_, &Pill::clicked, &desk_, &RemedyDesk::cancel);
  auto* closer = new Pill(tr("×"), Pill::Style::flat, this);
  closer->setAccessibleName(tr("Close the remedies"));
  connect(closer, &Pill::clicked, this, &RemedyPanel::closeWanted);
  auto* titleRow = new QHBoxLayout;
  titleRow->addWidget(makeTextLabel(accessibleName(), picture::Ink::text, true, 16), 1);
  titleRow->addWidget(cancel_);
  titleRow->addWidget(closer);

  status_ = new ElidedLabel(this);
  status_->setForegroundRole(QPalette::PlaceholderText);
  progress_ = new QProgressBar(this);
  progress_->setAccessibleName(tr("Progress of the search"));
  progress_->setTextVisible(false);
  progress_->setFixedHeight(4);
  keepPlaceWhenHidden(*progress_);

  auto* head = new QVBoxLayout;
  head->setContentsMargins(18, 12, 18, 3);
  head->setSpacing(3);
  head->addLayout(titleRow);
  head->addWidget(status_);
  head->addWidget(progress_);
  return head;
}

QWidget* RemedyPanel::makeBody() {
  auto* body = new QWidget;
  body->setBackgroundRole(QPalette::Base);
  cardColumn_ = new QVBoxLayout;
  cardColumn_->setSpacing(8);
  error_ = makeTextLabel({}, picture::Ink::refusing);
  runnersUp_ = makeTextLabel({}, picture::Ink::quiet);
  rejected_ = new FoldedList(body);
  causes_ = new FoldedList(body);
  summary_ = makeTextLabel({}, picture::Ink::quiet, false, 12);
  search_ = new Pill(QString(), Pill::Style::outlined, body);
  connect(search_, &Pill::clicked, &desk_, &RemedyDesk::search);
  auto* column = new QVBoxLayout(body);
  column->setContentsMargins(18, 0, 4, 8);
  column->setSpacing(4);
  column->addLayout(cardColumn_);
  for (QWidget* part : QList<QWidget*>{error_, runnersUp_, rejected_, causes_}) column->addWidget(part);
  auto* lastRow = new QHBoxLayout;
  lastRow->addWidget(summary_, 1);
  lastRow->addWidget(search_, 0, Qt::AlignLeft | Qt::AlignTop);
  column->addLayout(lastRow);
  column->addStretch(1);

  auto* area = new QScrollArea(this);
  area->setAccessibleName(tr("Remedies"));
  area->setWidgetResizable(true);
  area->setFrameShape(QFrame::NoFrame);
  area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  // A scroll bar that appeared later would wrap the text again, and so move the buttons.
  area->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
  QScrollBar* bar = area->verticalScrollBar();
  connect(bar, &QScrollBar::rangeChanged, bar, [bar](int, int maximum) { bar->setEnabled(maximum > 0); });
  bar->setEnabled(false);
  area->setWidget(body);
  setFocusProxy(area);
  return area;
}

void RemedyPanel::refresh() {
  const RemedyReport& report = desk_.state().report;
  showStatus();
  showCards(report.remedies);
  if (report.rejected != shown_.rejected) showRejected(report.rejected);
  if (report.causes != shown_.causes) showCauses(report.causes);
  shown_ = report;
}

void RemedyPanel::showStatus() {
  const Explainer::State& state = desk_.state();
  status_->setText(searchStatusText(desk_));
  progress_->setMaximum(state.runsPlanned);
  progress_->setValue(state.runsDone);
  progress_->setVisible(desk_.isSearching());
  cancel_->setVisible(desk_.isSearching());
  // The same text can give another run, if a program or a data file has changed.
  search_->setText(desk_.hasSearch() && !desk_.applied() ? tr("Search again") : tr("Search this run"));
  search_->setVisible(!desk_.isSearching());
  search_->setPrimary(!desk_.hasSearch());
  error_->setText(state.error);
  summary_->setText(state.isComplete && !desk_.applied() ? state.report.summary : QString());
  runnersUp_->setText(state.report.runnersUp.join(u'\n'));
  for (QLabel* label : {error_, runnersUp_, summary_}) label->setVisible(!label->text().isEmpty());
}

// A card is never moved or refilled. From the first difference on, new cards replace the old ones.
void RemedyPanel::showCards(const std::vector<ListedRemedy>& remedies) {
  const bool haveSameRoles = std::exchange(shownApplied_, desk_.applied()) == desk_.applied();
  const auto kept = haveSameRoles ? std::ranges::mismatch(remedies, shown_.remedies).in1 - remedies.begin() : 0;
  for (; std::ssize(cards_) > kept; cards_.pop_back()) {
    if (cards_.back()->isAncestorOf(window()->focusWidget())) setFocus();
    delete cards_.back();
  }
  while (cards_.size() < remedies.size()) cards_.push_back(makeCard(remedies[cards_.size()]));
  QWidget* previous = focusProxy();
  for (RemedyCard* card : cards_) {
    card->setEditable(!desk_.isTextAhead());
    for (Pill* button : card->findChildren<Pill*>()) setTabOrder(std::exchange(previous, button), button);
  }
}

RemedyCard* RemedyPanel::makeCard(const ListedRemedy& remedy) {
  using enum RemedyCard::Role;
  RemedyCard::Role role = cards_.empty() ? best : other;
  if (shownApplied_) role = shownApplied_ == remedy ? applied : alternative;
  auto* card = new RemedyCard(remedy, role, desk_.hasExports(remedy), this);
  cardColumn_->addWidget(card);
  connectLater(card, &RemedyCard::applyWanted, [this, remedy] { desk_.apply(remedy); });
  connectLater(card, &RemedyCard::undoWanted, [this] { desk_.undo(); });
  connectLater(card, &RemedyCard::comparisonWanted, [this, remedy] { desk_.compare(remedy); });
  connect(card, &RemedyCard::lessonWanted, this, [this, remedy] { emit desk_.lessonWanted(remedy.lesson); });
  connect(card, &RemedyCard::exportWanted, this, [this, remedy](QPoint corner) { desk_.offerExports(remedy, corner); });
  return card;
}

void RemedyPanel::showRejected(const QStringList& changes) {
  QList<QWidget*> rows;
  for (const QString& change : changes) rows << makeTextLabel(change, picture::Ink::quiet);
  rejected_->fill(changes.size() == 1 ? tr("1 change did not help") : tr("%1 changes did not help").arg(changes.size()),
                  rows);
}

void RemedyPanel::showCauses(const std::vector<CauseLine>& causes) {
  QList<QWidget*> rows;
  for (const CauseLine& line : causes) {
    rows << makeTextLabel(line.text, picture::Ink::text, line.isFinding);
    if (line.overrides.empty()) continue;
    auto* button = new Pill(tr("Compare with that run ›"), Pill::Style::small, nullptr);
    button->setInk(picture::Ink::serving);
    connect(button, &Pill::clicked, this, [this, line] { desk_.compare(line); });
    rows << button;
  }
  causes_->fill(tr("Tested causes"), rows);
}

}  // namespace orrery::gui
