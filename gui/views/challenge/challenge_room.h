// The page of a challenge: the scene, under it the parts, the text or the causes, and beside them the task.
#pragma once

#include <QWidget>

#include "presenters/challenge_session.h"
#include "teaching/course/catalog.h"
#include "views/build/editor_driver.h"

class QSplitter;
class QStackedWidget;

namespace orrery::gui {

class DesignViewer;
class FailureNote;
class TopBar;

class ChallengeRoom final : public QWidget {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  ChallengeRoom(const QString& program, challenge::Challenge task, QWidget* parent);
  ~ChallengeRoom() override;

  TopBar& topBar() { return *bar_; }
  ChallengeSession& session() { return session_; }
  EditorDriver& driver() { return driver_; }
  DesignViewer& viewer() { return *viewer_; }
  // Whether a run or a check has yet to end.
  bool isBusy() const;

  // Whether a scenario file is meant as a design for this challenge, by its name or its content.
  bool isDesign(const QString& path) const;
  // Replaces the design as one step of Undo, and checks it.
  void openDesign(const QString& path);
  using Design = ChallengeSession::Design;
  void saveDesign(const QString& path, Design which = Design::present);
  void toggleText() { toggle(Drawer::text); }

 signals:
  // The course's next item, or else the list of challenges.
  void nextWanted(const std::optional<orrery::teaching::ListedItem>& item);
  void versionsWanted();
  void sceneShown(const QList<QAction*>& playActions);

 protected:
  void showEvent(QShowEvent*) override { arrange(); }

 private:
  enum class Drawer : std::uint8_t { parts, text, causes };

  void makeActions();
  void followScene();
  void askToSave(Design which);
  void makeDrawers(const QString& program);
  void addDrawer(const QString& heading, QWidget* content);
  // Shows the drawer, or the parts if it is shown already.
  void toggle(Drawer drawer);
  void arrange();
  void refresh();

  ChallengeSession session_;
  EditorDriver driver_;
  QString file_ = QLatin1String(challenge::kDesignFile);  // that was last saved or opened
  TopBar* bar_;
  QSplitter *columns_, *rows_;
  DesignViewer* viewer_;
  FailureNote* note_;
  QStackedWidget* drawers_;
  QAction *undo_ = nullptr, *restart_ = nullptr, *text_ = nullptr, *explain_ = nullptr;
};

}  // namespace orrery::gui
