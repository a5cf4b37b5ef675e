// What there is to open: scenarios and run files of one's own, and the scenarios of the library, on shelves.
#pragma once

#include <string>
#include <vector>

#include <QAbstractListModel>
#include <QSortFilterProxyModel>

#include "lesson/catalog.h"
#include "presentation/picture.h"
#include "patterns/registry.h"
#include "reference/entry.h"
#include "scenario/library.h"

namespace orrery::gui {

inline constexpr int kThumbnailWidth = 310, kThumbnailHeight = 130;

struct GalleryEntry {
  QString subject;  // what is opened: a scenario's name, or the path of a file
  QString title;
  QString heading;  // the folder of the library that it stands in, or "yours"
  QString story;
  QStringList patterns, kinds;
  std::size_t length = 0;  // of its text
  picture::Diagram thumbnail;  // its topology; empty until it was read
  bool isRunFile = false;
  bool isLesson = false;
  std::int64_t minutes = 0;  // of a lesson
  std::string path;          // of a lesson
  bool isRead = false;
};

struct GalleryShelf {
  QString id;  // a pattern's name, a folder of the library, "lessons", "start" or "yours"
  QString title;
  QString about;                             // where no pattern explains it
  const Explanation* explanation = nullptr;  // of a pattern
  std::vector<int> rows;                     // of the model; those of a pattern from easy to hard
};

class GalleryModel final : public QAbstractListModel {
  Q_OBJECT
 public:
  enum Role { SubjectRole = Qt::UserRole + 1, HeadingRole, StoryRole };

  // `directory` as library_directory() gives it; `recent` are run files and scenarios, the latest first.
  // `course` is a folder of lessons; empty: the shipped ones.
  GalleryModel(const std::string& directory, const QStringList& recent, const QString& course = {});

  int rowCount(const QModelIndex& parent = {}) const override;
  QVariant data(const QModelIndex& index, int role) const override;
  const GalleryEntry& entry(int row) const { return entries_[static_cast<std::size_t>(row)]; }

  // Lessons, where to start, one's own, then a shelf for each pattern that has scenarios, and for what is none.
  const std::vector<GalleryShelf>& shelves() const { return shelves_; }
  // The rows that reference::search() finds, best first. `understood` receives the correction of a misspelt query.
  std::vector<int> find(const QString& words, QString* understood = nullptr) const;

  // The scenario that follows on the shelf of its pattern, from easy to hard; nullptr behind the last.
  const GalleryEntry* after(const QString& subject) const;

  // Reads the topology of the next entry that lacks it; false where none does. Takes some milliseconds: called again
  // and again by whoever shows the gallery, while nothing else is to be done.
  bool readNext();

 private:
  void takeRunFile(const QString& path);
  void take(const LibraryEntry& one, const QString& heading);
  void takeLesson(const lesson::Entry& one, const QString& heading);
  void fillShelves();

  std::vector<GalleryEntry> entries_;
  std::vector<reference::Entry> searchable_;  // by row
  std::vector<GalleryShelf> shelves_;
};

// Some rows of the gallery, in an order of their own.
class GalleryRows final : public QSortFilterProxyModel {
  Q_OBJECT
 public:
  explicit GalleryRows(QObject* parent = nullptr) : QSortFilterProxyModel(parent) {}
  void show(const std::vector<int>& rows);

 protected:
  bool filterAcceptsRow(int row, const QModelIndex& parent) const override;
  bool lessThan(const QModelIndex& left, const QModelIndex& right) const override;

 private:
  std::vector<int> placeOf_;  // by row of the source; -1: not shown
};

}  // namespace orrery::gui
