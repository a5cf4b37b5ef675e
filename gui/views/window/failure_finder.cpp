#include "views/window/failure_finder.h"

#include <algorithm>
#include <utility>

#include <QDialogButtonBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

#include "models/qt_text.h"
#include "scenario/document/yaml_nodes.h"
#include "views/common/actions.h"
#include "views/common/failure_note.h"
#include "views/common/pill.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

constexpr int kFirstSearchRuns = 200, kFinderWidth = 460, kFinderLinesMax = 12;

}  // namespace

FailureFinder::FailureFinder(MainWindow& window, const QString& program)
    : QDialog(&window), window_(window), search_(program), text_(new QLabel(this)), progress_(new QProgressBar(this)) {
  auto* column = new QVBoxLayout(this);
  column->setSizeConstraint(QLayout::SetFixedSize);
  text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  text_->setWordWrap(true);
  column->addWidget(text_);
  progress_->setAccessibleName(tr("Progress of the search"));
  progress_->setFormat(tr("%v of %m runs"));
  column->addWidget(progress_);
  auto* buttons = new QDialogButtonBox(this);
  more_ = buttons->addButton(tr("Keep searching"), QDialogButtonBox::ActionRole);
  toggle_ = buttons->addButton(QString(), QDialogButtonBox::ActionRole);
  close_ = buttons->addButton(QString(), QDialogButtonBox::RejectRole);
  column->addWidget(buttons);

  action_ = makeAction(window, tr("Find a failure"),
                       tr("Run the scenario under random faults, and open the smallest failing run"),
                       {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F)}, [this] { begin(); });
  connect(more_, &QPushButton::clicked, this, &FailureFinder::searchOn);
  connect(toggle_, &QPushButton::clicked, this, [this] {
    search_.cancel();
    checksExpectations_ = !checksExpectations_;
    seedsDone_ = runsDone_ = 0;
    searchOn();
  });
  connect(buttons, &QDialogButtonBox::rejected, this, &FailureFinder::reject);
  connect(&search_, &FailureSearch::progressed, this, [this](int runs) { progress_->setValue(seedsDone_ + runs); });
  connect(&search_, &FailureSearch::shrinking, this, [this] {
    setWindowTitle(tr("Found a failure"));
    text_->setText(tr("Removing the faults, nodes and time that the failure does not need…"));
    progress_->setRange(0, 0);
  });
  connect(&search_, &FailureSearch::ended, this, &FailureFinder::onEnded);
  connect(&window, &MainWindow::roomOpened, this, &FailureFinder::onRoomOpened);
}

void FailureFinder::reject() {
  search_.cancel();
  QDialog::reject();
}

void FailureFinder::begin() {
  EditorDesk& desk = window_.desk();
  RunRoom* room = window_.room();
  if (!desk.isActive())
    return tell(tr("No scenario is shown"), tr("The search starts from the scenario that is on the stage."));
  const std::optional<RunOrder> order = desk.order();
  const ScenarioDraft& draft = desk.editor()->draft();
  if (!order || !draft.check().scenario)
    return tell(tr("The scenario has errors"), tr("Complete the system first. F8 goes to the next error in its text."));
  if (room != nullptr) room->playback().pause();
  order_ = *order;
  expectations_ =
      static_cast<int>(std::ranges::count_if(draft.check().scenario->expectations, [&](const Expectation& one) {
        return one.kind != ExpectationKind::invariants && one.than.empty() &&
               (one.variant.empty() || qt(one.variant) == order_.variant);
      }));
  // Those of a shipped scenario describe its scripted run, and nearly any further fault breaks them.
  const auto expectationsIn = [](const QString& text) {
    const YamlNode root = parse_map(text.toStdString()).value_or(empty_map());
    return child(root, "expect") != nullptr ? flow_text(*child(root, "expect")) : "";
  };
  const bool areShipped = draft.isOfLibrary() && expectationsIn(draft.text()) == expectationsIn(draft.textOnDisk());
  checksExpectations_ = expectations_ > 0 && !areShipped;
  seedsDone_ = runsDone_ = 0;
  searchOn();
}

// Each further search doubles the total, with new seeds.
void FailureFinder::searchOn() {
  const int runs = std::max(kFirstSearchRuns, seedsDone_);
  tell(tr("Searching for a failure"), tr("Each run adds random faults and admin commands to the scenario, then checks "
                                         "its invariants%1 and that the system recovers.")
                                          .arg(checksExpectations_ ? tr(", its expectations") : QString()));
  toggle_->setVisible(expectations_ > 0);
  progress_->setRange(0, seedsDone_ + runs);
  progress_->setValue(seedsDone_);
  progress_->show();
  close_->setText(tr("Cancel"));
  search_.start(order_, seedsDone_ + 1, runs, checksExpectations_);
}

void FailureFinder::onEnded(const SearchOutcome& outcome) {
  if (!outcome.error.isEmpty())
    return tell(tr("The search failed"), outcome.error.section(QLatin1Char('\n'), 0, kFinderLinesMax - 1));
  if (outcome.found) {
    found_ = outcome.found;
    accept();
    return emit runWanted(outcome.found->order, tr("Found: %1").arg(outcome.found->headline));
  }
  if (runsDone_ == 0) unexercised_ = outcome.unexercised;
  unexercised_.removeIf([&](const QString& name) { return !outcome.unexercised.contains(name); });
  seedsDone_ = progress_->maximum();
  runsDone_ += outcome.runs;
  QString text = tr("No invariant %1was violated under random faults. This is not a proof: a rare failure can take "
                    "thousands of runs.")
                     .arg(checksExpectations_ ? tr("or expectation ") : QString());
  QString heading = tr("No failure found in %1 runs").arg(runsDone_);
  if (!checksExpectations_ && (!outcome.hasInvariants || !outcome.whyNoEvidence.isEmpty())) {
    heading = tr("No invariant was checked in %1 runs").arg(outcome.hasInvariants ? outcome.runs : runsDone_);
    text = outcome.whyNoEvidence.isEmpty()
               ? tr("This system has no invariants, so the search checked only that it recovers. Failed requests "
                    "count only if an expectation limits them.")
               : tr("This proves nothing: %1.").arg(outcome.whyNoEvidence);
  }
  if (expectations_ > 0 && !checksExpectations_) text += tr("\n\nThe scenario's expectations were not checked.");
  if (!unexercised_.isEmpty())
    text += tr("\n\nNo run exercised these invariants: %1.").arg(unexercised_.join(QLatin1String(", ")));
  if (!outcome.whyNoRecovery.isEmpty()) text += tr("\n\nRecovery was not checked: %1.").arg(outcome.whyNoRecovery);
  tell(heading, text, true);
}

void FailureFinder::tell(const QString& heading, const QString& text, bool offersMore) {
  setWindowTitle(heading);
  text_->setText(text);
  text_->setFixedWidth(scaledPixels(kFinderWidth));
  progress_->hide();
  more_->setVisible(offersMore);
  toggle_->setVisible(offersMore && expectations_ > 0);
  toggle_->setText(checksExpectations_ ? tr("Ignore the expectations") : tr("Include the expectations"));
  close_->setText(tr("Close"));
  close_->setFocus();
  if (!isVisible()) open();
}

void FailureFinder::onRoomOpened() {
  RunRoom* room = window_.room();
  if (!found_) return;
  const FoundFailure found = *found_;
  if (room->order().draft != found.order.draft) return;
  found_.reset();
  if (!room->session().isRecording()) return showViolation(*room, found);
  connect(&room->session(), &RunSession::grew, room, [room, found, isShown = false]() mutable {
    if (!room->session().isRecording() && !std::exchange(isShown, true)) showViolation(*room, found);
  });
}

void FailureFinder::showViolation(RunRoom& room, const FoundFailure& found) {
  RunSession& session = room.session();
  room.playback().pause();
  session.setCovered(false);
  const bool hasRecord = found.record != RecordId{} && found.record <= session.last();
  session.seekEvent(hasRecord ? found.record : session.last());
  // The note takes the height that the lower panels would leave to the stage.
  room.bringToFront(QStringLiteral("stage"));
  if (hasRecord) {
    session.selectEvent(found.record);
    session.askWhy(found.record);
    room.bringToFront(QStringLiteral("why"));
  }
  const QString faults = found.faults == 0   ? tr("without any fault")
                         : found.faults == 1 ? tr("with one fault")
                                             : tr("with %1 faults").arg(found.faults);
  room.note().tell(found.detail, tr("Save the scenario (Ctrl+B)"),
                   tr("✗ Found %1: %2").arg(faults, found.headline.toHtmlEscaped()));
  connect(&room.note(), &FailureNote::mendWanted, &room, [&room] { emit room.saveWanted(room.branch()); });
}

}  // namespace orrery::gui
