#include "views/compare/finalist_panel.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QTableWidget>

#include "models/qt_text.h"
#include "study/experiment/tuning/tuning_text.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

QTableWidgetItem* finalistCell(const std::string& text, const experiment::Finalist& finalist) {
  auto* item = new QTableWidgetItem(qt(text).replace(u'\n', u' '));
  QFont font;
  font.setBold(finalist.is_best());
  item->setFont(font);
  if (finalist.result > experiment::Finalist::Result::tied) item->setForeground(Look::instance().quietInk());
  return item;
}

}  // namespace

FinalistPanel::FinalistPanel(QWidget* parent) : QWidget(parent), table_(new QTableWidget(this)) {
  table_->setAccessibleName(tr("Finalists"));
  table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
  table_->setSelectionBehavior(QAbstractItemView::SelectRows);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
  table_->setTabKeyNavigation(false);
  table_->setShowGrid(false);
  table_->setWordWrap(false);
  table_->verticalHeader()->hide();
  QHeaderView& header = *table_->horizontalHeader();
  header.setSectionResizeMode(QHeaderView::ResizeToContents);
  header.setStretchLastSection(true);
  header.setHighlightSections(false);
  header.setDefaultAlignment(Qt::AlignLeft);
  connect(table_, &QTableWidget::activated, this, [this] { emit watchWanted(selectedLevel()); });
  setFocusProxy(table_);

  auto* buttons = new QHBoxLayout;
  const auto add = [&](const QString& text, const QString& tip, void (FinalistPanel::*wanted)(std::size_t)) {
    auto* button = new QPushButton(text, this);
    button->setToolTip(tip);
    connect(button, &QPushButton::clicked, this, [this, wanted] { std::invoke(wanted, this, selectedLevel()); });
    buttons->addWidget(button);
  };
  add(tr("App&ly to the scenario"), tr("Write the selected settings into the scenario, as one step of Undo"),
      &FinalistPanel::applyWanted);
  add(tr("Watch a &run"), tr("Open the median run of the selected settings, as a copy"), &FinalistPanel::watchWanted);
  add(tr("&Copy as options"), tr("Copy the selected settings as options of orrery run"), &FinalistPanel::copyWanted);
  buttons->addStretch();
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->addWidget(table_, 1);
  column->addLayout(buttons);
}

void FinalistPanel::setFinalists(const experiment::Experiment& experiment, const experiment::Summary& summary) {
  const experiment::TextTable before = std::exchange(texts_, experiment::finalist_table(experiment, summary));
  const int selected = before == texts_ ? table_->currentRow() : 0;
  finalists_ = summary.tuning.finalists;
  QStringList header;
  for (const std::string& text : texts_.front()) header << qt(text);
  table_->setColumnCount(static_cast<int>(header.size()));
  table_->setHorizontalHeaderLabels(header);
  table_->setRowCount(static_cast<int>(finalists_.size()));
  for (std::size_t row = 0; row < finalists_.size(); ++row) {
    int column = 0;
    for (const std::string& text : texts_.at(row + 1))
      table_->setItem(static_cast<int>(row), column++, finalistCell(text, finalists_[row]));
  }
  table_->selectRow(selected);
}

std::size_t FinalistPanel::selectedLevel() const {
  return finalists_.at(static_cast<std::size_t>(std::max(0, table_->currentRow()))).level;
}

}  // namespace orrery::gui
