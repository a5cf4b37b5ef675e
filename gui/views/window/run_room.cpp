#include "views/window/run_room.h"

#include <QMenu>
#include <QPainter>

#include "models/qt_text.h"
#include "presenters/branches.h"
#include "presenters/shared_axis.h"
#include "run/run_file/sqlite.h"
#include "screens/words.h"
#include "view/actions/action_time.h"
#include "view/actions/branch_scenario.h"
#include "view/run_scenario.h"
#include "views/common/actions.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/playback_actions.h"
#include "views/common/save_dialog.h"
#include "views/common/scene_header.h"
#include "views/common/timeline.h"
#include "views/common/verdict_button.h"
#include "views/stage/stage.h"
#include "views/window/passage_dialog.h"

namespace orrery::gui {

tl::expected<std::unique_ptr<RunRoom>, QString> RunRoom::open(Branches& branches, int branch) {
  const QString path = branches.path(branch);
  auto session = RunSession::open(path.toStdString());
  if (!session) return tl::unexpected(QString::fromStdString(session.error()));
  std::vector<std::string> ancestors;
  for (const int earlier : branches.earlierInDocument(branch))
    ancestors.push_back(branches.path(earlier).toStdString());
  (*session)->setAncestors(std::move(ancestors));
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
      marks_(std::make_unique<view::Marks>(session_->file())),
      playback_(new Playback(*session_, *marks_, this)) {
  playback_->setSlowMotion(view::slowMotionOf(session_->file(), show_));
  SharedAxis::of(*session_).setMarks(marks_.get());
  makeActions();
  makeFrame();
  readHarm();
  connect(session_.get(), &RunSession::grew, this, &RunRoom::readOn);
  // What is played is zoomed along with; whoever steps or seeks is there at once.
  connect(playback_, &Playback::animated, this, [this] { followPassage(true); });
  const auto follow = [this] {
    if (isIntroducing_ && (playback_->isPlaying() || session_->time() > Instant::start())) showDrawer(Drawer::none);
    if (!playback_->isPlaying()) followPassage(false);
    showStatus();
    offerNext();
  };
  connect(session_.get(), &RunSession::moved, this, follow);
  connect(playback_, &Playback::changed, this, follow);
  connect(&claims_, &Claims::changed, this, [this] {
    if (claims_.all().size() == 1) {
      branches_.setLegacy(branch_, claims_.at(0)->legacy);
      session_->retellConsequence(claims_.at(0));
    }
    showStatus();
  });
  connect(playback_, &Playback::askedBeyondEnd, this, &RunRoom::goOn);
  connect(session_.get(), &RunSession::failed, this, &RunRoom::showFailure);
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
  const auto add = [this](QList<QAction*>& menu, const QString& text, const QString& tip,
                          const QList<QKeySequence>& keys, std::function<void()> act) {
    return menu.emplace_back(makeAction(*this, text, tip, keys, std::move(act)));
  };
  playActions_ = makePlaybackActions(*this, *playback_, [this] {
    // A presenter's remote sends this key where the screen is to be dark.
    isPresenting_ ? toggleBlank() : playback_->stepOn();
  });
  playMenu_ = playActions_.all();
  add(playMenu_, tr("Why?"), tr("Show the causes of the selected event, or of the current event"), {Qt::Key_W},
      [this] { session_->askWhy(session_->selectedEvent().value_or(eventTold())); });
  next_ = add(playMenu_, tr("Next variant or scenario"),
              tr("At the end of a run, start the next variant or the pattern's next scenario"),
              {QKeySequence(Qt::SHIFT | Qt::Key_N)}, [this] {
                if (nextOrder_) emit nextWanted(*nextOrder_);
              });
  next_->setEnabled(false);

  add(whatIfMenu_, tr("Run again"), tr("Reload the scenario file and run it with the same seed"), {Qt::Key_R},
      [this] { emit runWanted(order()); });
  compare_ = add(whatIfMenu_, tr("Compare runs"), tr("Compare this run with the one before the latest series of edits"),
                 {Qt::Key_K}, [this] { compareWithEarlier(); });
  if (!branches_.parentOf(branch_))
    disableAction(*compare_, tr("Add a fault, change a setting or choose another run first"));
  connect(&branches_, &Branches::changed, this, &RunRoom::followRerun);
  makeAnalysisActions();

  QAction* cover = add(viewMenu_, tr("Hide future events"), tr("Hide or reveal events that have not been played yet"),
                       {Qt::Key_U}, [this] { session_->setCovered(!session_->isCovered()); });
  connect(session_.get(), &RunSession::coverChanged, this, [this, cover] { cover->setChecked(session_->isCovered()); });
  hideNarration_ = add(viewMenu_, tr("Hide narration"), tr("Hide or show the story, so that the pictures speak alone"),
                       {QKeySequence(Qt::SHIFT | Qt::Key_H)}, [this] { setNarrationHidden(hideNarration_->isChecked()); });
  QAction* hidden = add(viewMenu_, tr("Show hidden items"), tr("Show the nodes and messages that the scenario hides"),
                        {Qt::Key_H}, [] {});
  connect(hidden, &QAction::toggled, this, [this](bool isOn) { stage_->setHiddenShown(isOn); });
  for (QAction* toggle : {cover, hideNarration_, hidden}) toggle->setCheckable(true);
  add(viewMenu_, tr("Blank screen"), tr("Blank or restore the screen"), {Qt::Key_B}, [this] { toggleBlank(); });
  viewMenu_ << makeSeparator(*this);
  add(viewMenu_, tr("Fit"), tr("Fit the stage to the window"), {Qt::Key_0}, [this] { stage_->fit(); });
  add(viewMenu_, tr("Zoom in"), tr("Zoom in on the stage"), {Qt::Key_Plus, Qt::Key_Equal},
      [this] { stage_->zoomIn(); });
  add(viewMenu_, tr("Zoom out"), tr("Zoom out of the stage"), {Qt::Key_Minus}, [this] { stage_->zoomOut(); });
  add(viewMenu_, tr("Reset layout"), tr("Fold and unfold the groups automatically again"), {Qt::Key_L},
      [this] { stage_->setOpenGroups({}); });
  viewMenu_ << makeSeparator(*this);
  add(viewMenu_, tr("Save image…"), tr("Save the stage as PNG or SVG"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E)},
      [this] { savePicture(); });
  add(viewMenu_, tr("Record a GIF…"), tr("Save a time range as a GIF; Shift+drag on the timeline selects the range"),
      {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_G)}, [this] {
        if (isIntroducing_) showDrawer(Drawer::none);
        filmPassage(*stage_, *session_, *playback_, timeline_->passage(), [this] { return filmPicture(); });
      });
  viewMenu_ << makeSeparator(*this);
  verdict_ = makeAction(*this, tr("Verdict"), qt(screens::word("verdictTip")), {Qt::Key_V},
                        [this] { bringToFront(QStringLiteral("verdict")); });
  makeAction(*this, tr("Dismiss message"), tr("Dismiss the error or status message"),
             {QKeySequence(Qt::CTRL | Qt::Key_D)}, [this] { failure_->hide(); });
}

void RunRoom::makeAnalysisActions() {
  using screens::Analysis;
  analyse_ = makeAction(*this, tr("Analyse"), qt(screens::word("analyseTip")), {QKeySequence(Qt::SHIFT | Qt::Key_A)},
                        [this] { analyse_->isChecked() ? showAnalysis() : closeAnalysis(); });
  analyse_->setCheckable(true);
  const std::array<QList<QKeySequence>, Analysis::kTabs.size()> keys{{{Qt::SHIFT | Qt::Key_E},
                                                                      {Qt::CTRL | Qt::SHIFT | Qt::Key_W},
                                                                      {Qt::CTRL | Qt::SHIFT | Qt::Key_F},
                                                                      {Qt::SHIFT | Qt::Key_V}}};
  auto* menu = new QMenu(analyse_->text(), this);
  for (std::size_t i = 0; i < keys.size(); ++i)
    menu->addAction(makeAction(*this, qt(Analysis::kTabs.at(i).label), qt(Analysis::kTabs.at(i).tip), keys.at(i),
                               [this, i] { showAnalysis(static_cast<Analysis::Tab>(i)); }));
  menu->addAction(makeAction(*this, tr("Vary settings…"), tr("Compare settings over many seeds, or find the best ones"),
                             {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_V)}, [this] { emit variationWanted(); }));
  whatIfMenu_ << menu->menuAction();
}

void RunRoom::readHarm() {
  if (!mayHaveHarm_ || !hasEndedWithoutHarm(*session_)) return;
  mayHaveHarm_ = false;
  emit harmKnown();
}

void RunRoom::compareWithEarlier() {
  const int earlier = branches_.seriesOf(branch_).start;
  if (!branches_.path(earlier).isEmpty()) emit comparisonWanted(earlier, branch_);
}

void RunRoom::chooseRun(const screens::RunList::Entry& entry) {
  if (entry.id) return emit branchChosen(*entry.id);
  const auto entries = branches_.runs().entries(branch_);
  if (std::ranges::find(entries, true, &screens::RunList::Entry::is_shown)->source.text != entry.source.text)
    return emit entryWanted(entry);
  RunOrder wanted = order();
  wanted.variant = qt(entry.source.variant);
  emit runWanted(wanted);
}

void RunRoom::compareWithRerun(int before, const RunOrder& order, const QString& name) {
  rerun_ = {before, branches_.runAside(before, order, name)};
  status_->setText(tr("Running the comparison…"));
  followRerun();
}

void RunRoom::followRerun() {
  if (!rerun_ || branches_.progress(rerun_->second) != Branches::Progress::ended) return;
  const std::pair<int, int> pair = *rerun_;
  rerun_.reset();
  showStatus();
  afterGestures(*this, [this, pair] {
    if (isVisible()) emit comparisonWanted(pair.first, pair.second);
  });
}

void RunRoom::readClaims(const QString& program) {
  const auto read = [this, program] {
    if (session_->isRecording() || claims_.hasStarted()) return;
    // Opening a stored file starts no simulation, and neither does cancelling a run.
    const bool mayRun = !program.isEmpty() && child() != nullptr && !session_->file().fingerprint().empty();
    std::vector<Claims::Source> sources{{.path = branches_.path(branch_), .precedent = branches_.precedentOf(branch_)}};
    sources.front().precedent.is_change = !session_->consequence().empty();
    RunOrder other = order();
    other.draft = scenarioText();
    for (const Variant& variant : scenario_ ? scenario_->variants : std::vector<Variant>()) {
      if (variant.id == session_->file().head().variant) continue;
      other.variant = qt(variant.id);
      const auto known = branches_.findVariant(branch_, other.variant);
      if (known || mayRun) sources.push_back({known ? branches_.path(*known) : QString(), other});
    }
    claims_.read(std::move(sources), program);
  };
  connect(session_.get(), &RunSession::grew, this, read);
  read();
}

void RunRoom::showStatus() {
  const QString reason = playback_->isPlaying() ? playback_->slowFor() : QString();
  // The speed beside the play button says "slow motion" too, so what does not fit is left out.
  QStringList texts{tr("Slow motion: %1").arg(reason), capitalised(reason)};
  if (reason.isEmpty()) texts = {isEditing_ ? QString() : qt(screens::word("howToBreak"))};
  texts.removeIf(
      [&](const QString& text) { return status_->fontMetrics().horizontalAdvance(text) > status_->width(); });
  status_->setText(reason.isEmpty() && !claims_.status().isEmpty() ? claims_.status() : texts.value(0));
}

// The run is repeated with one fault more: up to there it is the same, event for event.
void RunRoom::breakIt(const view::Break& what, Instant at) {
  QStringList overrides;
  for (const std::string& one : view::overridesOfAction(session_->file(), {}, what.faults, at)) overrides << qt(one);
  branchWith(overrides, qt(what.told), at);
}

void RunRoom::branchWith(const QStringList& overrides, const QString& name, Instant at) {
  playback_->pause();
  RunOrder order = this->order();
  order.set = overrides;
  emit breakWanted(order, name, at);
}

RunOrder RunRoom::order() const {
  RunOrder order = orderOf(session_->file().head());
  // A stored run branches from its stored text: the scenario file may have changed or be gone.
  order.draft = branches_.order(branch_).results.isEmpty() ? branches_.order(branch_).draft : scenarioText();
  return order;
}

QString RunRoom::scenarioText() const { return QString::fromStdString(session_->file().head().source); }

QString RunRoom::textAsRun() const {
  const auto text = view::scenarioOfBranch(session_->file().head());
  return text ? QString::fromStdString(*text) : scenarioText();
}

void RunRoom::toggleBlank() {
  blank_->setGeometry(rect());
  blank_->setVisible(!blank_->isVisible());
  blank_->raise();
}

void RunRoom::resizeEvent(QResizeEvent*) {
  blank_->setGeometry(rect());
  arrange();
  if (!rerun_) showStatus();
}

void RunRoom::readOn() {
  try {
    if (marks_->readOn()) playback_->setSlowMotion(view::slowMotionOf(session_->file(), show_));
  } catch (const SqliteError& error) {
    session_->fail(error);
  }
  const run_file::RunFile& file = session_->file();
  if (file.completeness() == run_file::Completeness::cut_off)
    showFailure(tr("The run is incomplete: the process writing it stopped at %1. Earlier events are available.")
                    .arg(QString::fromStdString(to_text(session_->reached()))));
  if (file.completeness() == run_file::Completeness::broken_off) showFailure(QString::fromStdString(file.why()));
  readHarm();
  offerNext();
}

RecordId RunRoom::eventTold() const {
  const view::Mark* told = marks_->latestNote(session_->event());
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
  const QImage told = header_->grab().toImage();
  QImage both(stage.width(), told.height() + stage.height(), QImage::Format_RGB32);
  both.fill(Look::instance().ground());
  QPainter painter(&both);
  painter.drawImage(0, 0, told);
  painter.drawImage(0, told.height(), stage);
  return both;
}

void RunRoom::offerNext() {
  if (session_->isRecording() || session_->time() < session_->reached() || nextOrder_) return;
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
  const std::optional<int> other = branches_.findOtherVariant(branch_);
  if (isLastVariant && other && !std::exchange(wasCompared_, true)) return emit comparisonWanted(*other, branch_);
  if (nextOrder_) emit nextWanted(*nextOrder_);
}

void RunRoom::setNext(const RunOrder& order, const QString& title) {
  nextOrder_ = order;
  next_->setText(withoutMnemonic(tr("Next: %1").arg(title)));
  next_->setEnabled(true);
}

QString RunRoom::withLabels(QString change) const {
  if (scenario_)
    for (const Knob& knob : scenario_->knobs)
      change.replace(QString::fromStdString(knob.path) + QLatin1String(" = "),
                     QString::fromStdString(knob.label) + QLatin1String(" = "));
  return change;
}

void RunRoom::fillMenus(QMenu& play, QMenu& whatIf, QMenu& view) {
  play.addActions(playMenu_);
  whatIf.addActions(whatIfMenu_);
  view.addActions(viewMenu_);
}

}  // namespace orrery::gui
