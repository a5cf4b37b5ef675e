#include "views/window/editor_desk.h"

#include <algorithm>

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFileInfo>
#include <QLayout>
#include <QMenu>
#include <QMessageBox>
#include <QSettings>

#include "models/qt_text.h"
#include "models/templates.h"
#include "presenters/explanation.h"
#include "views/common/actions.h"
#include "views/common/command_menu.h"
#include "views/common/save_dialog.h"
#include "views/editor/code_edit.h"
#include "views/editor/scenario_editor.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

const QString kFolder = QStringLiteral("editor/folder");

EditorDesk::Questions questionsOf(QWidget& window) {
  EditorDesk::Questions questions;
  questions.fileName = [&window](const QString& suggested) {
    return askSavePath(window, QObject::tr("Save the scenario"), suggested, QObject::tr("Scenarios (*.yaml)"));
  };
  questions.unsaved = [&window](const QString& file) {
    const auto answer =
        QMessageBox::warning(&window, QObject::tr("Unsaved changes"), QObject::tr("%1 has unsaved changes.").arg(file),
                             QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
    if (answer == QMessageBox::Save) return EditorDesk::Unsaved::save;
    return answer == QMessageBox::Discard ? EditorDesk::Unsaved::discard : EditorDesk::Unsaved::stay;
  };
  questions.writeOver = [&window](const QString& file) {
    return QMessageBox::question(
               &window, QObject::tr("File changed on disk"),
               QObject::tr("%1 on disk differs from the version in the editor. Overwrite it?").arg(file)) ==
           QMessageBox::Yes;
  };
  return questions;
}

}  // namespace

EditorDesk::EditorDesk(QWidget& window, QString program)
    : QObject(&window), window_(window), program_(std::move(program)), questions_(questionsOf(window)) {
  makeActions();
  showState();
}

ScenarioEditor* EditorDesk::editor() { return editor_; }

void EditorDesk::makeActions() {
  const auto add = [this](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                          std::function<void()> act) {
    QAction* action = makeAction(window_, text, tip, keys, std::move(act));
    all_ << action;
    return action;
  };
  add(tr("Edit scenario"), tr("Show or hide the scenario editor"),
      {QKeySequence(Qt::Key_E), QKeySequence(Qt::CTRL | Qt::Key_E)}, [this] {
        if (room_ == nullptr) return emit choiceWanted();
        isOpen_ ? close() : open();
      });
  for (const Template& one : templates())
    add(tr("New: %1").arg(one.title), tr("Create a scenario with %1").arg(one.title), one.keys,
        [this, &one] { emit newWanted({one.file, 1, {}, {}, one.text}); });
  add(tr("New from a starter…"), tr("Create a scenario from an empty system or from a pattern's starter"),
      {QKeySequence(Qt::CTRL | Qt::Key_T)}, [this] { offerStarters(); });
  const auto building = [&](const QString& text, const QString& tip, Qt::Key key, ScenarioEditor::Build which) {
    add(text, tip, {QKeySequence(Qt::CTRL | Qt::SHIFT | key)}, [this, which] {
      if (!isOpen_ && room_ == nullptr) return offerStarters();
      if (!isOpen_) open();
      // Once the editor has its place.
      QTimer::singleShot(0, editor_, [editor = editor_, which] {
        if (editor->isVisible()) editor->openBuildMenu(which);
      });
    });
  };
  building(tr("Add a group…"), tr("Add a group of nodes to the scenario"), Qt::Key_A, ScenarioEditor::Build::add);
  building(tr("Connect groups…"), tr("Make one group call or use another"), Qt::Key_C, ScenarioEditor::Build::connect);
  building(tr("Settings…"), tr("Edit the settings of a group or a call in a form"), Qt::Key_P,
           ScenarioEditor::Build::settings);
  building(tr("Remove…"), tr("Remove a group or a connection"), Qt::Key_X, ScenarioEditor::Build::remove);
  const auto ofDraft = [&](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                           std::function<void()> act) { ofDraft_ << add(text, tip, keys, std::move(act)); };
  ofDraft(tr("Run the draft"), tr("Run the edited scenario without saving"),
          {QKeySequence(Qt::CTRL | Qt::Key_Return), QKeySequence(Qt::CTRL | Qt::Key_Enter)},
          [this] { editor_->run(); });
  ofDraft(tr("Save"), tr("Save the scenario; a built-in scenario is saved as a copy"),
          {QKeySequence(Qt::CTRL | Qt::Key_S)}, [this] { save(); });
  ofDraft(tr("Save as…"), tr("Save the scenario under another name"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S)},
          [this] { saveAs(); });
  ofDraft(tr("Undo"), tr("Undo the last edit of the text, a form or a knob"), {QKeySequence(Qt::CTRL | Qt::Key_Z)},
          [this] { editor_->undo(); });
  ofDraft(tr("Redo"), tr("Redo the last undone change"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z)},
          [this] { editor_->redo(); });
  ofDraft(tr("Next error"), tr("Go to the next error in the scenario"), {QKeySequence(Qt::Key_F8)},
          [this] { editor_->showMistake(true); });
  ofDraft(tr("Previous error"), tr("Go to the previous error in the scenario"), {QKeySequence(Qt::SHIFT | Qt::Key_F8)},
          [this] { editor_->showMistake(false); });
}

void EditorDesk::offerStarters() {
  auto* menu = new QMenu(&window_);
  for (const Template& one : starterTemplates())
    connect(menu->addAction(withoutMnemonic(one.title)), &QAction::triggered, this, [this, one] {
      emit newWanted({one.file, 1, {}, {}, one.text});
      // A starter is shown at once; an empty system has nothing to run.
      if (alone_ && alone_->draft == one.text && !editor_->isModified() && editor_->draft().check().isValid())
        editor_->run();
    });
  popUpMenu(menu, window_.mapToGlobal(QPoint(window_.width() / 3, window_.height() / 4)));
}

void EditorDesk::showState() {
  for (QAction* action : ofDraft_) action->setEnabled(isOpen_);
  // Only a title with this place in it can show it.
  if (window_.windowTitle().contains(QLatin1String("[*]")))
    window_.setWindowModified(editor_ != nullptr && editor_->isModified());
}

void EditorDesk::attach(RunRoom& room) {
  room_ = &room;
  alone_.reset();
  connect(&room, &RunRoom::groupEditWanted, this, [this](const std::string& group, QPoint where) {
    if (!isOpen_) open();
    editor_->openGroupMenu(group, where);
  });
  const RunOrder order = room.order();
  if (editor_ != nullptr && editor_->draft().subject() != order.scenario) drop();
  if (editor_ != nullptr) editor_->draft().setVariant(order.variant);
  if (opensWithNext_) return open();
  place();
  showState();
}

void EditorDesk::detach() {
  if (isOpen_ && (room_ != nullptr || alone_)) {
    hadFocus_ = editor_->isAncestorOf(QApplication::focusWidget());
    // Alone it is as wide as the window.
    width_ = room_ != nullptr ? editor_->width() : 0;
    // It outlives the room.
    editor_->setParent(&window_);
    editor_->hide();
    // Or the room would take it back with its next layout.
    if (room_ != nullptr) room_->placeEditor(nullptr);
  }
  room_ = nullptr;
}

void EditorDesk::place() {
  if (!isOpen_) return;
  room_->placeEditor(editor_, width_);
  if (hadFocus_) editor_->setFocus();
  hadFocus_ = false;
}

void EditorDesk::make(const RunOrder& order, const QString& text) {
  editor_ = new ScenarioEditor(order.scenario, text, order.variant, order.set, &window_);
  connect(editor_, &ScenarioEditor::modifiedChanged, this, &EditorDesk::showState);
  connect(editor_, &ScenarioEditor::saveWanted, this, &EditorDesk::save);
  connect(editor_, &ScenarioEditor::explanationWanted, this, &EditorDesk::explain);
  connect(editor_, &ScenarioEditor::runWanted, this, [this] {
    if (room_ != nullptr || alone_) emit runWanted(ordered(room_ != nullptr ? room_->order() : *alone_));
  });
}

void EditorDesk::explain(const QString& word) {
  explainWord(program_, word, *editor_,
              [editor = editor_](const QString& text, bool) { editor->showExplanation(text); });
}

void EditorDesk::openWithoutRun(const RunOrder& order, const QString& text, QWidget& page) {
  drop();
  alone_ = order;
  make(order, text);
  isOpen_ = true;
  page.layout()->addWidget(editor_);
  editor_->show();
  editor_->setFocus();
  showState();
}

void EditorDesk::open() {
  opensWithNext_ = room_ == nullptr;
  if (room_ == nullptr) return;
  if (editor_ == nullptr)
    make(room_->order(), room_->scenarioText());
  else
    editor_->putAll(room_->order().set);
  isOpen_ = true;
  hadFocus_ = true;
  place();
  showState();
}

void EditorDesk::close() {
  opensWithNext_ = false;
  if (!isOpen_) return;
  isOpen_ = false;
  alone_.reset();
  editor_->hide();
  editor_->setParent(&window_);
  if (room_ != nullptr) {
    room_->placeEditor(nullptr);
    // Without edits it is made anew from the run that is shown then. Edits that were run are edits still.
    if (!editor_->isModified() && editor_->draft().text() == room_->scenarioText()) drop();
  }
  showState();
}

void EditorDesk::drop() {
  close();
  if (editor_ != nullptr) {
    // Its timers run until it is deleted.
    disconnect(editor_, nullptr, this, nullptr);
    editor_->deleteLater();
  }
  editor_ = nullptr;
  width_ = 0;
  showState();
}

bool EditorDesk::mayLeave() {
  if (editor_ == nullptr) return true;
  if (editor_->isModified()) {
    const Unsaved answer = questions_.unsaved(QFileInfo(editor_->draft().fileName()).fileName());
    if (answer == Unsaved::stay || (answer == Unsaved::save && !save())) return false;
  }
  drop();
  return true;
}

bool EditorDesk::mayRun(const RunOrder& order) {
  return editor_ == nullptr || editor_->draft().subject() == order.scenario || mayLeave();
}

RunOrder EditorDesk::ordered(RunOrder order) {
  if (!isOpen_) return order;
  ScenarioDraft& draft = editor_->draft();
  draft.finishCheck();
  if (!draft.check().isValid()) return order;
  order.scenario = draft.subject();
  order.draft = draft.text();
  order.set = editor_->setBeside();
  const std::vector<Variant>& variants = draft.check().scenario->variants;
  const bool isThere = std::any_of(variants.begin(), variants.end(),
                                   [&](const Variant& one) { return one.id == order.variant.toStdString(); });
  if (!isThere) order.variant = variants.empty() ? QString() : QString::fromStdString(variants.front().id);
  return order;
}

bool EditorDesk::save() {
  editor_->finishTyping();
  ScenarioDraft& draft = editor_->draft();
  if (draft.isOfLibrary() || !QFileInfo::exists(draft.fileName())) return saveAs();
  if (draft.hasChangedOnDisk() && !questions_.writeOver(draft.fileName())) return false;
  return write(draft.fileName());
}

bool EditorDesk::saveAs() {
  editor_->finishTyping();
  const QFileInfo now(editor_->draft().fileName());
  const bool isOwn = !editor_->draft().isOfLibrary();
  const QDir folder(isOwn ? now.absolutePath() : QSettings().value(kFolder, QDir::currentPath()).toString());
  QString path = questions_.fileName(folder.filePath(editor_->draft().proposedName()));
  if (path.isEmpty()) return false;
  if (QFileInfo(path).suffix().isEmpty()) path += QStringLiteral(".yaml");
  QSettings().setValue(kFolder, QFileInfo(path).absolutePath());
  return write(path);
}

bool EditorDesk::write(const QString& path) {
  const QString error = editor_->draft().saveTo(path);
  if (!error.isEmpty()) {
    room_ != nullptr ? room_->showFailure(error) : emit failed(error);
    return false;
  }
  editor_->setSaved();
  emit saved(path);
  showState();
  return true;
}

}  // namespace orrery::gui
