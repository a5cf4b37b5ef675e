#include "views/window/run_room.h"

#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QResizeEvent>
#include <QSplitter>
#include <QTabWidget>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include "models/admin_commands.h"
#include "models/branch_scenario.h"
#include "models/qt_text.h"
#include "presentation/run_scenario.h"
#include "presenters/branches.h"
#include "presenters/shared_axis.h"
#include "run_file/sqlite.h"
#include "views/common/actions.h"
#include "views/common/command_menu.h"
#include "views/common/failure_note.h"
#include "views/common/look.h"
#include "views/common/playback_actions.h"
#include "views/common/save_dialog.h"
#include "views/common/timeline.h"
#include "views/common/transport.h"
#include "views/common/verdict_button.h"
#include "views/panels/branch_panel.h"
#include "views/panels/panel.h"
#include "views/panels/story_panel.h"
#include "views/stage/break_menus.h"
#include "views/stage/stage.h"
#include "views/stage/stage_actions.h"
#include "views/window/passage_dialog.h"

namespace orrery::gui {

namespace {

QKeySequence key(int code) { return QKeySequence(code); }

}  // namespace

struct RunRoom::Actions {
  PlaybackActions playback;
  QAction* fit = nullptr;
  QAction* zoomIn = nullptr;
  QAction* zoomOut = nullptr;
  QAction* hidden = nullptr;
  QAction* relayout = nullptr;
  QAction* picture = nullptr;
  QAction* film = nullptr;
  QAction* again = nullptr;
  QAction* vary = nullptr;
  QAction* blank = nullptr;
  QAction* compare = nullptr;
  QAction* saveBranch = nullptr;
  QAction* why = nullptr;
  QAction* verdict = nullptr;
  QAction* cover = nullptr;
  QAction* next = nullptr;
};

tl::expected<std::unique_ptr<RunRoom>, QString> RunRoom::open(Branches& branches, int branch) {
  const QString path = branches.path(branch);
  auto session = RunSession::open(path.toStdString());
  if (!session) return tl::unexpected(QString::fromStdString(session.error()));
  try {
    return std::unique_ptr<RunRoom>(new RunRoom(*std::move(session), branches, branch));
  } catch (const SqliteError& error) {
    return tl::unexpected(tr("%1 is damaged: %2").arg(path, QString::fromUtf8(error.what())));
  }
}

RunRoom::RunRoom(std::unique_ptr<RunSession> session, Branches& branches, int branch)
    : branches_(branches),
      branch_(branch),
      session_(std::move(session)),
      scenario_(run_file::scenario_of(session_->file())),
      show_(scenario_ ? scenario_->show : Show()),
      marks_(std::make_unique<Marks>(session_->file())),
      playback_(new Playback(*session_, *marks_, this)),
      actions_(std::make_unique<Actions>()) {
  playback_->setSlowMotion(slowMotionOf(session_->file(), show_));
  SharedAxis::of(*session_).setMarks(marks_.get());
  makeActions();
  makeRooms();
  restoreLayout();
  openChosenPanel();
  connect(session_.get(), &RunSession::grew, this, &RunRoom::readOn);
  connect(session_.get(), &RunSession::moved, this, &RunRoom::showSentence);
  // What is played is zoomed along with; whoever steps or seeks is there at once.
  connect(playback_, &Playback::animated, this,
          [this] { SharedAxis::of(*session_).follow(playback_->passage(), true); });
  connect(session_.get(), &RunSession::moved, this, [this] {
    if (!playback_->isPlaying()) SharedAxis::of(*session_).follow(playback_->passage(), false);
  });
  connect(playback_, &Playback::askedBeyondEnd, this, &RunRoom::goOn);
  connect(session_.get(), &RunSession::failed, this, &RunRoom::showFailure);
  connect(&Look::instance(), &Look::changed, this, [this] {
    showSentence();
    fitColumns();
    fitLeft();
    arrangeEditor();
  });
  showSentence();
}

RunRoom::~RunRoom() {
  // Views refer to the session: they go first.
  qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
}

ChildRun* RunRoom::child() { return branches_.child(branch_); }

QString RunRoom::title() const {
  const run_file::Head& head = session_->file().head();
  QString text = QString::fromStdString(head.title.empty() ? head.scenario : head.title);
  if (!head.variant.empty()) text += QStringLiteral(" · ") + QString::fromStdString(head.variant);
  if (!head.overrides.empty()) {
    const auto& [path, value] = head.overrides.back();
    const bool isOneSetting = head.overrides.size() == 1 && !path.starts_with("faults.");
    text += isOneSetting ? tr(" · changed: %1").arg(withLabels(qt(path + " = " + value))) : tr(" · changed");
  }
  return text + tr(" · seed %1").arg(head.seed);
}

void RunRoom::makeActions() {
  Actions& all = *actions_;
  const auto add = [this](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                          std::function<void()> act) { return makeAction(*this, text, tip, keys, std::move(act)); };
  all.playback = makePlaybackActions(*this, *playback_, [this] {
    // A presenter's remote sends this key where the screen is to be dark.
    isPresenting_ ? toggleBlank() : playback_->stepOn();
  });
  all.fit = add(tr("Fit"), tr("Fit the stage to the window"), {key(Qt::Key_0)}, [this] { stage_->fit(); });
  all.zoomIn = add(tr("Zoom in"), tr("Zoom in on the stage"), {key(Qt::Key_Plus), key(Qt::Key_Equal)},
                   [this] { stage_->zoomIn(); });
  all.zoomOut = add(tr("Zoom out"), tr("Zoom out of the stage"), {key(Qt::Key_Minus)}, [this] { stage_->zoomOut(); });
  all.hidden = add(tr("Show hidden items"), tr("Show the nodes and messages that the scenario hides"), {key(Qt::Key_H)},
                   [this] { stage_->setHiddenShown(actions_->hidden->isChecked()); });
  all.hidden->setCheckable(true);
  all.relayout = add(tr("Reset layout"), tr("Fold and unfold the groups automatically again"), {key(Qt::Key_L)},
                     [this] { stage_->setOpenGroups({}); });
  all.picture = add(tr("Save image…"), tr("Save the stage as PNG or SVG"),
                    {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E)}, [this] { savePicture(); });
  all.film = add(tr("Record a GIF…"), tr("Save a time range as a GIF; Shift+drag on the timeline selects the range"),
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_G)}, [this] {
                   filmPassage(*stage_, *session_, *playback_, timeline_->passage(), [this] { return filmPicture(); });
                 });
  all.again = add(tr("Run again"), tr("Reload the scenario file and run it with the same seed"), {key(Qt::Key_R)},
                  [this] { emit runWanted(order()); });
  all.vary = add(tr("Vary over seeds…"), tr("Compare values of a setting over many seeds"),
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_V)},
                 [this] { emit variationWanted(order(), scenario_ ? scenario_->knobs : std::vector<Knob>()); });
  all.blank = add(tr("Blank screen"), tr("Blank or restore the screen"), {key(Qt::Key_B)}, [this] { toggleBlank(); });
  add(tr("Dismiss message"), tr("Dismiss the error or status message"), {QKeySequence(Qt::CTRL | Qt::Key_D)},
      [this] { failure_->hide(); });
  all.why = add(tr("Why?"), tr("Show the causes of the selected event, or of the current event"), {key(Qt::Key_W)},
                [this] { session_->askWhy(session_->selectedEvent().value_or(eventTold())); });
  all.verdict = add(tr("Verdict"), tr("Show the run's expectations and their results"), {key(Qt::Key_V)},
                    [this] { verdict_->open(); });
  all.next = add(tr("Next variant or scenario"),
                 tr("At the end of a run, start the next variant or the pattern's next scenario"),
                 {QKeySequence(Qt::SHIFT | Qt::Key_N)}, [this] {
                   if (nextOrder_) emit nextWanted(*nextOrder_);
                 });
  all.cover = add(tr("Hide future events"), tr("Hide or reveal events that have not been played yet"), {key(Qt::Key_U)},
                  [this] { session_->setCovered(!session_->isCovered()); });
  all.cover->setCheckable(true);
  connect(session_.get(), &RunSession::coverChanged, this,
          [this] { actions_->cover->setChecked(session_->isCovered()); });
  all.compare = add(tr("Compare"), tr("Compare the selected branch with its parent run"), {key(Qt::Key_K)},
                    [this] { branchPanel_->compare(); });
  all.saveBranch = add(tr("Save the branch…"), tr("Save the selected branch as a scenario file"),
                       {QKeySequence(Qt::CTRL | Qt::Key_B)}, [this] { branchPanel_->save(); });
}

void RunRoom::makeRooms() {
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);

  failure_ = new FailureNote(this);

  columns_ = new QSplitter(Qt::Horizontal, this);
  columns_->setChildrenCollapsible(false);
  columns_->setHandleWidth(1);
  column->addWidget(columns_, 1);
  columns_->addWidget(makeLeft());
  middle_ = new QSplitter(Qt::Horizontal, columns_);
  middle_->setChildrenCollapsible(false);
  middle_->setHandleWidth(1);
  centre_ = new QSplitter(Qt::Vertical, middle_);
  centre_->setChildrenCollapsible(false);
  centre_->addWidget(makeStageBox());
  below_ = new QTabWidget(centre_);
  below_->setDocumentMode(true);
  below_->setAccessibleName(tr("Panels under the stage"));
  centre_->addWidget(below_);
  middle_->addWidget(centre_);
  columns_->addWidget(middle_);
  right_ = new QSplitter(Qt::Vertical, columns_);
  right_->setChildrenCollapsible(false);
  columns_->addWidget(right_);
  addPanels();
  connect(columns_, &QSplitter::splitterMoved, this, [this] { areColumnsTheirs_ = true; });
  connect(right_, &QSplitter::splitterMoved, this, [this] { areRowsTheirs_ = true; });
  connect(centre_, &QSplitter::splitterMoved, this, [this] { isCentreTheirs_ = true; });
  // Once the panels know how much room they need now.
  connect(session_.get(), &RunSession::chainChanged, this, [this] { QTimer::singleShot(0, this, &RunRoom::fitRight); });

  transport_ = new Transport(*session_, *playback_, actions_->playback.transport, this);
  timeline_ = new Timeline(*session_, *marks_, this);
  timeline_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
  connect(timeline_, &Timeline::scrubbed, playback_, &Playback::pause);
  column->addWidget(transport_);
  column->addWidget(timeline_);

  blank_ = new QWidget(this);
  QPalette black;
  black.setColor(QPalette::Window, Qt::black);
  blank_->setPalette(black);
  blank_->setAutoFillBackground(true);
  blank_->hide();
}

QWidget* RunRoom::makeLeft() {
  left_ = new QSplitter(Qt::Vertical, columns_);
  left_->setChildrenCollapsible(false);
  left_->setHandleWidth(1);
  story_ = new StoryPanel(*session_, scenario_, left_);
  connect(story_, &StoryPanel::runWanted, this, [this](RunOrder wanted) {
    wanted.draft = order().draft;
    emit runWanted(wanted);
  });
  left_->addWidget(story_);
  branchPanel_ = new BranchPanel(branches_, branch_, left_);
  left_->addWidget(branchPanel_);
  connect(branchPanel_, &BranchPanel::chosen, this, &RunRoom::branchChosen);
  connect(branchPanel_, &BranchPanel::comparisonWanted, this, &RunRoom::comparisonWanted);
  connect(branchPanel_, &BranchPanel::saveWanted, this, &RunRoom::saveWanted);
  left_->setStretchFactor(0, 1);
  left_->setStretchFactor(1, 0);
  fitLeft();
  return left_;
}

QWidget* RunRoom::makeStageBox() {
  auto* box = new QWidget(centre_);
  auto* column = new QVBoxLayout(box);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  sentence_ = new QLabel(box);
  sentence_->setTextFormat(Qt::RichText);
  sentence_->setWordWrap(true);
  sentence_->setMargin(5);
  sentence_->installEventFilter(this);
  sentence_->setAccessibleName(tr("Latest narration"));
  stage_ = new Stage(*session_, *marks_, *playback_, show_, box);
  auto* commands = new CommandMenus(*session_, scenario_ ? &*scenario_ : nullptr, *marks_, *this);
  connect(commands, &CommandMenus::wanted, this, &RunRoom::branchWith);
  breaks_ = new BreakMenus(*session_, *stage_, *commands, *this);
  hideNarration_ =
      makeAction(*this, tr("Hide narration"), tr("Hide or show the story, so that the pictures speak alone"),
                 {QKeySequence(Qt::SHIFT | Qt::Key_H)}, [this] { showColumns(); });
  hideNarration_->setCheckable(true);
  stageActions_ = makeDiagramActions(*this, *stage_) + makeRequestActions(*this, *stage_) << hideNarration_;
  QSizePolicy policy = sentence_->sizePolicy();
  policy.setRetainSizeWhenHidden(true);
  sentence_->setSizePolicy(policy);
  connect(breaks_, &BreakMenus::wanted, this, &RunRoom::breakIt);
  connect(breaks_, &BreakMenus::editWanted, this, &RunRoom::groupEditWanted);
  auto* row = new QHBoxLayout;
  row->addWidget(sentence_, 1);
  verdict_ = new VerdictButton(*session_, scenario_, box);
  verdict_->setToolTip(actions_->verdict->toolTip());
  connect(verdict_, &QToolButton::clicked, actions_->verdict, &QAction::trigger);
  row->addWidget(verdict_);
  next_ = new QToolButton(box);
  next_->setFocusPolicy(Qt::TabFocus);
  next_->hide();
  connect(next_, &QToolButton::clicked, actions_->next, &QAction::trigger);
  row->addWidget(next_);
  for (QAction* action : {breaks_->operate(), breaks_->breakNode(), breaks_->cut()}) {
    auto* button = new QToolButton(box);
    button->setDefaultAction(action);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    row->addWidget(button);
  }
  column->addLayout(row);
  column->addWidget(stage_, 1);
  title_ = new QLabel(title(), box);
  title_->setTextFormat(Qt::PlainText);
  title_->setWordWrap(true);
  title_->setAlignment(Qt::AlignCenter);
  title_->setForegroundRole(QPalette::PlaceholderText);
  title_->hide();
  column->addWidget(title_);
  return box;
}

// The run is repeated with one fault more: up to there it is the same, event for event.
void RunRoom::breakIt(const Break& what, Instant at) {
  QStringList overrides;
  for (const std::string& one : overridesWith(session_->file(), {}, what.faults, at)) overrides << qt(one);
  branchWith(overrides, what.told, at);
}

void RunRoom::branchWith(const QStringList& overrides, const QString& name, Instant at) {
  playback_->pause();
  RunOrder order = this->order();
  order.set = overrides;
  emit breakWanted(order, name, at);
}

RunOrder RunRoom::order() const {
  RunOrder order = story_->order();
  // A stored run branches from its stored text: the scenario file may have changed or be gone.
  order.draft = branches_.order(branch_).results.isEmpty() ? branches_.order(branch_).draft : scenarioText();
  return order;
}

QString RunRoom::scenarioText() const { return QString::fromStdString(session_->file().head().source); }

QString RunRoom::textAsRun() const {
  const auto text = scenarioOfBranch(session_->file().head());
  return text ? QString::fromStdString(*text) : scenarioText();
}

void RunRoom::setPresenting(bool presenting) {
  if (presenting == isPresenting_) return;
  if (presenting) saveLayout();
  isPresenting_ = presenting;
  isDrawerOpen_ = false;
  if (presenting) openChosenPanel();
  showColumns();
  if (!presenting) {
    blank_->hide();
    restoreLayout();
  }
  arrangeEditor();
  showSentence();
}

void RunRoom::toggleBlank() {
  blank_->setGeometry(rect());
  blank_->setVisible(!blank_->isVisible());
  blank_->raise();
}

void RunRoom::resizeEvent(QResizeEvent*) {
  blank_->setGeometry(rect());
  fitColumns();
  fitRight();
  arrangeEditor();
}

void RunRoom::readOn() {
  try {
    if (marks_->readOn()) playback_->setSlowMotion(slowMotionOf(session_->file(), show_));
  } catch (const SqliteError& error) {
    session_->fail(error);
  }
  const run_file::RunFile& file = session_->file();
  if (file.completeness() == run_file::Completeness::cut_off)
    showFailure(tr("The run is incomplete: the process writing it stopped at %1. Earlier events are available.")
                    .arg(QString::fromStdString(to_text(session_->reached()))));
  if (file.completeness() == run_file::Completeness::broken_off) showFailure(QString::fromStdString(file.why()));
  // Whoever was at the end already is told what came of it.
  if (!session_->isRecording()) showSentence();
  timeline_->update();
}

RecordId RunRoom::eventTold() const {
  const Mark* told = marks_->latestNote(session_->event());
  return told != nullptr && told->time == session_->time() ? told->event : session_->event();
}

void RunRoom::showFailure(const QString& why) { failure_->tell(why); }
void RunRoom::showDone(const QString& what) { failure_->tellDone(what); }

void RunRoom::savePicture() {
  const QString path =
      askSavePath(*this, tr("Save an image of the stage"), QStringLiteral("stage.png"), tr("Images (*.png *.svg)"));
  if (path.isEmpty()) return;
  if (const QString error = stage_->exportPicture(path); !error.isEmpty()) showFailure(error);
}

QImage RunRoom::filmPicture() {
  QImage stage = stage_->grab().toImage();
  if (hideNarration_->isChecked()) return stage;
  const QImage told = sentence_->grab().toImage();
  QImage both(stage.width(), told.height() + stage.height(), QImage::Format_RGB32);
  both.fill(Look::instance().ground());
  QPainter painter(&both);
  painter.drawImage(0, 0, told);
  painter.drawImage(0, told.height(), stage);
  return both;
}

void RunRoom::offerNext() {
  const std::vector<Variant> variants = scenario_ ? scenario_->variants : std::vector<Variant>();
  auto variant = std::ranges::find(variants, session_->file().head().variant, &Variant::id);
  if (variant == variants.end() || ++variant == variants.end()) return emit ended();
  RunOrder next = order();
  next.variant = QString::fromStdString(variant->id);
  setNext(next, variant->title.empty() ? next.variant : QString::fromStdString(variant->title));
}

// The next variant; after the last one, its comparison with the first; then the next scenario.
void RunRoom::goOn() {
  const bool isLastVariant = !nextOrder_ || nextOrder_->variant.isEmpty();
  for (int other = 0; isLastVariant && !wasCompared_ && other < branches_.count(); ++other) {
    const RunOrder &theirs = branches_.order(other), &own = branches_.order(branch_);
    if (theirs.variant == own.variant || theirs.set != own.set || theirs.seed != own.seed ||
        branches_.path(other).isEmpty())
      continue;
    wasCompared_ = true;
    return emit comparisonWanted(other, branch_);
  }
  if (nextOrder_) emit nextWanted(*nextOrder_);
}

void RunRoom::setNext(const RunOrder& order, const QString& title) {
  nextOrder_ = order;
  // Beside it stands what came of the run.
  constexpr int kRoomForBoth = 1500;
  next_->setText(width() >= kRoomForBoth * Look::instance().scale() ? tr("Next: %1").arg(withoutMnemonic(title))
                 : order.variant.isEmpty()                          ? tr("Next scenario")
                                                                    : tr("Next variant"));
  next_->setToolTip(title + QLatin1Char('\n') + actions_->next->toolTip());
  next_->show();
}

QString RunRoom::withLabels(QString change) const {
  if (scenario_)
    for (const Knob& knob : scenario_->knobs)
      change.replace(QString::fromStdString(knob.path) + QLatin1String(" = "),
                     QString::fromStdString(knob.label) + QLatin1String(" = "));
  return change;
}

void RunRoom::fillMenus(QMenu& play, QMenu& whatIf, QMenu& view) {
  const Actions& all = *actions_;
  play.addActions(all.playback.all());
  play.addActions({all.why, all.next});
  whatIf.addActions(
      {breaks_->operate(), breaks_->breakNode(), breaks_->cut(), all.again, all.vary, all.compare, all.saveBranch});
  view.addActions({all.cover, all.fit, all.zoomIn, all.zoomOut, all.hidden, all.relayout, all.picture, all.film,
                   all.verdict, all.blank});
  view.addActions(stageActions_);
  view.addActions(panelKeys_);
}

}  // namespace orrery::gui
