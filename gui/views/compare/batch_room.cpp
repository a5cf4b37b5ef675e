#include "views/compare/batch_room.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include <QComboBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QTabBar>

#include "experiment/analysis/capacity.h"
#include "experiment/catalog.h"
#include "models/qt_text.h"
#include "scenario/library.h"
#include "views/common/actions.h"
#include "views/common/elided_lines.h"
#include "views/common/failure_note.h"
#include "views/common/look.h"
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
  QString html = QObject::tr(", seeds %1.").arg(valueInWords(experiment::seeds_text(experiment.seeds)));
  const auto add = [&](const QString& sentence, std::size_t part, std::size_t whole, std::size_t wanted) {
    const QString text = sentence.arg(part).arg(whole), red = Look::instance().of(Tone::failing).name();
    html += part == wanted ? u' ' + text : QStringLiteral(" <b style='color:%1'>%2</b>").arg(red, text);
  };
  if (const std::uint64_t planned = experiment.levels.size() * experiment.seeds.count(); summary.runs < planned)
    add(QObject::tr("Incomplete: %1 of %2 runs have finished."), summary.runs, planned, planned);
  if (!summary.broken.empty())
    add(QObject::tr("%1 of %2 runs were aborted and have no measurements."), summary.broken.size(), summary.runs, 0);
  if (experiment.is_judged)
    add(QObject::tr("%1 of %2 runs met all expectations and invariants."),
        std::accumulate(summary.held.begin(), summary.held.end(), std::size_t{0}), summary.runs, summary.runs);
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
  QStringList parts{qt(experiment.target.empty() ? experiment::answer_text(experiment, summary, measure)
                                                 : experiment::target_text(experiment, summary)),
                    qt(experiment::caveats_text(experiment, summary)),
                    qt(experiment::left_out_text(experiment, summary, measure))};
  if (parts.first().endsWith(parts.last())) parts.removeLast();
  const QString text = parts.join(u' ').trimmed().toHtmlEscaped(), lead = firstSentence(text);
  return typeset(lead).replace(QRegularExpression(R"(\((\d[^()]*)\))"), "(<b>\\1</b>)") +
         QStringLiteral("<div style='font-size:%1px; margin-top:6px'>%2</div>")
             .arg(scaledPixels(14))
             .arg(text.mid(lead.size()));
}

QString rowText(MetricUnit unit, const experiment::LevelFigures& figures) {
  QStringList parts;
  if (figures.never > 0) parts << QObject::tr("%1 never").arg(figures.never);
  if (figures.finite > 0)
    parts << (figures.never > 0 ? QObject::tr("otherwise mean %1") : QObject::tr("mean %1"))
                 .arg(qt(experiment::estimate_text(unit, figures.finite_mean)));
  if (figures.missing > 0) parts << QObject::tr("%1 without a value").arg(figures.missing);
  if (figures.aborted > 0) parts << QObject::tr("%1 aborted").arg(figures.aborted);
  return parts.join(QStringLiteral(", "));
}

void addPublished(std::vector<RunsChart::Level>& levels, const experiment::Experiment& experiment,
                  const experiment::Summary& summary, std::size_t measure) {
  for (const experiment::Compared& one : experiment::compare(experiment, summary)) {
    const double figure = one.published->value * one.scale;
    if (one.published->measure != measure || !std::isfinite(figure)) continue;
    const experiment::ComparedText words = experiment::compared_text(experiment, one);
    // A level's title would take the room of the plot.
    const auto shortened = [](const std::string& text) {
      return qt(text).replace(QRegularExpression(" times .*"), "×");
    };
    const QString text = QObject::tr("◇ published %1 %2, here %3: %4")
                             .arg(qt(one.published->statistic), shortened(words.published), shortened(words.simulated),
                                  qt(words.result));
    levels[one.published->level].published.push_back({figure, text, one.holds()});
  }
}

}  // namespace

BatchRoom::BatchRoom(const QString& program, QWidget* parent)
    : QWidget(parent),
      batch_(program),
      bar_(new TopBar(tr("Back"), this)),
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
      plots_(new ReportPlots(*chart_, this)) {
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
  progress_->setFormat(tr("%v of %m runs"));
  answer_->setTextFormat(Qt::RichText);
  outcomes_->setTextFormat(Qt::RichText);
  outcomes_->setForegroundRole(QPalette::PlaceholderText);
  caption_->setForegroundRole(QPalette::PlaceholderText);
  caption_->setAlignment(Qt::AlignHCenter);
  setFocusProxy(chart_);

  auto* head = new QHBoxLayout;
  head->addWidget(answer_, 1);
  head->addStretch();
  head->addWidget(go_, 0, Qt::AlignTop);
  auto* card = new QFrame(this);
  card->setObjectName(QStringLiteral("card"));
  auto* grid = new QGridLayout(card);
  grid->setContentsMargins(16, 12, 16, 14);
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
  connect(&batch_, &SeedBatch::ended, this, [this](const QString& why) {
    redraw_.stop();
    showResults();
    if (!why.isEmpty()) note_->tell(why, {}, tr("✗ The batch did not finish"));
  });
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

void BatchRoom::offerVariation(const RunOrder& order, const Scenario& scenario, const YamlNode& root) {
  origin_ = order;
  subject_ = order.scenario;
  plannedTitle_ = tr("Run a batch: vary a setting over many seeds");
  form_ = new VariationForm(scenario, root, this);
  column_->insertWidget(0, form_);
  static_cast<QGridLayout*>(form_->layout())->addWidget(go_, 1, 4, 1, 2);
  start_ = [this, order] { batch_.vary(order, form_->path(), form_->values(), form_->seeds(), form_->options()); };
  connect(form_, &VariationForm::entered, this, [this] {
    if (!batch_.isRunning()) startOrCancel();
  });
  setFocusProxy(form_);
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
  if (batch_.results().runs.empty()) {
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

std::size_t BatchRoom::measure() const { return static_cast<std::size_t>(std::max(0, measure_->currentIndex())); }

void BatchRoom::showResults() {
  const BatchResults& results = batch_.results();
  const experiment::Experiment experiment = inWords(results.experiment);
  const bool isRunning = batch_.isRunning();
  bar_->setTitle(title());
  go_->setText(isRunning ? tr("Cancel") : tr("Run"));
  go_->setVisible(start_ != nullptr);
  save_->setEnabled(!isRunning && results.summary.has_value());
  progress_->setVisible(isRunning);
  progress_->setRange(0, results.summary ? 0 : static_cast<int>(batch_.total()));
  progress_->setValue(static_cast<int>(batch_.done()));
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
void BatchRoom::showChart() {
  const BatchResults& results = batch_.results();
  const experiment::Experiment worded = inWords(results.experiment);
  plots_->setCharts(measure() < results.charts.size() ? results.charts[measure()]
                                                      : std::vector<experiment::ReportChart>());
  answer_->setText(batch_.isRunning() ? tr("The conclusion follows when the runs have finished.")
                   : results.summary  ? conclusionOf(worded, *results.summary, measure())
                                      : tr("Choose a setting and its values. Every value runs with the same seeds."));
  if (results.runs.empty()) return;
  const MetricUnit unit = results.experiment.measures[measure()].unit;
  std::vector<RunsChart::Level> levels(results.experiment.levels.size());
  for (std::size_t i = 0; i < levels.size(); ++i) {
    levels[i].name = qt(worded.levels[i].label());
    levels[i].runs = results.runs[measure()][i];
    if (!results.summary) continue;
    levels[i].figures = results.summary->figures[measure()][i];
    levels[i].text = rowText(unit, results.summary->figures[measure()][i]);
  }
  if (results.summary) addPublished(levels, worded, *results.summary, measure());
  chart_->show(unit, std::move(levels));
}

void BatchRoom::choose(std::size_t level, std::uint64_t seed, bool isCompared) {
  const BatchResults& results = batch_.results();
  // The chart can be a moment behind a batch that has just been started again.
  if (level >= results.experiment.levels.size()) return;
  if (isCompared && results.summary)
    if (const auto& figures = results.summary->figures[measure()][level];
        figures.runs > 0 && figures.median_seed != seed)
      return emit pairWanted(batch_.orderOf(level, figures.median_seed), batch_.orderOf(level, seed));
  emit runWanted(batch_.orderOf(level, seed));
}

}  // namespace orrery::gui
