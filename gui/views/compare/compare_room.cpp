#include "views/compare/compare_room.h"

#include <algorithm>

#include <QHeaderView>
#include <QMenu>
#include <QTableWidget>
#include <QTextBrowser>

#include "models/qt_text.h"
#include "run/metrics.h"
#include "run_file/closing.h"
#include "views/common/actions.h"
#include "views/common/look.h"
#include "views/common/playback_actions.h"
#include "views/common/scene_header.h"
#include "views/common/timeline.h"
#include "views/common/top_bar.h"
#include "views/panels/charts.h"
#include "views/stage/stage.h"
#include "views/stage/stage_actions.h"

namespace orrery::gui {

CompareRoom::CompareRoom(std::unique_ptr<Comparison> comparison, const QString& a, const QString& b, QWidget* parent)
    : QWidget(parent),
      comparison_(std::move(comparison)),
      names_{a, b},
      leading_(comparison_->sides()[0].session->end() > comparison_->sides()[1].session->end() ? 0 : 1),
      summary_(new QTextBrowser(this)),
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
  connect(comparison_.get(), &Comparison::failed, summary_, &QTextBrowser::setPlainText);
  connect(&claims_, &Claims::changed, this, &CompareRoom::showFound);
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
  name->setText((at == leading_ ? "━━  " : "╌╌  ") + names_[at]);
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
  QAction* table = makeAction(*this, tr("Differences"), tr("Show or hide the metrics that differ"),
                              {QKeySequence(Qt::SHIFT | Qt::Key_D)}, [this] {
                                summary_->setVisible(summary_->isHidden());
                                metrics_->setVisible(summary_->isHidden());
                              });
  table->setCheckable(true);
  actions_ << parting << table;
  for (QAction* action : {parting, table}) bar_->addButton(new Pill(action, Pill::Style::flat, this));
  summary_->setFrameShape(QFrame::NoFrame);
  summary_->setFocusPolicy(Qt::NoFocus);
  summary_->setAccessibleName(tr("Summary of differences"));
  summary_->document()->setDefaultStyleSheet(QStringLiteral("h2, b { font-weight: 600 } h2, p { margin: 5px 0 }"));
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
  const auto fit = [lead, table] { lead->setMaximumHeight(scaledPixels(table->isChecked() ? 216 : 144)); };
  followLook(*lead, fit);
  connect(table, &QAction::toggled, lead, fit);
  auto* row = new QHBoxLayout(lead);
  row->setSpacing(16);
  row->setContentsMargins(20, 8, 10, 6);
  for (QWidget* half : std::initializer_list<QWidget*>{summary_, metrics_, charts_}) row->addWidget(half, 1);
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
  metrics_->setHorizontalHeaderLabels({tr("Whole run (click for a chart)"), tr("Left"), tr("Right"), QString()});
  QHeaderView& header = *metrics_->horizontalHeader();
  header.setMinimumSectionSize(scaledPixels(80));
  header.setSectionResizeMode(QHeaderView::ResizeToContents);
  header.setSectionResizeMode(0, QHeaderView::Stretch);
  header.setDefaultAlignment(Qt::AlignLeft);
  metrics_->setSelectionBehavior(QAbstractItemView::SelectRows);
  metrics_->setSelectionMode(QAbstractItemView::SingleSelection);
  connect(metrics_, &QTableWidget::currentCellChanged, this, [this](int row) {
    if (row >= 0) charts_->scrollToFirstOf({comparison_->found()->metrics[static_cast<std::size_t>(row)].name});
  });
  metrics_->hide();
}

QString CompareRoom::summary() const { return summary_->toPlainText(); }

void CompareRoom::fillMetrics(const RunsCompared& found) {
  metrics_->setRowCount(static_cast<int>(found.metrics.size()));
  std::vector<std::string> names;
  for (const RunsCompared::Metric& metric : found.metrics) {
    const QString change = !metric.isBetter ? QString() : *metric.isBetter ? tr("better") : tr("worse");
    const std::pair<QString, bool> cells[] = {{qt(metric.name).replace(u'_', u' '), false},
                                              {qt(metric.a), metric.hasFailed[0]},
                                              {qt(metric.b), metric.hasFailed[1]},
                                              {change, metric.isBetter == false}};
    for (int column = 0; const auto& [text, isBad] : cells) {
      auto* item = new QTableWidgetItem(text);
      item->setToolTip(text);
      if (isBad) item->setForeground(Look::instance().of(Tone::failing));
      metrics_->setItem(static_cast<int>(names.size()), column++, item);
    }
    names.push_back(metric.name);
  }
  if (charts_->isHidden()) charts_->scrollToFirstOf(std::move(names));
  charts_->show();
}

QString CompareRoom::verdict() const {
  const auto& metrics = comparison_->found()->metrics;
  const auto failed =
      std::ranges::count_if(metrics, [](const auto& one) { return one.hasFailed[0] || one.hasFailed[1]; });
  if (QString result = failed == 0 ? outcome() : QString(); !result.isEmpty()) return result;
  const auto lead =
      std::ranges::find_if(metrics, [&](const auto& one) { return failed > 0 || one.isBetter.has_value(); });
  if (lead == metrics.end()) return tr("<h2>No expectation failed in either run</h2>");
  const QString finding = failed == 0 ? (*lead->isBetter ? tr("Better on the right") : tr("Worse on the right"))
                          : !lead->hasFailed[0] ? tr("Expectation failed on the right")
                          : !lead->hasFailed[1] ? tr("Expectation failed on the left")
                                                : tr("Expectation failed in both runs");
  const auto row = [](const QString& period, const std::string& a, const std::string& b) {
    return tr("<p>%1: <b>%2</b> on the left, <b>%3</b> on the right</p>")
        .arg(period, qt(a).toHtmlEscaped(), qt(b).toHtmlEscaped());
  };
  QString rows = row(failed > 0 ? tr("Measured") : tr("Over the whole run"), lead->a, lead->b);
  if (failed > 1) rows += tr("<p>%1 more under Differences</p>").arg(failed - 1);
  // The scenes may show the same metric for a shorter period.
  const scene::Claim *a = claims_.at(leading_), *b = claims_.at(1 - leading_);
  if (failed == 0 && a != nullptr && b != nullptr && !a->values.empty() && !b->values.empty() && !a->trailing &&
      a->scope.empty() && a->begin > Instant::start() && a->begin == b->begin && a->until >= a->end &&
      qt(lead->name).section(u' ', 0, 0) == qt(a->metric->name))
    rows.prepend(row(tr("From %1 on").arg(valueInWords(duration_text(a->begin.since_start()))),
                     figure_text(a->metric->unit, a->values.back()), figure_text(b->metric->unit, b->values.back())));
  return tr("<h2 style='color:%1'>%2: %3</h2>%4")
      .arg(Look::instance().of(failed > 0 ? Tone::failing : Tone::plain).name(), finding,
           qt(lead->name).replace(u'_', u' ').toHtmlEscaped(), rows);
}

QString CompareRoom::outcome() const try {
  const run_file::RunFile &a = comparison_->sides()[0].session->file(), &b = comparison_->sides()[1].session->file();
  const auto scenario = run_file::scenario_of(a);
  auto other = run_file::RunFile::open(b.path());
  if (a.head().variant == b.head().variant || !scenario || !other) return {};
  const std::string joint = run_file::closing_sentence(a, *scenario, {&*other, 1});
  if (joint == run_file::closing_sentence(a, *scenario)) return {};
  return QStringLiteral("<p><big>%1</big></p>").arg(qt(joint).trimmed().toHtmlEscaped());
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
  fillMetrics(*found);
  if (found->areSame)
    return summary_->setHtml(verdict() + tr("<p>The runs are identical: %1 events.</p>").arg(found->common));
  const auto ending = [](const std::string& parts) {
    return parts.empty() ? tr("the run has ended") : qt(parts).replace(u'_', u' ').toHtmlEscaped();
  };
  // Of variants that differ from the start there is nothing to be told of the moment.
  const bool isAtStart = found->partsAt == Instant::start();
  QString parting =
      isAtStart ? tr("The runs differ from the start.") : tr("Identical until %1.").arg(qt(to_text(found->partsAt)));
  // Beside a fault, the other run's next event explains nothing.
  const auto faults = [&](std::size_t side) {
    return std::ranges::count(comparison_->sides()[side].marks->faults(), found->partsAt, &FaultSpan::from);
  };
  if (!isAtStart && found->a != found->b) {
    if (faults(0) >= faults(1)) parting += tr(" Next on the left: %1.").arg(ending(found->a));
    if (faults(1) >= faults(0)) parting += tr(" Next on the right: %1.").arg(ending(found->b));
  }
  summary_->setHtml(verdict() +
                    QStringLiteral("<p style='color:%1'>%2</p>").arg(Look::instance().quietInk().name(), parting));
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
