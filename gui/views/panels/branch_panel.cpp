#include "views/panels/branch_panel.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

#include "presenters/branches.h"
#include "views/common/look.h"
#include "views/common/pill.h"

namespace orrery::gui {

BranchPanel::BranchPanel(Branches& branches, int shown, QWidget* parent)
    : QWidget(parent),
      branches_(branches),
      shown_(shown),
      title_(new QLabel(tr("Branches"), this)),
      tree_(new QTreeView(this)),
      compare_(new Pill(QString(), Pill::Style::outlined, this)),
      save_(new Pill(QString(), Pill::Style::outlined, this)) {
  setAccessibleName(tr("Branches"));
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(24, 20, 20, 16);
  column->setSpacing(10);
  setBackgroundRole(QPalette::Base);
  setAutoFillBackground(true);
  column->addWidget(title_);
  auto* hint = new QLabel(tr("Inject a fault, turn a knob or edit the system: each change reruns the scenario as a branch. "
                             "Double-click a run to watch it."));
  hint->setWordWrap(true);
  hint->setForegroundRole(QPalette::PlaceholderText);
  column->addWidget(hint);
  tree_->setModel(&branches_);
  tree_->setHeaderHidden(true);
  tree_->setObjectName(QStringLiteral("choices"));
  tree_->setAccessibleName(tr("The run and its branches"));
  tree_->setIndentation(12);
  // A name begins with when and ends with whom: neither is to go.
  tree_->setTextElideMode(Qt::ElideMiddle);
  tree_->expandAll();
  tree_->setMinimumHeight(1);
  column->addWidget(tree_, 1);
  auto* row = new QHBoxLayout;
  row->addWidget(compare_);
  row->addWidget(save_);
  row->addStretch(1);
  column->addLayout(row);
  compare_->setText(tr("Compare"));
  compare_->setToolTip(
      tr("Compare this run with the one before the latest series of edits, or with the selected branch (K)"));
  connect(compare_, &QToolButton::clicked, this, &BranchPanel::compare);
  save_->setText(tr("Save as scenario…"));
  save_->setToolTip(tr("Save the selected branch's settings and faults as a scenario file (Ctrl+B)"));
  connect(save_, &QToolButton::clicked, this, &BranchPanel::save);
  connect(tree_, &QTreeView::activated, this,
          [this](const QModelIndex& index) { emit chosen(Branches::branchAt(index)); });
  connect(tree_->selectionModel(), &QItemSelectionModel::currentChanged, this, &BranchPanel::refresh);
  connect(&branches_, &QAbstractItemModel::rowsInserted, this, [this] {
    tree_->expandAll();
    refresh();
  });
  connect(&branches_, &QAbstractItemModel::dataChanged, this, &BranchPanel::refresh);
  followLook(*this, [this] { title_->setFont(Look::instance().heading()); });
  tree_->setCurrentIndex(branches_.indexOf(shown_));
  refresh();
}

int BranchPanel::current() const {
  return tree_->currentIndex().isValid() ? Branches::branchAt(tree_->currentIndex()) : shown_;
}

int BranchPanel::other() const {
  const int one = current();
  return one == shown_ ? branches_.parentOf(one).value_or(one) : shown_;
}

void BranchPanel::compare() {
  const int one = current(), other = one == shown_ ? branches_.seriesOf(one).start : this->other();
  if (!compare_->isEnabled()) return;
  // What it came of stands on the left.
  emit comparisonWanted(std::min(one, other), std::max(one, other));
}

void BranchPanel::save() { emit saveWanted(current()); }

void BranchPanel::refresh() {
  const int one = current(), other = this->other();
  const auto isThere = [&](int branch) {
    return branches_.progress(branch) == Branches::Progress::running ||
           branches_.progress(branch) == Branches::Progress::ended;
  };
  compare_->setEnabled(one != other && isThere(one) && isThere(other));
  save_->setEnabled(isThere(one));
}

}  // namespace orrery::gui
