// Asks which version counts if a document has edits and another program has changed its file.
#pragma once

class QWidget;

namespace orrery::gui {

class EditorDesk;

// It is hidden while there is no such conflict.
QWidget* makeChangedFileBar(EditorDesk& desk, QWidget* parent);

}  // namespace orrery::gui
