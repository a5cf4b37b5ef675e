// Ties a search for remedies to the text that it tested, and applies, undoes and compares them. It outlives the rooms,
// because each of these edits opens a new one.
#pragma once

#include <optional>

#include <QPoint>

#include "core/time.h"
#include "presenters/explainer.h"

namespace orrery::gui {

class MainWindow;

class RemedyDesk final : public QObject {
  Q_OBJECT
 public:
  // A child of the window, which gives each of its rooms a RemedyPanel. `program` is the command orrery.
  RemedyDesk(MainWindow& window, const QString& program);

  // Whether the shown run is the searched one, with at most one of its remedies. Otherwise state() is empty.
  bool hasSearch() const { return hasSearch_; }
  const Explainer::State& state() const;
  const std::optional<ListedRemedy>& applied() const { return applied_; }
  bool isSearching() const { return explainer_.isRunning(); }
  // The user has edited the text since the shown run. Nothing is then applied or undone.
  bool isTextAhead() const;

  void search();
  void cancel() { explainer_.cancel(); }
  // Each is one step of the document's history.
  void apply(const ListedRemedy& remedy);
  void undo();
  void compare(const ListedRemedy& remedy);
  void compare(const CauseLine& cause);
  bool hasExports(const ListedRemedy& remedy) const;
  void offerExports(const ListedRemedy& remedy, QPoint menuCorner);

 signals:
  void changed();
  void lessonWanted(const QString& name);

 private:
  struct SearchedRun {
    int document = 0, branch = 0;
    RunOrder asRun = {};    // with its knobs and injected faults as overrides
    RunOrder written = {};  // with them in its text, as the document has it
    Instant playhead = {};  // when a remedy was applied
  };

  void enterRoom();
  void recogniseShownRun();
  EditedText textWith(const ListedRemedy& remedy) const;
  void edit(const std::string& text, const QString& name, Instant playhead);

  MainWindow& window_;
  Explainer explainer_;
  SearchedRun searched_;
  bool hasSearch_ = false;
  std::optional<ListedRemedy> applied_;
  std::optional<Instant> nextPlayhead_;  // for the run of an edit
};

}  // namespace orrery::gui
