#include "views/common/verdict_button.h"

#include <QRegularExpression>

#include "presenters/run_session.h"
#include "run_file/closing.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

QColor colourOf(const std::optional<Verdict>& verdict) {
  const Look& look = Look::instance();
  if (!verdict) return look.quietInk();
  switch (*verdict) {
    case Verdict::held: return look.of(Tone::serving);
    case Verdict::failed: return look.of(Tone::failing);
    case Verdict::undecided: return look.of(Tone::undecided);
  }
  return look.quietInk();
}

QString wordOf(const std::optional<Verdict>& verdict) {
  if (!verdict) return QString::fromUtf8("○ pending:");
  switch (*verdict) {
    case Verdict::held: return QString::fromUtf8("✓ as expected:");
    case Verdict::failed: return QString::fromUtf8("✗ not as expected:");
    case Verdict::undecided: return QStringLiteral("? undecided:");
  }
  return {};
}

QString expectationText(const ExpectationList& list) {
  // A figure and its unit stay on one line.
  static const QRegularExpression kFigure(QStringLiteral("(\\d) (?=(?:ns|us|ms|s|min|h|kB|MB)\\b)"));
  const auto words = [](const std::string& text) {
    return QString::fromStdString(text).replace(kFigure, QStringLiteral("\\1\u00a0")).toHtmlEscaped();
  };
  QString all;
  const auto add = [&](const ExpectationLine& one) {
    const bool isEmpty = list.lines.empty() && one.verdict == Verdict::held;
    all += QStringLiteral("<p style='margin:0 0 7px 0'><span style='color:%1; font-weight:%2'>%3</span>  %4")
               .arg(colourOf(one.verdict).name(), one.verdict ? QStringLiteral("bold") : QStringLiteral("normal"),
                    isEmpty ? QString() : wordOf(one.verdict), words(one.claim));
    if (!one.figure.empty())
      all += QStringLiteral("<br><span style='color:%1'>%2</span>")
                 .arg(Look::instance().quietInk().name(), words(one.figure));
    all += QStringLiteral("</p>");
  };
  for (const ExpectationLine& one : list.lines) add(one);
  if (list.whole) add(*list.whole);
  return all;
}

void followVerdict(RunSession& session, QWidget& view, const std::function<void()>& refresh) {
  for (const auto changed : {&RunSession::grew, &RunSession::coverChanged}) QObject::connect(&session, changed, &view, refresh);
  followLook(view, refresh);
}

}  // namespace

VerdictButton::VerdictButton(RunSession& session, const std::optional<Scenario>& scenario, QWidget* parent)
    : Pill(QString(), Style::small, parent) {
  followVerdict(session, *this, [this, &session, &scenario] {
    const ExpectationList list = expectationsOf(session, scenario);
    setText(QString::fromStdString(list.summary()));
    setAccessibleName(tr("Verdict: %1").arg(text()));
    setInk(list.whole && list.whole->verdict == Verdict::failed ? picture::Ink::refusing : picture::Ink::quiet);
    setVisible(!session.isCovered());
  });
}

VerdictView::VerdictView(RunSession& session, QWidget* parent) : QTextBrowser(parent) {
  setAccessibleName(tr("Expectations"));
  setFrameShape(QFrame::NoFrame);
  setTextInteractionFlags(Qt::TextSelectableByMouse);
  document()->setDocumentMargin(12);
  // The expectations were written for the scenario as it stands, so a changed run may miss them and be better for it.
  const QString caveat =
      session.file().head().overrides.empty() ? QString() : tr("<p>Changed run: the expectations describe the original.</p>");
  followVerdict(session, *this, [this, &session, caveat, scenario = run_file::scenario_of(session.file())] {
    setHtml(caveat + expectationText(expectationsOf(session, scenario)));
  });
}

}  // namespace orrery::gui
