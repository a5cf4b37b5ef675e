// Notices that another program has changed a text file. It compares contents, which also works for editors that
// replace the file, and on network drives.
#pragma once

#include <QString>

namespace orrery::gui {

class WatchedFile {
 public:
  // Watches nothing.
  WatchedFile() = default;
  // `text` is what the file is believed to hold.
  WatchedFile(QString path, const QString& text);

  // True once for each change, when two calls in a row have read it: the first may have met a half-written file. A
  // file that is missing, empty or unreadable counts as unchanged.
  bool poll();
  // With line feeds only.
  const QString& text() const { return text_; }

 private:
  QString path_, text_, lastRead_;
};

}  // namespace orrery::gui
