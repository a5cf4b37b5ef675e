// Hands a run out: as one page that plays it in any browser.
#pragma once

#include <functional>

#include <QString>

class QWidget;

namespace orrery::run_file {
class RunFile;
}

namespace orrery::gui {

// One line to show: what was done, or why it was not.
using Tell = std::function<void(const QString& text, bool isDone)>;

// Asks where to, and writes the page there. `program` is the command orrery.
void handOut(QWidget& window, const QString& program, const run_file::RunFile& run, const Tell& tell);
// In a process of its own: a long run takes some seconds, and the window goes on meanwhile. Tells when the page is
// there, or why it is not.
void writePage(QWidget& owner, const QString& program, const QString& runFile, const QString& page, const Tell& tell);

}  // namespace orrery::gui
