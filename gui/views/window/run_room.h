// The room in which one run is watched: top bar, headline, stage and timeline, and the drawers around them.
#pragma once

#include <map>
#include <memory>
#include <optional>

#include <QAction>
#include <QWidget>

#include "presenters/child_run.h"
#include "presenters/claims.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "scenario/scenario.h"
#include "screens/analysis.h"
#include "screens/run_list.h"
#include "view/actions/breaks.h"
#include "view/marks.h"
#include "view/timeline_axis.h"
#include "views/common/playback_actions.h"

class QLabel;
class QMenu;
class QSplitter;
class QStackedWidget;

namespace orrery::scene {
struct Layout;
}

namespace orrery::gui {

class Branches;
class BreakMenus;
class FailureNote;
class PanelTabs;
class Pill;
class RunListButton;
class SceneHeader;
class SettingsPanel;
class Stage;
class StoryPanel;
class Timeline;
class TopBar;
class Transport;

class RunRoom final : public QWidget {
  Q_OBJECT
 public:
  // Left of the stage, one at a time.
  enum class Drawer : std::uint8_t { story, settings, none };

  // Shows one of the branches, whose run file is there; they must outlive the room. The error is one line.
  static tl::expected<std::unique_ptr<RunRoom>, QString> open(Branches& branches, int branch);
  ~RunRoom() override;

  RunSession& session() { return *session_; }
  const RunSession& session() const { return *session_; }
  Playback& playback() { return *playback_; }
  StoryPanel& story() { return *story_; }
  SettingsPanel& settings() { return *settings_; }
  RunListButton& runList() { return *runList_; }
  Stage& stage() { return *stage_; }
  TopBar& topBar() { return *bar_; }
  Timeline& timeline() { return *timeline_; }
  // Nothing if this version cannot read it.
  const std::optional<Scenario>& scenario() const { return scenario_; }
  const Claims& claims() const { return claims_; }
  // Reads the claim once the run has finished. With `program`, the command orrery, it then runs the other variants.
  void readClaims(const QString& program);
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
  // While the system is edited, nothing is covered and the timeline is higher.
  void setEditing(bool editing);
  // At the right edge, below the top bar.
  void leaveRoom(int pixels);
  // False only if the run has ended without harm.
  bool mayHaveHarm() const { return mayHaveHarm_; }

  // What can be brought to the front: "stage", the tabs of Analyse, and the ids of the panels that this run has.
  QStringList views() const;
  // What one looks at under the stage: a next run begins with it.
  struct Sight {
    QString panel, sidePanel;                  // empty: closed
    std::string scenario;                      // whose time was zoomed
    std::optional<view::TimeSpan> zoomed;            // nothing: the whole run
    int settingsScrolled = 0, panelScrolled = 0;  // in pixels
    std::string diagram = {};
    bool isNarrationHidden = false;
    std::map<std::string, bool> openGroups = {};
    Drawer drawer = Drawer::none;
    bool isIntroducing = false;
    std::shared_ptr<scene::Layout> layout = {};
    bool showsAnalysis = false;
  };
  Sight sight() const;
  void restore(const Sight& sight);
  // False where the run has no such view.
  bool bringToFront(const QString& view);
  // One line that names the view that is missing and those that are there.
  QString missingViewText(const QString& view) const;
  void showDrawer(Drawer drawer);
  // Opens the Analyse panel at this tab, or else at its latest one.
  void showAnalysis(std::optional<screens::Analysis::Tab> tab = {});
  bool showsAnalysis() const { return analyse_->isChecked(); }
  // The panel must be taken away before the room is deleted.
  void setAnalysisPanel(QWidget& panel);
  // Stops waiting for the line of a partition. False if it was not.
  bool endMode();
  // Runs the order as a branch of `before`, unless there is one, and then asks for the comparison of the two.
  // `name` is that of a remedy, or empty.
  void compareWithRerun(int before, const RunOrder& order, const QString& name);
  // Shows the story until playback starts or the playhead moves.
  void introduce();
  void setPresenting(bool presenting);
  // Hides the sentence, the title and the side columns, so that the pictures speak alone.
  void setNarrationHidden(bool hidden);
  bool isPresenting() const { return isPresenting_; }
  // Says what went wrong, under the stage, until it is closed.
  void showFailure(const QString& why);
  void showDone(const QString& what);
  FailureNote& note() { return *failure_; }
  void fillMenus(QMenu& play, QMenu& whatIf, QMenu& view);
  // What is offered once the run was watched to its end; empty: nothing.
  void setNext(const RunOrder& order, const QString& title);
  // The knobs' labels in place of their paths.
  QString withLabels(QString change) const;

 signals:
  // The same scenario with something changed.
  void runWanted(const orrery::gui::RunOrder& order);
  // A setting is to be varied over many seeds.
  void variationWanted();
  // The same run with something broken, which begins at that moment.
  void breakWanted(const orrery::gui::RunOrder& order, const QString& name, orrery::Instant at);
  void settingsWanted(const orrery::picture::Subject& subject);
  void editorWanted();
  void analysisOpened(std::optional<orrery::screens::Analysis::Tab> tab);
  void analysisClosed();
  void harmKnown();
  // A variant of another text than the shown one, which has not run yet.
  void entryWanted(const orrery::screens::RunList::Entry& entry);
  void branchChosen(int branch);
  void comparisonWanted(int a, int b);
  // The run was watched to its end, and no variant follows it.
  void ended();
  // With a variant: of the same scenario.
  void nextWanted(const orrery::gui::RunOrder& order);

 protected:
  void resizeEvent(QResizeEvent*) override;

 private:
  RunRoom(std::unique_ptr<RunSession> session, Branches& branches, int branch);
  void makeActions();
  void makeFrame();
  void makeTopBar();
  void makeDrawers();
  QWidget* makeStageBox();
  QWidget* makeToolRow();
  void makeDetails();
  void makeAnalysisActions();
  void setAnalysisOpen(bool open);
  void closeAnalysis();
  void readHarm();
  void compareWithEarlier();
  void breakIt(const view::Break& what, Instant at);
  void branchWith(const QStringList& overrides, const QString& name, Instant at);
  void setDetailsOpen(bool below, bool beside);
  // As the user left them, or closed in a presentation; with the panel that `show.picture` names.
  void restoreDetails();
  // Gives each open drawer its size, and the stage the rest.
  bool isCrowded() const;
  void arrange();
  void followPassage(bool glides);
  void showStatus();
  void chooseRun(const screens::RunList::Entry& entry);
  void offerNext();
  void goOn();
  void followRerun();
  void toggleBlank();
  void readOn();
  // The narrated event of this very moment; otherwise the event at hand.
  RecordId eventTold() const;
  void savePicture();
  // The stage under the sentence that is told.
  QImage filmPicture();

  Branches& branches_;
  const int branch_;
  std::unique_ptr<RunSession> session_;
  std::optional<Scenario> scenario_;
  Show show_;
  std::unique_ptr<view::Marks> marks_;
  Playback* playback_ = nullptr;

  Claims claims_;

  QList<QAction*> playMenu_, whatIfMenu_, viewMenu_;
  PlaybackActions playActions_;
  QList<QAction*> drawerActions_;  // by Drawer
  QAction *details_ = nullptr, *verdict_ = nullptr, *compare_ = nullptr, *next_ = nullptr, *hideNarration_ = nullptr;
  QAction *analyse_ = nullptr, *follow_ = nullptr;
  BreakMenus* breaks_ = nullptr;

  TopBar* bar_ = nullptr;
  QSplitter* rows_ = nullptr;     // the columns, and the panels under them
  QSplitter* columns_ = nullptr;  // a drawer, the stage, and the panels beside it
  QStackedWidget* drawers_ = nullptr;
  StoryPanel* story_ = nullptr;
  SettingsPanel* settings_ = nullptr;
  RunListButton* runList_ = nullptr;
  PanelTabs *below_ = nullptr, *beside_ = nullptr;
  QWidget* analysis_ = nullptr;  // beside the rows and the timeline, so that it has the whole height
  SceneHeader* header_ = nullptr;
  Stage* stage_ = nullptr;
  FailureNote* failure_ = nullptr;
  QLabel* status_ = nullptr;
  Pill* editButton_ = nullptr;
  Timeline* timeline_ = nullptr;
  Transport* transport_ = nullptr;
  QWidget* blank_ = nullptr;

  bool mayHaveHarm_ = true;
  std::optional<std::pair<int, int>> rerun_;  // the branches that are compared once the second has ended
  std::optional<RunOrder> nextOrder_;
  Drawer drawer_ = Drawer::none;
  bool isIntroducing_ = false, isEditing_ = false;
  bool wasCompared_ = false;  // by goOn()
  bool isPresenting_ = false;
};

}  // namespace orrery::gui
