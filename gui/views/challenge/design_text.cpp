#include "views/challenge/design_text.h"

#include <QScrollBar>

#include "models/qt_text.h"
#include "views/common/typed_value.h"
#include "views/editor/code_edit.h"
#include "views/editor/yaml_highlighter.h"

namespace orrery::gui {

namespace {

void showDesignIn(CodeEdit& code, const challenge::Design& design) {
  if (code.toPlainText() != qt(design.text)) {
    const int scrolled = code.verticalScrollBar()->value();
    code.setPlainText(qt(design.text));
    code.verticalScrollBar()->setValue(scrolled);
  }
  std::vector<LineMessage> messages;
  for (const challenge::Problem& problem : design.problems)
    if (problem.line > 0) messages.push_back({problem.line, problem.column, true, qt(problem.text), {}});
  code.setMessages(messages);
  // A message stands under its line, which may be the last one in view.
  if (code.hasFocus() && !messages.empty() && code.cursorRect().bottom() > code.height() * 3 / 4) code.centerCursor();
}

}  // namespace

QWidget* makeDesignText(ChallengeSession& session, QWidget* parent) {
  auto* code = new CodeEdit(parent);
  code->setAccessibleName(QObject::tr("Text of the design"));
  code->setFrameShape(QFrame::NoFrame);
  new YamlHighlighter(code->document());
  showDesignIn(*code, session.design());
  QObject::connect(&session, &ChallengeSession::edited, code,
                   [code, &session] { showDesignIn(*code, session.design()); });
  QObject::connect(code, &CodeEdit::textChanged, &session, [code, &session] {
    // Only typing leaves a history in the editor.
    if (code->document()->isUndoAvailable() || code->document()->isRedoAvailable()) session.type(code->toPlainText());
  });
  // A text with errors is a design too.
  commitBeforeActions(*code, {[&session]() -> QWidget* {
    session.finishTyping();
    return nullptr;
  }});
  return code;
}

}  // namespace orrery::gui
