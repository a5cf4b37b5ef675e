#include "views/common/verdict_button.h"

#include <QAbstractTextDocumentLayout>
#include <QBoxLayout>
#include <QJsonArray>
#include <QProgressBar>
#include <QScrollBar>
#include <QTextBrowser>
#include <QTextFrame>

#include "findings/text.h"
#include "models/qt_text.h"
#include "presentation/requests/request_viewer.h"
#include "presenters/explainer.h"
#include "presenters/run_session.h"
#include "run_file/closing.h"
#include "views/common/elided_lines.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

struct VerdictStyle {
  QString sign, heading;
  picture::Ink ink;
};

VerdictStyle styleOf(const std::optional<Verdict>& verdict) {
  if (verdict == Verdict::held) return {"✓", QObject::tr("As expected"), picture::Ink::good};
  if (verdict == Verdict::failed) return {"✗", QObject::tr("Not as expected"), picture::Ink::refusing};
  if (verdict) return {"?", QObject::tr("Undecided"), picture::Ink::undecided};
  return {"○", QObject::tr("Pending until the end of the run"), picture::Ink::quiet};
}

// Rich text has no rounded corners, so this paints a card behind each table, in the table's border colour.
class CardBrowser final : public QTextBrowser {
 public:
  using QTextBrowser::QTextBrowser;
  static constexpr QPoint kPadding{12, 9};

 protected:
  void paintEvent(QPaintEvent* event) override {
    QPainter painter(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Look::instance().hairline());
    painter.translate(0.5, 0.5 - verticalScrollBar()->value());
    for (QTextFrame* table : document()->rootFrame()->childFrames()) {
      // Qt misplaces the bounds of a padded table, so its first paragraph gives the corner.
      const QAbstractTextDocumentLayout& laid = *document()->documentLayout();
      const QRectF bounds(laid.blockBoundingRect(table->firstCursorPosition().block()).topLeft() - kPadding,
                          laid.frameBoundingRect(table).size());
      painter.setBrush(table->frameFormat().borderBrush());
      painter.drawRoundedRect(bounds.adjusted(0, 0, -1, -1 - table->frameFormat().topMargin()), 10, 10);
    }
    painter.end();
    QTextBrowser::paintEvent(event);
  }
};

QString cardHtml(const QString& cells, const QColor& face = Look::instance().ground()) {
  return QStringLiteral("<table width='100%' cellspacing=0 style='margin-top:6px; border-color:%1'><tr>%2</tr></table>")
      .arg(face.name(QColor::HexArgb), cells);
}

// The text hangs beside its sign.
QString itemHtml(const QString& sign, picture::Ink ink, const QString& html) {
  return cardHtml(
      QStringLiteral("<td width=%1 style='color:%2; padding-right:0'><b>%3</b></td><td style='padding-left:0'>%4</td>")
          .arg(QString::number(scaledPixels(32)), textColourOf(ink).name(), sign, html));
}

// The whole text is the link, but only the action looks like one.
QString linkHtml(const QString& target, const QString& html, const QString& action) {
  return QStringLiteral("<a href='%1'><span style='color:%2'>%3</span> <b>%4&nbsp;›</b></a>")
      .arg(target, Look::instance().ink().name(), html, action);
}

QString htmlOf(const QString& text) { return typeset(text).toHtmlEscaped(); }

QString remarkHtml(const QString& text, const QColor& ink = Look::instance().quietInk()) {
  return text.isEmpty() ? text : QStringLiteral("<div style='color:%1'>%2</div>").arg(ink.name(), htmlOf(text));
}

picture::Ink badgeInk(const ExpectationList& list) {
  constexpr std::array kInks{picture::Ink::good, picture::Ink::slow, picture::Ink::refusing};
  return list.whole ? kInks.at(static_cast<std::size_t>(list.badge.light)) : picture::Ink::quiet;
}

QString overallHtml(const ExpectationList& list) {
  return cardHtml(QStringLiteral("<td><big style='color:%1'><b>%2</b></big><div>%3</div>%4</td>")
                      .arg(textColourOf(badgeInk(list)).name(), htmlOf(qt(list.summary())),
                           list.whole ? htmlOf(qt(list.whole->claim))
                                      : QObject::tr("Play to the end, or press U to see the result."),
                           remarkHtml(qt(list.badge.note))),
                  colourOf({badgeInk(list), 0, 0.12}));
}

QString expectationsHtml(const ExpectationList& list, std::initializer_list<std::optional<Verdict>> verdicts) {
  QString all;
  for (const std::optional<Verdict>& verdict : verdicts) {
    const VerdictStyle style = styleOf(verdict);
    QString items;
    for (const ExpectationLine& one : list.lines)
      if (one.verdict == verdict)
        items += itemHtml(style.sign, style.ink,
                          htmlOf(capitalised(qt(one.claim).replace(u'_', u' '))) + remarkHtml(qt(one.figure)));
    if (!items.isEmpty()) all += QStringLiteral("<h4>%1</h4>%2").arg(style.heading, items);
  }
  return all;
}

QString explanationHtml(const QJsonArray& explained, qsizetype position) {
  QString rows, mechanism;  // the latter comes last, so that the remedies are in view
  const QJsonArray lines = explained[position][u"lines"].toArray();
  for (qsizetype i = 0; i < lines.size(); ++i) {
    QString text = lines[i][u"text"].toString();
    // The steps of a mechanism begin with the names of nodes, which keep their case.
    text = lines[i][u"label"] == QLatin1String("how")
               ? "<ul><li>" + htmlOf(text.replace("; ", "\n")).replace("\n", "<li>") + "</ul>"
               : htmlOf(capitalised(text));
    if (!lines[i][u"overrides"].toArray().isEmpty())
      text = linkHtml(QStringLiteral("compare:%1#%2").arg(position).arg(i), text + u'.', QObject::tr("Compare"));
    for (const auto& harm : lines[i][u"adds"].toArray())
      text += remarkHtml(QObject::tr("but %1").arg(harm.toString().replace(u'_', u' ')),
                         Look::instance().of(Tone::failing));
    QString& part = lines[i][u"label"] == QLatin1String("how") ? mechanism : rows;
    if (const QString label = lines[i][u"label"].toString(); i == 0 || lines[i - 1][u"label"] != label)
      part += QStringLiteral("<p style='color:%1; font-size:%2px'>%3</p>")
                  .arg(Look::instance().quietInk().name(), QString::number(scaledPixels(11)), htmlOf(label.toUpper()));
    part += QStringLiteral("<div style='margin-top:3px'>%1</div>").arg(text);
  }
  return rows + mechanism;
}

QString requestLinkHtml(const run_file::RunFile& file, const RunFinding& finding, int position) try {
  if (!requests::has_requests(file, finding)) return {};
  return QObject::tr("<div><a href='request:%1'><b>Show a request&nbsp;›</b></a></div>").arg(position);
} catch (const SqliteError&) {
  return {};  // the room reports a damaged file
}

QString findingsHtml(const run_file::RunFile& file, const std::vector<ListedFinding>& findings, const Explainer::State& state) {
  const QJsonArray explained = state.report[u"findings"].toArray();
  QString all = remarkHtml(state.error, Look::instance().of(Tone::failing));
  for (int position = 0; const auto& [finding, text, suspicion, begin] : findings) {
    const QString request = requestLinkHtml(file, finding, position++);
    QString title = htmlOf(qt(text)), details = remarkHtml(qt(suspicion)), explanation;
    for (qsizetype i = 0; i < explained.size(); ++i) {
      const QJsonValue one = explained[i];
      if (one[u"kind"] != qt(kHarmNames[static_cast<int>(finding.kind)]) || one[u"subject"] != qt(finding.subject) ||
          one[u"evidence"] != qt(finding.evidence) || one[u"part"].toInt() != finding.part)
        continue;
      // A stored run may have been cut short, or made by another version.
      const bool isSame = one[u"amount"].toDouble() == finding.amount;
      if (isSame) title = htmlOf(one[u"text"].toString());
      details = isSame ? QString() : remarkHtml(QObject::tr("In the rerun, %1").arg(one[u"text"].toString()));
      explanation = explanationHtml(explained, i);
    }
    if (finding.kind == Harm::missed_expectation) {
      if (explanation.isEmpty()) continue;  // it is listed above
      title = QObject::tr("Missed expectation: “%1”").arg(htmlOf(qt(finding.evidence)));
    }
    title.replace(u'_', u' ');
    if (!explanation.isEmpty()) title = "<b>" + title + "</b>";
    if (begin) title = linkHtml(QStringLiteral("seek:%1").arg(begin->nanoseconds()), title, QObject::tr("Show"));
    all +=
        itemHtml("●", is_notable(finding) ? picture::Ink::refusing : picture::Ink::down, title + details + request + explanation);
  }
  if (state.report[u"cut_short"].toBool() || explained.isEmpty())
    all.prepend(remarkHtml(state.report[u"summary"].toString()));
  else
    all.prepend(remarkHtml(QObject::tr("Explained by comparing %1 runs.").arg(state.report[u"runs"].toInt())));
  return all.isEmpty() ? all : QObject::tr("<h4><a name='findings'>Findings</a></h4>%1").arg(all);
}

QWidget* makeExplainBar(Explainer& explainer, QWidget* parent) {
  auto* bar = new QWidget(parent);
  auto* row = new QHBoxLayout(bar);
  auto* progress = new QProgressBar(bar);
  progress->setAccessibleName(QObject::tr("Progress of Explain"));
  progress->setFormat(QObject::tr("%v of %m runs"));
  auto* button = new Pill(QObject::tr("Cancel"), Pill::Style::outlined, bar);
  row->addWidget(button, 0, Qt::AlignLeft);
  row->addWidget(progress, 1);
  const auto refresh = [&explainer, bar, progress] {
    bar->setVisible(explainer.isRunning());
    progress->setMaximum(explainer.state().runsPlanned);
    progress->setValue(explainer.state().runsDone);
  };
  for (const auto changed : {&Explainer::progressed, &Explainer::ended})
    QObject::connect(&explainer, changed, bar, refresh);
  QObject::connect(button, &Pill::clicked, &explainer, &Explainer::cancel);
  refresh();
  return bar;
}

void followVerdict(RunSession& session, QWidget& view, const std::function<void()>& refresh) {
  for (const auto changed : {&RunSession::grew, &RunSession::coverChanged})
    QObject::connect(&session, changed, &view, refresh);
  followLook(view, refresh);
}

}  // namespace

VerdictButton::VerdictButton(RunSession& session, const std::optional<Scenario>& scenario, QWidget* parent)
    : Pill(QString(), Style::small, parent) {
  followVerdict(session, *this, [this, &session, &scenario] {
    const ExpectationList list = expectationsOf(session, scenario);
    setText(QString::fromStdString(list.summary()));
    setAccessibleName(tr("Verdict: %1").arg(text()));
    setInk(badgeInk(list));
    setVisible(!session.isCovered());
  });
}

VerdictView::VerdictView(RunSession& session, QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Verdict"));
  auto* explainer = session.findChild<Explainer*>();  // a lesson has none
  auto* text = new CardBrowser(this);
  text->setAccessibleName(tr("Findings and expectations"));
  text->setFrameShape(QFrame::NoFrame);
  text->document()->setIndentWidth(14);
  text->setOpenLinks(false);
  text->document()->setDocumentMargin(12);
  text->document()->setDefaultStyleSheet(
      QStringLiteral(
          "p { margin: 12px 0 0 0 } h4 { margin: 16px 0 2px 0; font-size: large } h4, p, b { font-weight: 600 }"
          " td { padding: %1px %2px } ul { margin: 0 } li { margin-top: 3px } a { text-decoration: none }")
          .arg(CardBrowser::kPadding.y())
          .arg(CardBrowser::kPadding.x()));
  setFocusProxy(text);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(text);
  connect(text, &QTextBrowser::anchorClicked, this, [&session, explainer](const QUrl& link) {
    if (link.scheme() == u"seek") return session.seek(Instant::nanoseconds(link.path().toLongLong()));
    if (link.scheme() == u"request") {
      const ExpectationList list = expectationsOf(session, run_file::scenario_of(session.file()));
      return emit session.requestsWanted(list.findings.at(link.path().toUInt()).finding);
    }
    explainer->compare(link.path().toInt(), link.fragment().toInt());
  });
  const auto refresh = [text, explainer, &session, scenario = run_file::scenario_of(session.file())] {
    const ExpectationList list = expectationsOf(session, scenario);
    const bool isExplained = explainer != nullptr && !session.isCovered();
    text->setHtml(overallHtml(list) + expectationsHtml(list, {Verdict::failed, Verdict::undecided}) +
                  findingsHtml(session.file(), list.findings, isExplained ? explainer->state() : Explainer::State()) +
                  expectationsHtml(list, {Verdict::held, std::nullopt}) +
                  (list.whole ? tr("<h4>This run</h4>") + remarkHtml(qt(list.whole->figure)) : QString()));
  };
  followVerdict(session, *this, refresh);
  if (explainer == nullptr) return;
  column->addWidget(makeExplainBar(*explainer, this));
  connect(explainer, &Explainer::ended, this, [text, refresh] {
    refresh();
    text->scrollToAnchor(QStringLiteral("findings"));
  });
}

}  // namespace orrery::gui
