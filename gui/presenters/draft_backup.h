// A copy of unsaved edits on disk, so that they survive a crash of the window.
#pragma once

#include <memory>
#include <optional>

#include <QLockFile>
#include <QString>

#include "models/templates.h"
#include "models/version_store.h"

namespace orrery::gui {

inline KeptDraft draftOf(const Template& start) { return {start.file, {}, start.text, start.text, true}; }

// A lock marks the file as in use. The destructor removes both, so a file without a live lock was left by a crash.
class DraftBackup {
 public:
  DraftBackup();
  DraftBackup(const DraftBackup&) = delete;
  DraftBackup& operator=(const DraftBackup&) = delete;
  ~DraftBackup();

  // Takes over the latest backup that no window uses. Null if there is none.
  static std::unique_ptr<DraftBackup> orphan();

  // Returns the error, or nothing.
  QString write(const KeptDraft& draft) const;
  std::optional<KeptDraft> read() const;
  // The destructor then leaves the file for the next start.
  void abandon() { path_.clear(); }

 private:
  explicit DraftBackup(const QString& path);

  QString path_;
  QLockFile lock_;
};

}  // namespace orrery::gui
