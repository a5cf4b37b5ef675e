// The document behind the stage. Each action edits its text, each valid text is run, and choosing another branch puts
// that branch's text into it. So there is one Undo and one Save, and what is saved is what the stage shows.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>

#include <QMessageBox>

#include "models/watched_file.h"
#include "presenters/child_run.h"
#include "presenters/draft_backup.h"
#include "study/builder/system_builder.h"

class QStackedWidget;

namespace orrery::gui {

class RunRoom;
class ScenarioEditor;

class EditorDesk final : public QObject {
  Q_OBJECT
 public:
  // What the user is asked; tests answer in the user's place.
  struct Questions {
    using Answer = QMessageBox::StandardButton;
    std::function<QString(const QString& suggested)> fileName;  // to save to; empty: cancelled
    std::function<Answer(const QString& text)> unsaved;         // Save, Discard or Cancel
    std::function<bool(const QString& file)> writeOver;         // the file was changed by someone else meanwhile
    std::function<Answer(const QString& file)> recovered;       // Open or Ignore
  };

  // Its actions are the window's. `program` is the command orrery.
  EditorDesk(QWidget& window, QString program);
  Questions& questions() { return questions_; }
  // From now on it asks before unsaved edits are dropped, keeps a backup of them, and calls checkFile() regularly.
  void guard();
  // Reloads the current document if its file has changed. If the document has edits, that is a conflict instead.
  void checkFile();
  bool hasConflict() const { return isActive() && documents_.at(current_).hasConflict; }
  // Each ends a conflict. Reloading is one step of Undo.
  void reload();
  void keepEdits();
  // The drafts that a crash has left become earlier versions. It offers to open the latest.
  void offerRecovery();

  // The document of the room's branch is the current one from now on.
  void attach(RunRoom& room);
  void detach();
  // A document without a run yet becomes the current one, and is opened. `draft.source` is what Undo returns to.
  void begin(const KeptDraft& draft);
  // False if unsaved edits are to stay; otherwise all documents are gone, and their edits are earlier versions.
  bool mayLeave();
  // Keeps the present text, and replaces it as one step of Undo. False unless the draft is of the current document.
  bool restore(const KeptDraft& draft);

  // As Branches numbers them; 0: there is none.
  int document() const { return current_; }
  // Of the current document, and null without one. It is made on first use.
  ScenarioEditor* editor();
  // These need a current document. The reference is valid until the text changes.
  const builder::SystemBuilder& system();
  // The text since which only settings have changed.
  std::string baseline();
  // Nothing while the text has errors.
  std::optional<RunOrder> order();
  // Whether the current document is that of this room.
  bool showsRunOf(const RunRoom& room) const { return room_ == &room && current_ != 0 && current_ == attached_; }
  // The room's run, with its seed and overrides written into the draft as they are in the document.
  RunOrder shownOrder() const;
  // Whether the text has been edited since that run.
  bool isAheadOfRun() const;

  // One step of Undo, followed by a run. `variant` is then shown, if given.
  void edit(const std::string& text, const QString& name = {}, const std::optional<QString>& variant = {});
  // The room asks for its run with other overrides, another seed or another variant.
  void change(RunOrder order, const QString& name, std::optional<Instant> at);
  // The present text is about to become this one by a fault or an admin command. A shipped scenario with no other
  // changes is left without a question.
  void noteInjection(const QString& text);
  bool save();
  bool saveAs();

  // Whether the page in front is the document's. Otherwise nothing of it is shown, and its keys do nothing.
  void setInFront(bool isInFront);
  bool isActive() const { return isInFront_ && current_ != 0; }
  // The editor's column is shown while it is open. Without a document, it opens with the next one.
  void open();
  void close();
  bool isOpen() const { return isOpen_ && isActive(); }
  bool opensWithNext() const { return isOpen_ && current_ == 0; }
  void setTextShown(bool shown);
  // The drawer of the YAML text. The editor's column places it.
  QWidget& drawer();

  struct Actions {
    QAction *text, *undo, *redo, *save;
  };
  const Actions& tools() const { return tools_; }
  const QList<QAction*>& actions() const { return all_; }
  const QList<QAction*>& fileActions() const { return ofFile_; }

 signals:
  // The text, the document or what is shown of it.
  void changed();
  void runWanted(const orrery::gui::RunOrder& order, const QString& name, std::optional<orrery::Instant> at);
  // An action has left a text that cannot run.
  void incomplete();
  // The key was pressed without a document.
  void choiceWanted();
  void newWanted(const orrery::gui::KeptDraft& draft);
  void recoveryWanted(const orrery::gui::Version& version);
  // The run of the new text is about to start.
  void reloaded(const QString& path);
  void saved(const QString& path);
  void failed(const QString& why);

 private:
  struct Document {
    RunOrder origin;
    QString source, opened;  // the second has the origin's seed and overrides
    bool isCopy = false;
    QStringList beside = {};  // overrides that have no place in the text
    ScenarioEditor* editor = nullptr;
    std::string baseline = {};
    std::unique_ptr<DraftBackup> backup = {};
    QString shown = {};                   // the text of its run that was shown last
    std::set<std::string> injected = {};  // the texts that only injections have led to, without their seeds
    WatchedFile file = {};
    bool hasConflict = false;

    bool hasOnlyInjections() const;
    Version version(const QString& reason) const;
  };

  Document& current() { return documents_.at(current_); }
  void makeActions();
  void offerStarters();
  void run(const QString& name = {}, std::optional<Instant> at = {});
  void onChecked(Document& document);
  void showState();
  // Keeps the document's unsaved edits as an earlier version. False if that has failed.
  bool keep(const Document& document, const QString& reason);
  bool mayDrop(Document& document);
  // Emits failed() unless the error is empty, and says whether it was.
  bool succeeds(const QString& error);
  bool write(Document& document, const QString& path);
  bool save(Document& document, bool asks);

  QWidget& window_;
  const QString program_;
  Questions questions_;
  QStackedWidget* drawer_;
  std::map<int, Document> documents_;
  int current_ = 0;
  int attached_ = 0;  // the document of the latest room, even after detach()
  std::optional<builder::SystemBuilder> system_;
  RunRoom* room_ = nullptr;
  Actions tools_ = {};
  QList<QAction*> all_, ofFile_, ofDocument_;
  bool isOpen_ = false, isTextShown_ = false, isInFront_ = false, isGuarded_ = false;
};

}  // namespace orrery::gui
