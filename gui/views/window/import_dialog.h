// "Import traces". It runs `orrery import` for its presenter, and writes no file. The open document stays until the
// user opens the draft.
#pragma once

#include <QDialog>

#include "presenters/child_command.h"
#include "presenters/draft_backup.h"
#include "screens/trace_import.h"

namespace orrery::gui {

class ScreenView;

class ImportDialog final : public QDialog {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  ImportDialog(QWidget& window, const QString& program);

  // Does nothing without a path.
  void start(const QStringList& paths);
  // Shows the latest report, or else what an import does.
  void present();
  bool isBusy() const { return import_.is_running(); }
  QString error() const { return QString::fromStdString(import_.error()); }
  // Cancels the import.
  void reject() override;

 signals:
  void draftWanted(const orrery::gui::KeptDraft& draft);

 protected:
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;

 private:
  void act(const QString& id);
  void readLine(const QByteArray& line);
  void finish(ChildCommand::Result result);

  screens::TraceImport import_{true};
  ChildCommand process_;
  QStringList paths_;  // of the latest import
  QString messages_;   // the lines that are not JSON
  ScreenView* view_ = nullptr;
};

// The local files and folders of a drop.
QStringList droppedPaths(const QDropEvent& event);

}  // namespace orrery::gui
