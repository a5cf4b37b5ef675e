#include "views/compare/batch_room.h"

#include <algorithm>
#include <cmath>

#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QTabBar>

#include "models/qt_text.h"
#include "scenario/library.h"
#include "study/experiment/analysis/capacity.h"
#include "study/experiment/catalog.h"
#include "study/experiment/tuning/tuning_text.h"
#include "views/common/actions.h"
#include "views/common/elided_lines.h"
#include "views/common/failure_note.h"
#include "views/common/look.h"
#include "views/compare/finalist_panel.h"
#include "views/compare/report_plots.h"
#include "views/compare/runs_chart.h"
#include "views/compare/variation_form.h"

namespace orrery::gui {

namespace {

constexpr int kRedrawMs = 200;

QLabel* makeSentence(const QString& name, QWidget* parent) {
  auto* label = new QLabel(parent);
  label->setWordWrap(true);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  label->setAccessibleName(name);
  // No text decides how wide the window is.
  label->setMinimumWidth(1);
  return label;
}

QString outcomesText(const experiment::Experiment& experiment, const experiment::Summary& summary) {
  if (experiment.is_tuned())
    return summary.tuning.finalists.empty()
               ? QString()
               : QStringLiteral(". ") + qt(experiment::tuning_effort_text(experiment, summary)).toHtmlEscaped();
  QString html = QObject::tr(", seeds %1.").arg(valueInWords(experiment::seeds_text(experiment.seeds)));
  const auto add = [&](const QString& sentence, std::size_t part, std::size_t whole, std::size_t wanted) {
    const QString text = sentence.arg(part).arg(whole), red = Look::instance().of(Tone::failing).name();
    html += part == wanted ? u' ' + text : QStringLiteral(" <b style='color:%1'>%2</b>").arg(red, text);
  };
  if (const std::uint64_t planned = experiment.levels.size() * experiment.seeds.count(); summary.runs < planned)
    add(QObject::tr("Incomplete: %1 of %2 runs have finished."), summary.runs, planned, planned);
  const auto say = [&](const std::string& sentences, bool isGood) {
    const QString text = qt(sentences).toHtmlEscaped(), red = Look::instance().of(Tone::failing).name();
    html += isGood ? u' ' + text : QStringLiteral(" <b style='color:%1'>%2</b>").arg(red, text);
  };
  if (!summary.broken.empty()) say(experiment::aborted_text(experiment, summary), false);
  if (experiment.is_judged || !summary.verdicts.all_pass())
    say(experiment::verdicts_text(experiment, summary) + ".", summary.verdicts.all_pass());
  if (const auto published = experiment::compare(experiment, summary); !published.empty())
    add(QObject::tr("%1 of %2 published values are met."),
        static_cast<std::size_t>(std::ranges::count_if(published, [](const auto& one) { return one.holds(); })),
        published.size(), published.size());
  // The chart shows one measure at a time.
  QStringList missed;
  for (const experiment::Compared& one : experiment::compare(experiment, summary))
    if (!one.holds()) missed << qt(experiment.measures[one.published->measure].name).toHtmlEscaped();
  missed.removeDuplicates();
  if (!missed.isEmpty() && experiment.scalar_measures() > 1)
    html += QObject::tr(" Missed in: %1.").arg(missed.join(QStringLiteral(", ")));
  return html;
}

// A target's answer comes first, as in the report.
QString conclusionOf(experiment::Experiment experiment, const experiment::Summary& summary, std::size_t measure) {
  // A bare title would read like a part of the sentence, and a bare range like a result.
  for (experiment::Level& level : experiment.levels)
    if (std::ranges::count(level.scenario.variants, level.name, &Variant::title) > 0)
      level.name = "“" + level.name + "”";
    else if (experiment.factors.size() == 1 && qt(level.name).contains(QRegularExpression("^\\d.* to \\d")))
      level.name.insert(0, qt(experiment.factors[0].name).section(u'.', -1).replace(u'_', u' ').toStdString() + " ");
  QStringList parts{qt(experiment.is_tuned()       ? experiment::tuning_conclusion(experiment, summary)
                       : experiment.target.empty() ? experiment::answer_text(experiment, summary, measure)
                                                   : experiment::target_text(experiment, summary)),
                    qt(experiment::caveats_text(experiment, summary)),
                    qt(experiment::left_out_text(experiment, summary, measure))};
  if (experiment.is_tuned() || parts.first().endsWith(parts.last())) parts.removeLast();
  const QString text = parts.join(u' ').trimmed().toHtmlEscaped(), lead = firstSentence(text);
  return typeset(lead).replace(QRegularExpression(R"(\((\d[^()]*)\))"), "(<b>\\1</b>)") +
         QStringLiteral("<div style='font-size:%1px; margin-top:6px'>%2</div>")
             .arg(scaledPixels(14))
             .arg(text.mid(lead.size()));
}

}  // namespace

BatchRoom::BatchRoom(const QString& program, QWidget* parent)
    : QWidget(parent),
      batch_(program),
      bar_(new TopBar(tr("Return to your scenario"), this)),
      column_(new QVBoxLayout(this)),
      go_(new QPushButton(tr("Run"), this)),
      save_(new Pill(tr("Save…"), Pill::Style::flat, this)),
      progress_(new QProgressBar(this)),
      note_(new FailureNote(this)),
      caption_(makeSentence(tr("Caption"), this)),
      measure_(new QComboBox(this)),
      answer_(makeSentence(tr("Summary of results"), this)),
      outcomes_(makeSentence(tr("Outcomes of the runs"), this)),
      chart_(new RunsChart(this)),
      finalists_(new FinalistPanel(this)),
      plots_(new ReportPlots(*chart_, *finalists_, this)) {
  setAccessibleName(tr("Batch results"));
  questions_.folder = [this](const QString& suggested) {
    return QFileDialog::getSaveFileName(this, tr("Save the batch in a new folder"), suggested);
  };
  questions_.unsaved = [this] {
    return QMessageBox::warning(this, tr("Unsaved results"), tr("The results of \"%1\" are not saved.").arg(title()),
                                QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
  };
  go_->setObjectName(QStringLiteral("run"));
  save_->setToolTip(tr("Save the results and their report in a folder"));
  go_->setDefault(true);
  bar_->addButton(save_);
  measure_->setAccessibleName(tr("Measure"));
  measure_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  measure_->setMinimumWidth(1);
  answer_->setTextFormat(Qt::RichText);
  outcomes_->setTextFormat(Qt::RichText);
  outcomes_->setForegroundRole(QPalette::PlaceholderText);
  caption_->setForegroundRole(QPalette::PlaceholderText);
  caption_->setAlignment(Qt::AlignHCenter);

  auto* head = new QHBoxLayout;
  head->addWidget(answer_, 1);
  head->addStretch();
  head->addWidget(go_, 0, Qt::AlignTop);
  auto* card = new QFrame(this);
  card->setObjectName(QStringLiteral("card"));
  auto* grid = new QGridLayout(card);
  grid->setContentsMargins(16, 12, 16, 14);
  grid->setRowStretch(0, 1);
  grid->addWidget(plots_, 0, 0);
  grid->addWidget(measure_, 0, 0, Qt::AlignTop | Qt::AlignRight);
  grid->addWidget(caption_, 1, 0);
  column_->setContentsMargins(24, 16, 24, 20);
  column_->setSpacing(12);
  column_->addLayout(head);
  for (QWidget* part : std::initializer_list<QWidget*>{outcomes_, note_, progress_}) column_->addWidget(part);
  column_->addWidget(card, 1);
  column_->setMenuBar(bar_);

  makeAction(*this, tr("Dismiss message"), tr("Dismiss the error or status message"),
             {QKeySequence(Qt::CTRL | Qt::Key_D)}, [this] { note_->hide(); });
  redraw_.setSingleShot(true);
  connect(go_, &QPushButton::clicked, this, &BatchRoom::startOrCancel);
  connect(save_, &Pill::clicked, this, &BatchRoom::save);
  connect(measure_, &QComboBox::currentIndexChanged, this, &BatchRoom::showChart);
  connect(&redraw_, &QTimer::timeout, this, &BatchRoom::showResults);
  connect(&batch_, &SeedBatch::grew, this, [this] {
    if (!redraw_.isActive()) redraw_.start(kRedrawMs);
  });
  connect(&batch_, &SeedBatch::ended, this, &BatchRoom::showEnd);
  connectFinalists();
  connect(chart_, &RunsChart::chosen, this, &BatchRoom::choose);
  connect(plots_, &QTabWidget::currentChanged, caption_, [this] { caption_->setText(plots_->caption()); });
  caption_->setText(plots_->caption());
  followLook(*this, [this] {
    answer_->setFont(Look::instance().words(18));
    answer_->setMaximumWidth(scaledPixels(940));
    measure_->setMaximumWidth(scaledPixels(620));
    showResults();
  });
}

void BatchRoom::connectFinalists() {
  connect(finalists_, &FinalistPanel::applyWanted, this, &BatchRoom::applyWanted);
  connect(finalists_, &FinalistPanel::watchWanted, this, [this](std::size_t level) {
    const BatchResults& results = batch_.results();
    if (!results.summary) return;
    const experiment::LevelFigures& figures = results.summary->figures[measure()][level];
    choose(level, figures.runs > 0 ? figures.median_seed : results.runs[measure()][level].at(0).seed, false);
  });
  connect(finalists_, &FinalistPanel::copyWanted, this, [this](std::size_t level) {
    const QString options = qt(experiment::options_line(batch_.results().experiment, level));
    QGuiApplication::clipboard()->setText(options);
    note_->tellDone(tr("Copied %1").arg(options));
  });
}

void BatchRoom::offerVariation(const RunOrder& order, const Scenario& scenario, const YamlNode& root,
                               const std::string& measure) {
  origin_ = order;
  subject_ = order.scenario;
  plannedTitle_ = tr("Run a batch: compare or tune settings");
  form_ = new VariationForm(scenario, root, measure, *go_, this);
  column_->insertWidget(0, form_);
  start_ = [this, order] {
    if (const QString missing = form_->missingInput(); !missing.isEmpty()) return note_->tell(missing);
    startedOptions_ = form_->options();
    batch_.vary(order, form_->paths(), startedOptions_);
  };
  connect(&batch_, &SeedBatch::began, form_, [this] { form_->setFolded(true); });
  connect(form_, &VariationForm::changed, this, [this] {
    showProgress();
    if (!batch_.results().summary) showAnswer();
  });
  connect(form_, &VariationForm::entered, this, [this] {
    if (!batch_.isRunning()) startOrCancel();
  });
  showResults();
}

void BatchRoom::chooseSetting(const QString& path) { form_->choose(path); }

void BatchRoom::runExperiment(const QString& file) {
  subject_ = file;
  plannedTitle_ = qt(read_library_entry(experiment::find_experiment(file.toStdString())).title);
  start_ = [this, file] { batch_.runExperiment(file); };
  startOrCancel();
}

QString BatchRoom::openResults(const QString& path) {
  subject_ = path;
  QString error = batch_.open(path);
  showResults();
  return error;
}

QString BatchRoom::title() const {
  const std::string& title = batch_.results().experiment.title;
  return !title.empty() ? qt(title) : plannedTitle_.isEmpty() ? subject_ : plannedTitle_;
}

void BatchRoom::startOrCancel() {
  if (batch_.isRunning()) return batch_.cancel();
  note_->hide();
  start_();
  showResults();
}

bool BatchRoom::save() {
  if (batch_.results().experiment.levels.empty()) {
    note_->tell(tr("There are no results to save yet"));
    return false;
  }
  const QString name = QFileInfo(subject_).baseName();
  const QString folder = questions_.folder(name.isEmpty() ? tr("results") : tr("%1-results").arg(name));
  if (folder.isEmpty()) return false;
  const QString error = batch_.save(folder);
  error.isEmpty() ? note_->tellDone(tr("Saved the results and their report in %1").arg(folder)) : note_->tell(error);
  return error.isEmpty();
}

bool BatchRoom::mayDiscard() {
  if (!batch_.isUnsaved()) return true;
  const QMessageBox::StandardButton answer = questions_.unsaved();
  return answer == QMessageBox::Discard || (answer == QMessageBox::Save && save());
}

void BatchRoom::takeFocus() {
  if (finalists_->isVisibleTo(this)) return finalists_->setFocus();
  form_ != nullptr ? form_->setFocus() : chart_->setFocus();
}

std::size_t BatchRoom::measure() const { return static_cast<std::size_t>(std::max(0, measure_->currentIndex())); }

void BatchRoom::showEnd(const QString& why) {
  redraw_.stop();
  showResults();
  if (!why.isEmpty()) return note_->tell(why, {}, tr("✗ The batch did not finish"));
  if (isVisible() && batch_.results().hasFinalists() && (form_ == nullptr || go_->hasFocus())) takeFocus();
}

void BatchRoom::showProgress() {
  const bool resumes = batch_.isCancelled() && (form_ == nullptr || form_->options() == startedOptions_);
  go_->setText(batch_.isRunning() ? tr("Cancel") : resumes ? tr("Resume") : tr("Run"));
  go_->setVisible(start_ != nullptr);
  progress_->setVisible(batch_.isRunning());
  switch (batch_.phase()) {
    case SeedBatch::Phase::grid: progress_->setFormat(tr("%v of %m runs")); break;
    case SeedBatch::Phase::search: progress_->setFormat(tr("Searching: %v of at most %m runs")); break;
    case SeedBatch::Phase::confirmation: progress_->setFormat(tr("Confirming the best: %v of at most %m runs")); break;
  }
  progress_->setRange(0, batch_.results().summary ? 0 : static_cast<int>(batch_.total()));
  progress_->setValue(static_cast<int>(batch_.done()));
}

void BatchRoom::showResults() {
  const BatchResults& results = batch_.results();
  const experiment::Experiment experiment = inWords(results.experiment);
  const bool isRunning = batch_.isRunning();
  bar_->setTitle(title());
  save_->setEnabled(!isRunning && !experiment.levels.empty());
  showProgress();
  const bool showsFinalists = !isRunning && results.hasFinalists();
  if (showsFinalists && results.summary) finalists_->setFinalists(experiment, *results.summary);
  plots_->setFinalistsShown(showsFinalists);
  outcomes_->setText((origin_  ? tr("Scenario ")
                      : start_ ? tr("Experiment ")
                               : tr("Results in ")) +
                     QFileInfo(QDir::cleanPath(subject_)).fileName().toHtmlEscaped() +
                     (results.summary ? outcomesText(experiment, *results.summary) : QString()));
  QStringList names, shown;
  for (std::size_t i = 0; i < results.runs.size(); ++i) names << qt(experiment.measures[i].name);
  for (int i = 0; i < measure_->count(); ++i) shown << measure_->itemText(i);
  if (names != shown) {
    const QSignalBlocker quiet(measure_);
    const int chosen = names.size() == shown.size() ? measure_->currentIndex() : 0;
    measure_->clear();
    measure_->addItems(names);
    measure_->setCurrentIndex(chosen);
  }
  for (QWidget* part : std::initializer_list<QWidget*>{measure_, caption_, plots_->tabBar()})
    part->setVisible(!names.isEmpty());
  showChart();
}

// No conclusion is shown while runs arrive: stopping as soon as one looks significant would make it false.
void BatchRoom::showAnswer() {
  const BatchResults& results = batch_.results();
  if (batch_.isRunning()) return answer_->setText(tr("The conclusion follows when the runs have finished."));
  const bool isTuned = results.experiment.is_tuned() || batch_.phase() != SeedBatch::Phase::grid;
  if (isTuned && !results.hasFinalists())
    return answer_->setText(tr("The search has not finished, so there is no winner yet."));
  if (!results.summary) return answer_->setText(form_ != nullptr ? form_->hint() : QString());
  answer_->setText(conclusionOf(inWords(results.experiment), *results.summary, measure()));
}

void BatchRoom::showChart() {
  const BatchResults& results = batch_.results();
  const experiment::Experiment worded = inWords(results.experiment);
  plots_->setCharts(measure() < results.charts.size() ? results.charts[measure()]
                                                      : std::vector<experiment::ReportChart>());
  showAnswer();
  if (results.runs.empty()) return chart_->show(experiment::RunsChart());
  chart_->show(experiment::RunsChart(worded.measures[measure()].unit,
                                     runs_rows(worded, results.summary, measure(), results.runs[measure()])));
}

void BatchRoom::choose(std::size_t level, std::uint64_t seed, bool isCompared) {
  const BatchResults& results = batch_.results();
  // The chart can be a moment behind a batch that has just been started again.
  if (level >= results.experiment.levels.size()) return;
  for (const experiment::BrokenRun& one :
       results.summary ? results.summary->broken : std::vector<experiment::BrokenRun>())
    if (one.level == level && one.run.seed == seed)
      return note_->tell(tr("The run with seed %1 has no measurements: %2.").arg(seed).arg(qt(one.run.why)), {},
                         tr("✗ This run was aborted"));
  if (isCompared && results.summary)
    if (const auto& figures = results.summary->figures[measure()][level];
        figures.runs > 0 && figures.median_seed != seed)
      return emit pairWanted(batch_.orderOf(level, figures.median_seed), batch_.orderOf(level, seed));
  emit runWanted(batch_.orderOf(level, seed));
}

}  // namespace orrery::gui
