#include "views/editor/scenario_editor.h"

#include <algorithm>

#include <QLabel>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextBlock>
#include <QVBoxLayout>

#include "views/common/later.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/editor/code_edit.h"
#include "views/editor/find_bar.h"
#include "views/editor/yaml_highlighter.h"

namespace orrery::gui {

namespace {

// After the check, so that a run is begun when one has stopped typing.
constexpr int kRunPauseMs = 700;

std::vector<LineMessage> messagesOf(const DraftCheck& check) {
  std::vector<LineMessage> all;
  for (const Diagnostic& one : check.found)
    all.push_back({std::max(one.line, 1), one.column, one.severity == Diagnostic::Severity::error,
                   QString::fromStdString(one.text), QString::fromStdString(one.note)});
  return all;
}

}  // namespace

ScenarioEditor::ScenarioEditor(const QString& subject, const QString& text, const QString& variant, QWidget* parent)
    : QWidget(parent), draft_(new ScenarioDraft(subject, text, this)) {
  setAccessibleName(tr("Editor"));
  code_ = new CodeEdit(this);
  code_->setAccessibleName(tr("Scenario text"));
  new YamlHighlighter(code_->document());
  code_->setPlainText(draft_->text());
  find_ = new FindBar(*code_, this);
  addLocalCommand(*code_, tr("Find in the text"), QKeySequence::Find, [this] { find(); });
  addLocalCommand(*code_, tr("Next match"), QKeySequence(Qt::Key_F3), [this] { find_->next(true); });
  addLocalCommand(*code_, tr("Previous match"), QKeySequence(Qt::SHIFT | Qt::Key_F3), [this] { find_->next(false); });
  addLocalCommand(*code_, tr("Show help for the word at the cursor"), QKeySequence(Qt::Key_F1), [this] {
    if (const QString word = code_->wordAtCursor(); !word.isEmpty()) emit explanationWanted(word);
  });
  addLocalCommand(*code_, tr("Complete the key or value"), QKeySequence(Qt::CTRL | Qt::Key_Space),
                  [this] { code_->complete(); });
  auto* hint = new QLabel(tr("Ctrl+Space completes, F1 explains a word"), this);
  hint->setForegroundRole(QPalette::PlaceholderText);
  hint->setContentsMargins(12, 2, 0, 2);
  explanation_ = new QPlainTextEdit(this);
  explanation_->setObjectName(QStringLiteral("explanation"));
  explanation_->setReadOnly(true);
  explanation_->setFrameShape(QFrame::NoFrame);
  explanation_->setAccessibleName(tr("Help for the word at the cursor"));
  explanation_->hide();
  addLocalCommand(*explanation_, tr("Close the explanation"), QKeySequence(Qt::Key_Escape), [this] {
    explanation_->hide();
    code_->setFocus();
  });
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(makeHead());
  column->addWidget(find_);
  column->addWidget(code_, 3);
  column->addWidget(explanation_, 2);
  column->addWidget(hint);

  draft_->setVariant(variant);
  draft_->setText(code_->toPlainText(), true);
  saved_ = ofRun_ = draft_->text();
  runPause_.setSingleShot(true);
  runPause_.setInterval(kRunPauseMs);
  connect(&runPause_, &QTimer::timeout, this, [this] {
    afterDialogs(*this, [this] {
      if (draft_->isChecked() && draft_->check().isValid() && draft_->text() != ofRun_) run();
    });
  });
  connect(code_, &QPlainTextEdit::textChanged, this, [this] {
    // Colours change nothing of the text.
    const QString now = code_->toPlainText();
    if (now == draft_->text()) return;
    runPause_.stop();
    draft_->setText(now);
  });
  connect(draft_, &ScenarioDraft::checked, this, &ScenarioEditor::showCheck);
  setFocusProxy(code_);
  draft_->finishCheck();
  followLook(*this, [this] {
    explanation_->setFont(Look::instance().figures(12));
    showCheck();
  });
}

QWidget* ScenarioEditor::makeHead() {
  auto* head = new QWidget(this);
  followLook(*head, [head] { head->setFixedHeight(scaledPixels(32)); });
  auto* row = new QHBoxLayout(head);
  row->setContentsMargins(12, 0, 8, 0);
  state_ = new QLabel(head);
  state_->setAccessibleName(tr("Errors"));
  auto* next = new Pill(tr("Next error"), Pill::Style::outlined, head);
  next->setToolTip(tr("Go to the next error (F8)"));
  connect(next, &Pill::clicked, this, [this] { showMistake(true); });
  next_ = next;
  row->addWidget(state_, 1);
  row->addWidget(next_);
  return head;
}

void ScenarioEditor::replaceText(QString text) {
  text.replace(QLatin1String("\r\n"), QLatin1String("\n"));
  const QString now = code_->toPlainText();
  if (text == now) return;
  const qsizetype shorter = std::min(now.size(), text.size());
  qsizetype head = 0, tail = 0;
  while (head < shorter && now[head] == text[head]) ++head;
  if (head > 0 && now[head - 1].isHighSurrogate()) --head;
  while (head + tail < shorter && now[now.size() - tail - 1] == text[text.size() - tail - 1]) ++tail;
  if (tail > 0 && now[now.size() - tail].isLowSurrogate()) --tail;
  code_->replace(static_cast<int>(head), static_cast<int>(now.size() - head - tail),
                 text.mid(head, text.size() - head - tail));
  // At once: the user is not typing.
  draft_->setText(code_->toPlainText(), true);
}

void ScenarioEditor::amendText(const QString& text) {
  if (text == code_->toPlainText()) return;
  QTextCursor cursor = code_->textCursor();
  const QString line = cursor.block().text();
  const int column = cursor.positionInBlock(), scrolled = code_->verticalScrollBar()->value();
  qsizetype alike = code_->toPlainText().split(u'\n').first(cursor.blockNumber()).count(line);
  code_->undo();
  replaceText(text);
  for (QTextBlock block = code_->document()->begin(); block.isValid(); block = block.next())
    if (block.text() == line && alike-- == 0) cursor.setPosition(block.position() + column);
  code_->setTextCursor(cursor);
  code_->verticalScrollBar()->setValue(scrolled);
}

void ScenarioEditor::setSaved() { saved_ = draft_->text(); }

void ScenarioEditor::setRun() {
  ofRun_ = draft_->text();
  runPause_.stop();
}

void ScenarioEditor::showCheck() {
  const DraftCheck& check = draft_->check();
  if (check.text != code_->toPlainText()) return;
  code_->setMessages(messagesOf(check));
  Look& look = Look::instance();
  const auto say = [&](const QString& words, Tone tone) {
    state_->setText(words);
    QPalette colours = state_->palette();
    colours.setColor(QPalette::WindowText, look.of(tone));
    state_->setPalette(colours);
  };
  const auto warnings =
      static_cast<int>(std::count_if(check.found.begin(), check.found.end(), [](const Diagnostic& one) {
        return one.severity == Diagnostic::Severity::warning;
      }));
  const auto found = static_cast<int>(check.found.size());
  const int mistakes = found - warnings;
  const QString warned = warnings == 1 ? tr("⚠ 1 warning") : tr("⚠ %1 warnings").arg(warnings);
  if (mistakes > 0)
    say((mistakes == 1 ? tr("✗ 1 error") : tr("✗ %1 errors").arg(mistakes)) +
            (warnings > 0 ? QStringLiteral(", ") + warned : QString()),
        Tone::failing);
  else if (warnings > 0)
    say(warned, Tone::undecided);
  else
    say(tr("✓ valid"), Tone::serving);
  next_->setVisible(found > 0);
  if (check.isValid() && check.text != ofRun_) runPause_.start();
}

void ScenarioEditor::run() {
  draft_->finishCheck();
  if (!draft_->check().isValid()) return showMistake(true);
  setRun();
  emit runWanted();
}

void ScenarioEditor::find() { find_->open(); }

void ScenarioEditor::showExplanation(const QString& text) {
  explanation_->setPlainText(text);
  explanation_->show();
  explanation_->setFocus();
}

void ScenarioEditor::showMistake(bool forward) {
  draft_->finishCheck();
  code_->goToMessage(forward);
}

}  // namespace orrery::gui
