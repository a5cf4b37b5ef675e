#include "views/window/main_window.h"

#include <QApplication>
#include <QCloseEvent>
#include <QDialog>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenuBar>
#include <QMimeData>
#include <QProgressBar>
#include <QScreen>
#include <QSettings>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "lesson_options.h"
#include "models/file_kind.h"
#include "models/qt_text.h"
#include "models/text_scale.h"
#include "presenters/branches.h"
#include "presenters/lesson_export.h"
#include "presenters/program_choices.h"
#include "run/run_file/run_file.h"
#include "run/run_file/sqlite.h"
#include "scenario/loader.h"
#include "scenario/reference/starters.h"
#include "screens/words.h"
#include "views/build/edit_column.h"
#include "views/build/stage_builder.h"
#include "views/challenge/challenge_room.h"
#include "views/common/actions.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/common/look.h"
#include "views/common/top_bar.h"
#include "views/common/visible_focus.h"
#include "views/compare/batch_room.h"
#include "views/compare/compare_room.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/lesson/lesson_room.h"
#include "views/panels/story_panel.h"
#include "views/stage/stage.h"
#include "views/window/analysis_desk.h"
#include "views/window/gallery.h"
#include "views/window/hand_out.h"
#include "views/window/help_menu.h"
#include "views/window/import_dialog.h"
#include "views/window/key_help.h"
#include "views/window/program_bar.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

constexpr int kMostRecent = 8;

QString cannotOpen(const QString& path) {
  return MainWindow::tr("✗ Cannot open %1").arg(QFileInfo(path).fileName().toHtmlEscaped());
}

}  // namespace

MainWindow::MainWindow(QString program)
    : program_(std::move(program)),
      workspace_(program_),
      rooms_(new QStackedWidget(this)),
      starting_(new QProgressBar(this)) {
  setWindowTitle(tr("Orrery"));
  setAcceptDrops(true);
  rooms_->setObjectName(QStringLiteral("pages"));
  auto* centre = new QWidget(this);
  auto* column = new QVBoxLayout(centre);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  banner_ = new FailureNote(centre);
  connectAfterDialogs(banner_, &FailureNote::mendWanted, [this] {
    if (const auto order = failed_) openToMend(*order);
  });
  // How far the child has come is not known before it has begun.
  starting_->setRange(0, 0);
  starting_->setTextVisible(false);
  starting_->setMaximumHeight(4);
  starting_->setAccessibleName(tr("Starting a run"));
  starting_->hide();
  connect(&workspace_, &Workspace::changed, this, &MainWindow::showStarting);
  connect(&workspace_, &Workspace::began, this, &MainWindow::watch);
  lessonTop_ = new TopBar(tr("Return to the start screen"), centre);
  lessonTop_->hide();
  connectLater(lessonTop_, &TopBar::backWanted, [this] { showGallery(); });
  column->addWidget(lessonTop_);
  column->addWidget(starting_);
  column->addWidget(makeLessonBar());
  column->addWidget(new ProgramBar(*this));
  column->addWidget(banner_);
  setCentralWidget(centre);
  makeDesk(*centre);
  makeMenus();
  keepFocusVisible(*this, [this] {
    QWidget* page = rooms_->currentWidget();
    if (page != nullptr) page == room_ ? room_->stage().setFocus() : page->setFocus();
  });
  // It only holds the menus, which each page offers in its top bar.
  menuBar()->hide();
  lessonTop_->setMenus(menuBar()->actions());
  const QSettings settings;
  if (!restoreGeometry(settings.value(QStringLiteral("window/geometry")).toByteArray())) fitScreen();
  Look::instance().setTextScale(withinTextScale(settings.value(QStringLiteral("window/textScale"), 1.0).toDouble()));
  if (settings.value(QStringLiteral("window/dark")).toBool()) dark_->trigger();
}

MainWindow::~MainWindow() {
  // A dialog that closes while QWidget deletes the children would dim a window that is half gone.
  for (QDialog* dialog : findChildren<QDialog*>()) dialog->hide();
  // QWidget deletes the children after this class's members, and they can still emit signals: a QProcess does.
  for (const QObject* child : findChildren<QObject*>()) disconnect(child, nullptr, this, nullptr);
  disconnect(&workspace_, nullptr, this, nullptr);
  // These refer to the branches.
  disconnect(desk_, nullptr, nullptr, nullptr);
  for (const QObject* child : findChildren<QObject*>())
    for (const QObject* receiver : {static_cast<QObject*>(desk_), static_cast<QObject*>(builder_)})
      disconnect(child, nullptr, receiver, nullptr);
  analysis_->leave();
  desk_->detach();
  delete &builder_->column().editorView();
  delete std::exchange(compareRoom_, nullptr);
  delete std::exchange(room_, nullptr);
  Look::instance().setPictureScale(1);
  Look::instance().setRoomScale(1);
}

// At its first start.
void MainWindow::fitScreen() {
  constexpr QSize kWished(1600, 960);
  constexpr int kSmallScreen = 1500;
  resize(kWished);
  const QScreen* screen = QGuiApplication::primaryScreen();
  if (screen == nullptr || QGuiApplication::platformName() == QLatin1String("offscreen")) return;
  const QSize room = screen->availableSize();
  resize(kWished.boundedTo(room));
  if (room.width() < kSmallScreen) setWindowState(Qt::WindowMaximized);
}

void MainWindow::makeMenus() {
  const auto add = [this](QMenu& menu, const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                          std::function<void()> act) {
    QAction* action = makeAction(*this, text, tip, keys, std::move(act));
    menu.addAction(action);
    return action;
  };
  QMenu& file = *menuBar()->addMenu(tr("&File"));
  add(file, tr("Start screen"), tr("Show the lessons, scenarios and recent run files"),
      {QKeySequence(Qt::CTRL | Qt::Key_G)}, [this] { showGallery(); });
  // The log and other views with a search of their own take the key while they have the focus.
  add(file, tr("Search"), tr("Search the scenario's text while it is edited, otherwise the start screen"),
      {QKeySequence::Find}, [this] {
        if (desk_->isOpen()) {
          desk_->setTextShown(true);
          return desk_->editor()->find();
        }
        showGallery();
        // Unsaved edits may have been kept.
        if (rooms_->currentWidget() == gallery_) gallery_->focusSearch();
      });
  ofGallery_ << add(
      file, tr("Open a file…"),
      tr("Open a scenario, a lesson, a challenge, a run file, an experiment file, the results of a batch or traces"), {QKeySequence::Open},
      [this] {
        openAll(QFileDialog::getOpenFileNames(
            this, tr("Open"), {},
            tr("Orrery files and traces (*.yaml *.yml *.json *.orrery *.sqlite *.jsonl *.ndjson *.gz);;All files (*)")));
      });
  import_ = new ImportDialog(*this, program_);
  connectLater(import_, &ImportDialog::draftWanted, [this](const KeptDraft& draft) { openDraft(draft); });
  ofGallery_.prepend(add(file, tr("Import traces…"), qt(screens::word("importTip")),
                         {QKeySequence(Qt::CTRL | Qt::Key_I)}, [this] { import_->present(); }));
  QMenu* recentFiles = file.addMenu(tr("Open recent"));
  connect(&file, &QMenu::aboutToShow, this, [this, recentFiles] { fillRecent(*recentFiles); });
  add(file, tr("Open a results folder…"), tr("Open the folder that a batch has written"),
      {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_O)},
      [this] { open(QFileDialog::getExistingDirectory(this, tr("Open a results folder"))); });
  file.addSeparator();
  file.addActions(desk_->fileActions());
  versions_ = add(file, tr("Earlier versions…"),
                  tr("List the scenarios and designs that you have saved, checked, replaced or left"),
                  {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_H)}, [this] { showVersions(); });
  file.addSeparator();
  ofBatch_ << add(file, tr("Batch results"), tr("Show the results of the latest batch"),
                  {QKeySequence(Qt::CTRL | Qt::Key_R)}, [this] { showBatch(); });
  ofBatch_ << add(file, tr("Save the batch…"), tr("Save the results of the batch and their report in a folder"),
                  {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_B)}, [this] {
                    showBatch();
                    batchRoom_->save();
                  });
  for (QAction* action : ofBatch_) action->setEnabled(false);
  cancel_ = add(file, tr("Cancel the run"), tr("Stop the simulation in progress"),
                {QKeySequence(Qt::CTRL | Qt::Key_Period)}, [this] { cancelRuns(); });
  // While the menu is closed the key does what it can.
  connect(&file, &QMenu::aboutToShow, cancel_, [this] {
    cancel_->setEnabled(starting_->isVisible() || (room_ != nullptr && room_->session().isRecording()));
  });
  connect(&file, &QMenu::aboutToHide, cancel_, [this] { cancel_->setEnabled(true); });
  add(file, tr("Export as HTML…"), tr("Export the current run as a self-contained HTML page"),
      {QKeySequence(Qt::CTRL | Qt::Key_H)}, [this] {
        const auto tell = [this](const QString& text, bool isDone) {
          if (!isDone) return showFailure(text);
          room_ != nullptr ? room_->showDone(text) : banner_->tellDone(text);
        };
        if (room_ == nullptr) return tell(tr("There is no run to export: choose a scenario first"), false);
        handOut(*this, program_, room_->session().file(), workspace_.runs(), tell);
      });
  add(file, tr("Add this moment to a lesson…"), tr("Append the run, time, view and selection to a lesson file as a step"),
      {QKeySequence(Qt::CTRL | Qt::Key_L)}, [this] { addMoment(); });
  file.addSeparator();
  add(file, tr("Quit"), tr("Close the window"), {QKeySequence(Qt::CTRL | Qt::Key_Q)}, [this] { close(); });
  QMenu& edit = *menuBar()->addMenu(tr("&Edit"));
  play_ = menuBar()->addMenu(tr("&Play"));
  whatIf_ = menuBar()->addMenu(tr("&What if"));
  view_ = menuBar()->addMenu(tr("&View"));
  present_ = makeAction(*this, tr("Present"),
                        tr("Presentation mode: larger text, with only the stage, one panel and the narration"),
                        {QKeySequence(Qt::Key_F5)}, [this] { setPresenting(!isPresenting_); });
  present_->setCheckable(true);
  dark_ = makeAction(*this, tr("Dark theme"), tr("Switch between the dark and light themes"), {QKeySequence(Qt::Key_D)},
                     [this] {
                       Look::instance().setDark(dark_->isChecked());
                       QSettings().setValue(QStringLiteral("window/dark"), dark_->isChecked());
                     });
  dark_->setCheckable(true);
  const auto addScale = [&](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                            double (*scaled)(double)) {
    scales_ << makeAction(*this, text, tip, keys,
                          [this, scaled] { setTextScale(scaled(Look::instance().textScale())); });
  };
  addScale(tr("Larger text"), tr("Increase the text size"),
           {QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)}, largerText);
  addScale(tr("Smaller text"), tr("Decrease the text size"), {QKeySequence(Qt::CTRL | Qt::Key_Minus)}, smallerText);
  addScale(tr("Default text size"), tr("Reset the text size"), {QKeySequence(Qt::CTRL | Qt::Key_0)},
           [](double) { return 1.0; });
  makeAction(*this, tr("Exit mode"), tr("End a mode or close a form, or go back from a copy, a comparison or a batch"),
             {QKeySequence(Qt::Key_Escape)}, [this] { escape(); });
  QMenu& help = *menuBar()->addMenu(tr("&Help"));
  ofGallery_ << add(help, tr("Shortcuts, symbols and glossary"),
      tr("Show the keyboard shortcuts, the stage's symbols and the glossary"),
      {QKeySequence(Qt::Key_F1), QKeySequence(Qt::Key_Question)}, [this] { showKeys(); });
  ofGallery_.last()->setIconText(tr("Help"));
  help.addAction(tr("Manual"), this, [this] { showManual(*this); });
  help.addAction(tr("About Orrery"), this, [this] { showAbout(*this); });
  resetRoomMenus();
  edit.addActions(desk_->actions() + QList{makeSeparator(*this)} + builder_->actions());
}

void MainWindow::resetRoomMenus() {
  // A menu that has nothing in it does not open, and some desktops never open it again.
  for (QMenu* menu : {play_, whatIf_}) {
    menu->clear();
    menu->menuAction()->setEnabled(false);
  }
  view_->clear();
  view_->addActions({present_, dark_});
  view_->addActions(scales_);
  view_->addSeparator();
}

void MainWindow::setTextScale(double scale) {
  Look::instance().setTextScale(scale);
  QSettings().setValue(QStringLiteral("window/textScale"), scale);
}

QStringList MainWindow::recent() { return QSettings().value(QStringLiteral("recent")).toStringList(); }

void MainWindow::fillRecent(QMenu& menu) {
  menu.clear();
  for (const QString& path : recent()) {
    const QFileInfo file(path);
    if (!file.exists()) continue;
    const QString folder = fontMetrics().elidedText(file.path(), Qt::ElideLeft, scaledPixels(260));
    menu.addAction(withoutMnemonic(tr("%1 (%2)").arg(file.fileName(), folder)), this,
                   [this, path] { afterDialogs(*this, [this, path] { open(path); }); });
  }
  if (menu.isEmpty()) menu.addAction(tr("No recent files"))->setEnabled(false);
}

void MainWindow::remember(const QString& path) {
  QStringList all = recent();
  const QString whole = QFileInfo(path).absoluteFilePath();
  all.removeAll(whole);
  all.prepend(whole);
  QSettings().setValue(QStringLiteral("recent"), all.mid(0, kMostRecent));
}

void MainWindow::leaveRoom() {
  leaveComparison();
  // Also without a room: the menus may hold a lesson's commands.
  resetRoomMenus();
  if (room_ == nullptr) return;
  analysis_->leave();
  desk_->detach();
  // A field that loses the focus would ask for a run.
  disconnect(room_, nullptr, this, nullptr);
  rooms_->removeWidget(room_);
  delete std::exchange(room_, nullptr);
}

void MainWindow::showGallery(const QString& course) {
  if (!desk_->mayLeave()) return;
  leaveRoom();
  leaveSketch();
  workspace_.close();
  closeLesson();
  leaveChallenge();
  const QString shelf = gallery_ != nullptr && course.isEmpty() ? gallery_->shelf() : QString();
  const QString query = gallery_ != nullptr && course.isEmpty() ? gallery_->query() : QString();
  if (gallery_ != nullptr) {
    rooms_->removeWidget(gallery_);
    gallery_->deleteLater();
  }
  gallery_ = new Gallery(program_, recent(), course, this);
  if (!shelf.isEmpty() || !query.isEmpty()) gallery_->showShelf(shelf, query);
  for (QAction* action : ofGallery_) gallery_->topBar().addButton(new Pill(action, Pill::Style::flat, gallery_));
  gallery_->topBar().setMenus(menuBar()->actions());
  connectLater(gallery_, &Gallery::opened, [this](const QString& subject) {
    open(subject);
    // A starter plays at once. Other scenarios need their story first.
    if (workspace_.coming() != nullptr && reference::contains(reference::starters(), subject.toStdString()))
      connect(
          this, &MainWindow::roomOpened, workspace_.coming(), [this] { room_->playback().play(); },
          Qt::SingleShotConnection);
  });
  connect(gallery_, &Gallery::editWanted, this, [this](const QString& subject) {
    desk_->open();
    runScenario(firstOrderOf(subject));
  });
  connectLater(gallery_, &Gallery::versionWanted, [this](const Version& version) { restore(version); });
  connectLater(gallery_, &Gallery::allVersionsWanted, [this] { showVersions(); });
  connectLater(gallery_, &Gallery::newWanted, [this] { openDraft(draftOf(emptyTemplate())); });
  rooms_->addWidget(gallery_);
  rooms_->setCurrentWidget(gallery_);
  gallery_->setFocus();
  setWindowTitle(tr("Orrery"));
}

void MainWindow::open(const QString& subject) {
  if (subject.isEmpty()) return;
  if (const std::string wrong = wrongKindError(subject.toStdString()); !wrong.empty())
    return showFailure(QString::fromStdString(wrong), {}, cannotOpen(subject));
  const FileKind kind = kindOf(subject.toStdString());
  if (kind == FileKind::traces) return import_->start({subject});
  if (kind == FileKind::run_file) return openRunFile(subject);
  if (kind == FileKind::lesson) return openLesson(subject);
  if (kind == FileKind::challenge) return openChallenge(subject);
  if (kind == FileKind::scenario && challenge_ != nullptr && challenge_->isDesign(subject))
    return challenge_->openDesign(subject);
  if (kind == FileKind::scenario) return runScenario(firstOrderOf(subject));
  openBatch(subject, kind == FileKind::experiment);
}

void MainWindow::openAll(const QStringList& subjects) {
  const auto holdsTraces = [](const QString& subject) { return kindOf(subject.toStdString()) == FileKind::traces; };
  std::ranges::any_of(subjects, holdsTraces) ? import_->start(subjects) : open(subjects.value(0));
}

void MainWindow::openRunFile(const QString& path) {
  if (!desk_->mayLeave()) return;
  if (sketch_ != nullptr) showGallery();
  const auto file = run_file::RunFile::open(path.toStdString());
  if (!file)
    return showFailure(QString::fromStdString(file.error()) + tr(". Choose another file, or run its scenario again."),
                       {}, cannotOpen(path));
  ProgramChoices::instance().openAnother();
  Branches& stored = workspace_.beginNext();
  enter(stored, stored.take(path, orderOf(file->head()), QFileInfo(path).fileName()));
  if (workspace_.runs() == &stored) remember(path);
}

// Of a scenario with variants one is run: the first, where none is asked for.
RunOrder MainWindow::completed(RunOrder order) {
  // A draft is ordered with one of its own variants already.
  if (!order.variant.isEmpty() || !order.draft.isEmpty()) return order;
  const auto scenario = load_scenario(order.scenario.toStdString());
  if (scenario && !scenario->variants.empty()) order.variant = QString::fromStdString(scenario->variants.front().id);
  return order;
}

// As a branch of the run shown, named by what is changed, at the moment shown.
void MainWindow::runAgain(const RunOrder& order) {
  if (room_ == nullptr) return runScenario(order);
  desk_->change(order, changeText(order), std::nullopt);
}

void MainWindow::runScenario(const RunOrder& order) {
  if (!desk_->mayLeave()) return;
  // What was edited was left for another scenario.
  if (sketch_ != nullptr) showGallery();
  ProgramChoices::instance().openAnother();
  workspace_.beginNext().run(completed(order));
}

void MainWindow::showFailure(const QString& why, std::optional<RunOrder> of, const QString& heading) {
  failed_ = std::move(of);
  failure_ = why;
  if (showsBatch() || showsLesson() || sketch_ != nullptr || challenge_ != nullptr) {
    showBanner(why, heading);
  } else if (room_ != nullptr) {
    room_->note().tell(why, {}, heading);
  } else {
    showBanner(why, heading);
    if (gallery_ == nullptr) showGallery();
  }
  emit failed(why);
}

void MainWindow::setPresenting(bool presenting) {
  if (presenting == isPresenting_) return;
  isPresenting_ = presenting;
  present_->setChecked(presenting);
  if (presenting) desk_->close();
  fitToLesson();
  if (room_ != nullptr) room_->setPresenting(presenting);
  // What the window was besides, such as maximised, it is again afterwards.
  if (QGuiApplication::platformName() != QLatin1String("offscreen"))
    setWindowState(windowState().setFlag(Qt::WindowFullScreen, presenting));
}

void MainWindow::carryOut(const WindowCommand& command) {
  if (command.dark && !dark_->isChecked()) dark_->trigger();
  if (!command.size.isEmpty()) resize(command.size);
  workspace_.setWantedMoment(command.seek);
  ProgramChoices::instance().preset(command.nodes);
  if (command.present) setPresenting(true);
  if (command.isPicture()) connect(this, &MainWindow::roomOpened, this, [this] { room_->session().setCovered(false); });
  if (command.view == QLatin1String("editor"))
    desk_->setTextShown(true);
  else if (!command.view.isEmpty())
    connect(this, &MainWindow::roomOpened, this, [this, view = command.view] {
      if (!room_->bringToFront(view)) room_->showFailure(room_->missingViewText(view));
    }, Qt::SingleShotConnection);
  if (command.seek)
    connect(
        this, &MainWindow::roomOpened, this, [this, at = *command.seek] { tellIfBeyond(at); },
        Qt::SingleShotConnection);
  if (command.isNew) return openDraft(draftOf(emptyTemplate()));
  if (command.subject.isEmpty()) return showGallery();
  if (command.isTraces) showGallery();
  if (command.isBatch || command.isTraces) return open(command.subject);
  if (command.isChallenge) {
    openChallenge(command.subject);
    if (challenge_ != nullptr && !command.design.isEmpty()) challenge_->openDesign(command.design);
    return;
  }
  if (command.isLesson) {
    openLesson(command.subject, command.seed);
    return applyLessonOptionsLater(*this, command);
  }
  if (command.isRunFile) {
    openRunFile(command.subject);
    if (!command.compare.isEmpty() && room_ != nullptr) compareWith(command.compare);
    return;
  }
  runScenario({command.subject, command.seed, command.variant, command.set});
}

void MainWindow::showKeys() {
  const QWidget* here = rooms_->currentWidget();
  QList<KeySection> sections;
  const SingleLetters letters = here == gallery_ ? SingleLetters::typed : SingleLetters::told;
  QList<KeyHelp> others =
      (here == nullptr || here == gallery_ ? Gallery::keys() : keysOf(*here)) + keysOf(*this, letters);
  for (const QAction* entry : menuBar()->actions()) {
    const QList<KeyHelp> keys = keysOf(*QMenu::menuInAction(entry), letters);
    if (keys.size() < 2) continue;
    sections << KeySection{tr("Keys: %1").arg(entry->iconText()), keys};
    others.removeIf([&](const KeyHelp& key) { return keys.contains(key); });
  }
  sections << KeySection{tr("Other keys"), others};
  if (here != nullptr && here != gallery_)
    for (const KeySection& one : keysWithin(*here))
      sections << KeySection{tr("%1 (when focused)").arg(one.title), one.keys};
  // Beside the window, so that one can look at both.
  QDialog* help = makeKeyHelp(*this, program_, sections, [this](const QString& scenario) { open(scenario); }).release();
  help->setAttribute(Qt::WA_DeleteOnClose);
  help->show();
}

void MainWindow::closeEvent(QCloseEvent* event) {
  if (!mayDiscardBatch() || !desk_->mayLeave()) return event->ignore();
  if (!isPresenting_) QSettings().setValue(QStringLiteral("window/geometry"), saveGeometry());
  leaveRoom();
  workspace_.dropComing();
  closeLesson();
  QMainWindow::closeEvent(event);
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasUrls()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) { openAll(droppedPaths(*event)); }

}  // namespace orrery::gui
