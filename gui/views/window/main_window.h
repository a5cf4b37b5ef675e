// The window: the gallery, or the room of one run, and what is common to both.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include <QMainWindow>

#include "presenters/workspace.h"
#include "scenario/scenario.h"
#include "teaching/course/catalog.h"
#include "window_command.h"

class QLabel;
class QMenu;
class QProgressBar;
class QStackedWidget;

namespace orrery {
struct Scenario;
}

namespace orrery::gui {

class AnalysisDesk;
class BatchRoom;
class ChallengeRoom;
class CompareRoom;
class EditorDesk;
class FailureNote;
class Gallery;
class ImportDialog;
class LessonExport;
class LessonRoom;
class RunRoom;
class SketchPage;
class TopBar;
class StageBuilder;
struct KeptDraft;
struct Version;

class MainWindow final : public QMainWindow {
  Q_OBJECT
 public:
  // `program` is the command orrery, which runs scenarios.
  explicit MainWindow(QString program);
  ~MainWindow() override;

  // `course`: a folder of lessons to show in place of the shipped ones.
  void showGallery(const QString& course = {});
  // A scenario, a lesson, a challenge, a run file, an experiment file, the results of a batch, or traces.
  void open(const QString& subject);
  // Imports all of them if one holds traces. Otherwise it opens the first.
  void openAll(const QStringList& subjects);
  void openRunFile(const QString& path);
  // Prepares it in a child; what is shown stays until then. `step` counts from 0.
  void openLesson(const QString& subject, std::uint64_t seed = 1, std::size_t step = 0);
  // Runs it in a child; what is shown stays until there is something to see of the new run.
  void runScenario(const RunOrder& order);
  // The same, seen from the moment that is shown now.
  void runAgain(const RunOrder& order);
  void carryOut(const WindowCommand& command);
  void setPresenting(bool presenting);
  // From now on, the other variants of a run are simulated in the background.
  void runVariants() { runsVariants_ = true; }
  bool isPresenting() const { return isPresenting_; }

  Gallery* gallery() { return gallery_; }
  // nullptr in the gallery.
  RunRoom* room() { return room_; }
  // Why nothing was opened that was to be; empty once something was.
  const QString& failure() const { return failure_; }
  // nullptr where no two runs are compared.
  CompareRoom* compareRoom() { return compareRoom_; }
  // nullptr until a batch is opened. It stays, behind other pages, until another batch replaces it.
  BatchRoom* batchRoom() { return batchRoom_; }
  bool showsBatch() const;
  // nullptr until a lesson is opened. It stays, behind other pages, until the gallery or another lesson replaces it.
  LessonRoom* lesson() { return lesson_; }
  bool showsLesson() const;
  // nullptr unless a challenge is in front.
  ChallengeRoom* challengeRoom() { return challenge_; }
  EditorDesk& desk() { return *desk_; }
  AnalysisDesk& analysis() { return *analysis_; }
  StageBuilder& builder() { return *builder_; }
  ImportDialog& importDialog() { return *import_; }
  // The page of a system that cannot run yet; nullptr unless it is in front.
  SketchPage* sketch();
  // Opens a document that has no run yet.
  void openDraft(const KeptDraft& draft);
  // In a challenge it lists that challenge's designs, and otherwise all versions.
  void showVersions();
  // Opens its scenario or challenge with this text, and keeps the text that it replaces.
  void restore(const Version& version);

 signals:
  void roomOpened();
  void compareOpened();
  void lessonOpened();
  // A run could not begin, or a file not be opened.
  void failed(const QString& why);

 protected:
  void resizeEvent(QResizeEvent*) override { fitToLesson(); }
  void closeEvent(QCloseEvent*) override;
  void dragEnterEvent(QDragEnterEvent*) override;
  void dropEvent(QDropEvent*) override;

 private:
  void fitScreen();
  void makeMenus();
  void makeDesk(QWidget& centre);
  void followPage();
  // Without what a room adds to them.
  void resetRoomMenus();
  void setTextScale(double scale);
  // Enters each of these runs when it opens, if it is still wanted then.
  void watch(Branches& branches);
  void showStarting();
  void enter(Branches& branches, int branch);
  void tellRoom();
  void fillRoomMenus();
  // The one that comes after it on its pattern's shelf.
  void offerNext();
  void leaveRoom();
  void seekWhenThere();
  // Of a moment that was asked for, as soon as the run is known to have none such.
  void tellIfBeyond(Instant asked);
  // A run of the current document, or of a new one, at the moment shown. It replaces those that are still starting.
  void runDocument(const RunOrder& order, const QString& name, std::optional<Instant> at, std::optional<int> document);
  void compare(int a, int b);
  // Brings the room back from behind a comparison or the batch.
  void showRoom();
  // A setting over many seeds.
  void vary(const QString& path);
  void openBatch(const QString& subject, bool isExperiment);
  void takeBatch(std::unique_ptr<BatchRoom> room);
  bool mayDiscardBatch();
  void showBatch();
  void leaveBatch();
  // Leaves the batch for the user's own run, even if one of the batch was watched since.
  void returnToDocument();
  void openChallenge(const QString& subject);
  void leaveChallenge();
  // Without an item, it shows the challenges.
  void openCourseItem(const std::optional<teaching::ListedItem>& item);
  QWidget* makeLessonBar();
  // The scale, the menu bar and the lesson bar, which depend on the page that is shown.
  void fitToLesson();
  void enterLesson(std::size_t step);
  void showLesson();
  void closeLesson();
  void exploreLesson();
  void presentOn(QScreen* screen);
  void addMoment();
  void escape();
  void watchRun(const RunOrder& order);
  // Writes the settings of a level of the batch into its scenario, as one step of Undo.
  void applyLevel(std::size_t level);
  void openWithOverrides(const Scenario& stored);
  // Runs both, and compares them once they have ended.
  void runPair(const RunOrder& a, const RunOrder& b);
  int runOfBatch(const RunOrder& order);
  // What the order changes of the shown run, in words.
  QString changeText(const RunOrder& order) const;
  void compareWith(const QString& path);
  void leaveComparison();
  Workspace::WayBack wayBack() const { return workspace_.wayBack(lesson_ != nullptr); }
  // From a run to where the user came from.
  void goBack();
  void returnFromCopy(int origin);

  void cancelRuns();
  // `of` is the run that failed: where there is no other to be seen, its text is offered to be mended.
  void showFailure(const QString& why, std::optional<RunOrder> of = std::nullopt,
                   const QString& heading = tr("✗ Error"));
  // Opens the text of what could not be run; false if there is none.
  bool openToMend(const RunOrder& order);
  void restoreScenario(KeptDraft draft);
  void showSketch();
  void leaveSketch();
  void showBanner(const QString& why, const QString& heading = tr("✗ Error"));
  void showKeys();
  void remember(const QString& path);
  static QStringList recent();
  void fillRecent(QMenu& menu);
  static RunOrder completed(RunOrder order);

  QString program_;
  Workspace workspace_;
  QStackedWidget* rooms_;
  Gallery* gallery_ = nullptr;
  RunRoom* room_ = nullptr;
  SketchPage* sketch_ = nullptr;
  FailureNote* banner_ = nullptr;
  QString failure_;
  std::optional<RunOrder> failed_;  // what the banner offers to edit
  QProgressBar* starting_;
  TopBar* lessonTop_ = nullptr;  // outside the lesson's page, which is a slide
  QMenu* play_ = nullptr;
  QMenu* whatIf_ = nullptr;
  QMenu* view_ = nullptr;
  QAction* present_ = nullptr;
  QAction* dark_ = nullptr;
  QList<QAction*> scales_;  // of texts
  QAction* cancel_ = nullptr;
  QAction* versions_ = nullptr;
  EditorDesk* desk_ = nullptr;
  AnalysisDesk* analysis_ = nullptr;
  StageBuilder* builder_ = nullptr;
  CompareRoom* compareRoom_ = nullptr;
  bool isPairOfBatch_ = false;  // of compareRoom_
  BatchRoom* batchRoom_ = nullptr;
  int batchDocument_ = 0;            // that batchRoom_ varies; 0: none
  QList<QAction*> ofBatch_, ofGallery_;
  ChallengeRoom* challenge_ = nullptr;
  LessonRoom* lesson_ = nullptr;
  std::unique_ptr<LessonExport> comingLesson_;
  std::uint64_t lessonSeed_ = 1;  // the latest that was asked for
  QWidget* lessonBar_ = nullptr;
  QLabel* lessonStatus_ = nullptr;
  bool isPresenting_ = false;
  bool runsVariants_ = false;
  ImportDialog* import_ = nullptr;
};

}  // namespace orrery::gui
