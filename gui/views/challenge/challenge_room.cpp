#include "views/challenge/challenge_room.h"

#include <QFileDialog>
#include <QSplitter>
#include <QStackedWidget>

#include "models/qt_text.h"
#include "scenario/document/text_file.h"
#include "screens/words.h"
#include "views/challenge/cause_panel.h"
#include "views/challenge/design_text.h"
#include "views/challenge/task_panel.h"
#include "views/common/actions.h"
#include "views/common/failure_note.h"
#include "views/common/look.h"
#include "views/common/save_dialog.h"
#include "views/common/text_blocks.h"
#include "views/common/top_bar.h"
#include "views/parts/screen_view.h"
#include "views/stage/stage.h"

namespace orrery::gui {

namespace {

QString designFilter() { return ChallengeRoom::tr("Designs (*.yaml *.yml)"); }

}  // namespace

ChallengeRoom::ChallengeRoom(const QString& program, challenge::Challenge task, QWidget* parent)
    : QWidget(parent),
      session_(program, std::move(task)),
      driver_([this] { return session_.editable(); }, this),
      bar_(new TopBar(tr("Return to the challenges"), this)),
      columns_(new QSplitter(Qt::Horizontal, this)),
      rows_(new QSplitter(Qt::Vertical, columns_)),
      viewer_(new DesignViewer(program, session_, rows_)),
      note_(&viewer_->note()),
      drawers_(new QStackedWidget(rows_)) {
  makeActions();
  makeDrawers(program);
  auto* panel = new TaskPanel(session_, *viewer_, driver_, columns_);
  rows_->addWidget(viewer_);
  rows_->addWidget(drawers_);
  columns_->addWidget(rows_);
  columns_->addWidget(panel);
  for (QSplitter* splitter : {columns_, rows_}) {
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    splitter->setStretchFactor(0, 1);
  }
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(bar_);
  column->addWidget(columns_, 1);
  connect(panel, &TaskPanel::nextWanted, this, &ChallengeRoom::nextWanted);
  connect(panel, &TaskPanel::savingBestWanted, this, [this] { askToSave(Design::best); });
  connect(&session_, &ChallengeSession::changed, this, &ChallengeRoom::refresh);
  connect(&session_, &ChallengeSession::changed, note_, &QWidget::hide);
  connect(&session_, &ChallengeSession::failed, this, [this](const QString& why) { note_->tell(why); });
  connect(viewer_, &DesignViewer::runStarted, note_, &QWidget::hide);
  connect(viewer_, &DesignViewer::runStarted, this, &ChallengeRoom::refresh);
  connect(viewer_, &DesignViewer::sceneChanged, this, &ChallengeRoom::followScene);
  connect(&session_, &ChallengeSession::edited, &driver_, &EditorDriver::refresh);
  connect(&driver_, &EditorDriver::changeWanted, this,
          [this](const screens::TextChange& change) { session_.edit(qt(change.text)); });
  driver_.setActive(true);
  connect(&Look::instance(), &Look::changed, this, &ChallengeRoom::arrange);
  refresh();
}

// The views refer to the session.
ChallengeRoom::~ChallengeRoom() { delete columns_; }

void ChallengeRoom::followScene() {
  refresh();
  DesignScene* scene = viewer_->scene();
  if (scene == nullptr) return;
  const DrawnScene drawn = scene->drawn();
  driver_.addLayer(scene->stage(), drawn, LinkLayer::Mouse::whilePlacing);
  connect(&scene->stage(), &Stage::cardWanted, this, [this, drawn](const picture::Subject& subject) {
    driver_.perform([&](screens::Editor& editor) { editor.select(drawn.spotOf(subject)); });
  });
  connect(&scene->stage(), &Stage::cardMoved, this, [this](const std::string&, const CardPlaces& places) {
    driver_.perform([&](screens::Editor& editor) { editor.move_cards(places); });
  });
  emit sceneShown(scene->actions());
}

void ChallengeRoom::makeActions() {
  const auto add = [this](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                          std::function<void()> act) {
    QAction* action = makeAction(*this, text, tip, keys, std::move(act));
    bar_->addButton(new Pill(action, Pill::Style::flat, bar_));
    return action;
  };
  undo_ =
      add(tr("Undo"), tr("Undo the last change of the design"), {Qt::CTRL | Qt::Key_Z}, [this] { session_.undo(); });
  makeAction(*this, tr("Redo"), tr("Redo the last undone change of the design"), {Qt::CTRL | Qt::SHIFT | Qt::Key_Z},
             [this] { session_.redo(); });
  restart_ = add(tr("Start again"), qt(screens::word("startAgainTip")), {},
                 [this] { session_.replace(qt(session_.task().start), tr("Before Start again")); });
  add(tr("Earlier versions"), tr("List the designs that you have saved, checked or replaced"), {},
      [this] { emit versionsWanted(); });
  explain_ = add(tr("Analyse"), tr("Show the causes of what went wrong in this stage"),
                 {Qt::SHIFT | Qt::Key_A, Qt::SHIFT | Qt::Key_E}, [this] { toggle(Drawer::causes); });
  // The window has this key, and calls toggleText().
  text_ = add(tr("YAML"), tr("%1 (Ctrl+E)").arg(qt(screens::word("designTextTip"))), {}, [this] { toggleText(); });
  for (QAction* action : {explain_, text_}) action->setCheckable(true);
  add(tr("Open…"), tr("Replace your design by a saved one; Undo brings yours back"), {}, [this] {
    const QString path = QFileDialog::getOpenFileName(this, tr("Open a design"), file_, designFilter());
    if (!path.isEmpty()) openDesign(path);
  });
  add(tr("Save"), qt(screens::word("saveDesignTip")), {Qt::CTRL | Qt::Key_S}, [this] { askToSave(Design::present); });
  makeAction(*this, tr("Dismiss message"), tr("Dismiss the error or status message"), {Qt::CTRL | Qt::Key_D},
             [this] { note_->hide(); });
}

void ChallengeRoom::makeDrawers(const QString& program) {
  auto* parts = new ScreenView(tr("Parts"), drawers_);
  driver_.listenTo(*parts);
  connect(&driver_, &EditorDriver::changed, parts, [this, parts] { parts->setView(driver_.editor().palette()); });
  drawers_->setBackgroundRole(QPalette::Base);
  drawers_->setAutoFillBackground(true);
  drawers_->addWidget(parts);
  addDrawer(tr("Your design as text"), makeDesignText(session_, drawers_));
  addDrawer(tr("What happened in this stage, and why"), new CausePanel(program, *viewer_, drawers_));
}

void ChallengeRoom::addDrawer(const QString& heading, QWidget* content) {
  auto* drawer = new QWidget(drawers_);
  auto* back = new Pill(tr("Close"), Pill::Style::flat, drawer);
  back->setInk(picture::Ink::serving);
  connect(back, &Pill::clicked, this, [this] { toggle(Drawer::parts); });
  auto* row = new QHBoxLayout;
  row->setContentsMargins(24, 5, 12, 3);
  row->addWidget(makeTextLabel(heading, picture::Ink::text, true, 15), 1);
  row->addWidget(back);
  auto* column = new QVBoxLayout(drawer);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addLayout(row);
  column->addWidget(content, 1);
  drawer->setFocusProxy(content);
  drawers_->addWidget(drawer);
}

void ChallengeRoom::toggle(Drawer drawer) {
  const Drawer shown = drawers_->currentIndex() == static_cast<int>(drawer) ? Drawer::parts : drawer;
  drawers_->setCurrentIndex(static_cast<int>(shown));
  drawers_->currentWidget()->setFocus();
  text_->setChecked(shown == Drawer::text);
  explain_->setChecked(shown == Drawer::causes);
  arrange();
}

void ChallengeRoom::arrange() {
  const int side = std::min(scaledPixels(400), width() * 2 / 5);
  columns_->setSizes({width() - side, side});
  const int wished = text_->isChecked() ? height() * 2 / 5 : explain_->isChecked() ? height() / 4 : 0;
  // It does not depend on the design, so the scene keeps its size.
  const int forParts = scaledPixels(session_.task().parts.size() > 6 ? 196 : 150);
  const int below = std::max(wished, forParts);
  rows_->setSizes({height() - bar_->height() - below, below});
}

void ChallengeRoom::refresh() {
  const challenge::Challenge& task = session_.task();
  const QString stage = qt(screens::stage_line(task, viewer_->watched(), viewer_->order().seed));
  bar_->setTitle(tr("%1 · %2").arg(qt(task.title), stage) + (viewer_->isRunning() ? tr(" · running…") : QString()));
  undo_->setEnabled(session_.canUndo());
  restart_->setEnabled(session_.design().text != task.start);
}

bool ChallengeRoom::isBusy() const {
  return session_.isChecking() || viewer_->isRunning() || (viewer_->scene() != nullptr && viewer_->scene()->isBusy());
}

bool ChallengeRoom::isDesign(const QString& path) const {
  if (QFileInfo(path).fileName() == qt(challenge::kDesignFile)) return true;
  const auto text = read_text_file(path.toStdString());
  return text && challenge::design_of(session_.task(), *text).is_allowed();
}

void ChallengeRoom::openDesign(const QString& path) {
  const auto text = read_text_file(path.toStdString());
  if (!text) return note_->tell(tr("%1: %2").arg(path, qt(text.error().text)));
  file_ = path;
  session_.replace(qt(*text).replace(QLatin1String("\r\n"), QLatin1String("\n")),
                   tr("Before opening %1").arg(QFileInfo(path).fileName()));
  session_.check();
}

void ChallengeRoom::askToSave(Design which) {
  const QString title = which == Design::best ? tr("Save the best design") : tr("Save the design");
  const QString path = askSavePath(*this, title, file_, designFilter());
  if (!path.isEmpty()) saveDesign(path, which);
}

void ChallengeRoom::saveDesign(const QString& path, Design which) {
  if (QFileInfo(path).isFile() && challenge::is_challenge(path.toStdString()))
    return note_->tell(tr("%1 is a challenge. Choose another name for the design.").arg(path));
  if (!session_.save(path, which)) return;
  file_ = path;
  note_->tellDone(tr("Saved the design as %1").arg(path));
}

}  // namespace orrery::gui
