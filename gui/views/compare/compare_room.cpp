#include "views/compare/compare_room.h"

#include <algorithm>

#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeySequence>
#include <QLabel>
#include <QMenu>
#include <QTableWidget>
#include <QVBoxLayout>

#include "models/qt_text.h"
#include "run_file/closing.h"
#include "views/common/actions.h"
#include "views/common/look.h"
#include "views/common/playback_actions.h"
#include "views/common/scene_header.h"
#include "views/common/timeline.h"
#include "views/common/top_bar.h"
#include "views/stage/stage.h"
#include "views/stage/stage_actions.h"

namespace orrery::gui {

CompareRoom::CompareRoom(std::unique_ptr<Comparison> comparison, const QString& a, const QString& b, QWidget* parent)
    : QWidget(parent),
      comparison_(std::move(comparison)),
      names_{a, b},
      leading_(comparison_->sides()[0].session->end() > comparison_->sides()[1].session->end() ? 0 : 1),
      summary_(new QLabel(this)),
      bar_(new TopBar(tr("Back"), this)) {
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
  makeTable();
  const PlaybackActions playback = makePlaybackActions(*this, comparison_->playback());
  actions_ = playback.all() + makeDiagramActions(*this, stage(0));
  timeline_ = new Timeline(*leading.session, *leading.marks, claims_);
  connect(timeline_, &Timeline::scrubbed, &comparison_->playback(), &Playback::pause);

  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(bar_);
  column->addLayout(scenes, 2);
  column->addLayout(makeToolRow());
  column->addWidget(metrics_, 1);
  column->addWidget(new Transport(*leading.session, comparison_->playback(), playback.transport, timeline_, this));

  actions_ << makeAction(*this, tr("Back"), tr("Close the comparison"), {QKeySequence(Qt::Key_K)},
                         [this] { emit left(); });
  connect(bar_, &TopBar::backWanted, this, &CompareRoom::left);
  connect(&comparison_->playback(), &Playback::askedBeyondEnd, this, &CompareRoom::left);
  connect(comparison_.get(), &Comparison::compared, this, &CompareRoom::showFound);
  connect(comparison_.get(), &Comparison::failed, this, [this](const QString& why) { summary_->setText(why.toHtmlEscaped()); });
  followLook(*this, [this] { showFound(); });
}

CompareRoom::~CompareRoom() {
  // Views refer to the sessions: they go first.
  qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
}

QWidget* CompareRoom::makeSide(std::size_t at) {
  const Comparison::Side& side = comparison_->sides()[at];
  auto* box = new QWidget(this);
  auto* name = new ElidedLabel(box);
  name->setText(names_[at]);
  name->setAlignment(Qt::AlignHCenter | Qt::AlignBottom);
  // In the colour of its line on the timeline.
  name->setForegroundRole(at == leading_ ? QPalette::Link : QPalette::PlaceholderText);
  followLook(*name, [name] {
    name->setFont(shapeFont(scaledPixels(14), true));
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

QLayout* CompareRoom::makeToolRow() {
  QAction* parting = makeAction(*this, tr("Go to divergence"), tr("Go to the first event that differs between the runs"),
                                {QKeySequence(Qt::Key_G)}, [this] { goToParting(); });
  QAction* table = makeAction(*this, tr("Differences"), tr("Show or hide the metrics that differ"),
                              {QKeySequence(Qt::SHIFT | Qt::Key_D)}, [this] { metrics_->setVisible(metrics_->isHidden()); });
  table->setCheckable(true);
  actions_ << parting << table;
  summary_->setTextFormat(Qt::RichText);
  summary_->setWordWrap(true);
  summary_->setMinimumSize(1, 1);
  summary_->setIndent(10);
  summary_->setAccessibleName(tr("Summary of differences"));
  auto* row = new QHBoxLayout;
  row->setContentsMargins(24, 6, 24, 8);
  row->setSpacing(6);
  for (QAction* action : {parting, table}) row->addWidget(new Pill(action, Pill::Style::outlined, this));
  row->addWidget(summary_, 1);
  return row;
}

void CompareRoom::makeTable() {
  metrics_ = new QTableWidget(0, 4, this);
  metrics_->setAccessibleName(tr("Metrics that differ"));
  metrics_->setFrameShape(QFrame::NoFrame);
  metrics_->setEditTriggers(QAbstractItemView::NoEditTriggers);
  metrics_->setShowGrid(false);
  metrics_->verticalHeader()->hide();
  metrics_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
  metrics_->setHorizontalHeaderLabels({tr("Metrics that differ"), names_[0], names_[1], QString()});
  metrics_->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
  metrics_->setSelectionBehavior(QAbstractItemView::SelectRows);
  metrics_->setSelectionMode(QAbstractItemView::SingleSelection);
  metrics_->setAlternatingRowColors(true);
  metrics_->hide();
}

QString CompareRoom::summary() const { return summary_->text(); }

void CompareRoom::fillMetrics(const RunsCompared& found) {
  metrics_->setRowCount(static_cast<int>(found.metrics.size()));
  for (int row = 0; row < metrics_->rowCount(); ++row) {
    const RunsCompared::Metric& metric = found.metrics[static_cast<std::size_t>(row)];
    metrics_->setItem(row, 0, new QTableWidgetItem(qt(metric.name)));
    metrics_->setItem(row, 1, new QTableWidgetItem(qt(metric.a)));
    metrics_->setItem(row, 2, new QTableWidgetItem(qt(metric.b)));
    for (int column = 1; column < 3; ++column)
      metrics_->item(row, column)->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
    const QString verdict = !metric.isBetter ? QString() : *metric.isBetter ? tr("better") : tr("worse");
    metrics_->setItem(row, 3, new QTableWidgetItem(verdict));
    if (metric.isBetter)
      metrics_->item(row, 3)->setForeground(Look::instance().of(*metric.isBetter ? Tone::serving : Tone::failing));
  }
}

QString CompareRoom::verdict() const {
  const auto& metrics = comparison_->found()->metrics;
  const auto felt =
      std::find_if(metrics.begin(), metrics.end(), [](const auto& one) { return one.isBetter.has_value(); });
  if (felt == metrics.end()) return {};
  return tr(" <b>%1: %2 on the left, %3 on the right, which is %4.</b>")
      .arg(qt(felt->name).replace(QLatin1Char('_'), QLatin1Char(' ')).toHtmlEscaped(), qt(felt->a).toHtmlEscaped(), qt(felt->b).toHtmlEscaped(),
           *felt->isBetter ? tr("better") : tr("worse"));
}

QString CompareRoom::outcome() const try {
  const run_file::RunFile &a = comparison_->sides()[0].session->file(), &b = comparison_->sides()[1].session->file();
  const auto scenario = run_file::scenario_of(a);
  auto other = run_file::RunFile::open(b.path());
  if (a.head().variant == b.head().variant || !scenario || !other) return {};
  const std::string joint = run_file::closing_sentence(a, *scenario, {&*other, 1});
  if (joint == run_file::closing_sentence(a, *scenario)) return {};
  return QStringLiteral("<b>%1</b>").arg(qt(joint).trimmed().toHtmlEscaped());
} catch (const SqliteError&) {
  return {};
}

void CompareRoom::showFound() {
  const auto& found = comparison_->found();
  if (!found) return summary_->setText(tr("Waiting for both runs to finish…"));
  const auto sourceOf = [this](std::size_t side) {
    return Claims::Source{.path = qt(comparison_->sides()[side].session->file().path()), .name = names_[side]};
  };
  if (!claims_.hasStarted()) claims_.read({sourceOf(leading_), sourceOf(1 - leading_)});
  if (found->areSame) return summary_->setText(tr("<b>The runs are identical</b>: %1 events.").arg(found->common));
  const auto ending = [](const std::string& parts) {
    return parts.empty() ? tr("the run has ended") : qt(parts).toHtmlEscaped();
  };
  // Of variants that differ from the start there is nothing to be told of the moment.
  const QString parting = found->partsAt == Instant::start() ? tr("The runs differ from the start.")
                          : found->a == found->b
                              ? tr("Identical until %1.").arg(qt(to_text(found->partsAt)))
                              : tr("Identical until %1 (%2 events). Then on the left: %3. On the right: %4.")
                                    .arg(qt(to_text(found->partsAt, Duration::microseconds(1))))
                                    .arg(found->common)
                                    .arg(ending(found->a), ending(found->b));
  const QString told = outcome();
  summary_->setText(((told.isEmpty() ? verdict() : told) + QLatin1Char(' ') + parting).trimmed());
  fillMetrics(*found);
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
