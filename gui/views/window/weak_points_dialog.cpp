#include "views/window/weak_points_dialog.h"

#include <QBoxLayout>
#include <QJsonArray>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTextDocument>
#include <QTimer>

#include "analysis/moves/overrides.h"
#include "models/qt_text.h"
#include "presenters/branches.h"
#include "text/quoted.h"
#include "views/common/actions.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/popup_frame.h"
#include "views/editor/editor_desk.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"
#include "views/window/weak_point_matrix.h"

namespace orrery::gui {

namespace {

constexpr int kWeakPointsWidth = 1040, kWeakPointsHeight = 660, kCellDetailsHeight = 92;

QLabel* makeParagraph(QWidget& parent, Qt::TextFormat format) {
  auto* label = new QLabel(&parent);
  label->setTextFormat(format);
  label->setWordWrap(true);
  label->setAlignment(Qt::AlignTop);
  return label;
}

// A text that changes must not move the cells under the pointer.
QScrollArea* inScrollArea(QLabel* label, const QString& name) {
  auto* area = new QScrollArea(label->parentWidget());
  area->setAccessibleName(name);
  area->setWidgetResizable(true);
  area->setWidget(label);
  label->setAutoFillBackground(false);
  return area;
}

QString joinedSentences(const QJsonValue& list) { return list.toVariant().toStringList().join(u' '); }

QString headlinesHtml(const WeakPointSearch& search) {
  QString html;
  for (const QJsonValue one : search.report()[u"weak_points"].toArray()) {
    const int position = one[u"cell"].toInt();
    html += QStringLiteral("<p><a href='%1'><b>%2</b></a><br>%3</p>")
                .arg(QString::number(position), search.cell(position)[u"title"].toString().toHtmlEscaped(),
                     one[u"text"].toString().toHtmlEscaped());
  }
  if (!html.isEmpty()) return html;
  return search.isComplete() ? QObject::tr("No fault did more harm than the call graph implies.")
                             : QObject::tr("None so far.");
}

}  // namespace

WeakPointsDialog::WeakPointsDialog(MainWindow& window, const QString& program)
    : QDialog(&window), window_(window), search_(program) {
  setWindowTitle(tr("Weak points"));
  action_ = makeAction(window, tr("Weak points"), tr("Try crashes, hangs and overload on every group"),
                       {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_W)}, [this] { begin(); });
  connect(&search_, &WeakPointSearch::changed, this, &WeakPointsDialog::showSearch);
  connect(&window, &MainWindow::roomOpened, this, &WeakPointsDialog::onRoomOpened);
}

void WeakPointsDialog::makeLayout() {
  auto* heading = new QLabel(tr("Unexpected harm"), this);
  heading->setFont(Look::instance().heading(13));
  headlines_ = makeParagraph(*this, Qt::RichText);
  headlines_->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
  matrix_ = new WeakPointMatrix(this);
  details_ = makeParagraph(*this, Qt::RichText);
  notes_ = makeParagraph(*this, Qt::PlainText);
  notes_->setForegroundRole(QPalette::PlaceholderText);
  status_ = makeParagraph(*this, Qt::PlainText);
  status_->setAlignment(Qt::AlignVCenter);
  progress_ = new QProgressBar(this);
  progress_->setAccessibleName(tr("Progress of the search"));
  progress_->setTextVisible(false);
  stop_ = new QPushButton(this);
  auto* close = new QPushButton(tr("Close"), this);

  auto* bottom = new QHBoxLayout;
  bottom->addWidget(status_, 4);
  bottom->addWidget(progress_, 1);
  for (QPushButton* button : {stop_, close}) {
    button->setAutoDefault(false);
    bottom->addWidget(button);
  }
  QScrollArea* details = inScrollArea(details_, tr("The current cell"));
  details->setFixedHeight(scaledPixels(kCellDetailsHeight));
  auto* grid = new QGridLayout(this);
  framePopup(*this);
  grid->setHorizontalSpacing(scaledPixels(24));
  grid->addWidget(heading, 0, 0);
  grid->addWidget(inScrollArea(headlines_, heading->text()), 1, 0, 2, 1);
  grid->addWidget(matrix_, 0, 1, 2, 1);
  grid->addWidget(details, 2, 1);
  grid->addWidget(notes_, 3, 0, 1, 2);
  grid->addLayout(bottom, 4, 0, 1, 2);
  grid->setColumnStretch(0, 1);
  grid->setColumnStretch(1, 2);
  grid->setRowStretch(1, 1);
  resize(QSize(scaledPixels(kWeakPointsWidth), scaledPixels(kWeakPointsHeight)).boundedTo(window_.size()));

  connect(close, &QPushButton::clicked, this, &WeakPointsDialog::reject);
  connect(stop_, &QPushButton::clicked, this, [this] { isBusy() ? search_.cancel() : search_.start(search_.order()); });
  connect(matrix_, &WeakPointMatrix::chosen, this, &WeakPointsDialog::openCell);
  connect(matrix_, &WeakPointMatrix::currentCellChanged, this, [this] { showDetails(matrix_->currentPosition()); });
  connect(headlines_, &QLabel::linkActivated, this, [this](const QString& link) { openCell(link.toInt()); });
}

void WeakPointsDialog::reject() {
  if (isBusy()) search_.cancel();
  QDialog::reject();
}

void WeakPointsDialog::begin() {
  if (matrix_ == nullptr) makeLayout();
  EditorDesk& desk = window_.desk();
  const std::optional<RunOrder> order = desk.isActive() ? desk.order() : std::nullopt;
  refusal_ = order             ? QString()
             : desk.isActive() ? tr("The scenario has errors. F8 goes to the next one in its text.")
                               : tr("Open a scenario first.");
  if (order) {
    if (window_.room() != nullptr) window_.room()->playback().pause();
    const auto copy = copies_.find(desk.document());
    const bool showsCell =
        copy != copies_.end() && copy->second.text == order->draft && order->variant == search_.order().variant;
    if (!showsCell && (*order != search_.order() || !(isBusy() || search_.isComplete()))) {
      for (auto& [document, earlier] : copies_) earlier.text.clear();
      search_.start(*order);
    }
  }
  showSearch();
  open();
  matrix_->setFocus();
}

void WeakPointsDialog::showSearch() {
  const bool hasSearch = refusal_.isEmpty();
  const QJsonObject report = hasSearch ? search_.report() : QJsonObject();
  const QString error = hasSearch ? search_.error() : refusal_;
  matrix_->setReport(report);
  headlines_->setText(error.isEmpty() ? headlinesHtml(search_) : Qt::convertFromPlainText(error, Qt::WhiteSpaceNormal));
  notes_->setText(report[u"legend"].toString() + u' ' + joinedSentences(report[u"notes"]));
  status_->setText(report[u"summary"].toString());
  progress_->setRange(0, report[u"planned"].toInt());
  progress_->setValue(report[u"runs"].toInt());
  progress_->setVisible(hasSearch && isBusy());
  stop_->setText(isBusy() ? tr("Stop") : tr("Start again"));
  stop_->setVisible(hasSearch && !search_.isComplete());
  showDetails(matrix_->currentPosition());
}

void WeakPointsDialog::showDetails(int position) {
  const QJsonObject cell = search_.cell(position);
  if (cell.isEmpty())
    return details_->setText(tr("Click a cell to open its run and its remedies, in a copy of your scenario."));
  details_->setText(
      QStringLiteral("<b>%1</b> %2")
          .arg(cell[u"text"].toString().toHtmlEscaped(), joinedSentences(cell[u"details"]).toHtmlEscaped()));
}

void WeakPointsDialog::openCell(int position) {
  const QJsonObject cell = search_.cell(position);
  if (!cell.contains(u"overrides")) return;
  RunOrder order = search_.order();
  LoadOptions options{order.variant.toStdString(), {}};
  for (const QString& change : std::exchange(order.set, {}))
    options.overrides.push_back(path_and_value(change.toStdString()));
  for (const QJsonValue one : cell[u"overrides"].toArray())
    options.overrides.emplace_back(one[u"path"].toString().toStdString(), one[u"value"].toString().toStdString());
  const EditedText text =
      moves::with_overrides(scenario_text_as(order.draft.toStdString(), order.scenario.toStdString()), options);
  if (!text) return details_->setText(qt(text.error()).toHtmlEscaped());
  order.draft = qt(*text);

  Copy copy{order.draft, {}, cell[u"effect"].toString() != u"none"};
  if (const auto shown = copies_.find(window_.desk().document()); shown != copies_.end())
    copy.original = shown->second.original;
  else if (window_.room() != nullptr)
    copy.original = window_.room()->branch();
  const int document = Branches::newDocument();
  copies_.emplace(document, copy);
  accept();
  emit runWanted(order, cell[u"title"].toString(), Instant::at(Duration::nanoseconds(cell[u"from_ns"].toInteger())),
                 document);
}

void WeakPointsDialog::onRoomOpened() {
  RunRoom* room = window_.room();
  const auto found = copies_.find(window_.desk().document());
  if (found == copies_.end()) return;
  Copy& copy = found->second;
  // The remedy panel is made on the same signal, possibly after this.
  if (std::exchange(copy.awaitsRemedies, false)) QTimer::singleShot(0, room, &RunRoom::showRemedies);
  // A narrow row keeps the tools that are lowest in the stack, and this one leads back to the matrix.
  for (Pill* tool : room->findChildren<Pill*>("tool"))
    if (tool->text() == action_->text()) tool->lower();
  if (!copy.original) return;
  auto* back = new Pill(tr("‹ Leave this copy"), Pill::Style::outlined, room);
  back->setToolTip(tr("Return to your own scenario, which is unchanged"));
  connect(back, &Pill::clicked, room, [room, branch = *copy.original] { emit room->branchChosen(branch); });
  room->addTool(back);
}

}  // namespace orrery::gui
