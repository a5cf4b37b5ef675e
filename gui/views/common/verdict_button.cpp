#include "views/common/verdict_button.h"

#include <QBoxLayout>
#include <QJsonArray>
#include <QProgressBar>
#include <QRegularExpression>
#include <QTextBrowser>

#include "models/qt_text.h"
#include "presenters/explainer.h"
#include "presenters/run_session.h"
#include "run/findings_text.h"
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

// A figure and its unit stay on one line.
QString htmlOf(QString text) {
  static const QRegularExpression kFigure(QStringLiteral("(\\d) (?=(?:ns|us|ms|s|min|h|kB|MB)\\b)"));
  return text.replace(kFigure, QStringLiteral("\\1\u00a0")).toHtmlEscaped();
}

QString remarkHtml(const QString& text, const QColor& ink = Look::instance().quietInk()) {
  return text.isEmpty() ? text : QStringLiteral("<div style='color:%1'>%2</div>").arg(ink.name(), htmlOf(text));
}

QString expectationsHtml(const ExpectationList& list) {
  QString all;
  const auto add = [&](const ExpectationLine& one, bool showsVerdict) {
    all += QStringLiteral("<p><span style='color:%1; font-weight:%2'>%3</span> %4</p>%5")
               .arg(colourOf(one.verdict).name(), one.verdict ? QStringLiteral("bold") : QStringLiteral("normal"),
                    showsVerdict ? wordOf(one.verdict) : QString(), htmlOf(qt(one.claim).replace(u'_', u' ')),
                    remarkHtml(qt(one.figure)));
  };
  for (const ExpectationLine& one : list.lines) add(one, true);
  if (list.whole)
    add(*list.whole, list.whole->verdict != Verdict::held || (!list.checksNothing && list.warning.empty()));
  return all;
}

QString explanationHtml(const QJsonArray& explained, qsizetype position) {
  QString rows;
  const QJsonArray lines = explained[position][u"lines"].toArray();
  for (qsizetype i = 0; i < lines.size(); ++i) {
    QString text = htmlOf(lines[i][u"text"].toString());
    if (!lines[i][u"overrides"].toArray().isEmpty())
      text = QObject::tr("<a href='compare:%1#%2' title='Compare with this run'>%3</a>").arg(position).arg(i).arg(text);
    for (const auto& harm : lines[i][u"adds"].toArray())
      text += remarkHtml(QObject::tr("but %1").arg(harm.toString()), Look::instance().of(Tone::failing));
    rows += QStringLiteral("<tr><td style='white-space:nowrap'>%1</td><td>%2</td></tr>")
                .arg(remarkHtml(lines[i][u"label"].toString()), text);
  }
  return QStringLiteral("<table cellspacing=5>%1</table>").arg(rows);
}

QString findingsHtml(const std::vector<ListedFinding>& findings, const Explainer::State& state) {
  const QJsonArray explained = state.report[u"findings"].toArray();
  QString all = remarkHtml(state.error, Look::instance().of(Tone::failing));
  for (const auto& [finding, text, suspicion, begin] : findings) {
    QString title = htmlOf(qt(text)), details = remarkHtml(qt(suspicion));
    for (qsizetype i = 0; i < explained.size(); ++i) {
      const QJsonValue one = explained[i];
      if (one[u"kind"] != qt(kHarmNames[static_cast<int>(finding.kind)]) || one[u"subject"] != qt(finding.subject) ||
          one[u"evidence"] != qt(finding.evidence) || one[u"part"].toInt() != finding.part)
        continue;
      // A stored run may have been cut short, or made by another version.
      const bool isSame = one[u"amount"].toDouble() == finding.amount;
      if (isSame) title = htmlOf(one[u"text"].toString());
      details = isSame ? QString() : remarkHtml(QObject::tr("In the rerun, %1").arg(one[u"text"].toString()));
      details += explanationHtml(explained, i);
    }
    if (begin)
      title = QObject::tr("<a href='seek:%1' title='Go to its beginning'>%2</a>").arg(begin->nanoseconds()).arg(title);
    all +=
        QStringLiteral("<p style='font-weight:%1'>%2</p>%3").arg(is_notable(finding) ? 600 : 400).arg(title, details);
  }
  if (!state.report.isEmpty()) all += QStringLiteral("<p>%1</p>").arg(htmlOf(state.report[u"summary"].toString()));
  return all.isEmpty() ? all : QObject::tr("<h4>Findings</h4>%1<h4>Expectations</h4>").arg(all);
}

QWidget* makeExplainBar(Explainer& explainer) {
  auto* bar = new QWidget;
  auto* row = new QHBoxLayout(bar);
  auto* progress = new QProgressBar(bar);
  progress->setAccessibleName(QObject::tr("Progress of Explain"));
  progress->setFormat(QObject::tr("%v of %m runs"));
  auto* button = new Pill(QString(), Pill::Style::outlined, bar);
  row->addWidget(button, 0, Qt::AlignLeft);
  row->addWidget(progress, 1);
  const auto refresh = [&explainer, bar, progress, button] {
    button->setText(explainer.isRunning() ? QObject::tr("Cancel") : QObject::tr("Explain"));
    progress->setVisible(explainer.isRunning());
    progress->setMaximum(explainer.state().runsPlanned);
    progress->setValue(explainer.state().runsDone);
    if (!explainer.state().report.isEmpty()) bar->hide();
  };
  for (const auto changed : {&Explainer::progressed, &Explainer::ended})
    QObject::connect(&explainer, changed, bar, refresh);
  QObject::connect(button, &Pill::clicked, &explainer,
                   [&explainer] { explainer.isRunning() ? explainer.cancel() : explainer.start(); });
  refresh();
  return bar;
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
    if (!list.warning.empty()) setInk(picture::Ink::slow);
    setVisible(!session.isCovered());
  });
}

VerdictView::VerdictView(RunSession& session, QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Verdict"));
  auto* explainer = session.findChild<Explainer*>();  // a lesson has none
  auto* text = new QTextBrowser(this);
  text->setAccessibleName(tr("Findings and expectations"));
  text->setFrameShape(QFrame::NoFrame);
  text->setOpenLinks(false);
  text->document()->setDocumentMargin(12);
  text->document()->setDefaultStyleSheet(
      QStringLiteral("p { margin: 10px 0 0 0 } h4 { margin: 16px 0 0 0 } a { text-decoration: none }"));
  setFocusProxy(text);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(text);
  connect(text, &QTextBrowser::anchorClicked, this, [&session, explainer](const QUrl& link) {
    if (link.scheme() == u"seek") return session.seek(Instant::nanoseconds(link.path().toLongLong()));
    explainer->compare(link.path().toInt(), link.fragment().toInt());
  });
  // The expectations were written for the scenario as it stands, so a changed run may miss them and be better for it.
  const QString caveat =
      session.file().head().overrides.empty() ? QString() : tr("<p>Changed run: the expectations describe the original.</p>");
  const auto refresh = [text, explainer, &session, caveat, scenario = run_file::scenario_of(session.file())] {
    const ExpectationList list = expectationsOf(session, scenario);
    const bool isExplained = explainer != nullptr && !session.isCovered();
    text->setHtml(findingsHtml(list.findings, isExplained ? explainer->state() : Explainer::State()) + caveat +
                  expectationsHtml(list));
  };
  followVerdict(session, *this, refresh);
  if (explainer == nullptr) return;
  column->insertWidget(0, makeExplainBar(*explainer));
  connect(explainer, &Explainer::ended, this, refresh);
}

}  // namespace orrery::gui
