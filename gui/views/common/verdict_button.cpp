#include "views/common/verdict_button.h"

#include <QAbstractTextDocumentLayout>
#include <QBoxLayout>
#include <QScrollBar>
#include <QTextBrowser>
#include <QTextFrame>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "run/findings/text.h"
#include "run/run_file/closing.h"
#include "screens/words.h"
#include "view/claim/consequence.h"
#include "view/requests/request_viewer.h"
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
  if (verdict == Verdict::unchecked) return {"○", QObject::tr("Nothing to check"), picture::Ink::quiet};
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

QString remarkHtml(const QString& text) {
  const QColor ink = Look::instance().quietInk();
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
                           remarkHtml(list.isSetAside ? qt(screens::word("setAside")) : QString())),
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

QString acceptHtml(const ExpectationList& list) {
  if (list.acceptLine.empty()) return {};
  return cardHtml(QStringLiteral("<td>%1<div><code>%2</code></div></td>")
                      .arg(remarkHtml(qt(screens::word("acceptHint"))), qt(list.acceptLine).toHtmlEscaped()));
}

QString requestLinkHtml(const run_file::RunFile& file, const RunFinding& finding, int position) try {
  if (!requests::has_requests(file, finding)) return {};
  return QObject::tr("<div><a href='request:%1'><b>Show a request&nbsp;›</b></a></div>").arg(position);
} catch (const SqliteError&) {
  return {};  // the room reports a damaged file
}

QString findingsHtml(const run_file::RunFile& file, const std::vector<view::ListedFinding>& findings) {
  QString all;
  for (int position = 0; const auto& [finding, text, suspicion, begin] : findings) {
    const QString request = requestLinkHtml(file, finding, position++);
    if (finding.kind == Harm::missed_expectation) continue;  // it is listed above
    QString title = htmlOf(qt(text)).replace(u'_', u' ');
    if (begin) title = linkHtml(QStringLiteral("seek:%1").arg(begin->nanoseconds()), title, QObject::tr("Show"));
    all += itemHtml("●", is_notable(finding) ? picture::Ink::refusing : picture::Ink::down,
                    title + remarkHtml(qt(suspicion)) + request);
  }
  return all.isEmpty() ? all : QObject::tr("<h4>Findings</h4>%1").arg(all);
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

bool hasEndedWithoutHarm(const RunSession& session) try {
  if (session.isRecording() || session.file().fingerprint().empty()) return false;
  const auto run = scene::finished_run(session.file());
  return run && !has_harm(run->scenario, run->result);
} catch (const SqliteError&) {
  return false;  // the room reports a damaged file
}

VerdictView::VerdictView(RunSession& session, QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Verdict"));
  auto* text = new CardBrowser(this);
  text->setAccessibleName(tr("Findings and expectations"));
  text->setFrameShape(QFrame::NoFrame);
  text->setOpenLinks(false);
  text->document()->setDocumentMargin(12);
  text->document()->setDefaultStyleSheet(
      QStringLiteral(
          "h4 { margin: 16px 0 2px 0; font-size: large } h4, b { font-weight: 600 }"
          " td { padding: %1px %2px } a { text-decoration: none }")
          .arg(CardBrowser::kPadding.y())
          .arg(CardBrowser::kPadding.x()));
  setFocusProxy(text);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(text);
  connect(text, &QTextBrowser::anchorClicked, this, [&session](const QUrl& link) {
    if (link.scheme() == u"seek") return session.seek(Instant::nanoseconds(link.path().toLongLong()));
    const ExpectationList list = expectationsOf(session, run_file::scenario_of(session.file()));
    emit session.requestsWanted(list.findings.at(link.path().toUInt()).finding);
  });
  const auto refresh = [text, &session, scenario = run_file::scenario_of(session.file())] {
    const ExpectationList list = expectationsOf(session, scenario);
    text->setHtml(overallHtml(list) + expectationsHtml(list, {Verdict::failed, Verdict::undecided}) + acceptHtml(list) +
                  findingsHtml(session.file(), list.findings) +
                  expectationsHtml(list, {Verdict::held, Verdict::unchecked, std::nullopt}) +
                  (list.whole ? tr("<h4>This run</h4>") + remarkHtml(qt(list.whole->figure)) : QString()));
  };
  followVerdict(session, *this, refresh);
}

}  // namespace orrery::gui
