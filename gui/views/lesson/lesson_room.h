// A lesson as the class sees it: a heading, the pictures, a question or task, and the narration.
#pragma once

#include <memory>

#include <QWidget>

#include "presenters/lesson_export.h"
#include "presenters/lesson_script.h"
#include "teaching/course/catalog.h"
#include "view/picture.h"

class QMenu;

namespace orrery::gui {

class FittedBox;
class LessonFooter;
class NotesWindow;
class SceneDeck;

class LessonRoom final : public QWidget {
  Q_OBJECT
 public:
  // The export must be prepared.
  LessonRoom(std::unique_ptr<LessonExport> prepared, QWidget* parent);
  ~LessonRoom() override;

  const LessonExport& prepared() const { return *prepared_; }
  LessonScript& script() { return script_; }
  SceneDeck& deck() { return *deck_; }
  // The factor for Look::setPictureScale() that suits the window.
  double pictureScale() const;
  void fillMenus(QMenu& play, QMenu& whatIf, QMenu& view);

  // Null while it is closed.
  NotesWindow* notes() { return notes_.get(); }
  // With a second screen, the notes open on the primary screen and the lesson fills another.
  void setNotesShown(bool shown);
  // Takes over the other room's notes window, where it stands.
  void takeNotesFrom(LessonRoom& other);

 signals:
  void exploreWanted();
  void itemWanted(const orrery::teaching::ListedItem& item);
  void returnWanted();  // a key was pressed in the notes while another page covers the lesson
  void nextSeedWanted();
  void reloadWanted();
  void fullScreenWanted(QScreen* screen);
  void resized();
  void failed(const QString& why);

 protected:
  void paintEvent(QPaintEvent*) override;
  void resizeEvent(QResizeEvent*) override;
  void keyPressEvent(QKeyEvent* event) override;
  void hideEvent(QHideEvent*) override;

 private:
  void makeActions();
  void pressNumber(std::size_t index);
  void offerSteps();
  void connectNotes();
  void placeNotes(QScreen* notes, QScreen* slides);
  void refresh();
  void arrange();

  std::unique_ptr<LessonExport> prepared_;
  LessonScript script_;
  SceneDeck* deck_;
  FittedBox *heading_, *card_, *side_, *narration_;
  LessonFooter* footer_;
  QWidget* blank_;
  picture::Diagram emblem_;  // of the lesson's pattern; may be empty
  QRect pane_, emblemArea_;  // the pane is behind a card's title, a question or a task
  std::unique_ptr<NotesWindow> notes_;
  QList<QAction*> playActions_, whatIfActions_, viewActions_;
};

}  // namespace orrery::gui
