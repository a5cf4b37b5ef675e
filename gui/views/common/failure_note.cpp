#include "views/common/failure_note.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QVBoxLayout>

#include "views/common/look.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

constexpr int kLines = 3;
constexpr int kLongestLine = 160;  // characters

QString link(const QString& target, const QString& words) {
  return QStringLiteral(" &nbsp; &nbsp; <a href='%1' style='text-decoration:none'>%2</a>").arg(target, words);
}

// The links stand beside the heading, so that the details have the whole width.
QString noteHtml(const QString& heading, const QString& details = {}, const QString& links = {}) {
  return QStringLiteral(
             "<table width='100%' cellspacing=0><tr><td>%1</td><td align=right><nobr>%2</nobr></td></tr></table>%3")
      .arg(heading, links + link(QStringLiteral("close"), QObject::tr("Close (Ctrl+D)")), details);
}

}  // namespace

FailureNote::FailureNote(QWidget* parent) : QLabel(parent) {
  setWordWrap(true);
  setTextFormat(Qt::RichText);
  setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
  setAccessibleName(tr("Error details"));
  connect(this, &QLabel::linkActivated, this, [this](const QString& target) {
    if (target == QLatin1String("all")) return showAll();
    hide();
    if (target == QLatin1String("mend")) emit mendWanted();
  });
  connect(&Look::instance(), &Look::changed, this, &FailureNote::restyle);
  setMinimumSize(1, 1);
  restyle();
  hide();
}

void FailureNote::restyle() {
  const QColor edge = colourOf({hasFailed_ ? picture::Ink::refusing : picture::Ink::serving});
  setStyleSheet(QStringLiteral("orrery--gui--FailureNote { border-color: %1 }").arg(edge.name()));
}

void FailureNote::tellDone(const QString& what) {
  hasFailed_ = false;
  restyle();
  setText(noteHtml(QStringLiteral("✓ ") + what.toHtmlEscaped()));
  show();
}

void FailureNote::tell(const QString& why, const QString& mend, const QString& heading) {
  hasFailed_ = true;
  restyle();
  why_ = why.trimmed();
  const QStringList lines = why_.split(QLatin1Char('\n'));
  bool isCut = lines.size() > kLines;
  QString shown;
  for (const QString& line : lines.mid(0, kLines)) {
    isCut = isCut || line.size() > kLongestLine;
    const QString part = line.size() > kLongestLine ? line.left(kLongestLine) + QString::fromUtf8("…") : line;
    shown += QStringLiteral("<div style='margin-top:6px'>%1</div>").arg(part.toHtmlEscaped());
  }
  setText(noteHtml(
      QStringLiteral("<span style='font-weight:600; color:%1'>%2</span>")
          .arg(Look::instance().of(Tone::failing).name(), heading),
      shown, (mend.isEmpty() ? QString() : link("mend", mend)) + (isCut ? link("all", tr("Show all")) : QString())));
  show();
}

void FailureNote::showAll() {
  auto* dialog = new QDialog(this);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(tr("Error details"));
  auto* column = new QVBoxLayout(dialog);
  auto* text = new QPlainTextEdit(why_, dialog);
  text->setReadOnly(true);
  text->setFont(Look::instance().figures());
  column->addWidget(text);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
  connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
  column->addWidget(buttons);
  dialog->resize(window()->size() * 2 / 3);
  dialog->show();
}

}  // namespace orrery::gui
