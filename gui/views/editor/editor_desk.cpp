#include "views/editor/editor_desk.h"

#include <algorithm>

#include <QDir>
#include <QMenu>
#include <QSettings>
#include <QStackedWidget>
#include <QTimer>

#include "base/text/quoted.h"
#include "models/qt_text.h"
#include "models/scenario_version.h"
#include "models/templates.h"
#include "models/variant_edit.h"
#include "presenters/branches.h"
#include "presenters/explanation.h"
#include "scenario/editing/knob_values.h"
#include "scenario/migration/migration.h"
#include "screens/words.h"
#include "view/actions/branch_scenario.h"
#include "views/common/actions.h"
#include "views/common/command_menu.h"
#include "views/common/later.h"
#include "views/common/save_dialog.h"
#include "views/editor/code_edit.h"
#include "views/editor/scenario_editor.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

const QString kFolder = QStringLiteral("editor/folder");

EditorDesk::Questions questionsOf(QWidget& window) {
  using Box = QMessageBox;
  return {[&window](const QString& suggested) {
            return askSavePath(window, QObject::tr("Save the scenario"), suggested, QObject::tr("Scenarios (*.yaml)"));
          },
          [&window](const QString& text) {
            return Box::warning(&window, QObject::tr("Save your changes?"), text,
                                Box::Save | Box::Discard | Box::Cancel, Box::Save);
          },
          [&window](const QString& file) {
            return Box::question(&window, QObject::tr("File changed on disk"),
                                 QObject::tr("%1 has changed on disk since it was opened. Overwrite it?").arg(file)) ==
                   Box::Yes;
          },
          [&window](const QString& file) {
            return Box::question(
                &window, QObject::tr("Recovered changes"),
                QObject::tr("The window closed before your changes to %1 were saved. They are under Earlier versions.")
                    .arg(file),
                Box::Open | Box::Ignore, Box::Open);
          }};
}

struct WrittenRun {
  QString text;
  QStringList beside = {};
};

// The text that gives the order's run without its seed and overrides.
WrittenRun writtenInto(QString source, const RunOrder& order) {
  std::string text = source.replace(QLatin1String("\r\n"), QLatin1String("\n")).toStdString();
  text = view::withSeed(text, order.seed).value_or(text);
  QStringList beside;
  for (const QString& change : order.set) {
    const auto [path, value] = path_and_value(change.toStdString());
    const EditedText edited = editing::withSetting(text, order.variant.toStdString(), path, value);
    text = edited.value_or(text);
    if (!edited) beside << change;
  }
  return {qt(text), beside};
}

// The file of a shipped scenario that was opened with overrides lacks the edit that its run has.
QString sourceOfDocument(RunRoom& room) {
  const RunOrder order = room.order();
  if (room.child() == nullptr || !order.draft.isEmpty() || room.child()->order().draft.isEmpty())
    return room.scenarioText();
  const auto file = read_scenario_text(order.scenario.toStdString());
  return file ? qt(migration::editable_text(file->text)) : room.scenarioText();
}

std::string withFixedSeed(const QString& text) {
  return view::withSeed(text.toStdString(), 0).value_or(text.toStdString());
}

// Another seed alone is not worth a question.
bool hasUnsavedEdits(ScenarioEditor* editor) {
  return editor != nullptr && editor->isModified() &&
         withFixedSeed(editor->savedText()) != withFixedSeed(editor->draft().text());
}

}  // namespace

EditorDesk::EditorDesk(QWidget& window, QString program)
    : QObject(&window),
      window_(window),
      program_(std::move(program)),
      questions_(questionsOf(window)),
      drawer_(new QStackedWidget(&window)) {
  makeActions();
  showState();
}

QWidget& EditorDesk::drawer() { return *drawer_; }

void EditorDesk::guard() {
  constexpr int kFileCheckMs = 400;
  isGuarded_ = true;
  auto* timer = new QTimer(this);
  timer->setSingleShot(true);
  connect(timer, &QTimer::timeout, this, [this, timer] {
    afterGestures(*this, [this, timer] {
      checkFile();
      timer->start();
    });
  });
  timer->start(kFileCheckMs);
}

void EditorDesk::checkFile() {
  if (!isActive() || !current().file.poll()) return;
  const ScenarioDraft& draft = editor()->draft();
  if (draft.text() == draft.textOnDisk() || draft.text() == current().file.text()) return reload();
  current().hasConflict = draft.textOnDisk() != current().file.text();
  showState();
}

void EditorDesk::reload() {
  if (!isActive()) return;
  ScenarioEditor& own = *editor();
  if (own.draft().text() != current().file.text()) keep(current(), tr("Before reloading the file"));
  own.replaceText(current().file.text());
  if (own.draft().followFile()) own.setSaved();
  current().hasConflict = false;
  showState();
  if (own.draft().text() == own.textOfRun()) return;
  if (order()) emit reloaded(own.draft().fileName());
  run(tr("reloaded"));
}

void EditorDesk::keepEdits() {
  if (isActive()) current().hasConflict = false;
  showState();
}

bool EditorDesk::Document::hasOnlyInjections() const {
  const std::string text = withFixedSeed(editor != nullptr ? editor->draft().text() : opened);
  return text == withFixedSeed(opened) || injected.contains(text);
}

Version EditorDesk::Document::version(const QString& reason) const {
  const ScenarioDraft& draft = editor->draft();
  return scenarioVersion({draft.subject(), draft.variant(), source, draft.text(), isCopy}, reason);
}

bool EditorDesk::succeeds(const QString& error) {
  if (!error.isEmpty()) emit failed(error);
  return error.isEmpty();
}

bool EditorDesk::keep(const Document& document, const QString& reason) {
  // After a save, the original run differs from the file, but has nothing of the user's.
  if (!hasUnsavedEdits(document.editor) ||
      withFixedSeed(document.editor->draft().text()) == withFixedSeed(document.opened))
    return true;
  return succeeds(keepVersion(document.version(reason)));
}

bool EditorDesk::restore(const KeptDraft& draft) {
  if (!isActive() || current().isCopy != draft.isCopy ||
      QFileInfo(editor()->draft().subject()).absoluteFilePath() != QFileInfo(draft.subject).absoluteFilePath())
    return false;
  keep(current(), qt(screens::word("beforeVersion")));
  current().injected.insert(withFixedSeed(draft.text));
  edit(draft.text.toStdString(), {},
       draft.variant == editor()->draft().variant() ? std::nullopt : std::optional(draft.variant));
  return true;
}

void EditorDesk::noteInjection(const QString& text) {
  if (current().hasOnlyInjections()) current().injected.insert(withFixedSeed(text));
}

void EditorDesk::makeActions() {
  const auto add = [this](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                          std::function<void()> act) {
    return all_.emplace_back(makeAction(window_, text, tip, keys, std::move(act)));
  };
  add(tr("New system…"), tr("Create a scenario from an empty system or from a pattern's starter"),
      {QKeySequence(Qt::CTRL | Qt::Key_T)}, [this] { offerStarters(); });
  for (const Template& one : templates())
    add(tr("New: %1").arg(one.title), tr("Create a scenario with %1").arg(one.title), one.keys,
        [this, &one] { emit newWanted(draftOf(one)); });
  all_ << makeSeparator(*this);
  // The document may be gone by the time that a postponed action runs.
  const auto ofDocument = [&](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                              const std::function<void()>& act) {
    return ofDocument_.emplace_back(add(text, tip, keys, [this, act] {
      if (isActive()) act();
    }));
  };
  tools_.save = ofDocument(tr("Save"), tr("Save the scenario; a shipped scenario is saved as a copy"),
                           {QKeySequence(Qt::CTRL | Qt::Key_S)}, [this] { save(); });
  ofDocument(tr("Save as…"), tr("Save the scenario under another name"),
             {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S), QKeySequence(Qt::CTRL | Qt::Key_B)},
             [this] { saveAs(); });
  ofFile_ = std::exchange(all_, {});
  add(tr("Edit"), qt(screens::word("editTip")), {QKeySequence(Qt::Key_E)}, [this] {
    if (!isActive()) return emit choiceWanted();
    isOpen_ ? close() : open();
  });
  tools_.text = add(tr("YAML"), tr("Show or hide the scenario's text"), {QKeySequence(Qt::CTRL | Qt::Key_E)}, [this] {
    isActive() ? setTextShown(!drawer_->isVisible()) : emit choiceWanted();
    showState();
  });
  tools_.text->setCheckable(true);
  ofDocument(tr("Run the draft"), tr("Run the edited scenario now, and move the keyboard to the stage"),
             {QKeySequence(Qt::CTRL | Qt::Key_Return), QKeySequence(Qt::CTRL | Qt::Key_Enter)}, [this] {
               if (order()) editor()->code().clearFocus();
               editor()->run();
             });
  all_ << makeSeparator(*this);
  const auto stepping = [this](void (QPlainTextEdit::*step)()) {
    return [this, step] {
      const QString before = editor()->draft().text();
      std::invoke(step, editor()->code());
      if (editor()->draft().text() != before) run();
    };
  };
  tools_.undo = ofDocument(tr("Undo"), tr("Undo the last change of the scenario"), {QKeySequence(Qt::CTRL | Qt::Key_Z)},
                           stepping(&QPlainTextEdit::undo));
  tools_.redo = ofDocument(tr("Redo"), tr("Redo the last undone change"),
                           {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z)}, stepping(&QPlainTextEdit::redo));
  for (const bool isNext : {true, false})
    ofDocument(isNext ? tr("Next error") : tr("Previous error"),
               isNext ? tr("Go to the next error in the text") : tr("Go to the previous error in the text"),
               {isNext ? QKeySequence(Qt::Key_F8) : QKeySequence(Qt::SHIFT | Qt::Key_F8)}, [this, isNext] {
                 if (!order()) setTextShown(true);
                 editor()->showMistake(isNext);
               });
}

void EditorDesk::offerStarters() {
  auto* menu = new QMenu(&window_);
  addHeading(*menu, tr("Start a new system from"));
  for (const Template& one : starterTemplates())
    menu->addAction(withoutMnemonic(one.title), this, [this, one] { emit newWanted(draftOf(one)); });
  popUpMenu(menu, window_.mapToGlobal(QPoint(window_.width() / 3, window_.height() / 4)));
}

void EditorDesk::offerRecovery() {
  std::optional<Version> latest;
  while (const auto backup = DraftBackup::orphan()) {
    const Version version = scenarioVersion(backup->read().value_or(KeptDraft()), tr("Recovered after a crash"));
    if (!latest) latest = version;
    if (succeeds(keepVersion(version))) continue;
    backup->abandon();
    break;
  }
  if (latest && questions_.recovered(QFileInfo(latest->draft.subject).fileName()) == QMessageBox::Open)
    emit recoveryWanted(*latest);
}

void EditorDesk::showState() {
  ScenarioEditor* shown = current_ == 0 ? nullptr : isOpen() ? editor() : current().editor;
  for (QAction* action : ofDocument_) action->setEnabled(isActive());
  tools_.undo->setEnabled(isActive() && shown != nullptr && shown->code().document()->isUndoAvailable());
  tools_.redo->setEnabled(isActive() && shown != nullptr && shown->code().document()->isRedoAvailable());
  if (shown != nullptr) drawer_->setCurrentWidget(shown);
  drawer_->setVisible(isOpen() && isTextShown_);
  tools_.text->setChecked(isOpen() && isTextShown_);
  const bool isModified = shown != nullptr && shown->isModified();
  // Only a title with this place in it can show it.
  if (window_.windowTitle().contains(QLatin1String("[*]"))) window_.setWindowModified(isModified);
  if (room_ != nullptr) room_->setEditing(isOpen_);
  emit changed();
}

void EditorDesk::setInFront(bool isInFront) {
  isInFront_ = isInFront;
  showState();
}

void EditorDesk::open() {
  isOpen_ = true;
  showState();
}

void EditorDesk::close() {
  // An incomplete system has no stage but the one for editing.
  isOpen_ = isActive() && (room_ == nullptr || room_->isHidden());
  isTextShown_ = false;
  showState();
}

void EditorDesk::setTextShown(bool shown) {
  isTextShown_ = shown;
  isOpen_ = isOpen_ || shown;
  showState();
  if (drawer_->isVisibleTo(&window_)) editor()->setFocus();
}

ScenarioEditor* EditorDesk::editor() {
  if (current_ == 0) return nullptr;
  Document& document = current();
  if (document.editor != nullptr) return document.editor;
  auto* made = document.editor = new ScenarioEditor(document.origin.scenario, document.source, document.origin.variant);
  drawer_->addWidget(made);
  made->replaceText(document.opened);
  made->code().document()->clearUndoRedoStacks();
  made->setSaved();
  made->setRun();
  document.baseline = made->draft().text().toStdString();
  connect(&made->draft(), &ScenarioDraft::checked, this, [this, &document] { onChecked(document); });
  connect(made, &ScenarioEditor::runWanted, this, [this, made] {
    if (isActive() && made == current().editor) run();
  });
  connect(made, &ScenarioEditor::explanationWanted, this, [this, made](const QString& word) {
    explainWord(program_, word, *made, [made](const QString& text, bool) { made->showExplanation(text); });
  });
  return made;
}

void EditorDesk::onChecked(Document& document) {
  const ScenarioDraft& draft = document.editor->draft();
  const std::string text = draft.text().toStdString();
  if (draft.check().isValid() && structureOf(text) != structureOf(document.baseline)) document.baseline = text;
  if (!isGuarded_ || !hasUnsavedEdits(document.editor)) {
    document.backup.reset();
  } else {
    const bool isFirst = document.backup == nullptr;
    if (isFirst) document.backup = std::make_unique<DraftBackup>();
    const QString error =
        document.backup->write({draft.subject(), draft.variant(), draft.textOnDisk(), draft.text(), document.isCopy});
    if (isFirst && !error.isEmpty()) emit failed(tr("No backup of the unsaved changes is kept: %1").arg(error));
  }
  showState();
}

const builder::SystemBuilder& EditorDesk::system() {
  const ScenarioDraft& draft = editor()->draft();
  const std::string text = draft.text().toStdString(), variant = draft.variant().toStdString();
  if (!system_ || system_->text() != text || system_->variant() != variant)
    system_.emplace(scenario_text_as(text, draft.subject().toStdString()), variant);
  return *system_;
}

std::string EditorDesk::baseline() {
  editor()->draft().finishCheck();
  return current().baseline;
}

void EditorDesk::attach(RunRoom& room) {
  room_ = &room;
  current_ = room.branches().documentOf(room.branch());
  const RunOrder order = room.order();
  const WrittenRun shown = writtenInto(room.scenarioText(), order);
  const auto [entry, isNew] =
      documents_.try_emplace(current_, Document{order, sourceOfDocument(room), shown.text, !order.draft.isEmpty()});
  Document& document = entry->second;
  // A stored run stays as it is, whatever becomes of its scenario.
  if (isNew && !document.isCopy && room.child() != nullptr) document.file = {order.scenario, document.source};
  document.beside = shown.beside;
  document.origin.variant = order.variant;
  // A look at another document leaves this one as it was, even if its text is ahead of its run.
  const bool isReturn = attached_ != current_ && document.shown == shown.text;
  attached_ = current_;
  document.shown = shown.text;
  if (document.editor != nullptr || shown.text != document.opened) {
    ScenarioEditor& own = *editor();
    // The run of an earlier keystroke must not undo the later ones.
    const bool replaces = shown.text != own.textOfRun() && !isReturn;
    if (replaces && shown.text != own.draft().text()) keep(document, tr("Before choosing another run"));
    own.draft().setVariant(order.variant);
    if (replaces) {
      own.replaceText(shown.text);
      own.setRun();
      if (!document.isCopy && own.draft().followFile()) own.setSaved();
    }
  }
  showState();
}

void EditorDesk::detach() {
  room_ = nullptr;
  current_ = 0;
}

void EditorDesk::begin(const KeptDraft& draft) {
  current_ = Branches::newDocument();
  documents_.emplace(current_,
                     Document{{draft.subject, 1, draft.variant, {}}, draft.source, draft.source, draft.isCopy});
  if (!draft.isCopy) current().file = {draft.subject, draft.source};
  isOpen_ = true;
  editor()->replaceText(draft.text);
  if (draft.source.isEmpty()) editor()->code().document()->clearUndoRedoStacks();
  // The page of a system without a run, also while its first run starts.
  emit incomplete();
  run();
}

std::optional<RunOrder> EditorDesk::order() {
  ScenarioDraft& draft = editor()->draft();
  draft.finishCheck();
  const std::optional<Scenario>& scenario = draft.check().scenario;
  if (!scenario) return std::nullopt;
  QString variant = draft.variant();
  if (std::ranges::count(scenario->variants, variant.toStdString(), &Variant::id) == 0)
    variant = scenario->variants.empty() ? QString() : qt(scenario->variants.front().id);
  return RunOrder{draft.subject(), scenario->seed, variant, current().beside, draft.text()};
}

RunOrder EditorDesk::shownOrder() const {
  const Document& document = documents_.at(current_);
  RunOrder shown = room_->order();
  shown.set = document.beside;
  // The editor replaces some characters, such as a no-break space.
  shown.draft = QTextDocument(document.shown).toPlainText();
  return shown;
}

bool EditorDesk::isAheadOfRun() const {
  if (current_ == 0 || room_ == nullptr) return false;
  ScenarioEditor* own = documents_.at(current_).editor;
  return own != nullptr && own->draft().text() != shownOrder().draft;
}

void EditorDesk::run(const QString& name, std::optional<Instant> at) {
  std::optional<RunOrder> wanted = order();
  if (wanted) wanted = completedOrder(*wanted);
  if (wanted) editor()->amendText(wanted->draft);
  editor()->setRun();
  if (wanted) return emit runWanted(*wanted, name, at);
  isOpen_ = true;
  emit incomplete();
}

void EditorDesk::edit(const std::string& text, const QString& name, const std::optional<QString>& variant) {
  if (qt(text) == editor()->draft().text()) return;
  editor()->replaceText(qt(text));
  if (variant) {
    editor()->draft().setVariant(*variant);
    current().baseline = text;
  }
  run(name);
}

void EditorDesk::change(RunOrder order, const QString& name, std::optional<Instant> at) {
  RunOrder ofShownText = order;
  ofShownText.draft = room_->scenarioText();
  const QString changed = writtenInto(completedOrder(ofShownText).draft, order).text;
  if (at) noteInjection(changed);
  ScenarioEditor* own = current().editor;
  const RunOrder shown = room_->order();
  if (own == nullptr || own->draft().text() == writtenInto(room_->scenarioText(), shown).text) {
    if (own != nullptr) {
      // The file may have been saved since the run began. Only "Run again" reads it anew.
      const bool reloads = order == shown && !current().isCopy && !own->isModified() && own->draft().hasChangedOnDisk();
      order.scenario = own->draft().subject();
      order.draft = reloads ? QString() : room_->scenarioText();
      if (reloads) order.set.clear();
    }
    // Save or Back can come before the run.
    if (changed != current().shown) {
      editor()->replaceText(changed);
      editor()->setRun();
    }
    return emit runWanted(order, name, at);
  }
  // The text is ahead of the stage, so only the difference goes into it.
  order.set.removeIf([&](const QString& one) { return shown.set.contains(one); });
  if (const auto ahead = this->order(); ahead && order.seed == shown.seed) order.seed = ahead->seed;
  const WrittenRun written = writtenInto(own->draft().text(), order);
  if (!written.beside.isEmpty()) return emit failed(tr("The scenario's text has errors. F8 goes to the first."));
  if (at) noteInjection(written.text);
  own->replaceText(written.text);
  own->draft().setVariant(order.variant);
  run(name, at);
}

bool EditorDesk::mayDrop(Document& document) {
  if (!hasUnsavedEdits(document.editor)) return true;
  const ScenarioDraft& draft = document.editor->draft();
  const auto ask = [&](const QString& text) {
    return questions_.unsaved(text.arg(QFileInfo(draft.fileName()).fileName()));
  };
  auto answer = QMessageBox::Discard;
  if (isGuarded_ && !(draft.isOfLibrary() && document.hasOnlyInjections()))
    answer = ask(tr("The changes to %1 are not in a file. If you discard them, Earlier versions keeps a copy."));
  if (answer == QMessageBox::Discard && !keep(document, tr("Left without saving")) && isGuarded_)
    answer = ask(tr("No copy of the changes to %1 can be kept. They will be lost unless you save them."));
  return answer == QMessageBox::Discard || (answer == QMessageBox::Save && save(document, false));
}

bool EditorDesk::mayLeave() {
  for (auto& [number, document] : documents_)
    if (!mayDrop(document)) return false;
  if (documents_.empty()) return true;
  for (const auto& [number, document] : documents_) {
    if (document.editor == nullptr) continue;
    // Its timers run until it is deleted.
    disconnect(document.editor, nullptr, this, nullptr);
    disconnect(&document.editor->draft(), nullptr, this, nullptr);
    drawer_->removeWidget(document.editor);
    document.editor->deleteLater();
  }
  documents_.clear();
  system_.reset();
  if (std::exchange(current_, 0) != 0) isOpen_ = isTextShown_ = false;
  // The room stays if what was to replace it fails to open.
  room_ != nullptr ? attach(*room_) : showState();
  return true;
}

bool EditorDesk::save() { return editor() != nullptr && save(current(), false); }
bool EditorDesk::saveAs() { return editor() != nullptr && save(current(), true); }

bool EditorDesk::save(Document& document, bool asks) {
  const ScenarioDraft& draft = document.editor->draft();
  const QFileInfo file(draft.fileName());
  if (!asks && !document.isCopy && !draft.isOfLibrary() && file.exists())
    return (!draft.hasChangedOnDisk() || questions_.writeOver(draft.fileName())) && write(document, draft.fileName());
  const bool hasFolder = !draft.isOfLibrary() && (file.exists() || file.isAbsolute());
  const QDir folder(hasFolder ? file.absolutePath() : QSettings().value(kFolder, QDir::currentPath()).toString());
  QString path = folder.filePath(draft.proposedName());
  for (int number = 2; document.isCopy && QFileInfo::exists(path); ++number)
    path = folder.filePath(
        QStringLiteral("%1-%2.yaml").arg(QFileInfo(draft.proposedName()).completeBaseName()).arg(number));
  path = questions_.fileName(path);
  if (path.isEmpty()) return false;
  QSettings().setValue(kFolder, QFileInfo(path).absolutePath());
  return write(document, path);
}

bool EditorDesk::write(Document& document, const QString& path) {
  ScenarioDraft& draft = document.editor->draft();
  const QString name = QFileInfo(path).fileName();
  const std::optional<QString> held = overwrittenText(path, draft.text());
  const QString error =
      held ? keepVersion(scenarioVersion({path, {}, *held, *held}, tr("Before %1 was overwritten").arg(name)))
           : QString();
  if (!succeeds(draft.saveTo(path))) return false;
  document.editor->setSaved();
  document.isCopy = document.hasConflict = false;
  document.file = {path, document.editor->draft().text()};
  document.backup.reset();
  system_.reset();
  emit saved(path);
  if (succeeds(error)) succeeds(recordVersion(document.version(tr("Saved as %1").arg(name))));
  showState();
  return true;
}

}  // namespace orrery::gui
