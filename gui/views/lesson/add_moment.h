// "Add this moment to a lesson": a dialog that appends what a run's room shows to a lesson file.
#pragma once

#include <QDialog>

#include "base/output/temporary.h"
#include "models/lesson_edit.h"
#include "presenters/child_command.h"

class QCheckBox;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace orrery::gui {

class RunRoom;

class AddMomentDialog final : public QDialog {
  Q_OBJECT
 public:
  // Takes the moment now. `program` is the command orrery, which validates the result. May throw SqliteError.
  AddMomentDialog(RunRoom& room, QString program, const QString& lessonPath, QWidget* parent);
  ~AddMomentDialog() override;

  // Changes the file only once the new text has been validated.
  void accept() override;

 signals:
  void added(const QString& path);

 private:
  void takeMoment(RunRoom& room);
  void makeForm(const QString& lessonPath);
  // How a lesson at path_ names the run's scenario. An edited or changed scenario is saved beside the lesson.
  tl::expected<QString, QString> nameScenario();
  void commit(const ChildCommand::Result& result);
  void refuse(const QString& why);
  void removeDrafts();

  QString program_;
  run_file::Head head_;
  MomentStep step_;
  QString panelTitle_;
  QString path_;
  QString savedScenario_;  // removed unless the step is added
  std::string original_;   // the lesson before the step
  output::Temporary candidate_;
  QByteArray text_;
  ChildCommand validation_{program_};
  QLineEdit *file_ = nullptr, *title_ = nullptr, *say_ = nullptr, *notes_ = nullptr;
  QCheckBox* panel_ = nullptr;
  QPlainTextEdit* error_ = nullptr;
  QPushButton* add_ = nullptr;
};

}  // namespace orrery::gui
