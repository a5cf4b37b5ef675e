// The room in which one run is watched: story, stage, panels, timeline.
#pragma once

#include <memory>
#include <optional>

#include <QWidget>

#include "models/breaks.h"
#include "models/room_plan.h"
#include "presentation/geometry.h"
#include "presentation/marks.h"
#include "presentation/timeline_axis.h"
#include "presenters/child_run.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "scenario/scenario.h"

class QAction;
class QLabel;
class QMenu;
class QSplitter;
class QTabWidget;
class QToolButton;

namespace orrery::gui {

class BranchPanel;
class Branches;
class BreakMenus;
class FailureNote;
class Stage;
class StoryPanel;
class Timeline;
class Transport;
class VerdictButton;

class RunRoom final : public QWidget {
  Q_OBJECT
 public:
  // Shows one of the branches, whose run file is there; they must outlive the room. The error is one line.
  static tl::expected<std::unique_ptr<RunRoom>, QString> open(Branches& branches, int branch);
  ~RunRoom() override;

  RunSession& session() { return *session_; }
  const RunSession& session() const { return *session_; }
  Playback& playback() { return *playback_; }
  StoryPanel& story() { return *story_; }
  Stage& stage() { return *stage_; }
  // nullptr where the file was there before.
  ChildRun* child();
  Branches& branches() { return branches_; }
  int branch() const { return branch_; }
  QString title() const;

  // What the run was ordered with, its draft included.
  RunOrder order() const;
  // The text that the run was made of.
  QString scenarioText() const;
  // The same with what was set.
  QString textAsRun() const;
  // Left of the stage, or under it where the window is narrow; nullptr: the one that was there is gone. It has to leave
  // before the room ends. A width of 0 is what it wishes, or on a large window a third of it.
  void placeEditor(QWidget* editor, int width = 0);

  // What can be brought to the front: "stage", and the ids of the panels that this run has.
  QStringList views() const;
  // What one looks at under the stage: a next run begins with it.
  struct Sight {
    QString panel;                             // empty: none
    std::string scenario;                      // whose time was zoomed
    std::optional<TimeSpan> zoomed;            // nothing: the whole run
    int storyScrolled = 0, panelScrolled = 0;  // in pixels
    std::string diagram = {};
    bool isNarrationHidden = false;
    std::map<std::string, bool> openGroups = {};
  };
  Sight sight() const;
  void restore(const Sight& sight);
  // False where the run has no such view.
  bool bringToFront(const QString& view);
  // One line that names the view that is missing and those that are there.
  QString missingViewText(const QString& view) const;
  void setPresenting(bool presenting);
  // Hides the sentence, the title and the side columns, so that the pictures speak alone.
  void setNarrationHidden(bool hidden);
  bool isPresenting() const { return isPresenting_; }
  // Says what went wrong, above the rooms, until it is closed.
  void showFailure(const QString& why);
  void showDone(const QString& what);
  FailureNote& note() { return *failure_; }
  void fillMenus(QMenu& play, QMenu& whatIf, QMenu& view);
  // What is offered once the run was watched to its end; empty: nothing.
  void setNext(const RunOrder& order, const QString& title);
  // The knobs' labels in place of their paths.
  QString withLabels(QString change) const;
  void saveLayout() const;

 signals:
  // The same scenario with something changed.
  void runWanted(const orrery::gui::RunOrder& order);
  // A knob of it is to be varied over many seeds.
  void variationWanted(const orrery::gui::RunOrder& order, const std::vector<orrery::Knob>& knobs);
  // The same run with something broken, which begins at that moment.
  void breakWanted(const orrery::gui::RunOrder& order, const QString& name, orrery::Instant at);
  void groupEditWanted(const std::string& group, QPoint where);
  void branchChosen(int branch);
  void comparisonWanted(int a, int b);
  void saveWanted(int branch);
  // The run was watched to its end, and no variant follows it.
  void ended();
  // With a variant: of the same scenario.
  void nextWanted(const orrery::gui::RunOrder& order);

 protected:
  void resizeEvent(QResizeEvent*) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  RunRoom(std::unique_ptr<RunSession> session, Branches& branches, int branch);
  void makeActions();
  void makeRooms();
  QWidget* makeLeft();
  QWidget* makeStageBox();
  void breakIt(const Break& what, Instant at);
  void branchWith(const QStringList& overrides, const QString& name, Instant at);
  void addPanels();
  void showPanel(int panel);
  // The panel that `show.picture` names, if it names one.
  void openChosenPanel();
  void shareCentre();
  void restoreLayout();
  void setDefaultLayout();
  // The editor, and what there is room for beside it.
  void arrangeEditor();
  void showColumns();
  // Columns that nobody has moved keep to the width of the window.
  void fitColumns();
  void fitLeft();
  // The same of the panels at the right, by how much there is to read in each.
  void fitRight();
  void showSentence();
  void fitSentence(const QString& text);
  // Once the run was watched to its end; empty before, and where the scenario has no such sentence.
  QString closingSentence();
  void offerNext();
  void goOn();
  void toggleBlank();
  void readOn();
  // What the sentence above the stage tells of where it tells of this very moment; otherwise the event at hand.
  RecordId eventTold() const;
  void savePicture();
  // The stage under the sentence that is told.
  QImage filmPicture();

  Branches& branches_;
  const int branch_;
  std::unique_ptr<RunSession> session_;
  std::optional<Scenario> scenario_;
  Show show_;
  std::unique_ptr<Marks> marks_;
  Playback* playback_ = nullptr;

  struct Actions;
  std::unique_ptr<Actions> actions_;
  FailureNote* failure_ = nullptr;
  QLabel* sentence_ = nullptr;
  QSize sentenceFitted_;     // the room that its type was chosen for
  QLabel* title_ = nullptr;  // while one presents
  VerdictButton* verdict_ = nullptr;
  QToolButton* next_ = nullptr;
  std::optional<RunOrder> nextOrder_;
  std::optional<QString> closing_;  // what came of the run, once it is complete
  QSplitter* columns_ = nullptr;
  QSplitter* middle_ = nullptr;  // the editor, where it is open, and the centre
  QSplitter* centre_ = nullptr;
  QSplitter* right_ = nullptr;
  QSplitter* left_ = nullptr;
  QTabWidget* below_ = nullptr;
  StoryPanel* story_ = nullptr;
  BranchPanel* branchPanel_ = nullptr;
  BreakMenus* breaks_ = nullptr;
  Stage* stage_ = nullptr;
  Timeline* timeline_ = nullptr;
  Transport* transport_ = nullptr;
  QWidget* blank_ = nullptr;
  QWidget* editor_ = nullptr;
  int editorWidth_ = 0;  // wished; 0: as it comes
  RoomPlan plan_;        // of a room without an editor, everything
  bool wasCompared_ = false;  // by goOn()
  bool isPresenting_ = false;
  bool isDrawerOpen_ = false;  // of a presentation: the panel under the stage
  QList<QAction*> panelKeys_;
  QAction* hideNarration_ = nullptr;
  QList<QAction*> stageActions_;
  // Someone has arranged them by hand: that is kept for later rooms.
  bool areColumnsTheirs_ = false, areRowsTheirs_ = false, isCentreTheirs_ = false;
  bool isOneInFront_ = false;  // of the panels at the right, asked for by name: in this room alone
};

}  // namespace orrery::gui
