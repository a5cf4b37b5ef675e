#include "views/compare/compare_room.h"

#include <algorithm>

#include <QHeaderView>
#include <QMenu>
#include <QTableWidget>
#include <QTextBrowser>

#include "models/qt_text.h"
#include "views/common/actions.h"
#include "views/common/look.h"
#include "views/common/playback_actions.h"
#include "views/common/scene_header.h"
#include "views/common/timeline.h"
#include "views/common/top_bar.h"
#include "views/compare/comparison_summary.h"
#include "views/panels/charts.h"
#include "views/stage/stage.h"
#include "views/stage/stage_actions.h"

namespace orrery::gui {

CompareRoom::CompareRoom(std::unique_ptr<Comparison> comparison, const QString& a, const QString& b, QWidget* parent)
    : QWidget(parent),
      comparison_(std::move(comparison)),
      names_{a, b},
      leading_(comparison_->sides()[0].session->end() > comparison_->sides()[1].session->end() ? 0 : 1),
      summary_(new ComparisonSummary(this)),
      notes_(new QTextBrowser(this)),
      bar_(new TopBar(tr("Return to the run"), this)) {
  setAccessibleName(tr("Two runs side by side"));
  const Comparison::Side& leading = comparison_->sides()[leading_];
  const run_file::Head& head = leading.session->file().head();
  bar_->setTitle(qt(head.title.empty() ? head.scenario : head.title));
  auto* divider = new QWidget(this);
  divider->setFixedWidth(1);
  divider->setBackgroundRole(QPalette::Mid);
  divider->setAutoFillBackground(true);
  auto* scenes = new QHBoxLayout;
  scenes->addWidget(makeSide(0), 1);
  scenes->addWidget(divider);
  scenes->addWidget(makeSide(1), 1);
  stage(0).compareWith(stage(1));
  SharedAxis::of(*leading.session).setMarks(leading.marks.get());
  makeTable();
  const PlaybackActions playback = makePlaybackActions(*this, comparison_->playback());
  actions_ = playback.all() + makeDiagramActions(*this, stage(0));
  timeline_ = new Timeline(*leading.session, *leading.marks, claims_);
  connect(timeline_, &Timeline::scrubbed, &comparison_->playback(), &Playback::pause);

  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(bar_);
  column->addWidget(makeLead());
  column->addLayout(scenes, 1);
  column->addWidget(new Transport(*leading.session, comparison_->playback(), playback.transport, timeline_, this));

  actions_ << makeAction(*this, tr("Back"), tr("Close the comparison"), {QKeySequence(Qt::Key_K)},
                         [this] { emit left(); });
  connect(bar_, &TopBar::backWanted, this, &CompareRoom::left);
  connect(&comparison_->playback(), &Playback::askedBeyondEnd, this, &CompareRoom::left);
  connect(comparison_.get(), &Comparison::compared, this, &CompareRoom::showFound);
  connect(comparison_.get(), &Comparison::failed, summary_, &ComparisonSummary::showMessage);
  followLook(*this, [this] { showFound(); });
}

CompareRoom::~CompareRoom() {
  // Views refer to the sessions: they go first.
  qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
}

QString CompareRoom::titleOf(std::size_t side) const {
  return (side == 0 ? tr("Before: %1") : tr("After: %1")).arg(names_[side]);
}

QWidget* CompareRoom::makeSide(std::size_t at) {
  const Comparison::Side& side = comparison_->sides()[at];
  auto* box = new QWidget(this);
  auto* name = new ElidedLabel(box);
  name->setText((at == leading_ ? "━━  " : "╌╌  ") + titleOf(at));
  name->setAlignment(Qt::AlignHCenter | Qt::AlignBottom);
  // The key to its line in the charts.
  name->setForegroundRole(at == leading_ ? QPalette::Link : QPalette::PlaceholderText);
  followLook(*name, [name] {
    name->setFont(Look::instance().heading(14));
    name->setFixedHeight(scaledPixels(26));
  });
  stages_[at] = new Stage(*side.session, *side.marks, comparison_->playback(), side.show, box);
  stages_[at]->setAccessibleName(tr("Stage of %1").arg(names_[at]));
  auto* column = new QVBoxLayout(box);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(name);
  column->addWidget(new SceneHeader(*side.session, *stages_[at], claims_, at == leading_ ? 0 : 1, box));
  column->addWidget(stages_[at], 1);
  return box;
}

QWidget* CompareRoom::makeLead() {
  QAction* parting = makeAction(*this, tr("Go to divergence"), tr("Go to the first event that differs between the runs"),
                                {QKeySequence(Qt::Key_G)}, [this] { goToParting(); });
  QAction* table = makeAction(*this, tr("Differences"), tr("Show or hide all changes and all metrics that differ"),
                              {QKeySequence(Qt::SHIFT | Qt::Key_D)}, [this] {
                                summary_->setVisible(summary_->isHidden());
                                for (QWidget* part : std::initializer_list<QWidget*>{notes_, metrics_, charts_})
 part->setVisible(summary_->isHidden());
                              });
  table->setCheckable(true);
  // The charts read the other run only once, so it must be complete.
  table->setEnabled(comparison_->found().has_value());
  connect(comparison_.get(), &Comparison::compared, table, [table] { table->setEnabled(true); });
  actions_ << parting << table;
  for (QAction* action : {parting, table}) bar_->addButton(new Pill(action, Pill::Style::flat, this));
  notes_->setFrameShape(QFrame::NoFrame);
  notes_->setAccessibleName(tr("All changes"));
  notes_->hide();
  charts_ = new ChartsView(*comparison_->sides()[leading_].session, this);
  charts_->compareWith(comparison_->sides()[1 - leading_].session->file().path());
  charts_->hide();
  charts_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  auto* lead = new QFrame(this);
  lead->setObjectName(QStringLiteral("band"));
  // It takes its full height, unless the window is too low for the scenes.
  QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Ignored);
  policy.setVerticalStretch(100);
  lead->setSizePolicy(policy);
  const auto fit = [lead, table] { lead->setMaximumHeight(scaledPixels(table->isChecked() ? 216 : 152)); };
  followLook(*lead, fit);
  connect(table, &QAction::toggled, lead, fit);
  auto* row = new QHBoxLayout(lead);
  row->setSpacing(16);
  row->setContentsMargins(20, 8, 10, 6);
  row->addWidget(summary_);
  row->addWidget(notes_, 2);
  row->addWidget(metrics_, 4);
  row->addWidget(charts_, 3);
  return lead;
}

void CompareRoom::makeTable() {
  metrics_ = new QTableWidget(0, 4, this);
  metrics_->setAccessibleName(tr("Metrics that differ"));
  metrics_->setWordWrap(false);
  metrics_->setEditTriggers(QAbstractItemView::NoEditTriggers);
  metrics_->setShowGrid(false);
  metrics_->verticalHeader()->hide();
  metrics_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
  metrics_->setHorizontalHeaderLabels({tr("Whole run (click for a chart)"), tr("Before"), tr("After"), QString()});
  QHeaderView& header = *metrics_->horizontalHeader();
  header.setMinimumSectionSize(scaledPixels(80));
  header.setSectionResizeMode(QHeaderView::ResizeToContents);
  header.setSectionResizeMode(0, QHeaderView::Stretch);
  header.setDefaultAlignment(Qt::AlignLeft);
  metrics_->setSelectionBehavior(QAbstractItemView::SelectRows);
  metrics_->setSelectionMode(QAbstractItemView::SingleSelection);
  connect(metrics_, &QTableWidget::currentCellChanged, this, [this](int row) {
    if (const auto& found = comparison_->found(); found && row >= 0)
      charts_->scrollToFirstOf({found->figures.all[static_cast<std::size_t>(row)].name});
  });
  metrics_->hide();
}

QString CompareRoom::summary() const { return summary_->text(); }

void CompareRoom::fillMetrics(const view::RunsCompared& found) {
  metrics_->setRowCount(static_cast<int>(found.figures.all.size()));
  std::vector<std::string> names;
  names.reserve(found.figures.all.size());
  for (const view::FigureChange& figure : found.figures.all) {
    const QString cells[] = {qt(figure.label), qt(figure.before), qt(figure.after), qt(view::trendWord(figure.trend))};
    for (int column = 0; const QString& text : cells) {
      auto* item = new QTableWidgetItem(text);
      item->setToolTip(text);
      if (column >= 2) item->setForeground(trendColour(figure.trend));
      metrics_->setItem(static_cast<int>(names.size()), column++, item);
    }
    names.push_back(figure.name);
  }
  if (charts_->isHidden()) charts_->scrollToFirstOf(std::move(names));
}

void CompareRoom::showFound() {
  const auto& found = comparison_->found();
  if (!found) return summary_->showMessage(tr("Waiting for both runs to finish…"));
  const auto sourceOf = [this](std::size_t side) {
    return Claims::Source{.path = qt(comparison_->sides()[side].session->file().path()),
                          .name = titleOf(side),
                          .precedent = {.is_change = true}};
  };
  if (!claims_.hasStarted()) claims_.read({sourceOf(leading_), sourceOf(1 - leading_)});
  fillMetrics(*found);
  view::RunsCompared shown = *found;
  shown.chart.isAfterSolid = leading_ == 1;
  summary_->showComparison(shown);
  QStringList notes;
  for (const auto* lines : {&found->changes, &found->notes})
    for (const std::string& line : *lines) notes << qt(line);
  notes_->setPlainText(notes.join(QLatin1String("\n\n")));
  if (found->areSame) return;
  timeline_->setParting(found->partsAt);
  if (isPartingWanted_) goToParting();
}

void CompareRoom::goToParting() {
  const auto& found = comparison_->found();
  isPartingWanted_ = !found;
  if (!found || found->areSame) return;
  comparison_->playback().pause();
  comparison_->sides()[0].session->seek(found->partsAt);
}

void CompareRoom::fillMenu(QMenu& play) const { play.addActions(actions_); }

}  // namespace orrery::gui
