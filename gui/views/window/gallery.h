// Draws a shelf of screens/start_screen.h, and adds the course's items and the user's own files to it.
#pragma once

#include <map>

#include <QTimer>
#include <QWidget>

#include "models/version_store.h"
#include "presenters/thumbnail.h"
#include "scenario/reference/entry.h"
#include "screens/start_screen.h"
#include "teaching/lesson/catalog.h"
#include "views/window/key_help.h"

class QKeyEvent;
class QLineEdit;
class QScrollArea;

namespace orrery::gui {

class GalleryCard;
class TopBar;

class Gallery final : public QWidget {
  Q_OBJECT
 public:
  // `program` is the command orrery. `recent` are files, the latest first. `course` is a folder of lessons to show at
  // once, in place of the shipped ones.
  Gallery(QString program, const QStringList& recent, const QString& course, QWidget* parent);

  TopBar& topBar() { return *bar_; }
  // The name of a screens::StartShelf, or "exercises/NAME"; empty for the first one.
  const QString& shelf() const { return shelf_; }
  QString query() const;
  // The results of a query cover the shelf until it is cleared.
  void showShelf(const QString& name, const QString& query = {});
  void focusSearch();
  void editCurrent();
  static QList<KeyHelp> keys();

 signals:
  void opened(const QString& subject);
  void editWanted(const QString& scenario);
  void newWanted();
  void versionWanted(const orrery::gui::Version& version);
  void allVersionsWanted();

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void fill();
  void addShelf(const screens::StartShelf& shown);
  void addStartCard(const screens::StartCard& card);
  void addLesson(const lesson::Entry& one);
  void addCourse();
  void addChallenges();
  void addNextAfter(const QString& exercise);
  void addRecent();
  void addOwnResults(const QString& query);
  const screens::StartShelf* findShelf(const QString& name) const;
  QString shelfAbove() const;
  void addText(const QString& heading, const QString& text = {});
  GalleryCard& addCard(const QString& title, const QString& about, const std::function<void()>& act,
                       const picture::Diagram* diagram = nullptr);
  GalleryCard& addSubject(const QString& subject, const QString& title, const QString& about,
                          const picture::Diagram* diagram = nullptr);
  void addEntries(const reference::Entries& entries);
  std::function<void()> goingTo(const QString& name);
  void arrange();
  void makeThumbnails();
  QList<GalleryCard*> cards() const;
  // The one with the focus, or else the first; nullptr if there is none.
  GalleryCard* currentCard() const;
  void moveFocus(int key);

  QString program_, shelf_;
  const std::vector<screens::StartShelf> shelves_ = screens::start_shelves(true);
  bool hasOwnCourse_;
  std::vector<lesson::Entry> lessons_;
  std::vector<reference::Entry> lessonEntries_, recent_;
  const std::vector<Version> versions_ = storedVersions();
  std::map<QString, Thumbnail> thumbnails_;  // by scenario
  std::map<std::string, picture::Diagram> batchPictures_;  // by experiment
  QTimer thumbnailDelay_;
  TopBar* bar_;
  QWidget* head_;
  QLineEdit* words_;
  QScrollArea* scroll_;
};

}  // namespace orrery::gui
