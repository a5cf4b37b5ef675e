// A scenario's text with its errors and its undo history. Every change of the scenario goes through it, whether or not
// it is on the screen.
#pragma once

#include <QWidget>

#include "presenters/scenario_draft.h"

class QLabel;
class QPlainTextEdit;

namespace orrery::gui {

class CodeEdit;
class FindBar;

class ScenarioEditor final : public QWidget {
  Q_OBJECT
 public:
  // `text` is what the subject's file is believed to hold.
  ScenarioEditor(const QString& subject, const QString& text, const QString& variant, QWidget* parent = nullptr);

  ScenarioDraft& draft() { return *draft_; }
  CodeEdit& code() { return *code_; }
  // The text as it was last saved, or else opened.
  const QString& savedText() const { return saved_; }
  bool isModified() const { return draft_->text() != saved_; }
  void setSaved();
  // The text for which a run was last started or shown.
  const QString& textOfRun() const { return ofRun_; }
  void setRun();

  // One step of the undo history. Only the part that differs is replaced.
  void replaceText(QString text);
  // As a part of the latest step. The cursor stays on its line, because the user may be typing.
  void amendText(const QString& text);
  // Where the text is valid; otherwise shows the first error.
  void run();
  void showMistake(bool forward);
  // Under the text, until Escape closes it.
  void showExplanation(const QString& text);
  // Opens the search field above the text.
  void find();

 signals:
  // Also emitted after a pause in typing, if the text is valid and has not run.
  void runWanted();
  void explanationWanted(const QString& word);

 private:
  QWidget* makeHead();
  void showCheck();

  ScenarioDraft* draft_;
  QString saved_, ofRun_;
  QTimer runPause_;
  QLabel* state_ = nullptr;
  QWidget* next_ = nullptr;
  CodeEdit* code_ = nullptr;
  FindBar* find_ = nullptr;
  QPlainTextEdit* explanation_ = nullptr;
};

}  // namespace orrery::gui
