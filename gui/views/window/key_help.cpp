#include "views/window/key_help.h"

#include <algorithm>

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QTextDocumentFragment>
#include <QToolTip>
#include <QVBoxLayout>

#include "models/glossary.h"
#include "presenters/explanation.h"
#include "views/common/look.h"
#include "views/stage/stage_legend.h"

namespace orrery::gui {

namespace {

bool isLetter(const QKeySequence& keys) {
  return keys.count() == 1 && keys[0].keyboardModifiers() == Qt::NoModifier && keys[0].key() >= Qt::Key_A &&
         keys[0].key() <= Qt::Key_Z;
}

// True where a view beside this one has the same key for the same: then it belongs to the view that holds both.
bool isSharedBySiblings(const QWidget& view, const KeyHelp& key) {
  const QWidget* parent = view.parentWidget();
  if (parent == nullptr || parent->accessibleName().isEmpty()) return false;
  const auto siblings = parent->findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly);
  return std::any_of(siblings.begin(), siblings.end(),
                     [&](const QWidget* one) { return one != &view && keysOf(*one).contains(key); });
}

QList<KeySection> keysWith(const QString& text, QList<KeySection> sections) {
  for (KeySection& section : sections)
    section.keys.removeIf(
        [&](const KeyHelp& one) { return !(one.keys + " " + one.told).contains(text, Qt::CaseInsensitive); });
  return sections;
}

// What stands under the pointer, plain or rich: a label, the row of a list, or the hint of a picture.
QString textPointedAt(const QWidget& window) {
  const QPoint pointer = QCursor::pos();
  QWidget* widget = window.childAt(window.mapFromGlobal(pointer));
  if (widget == nullptr) return {};
  if (const auto* label = qobject_cast<QLabel*>(widget)) return label->text();
  const QPoint at = widget->mapFromGlobal(pointer);
  if (const auto* list = qobject_cast<QAbstractItemView*>(widget->parentWidget())) {
    QStringList cells;
    for (QModelIndex cell = list->indexAt(at).siblingAtColumn(0); cell.isValid();
         cell = cell.siblingAtColumn(cell.column() + 1))
      cells << cell.data().toString();
    return cells.join(u' ');
  }
  QHelpEvent question(QEvent::ToolTip, at, pointer);
  QCoreApplication::sendEvent(widget, &question);
  const QString hint = QToolTip::isVisible() ? QToolTip::text() : QString();
  QToolTip::hideText();
  return hint;
}

// Explains the words of `pointedAt` at first, and then a word in the search that the program knows.
QWidget* makeMeaning(QLineEdit& search, const QString& program, const QString& pointedAt) {
  const QStringList meanings =
      meaningsIn(Qt::mightBeRichText(pointedAt) ? QTextDocumentFragment::fromHtml(pointedAt).toPlainText() : pointedAt);
  auto* meaning = new QPlainTextEdit(meanings.join(QStringLiteral("\n\n")), search.parentWidget());
  meaning->setReadOnly(true);
  meaning->setFont(Look::instance().figures(12));
  meaning->setAccessibleName(QObject::tr("Definition"));
  meaning->setHidden(meanings.isEmpty());
  QObject::connect(&search, &QLineEdit::textChanged, meaning, [&search, meaning, program](const QString& typed) {
    meaning->hide();
    explainWord(program, typed.trimmed(), *meaning, [&search, meaning, typed](const QString& text, bool isKnown) {
      if (!isKnown || search.text() != typed) return;
      meaning->setPlainText(text);
      meaning->show();
    });
  });
  return meaning;
}

}  // namespace

QList<KeyHelp> keysOf(const QWidget& widget, SingleLetters letters) {
  QList<KeyHelp> all;
  for (const QAction* action : widget.actions()) {
    QStringList keys;
    for (const QKeySequence& one : action->shortcuts())
      if (letters == SingleLetters::told || !isLetter(one)) keys << one.toString(QKeySequence::NativeText);
    if (keys.isEmpty()) continue;
    all << KeyHelp{keys.join(QStringLiteral(", ")),
                   action->statusTip().isEmpty() ? action->text() : action->statusTip()};
  }
  return all;
}

QList<KeySection> keysWithin(const QWidget& room) {
  QList<KeySection> all;
  QList<const QWidget*> told;  // whose section each is
  for (const QWidget* view : room.findChildren<QWidget*>()) {
    // The key of a button is that of its room.
    if (view->accessibleName().isEmpty() || qobject_cast<const QAbstractButton*>(view) != nullptr) continue;
    for (const KeyHelp& key : keysOf(*view)) {
      const QWidget* owner = isSharedBySiblings(*view, key) ? view->parentWidget() : view;
      qsizetype place = told.indexOf(owner);
      if (place < 0) {
        place = all.size();
        told << owner;
        all << KeySection{owner->accessibleName(), {}};
      }
      if (!all[place].keys.contains(key)) all[place].keys << key;
    }
  }
  return all;
}

QString keyTable(const QList<KeySection>& sections) {
  const Look& look = Look::instance();
  // Either cell has both types in it: their lines are as high, and their words stand on one baseline.
  const QString mono = QStringLiteral("<span style=\"font-family:'%1'; font-size:%2px\">%3</span>");
  const auto inMono = [&](const QString& text) {
    return mono.arg(look.figures().family()).arg(look.figures().pixelSize()).arg(text);
  };
  QString rows;
  for (const KeySection& section : sections) {
    if (section.keys.isEmpty()) continue;
    rows += QStringLiteral("<tr><td colspan='2' style='padding:12px 0 4px 0'><b>%1</b></td></tr>")
                .arg(section.title.toHtmlEscaped());
    for (const KeyHelp& one : section.keys)
      rows += QStringLiteral(
                  "<tr><td style='padding:2px 18px 2px 0; white-space:nowrap'>%1&nbsp;</td>"
                  "<td style='padding:2px 0'>%2%3</td></tr>")
                  .arg(inMono(one.keys.toHtmlEscaped()), inMono(QStringLiteral("&nbsp;")), one.told.toHtmlEscaped());
  }
  return QStringLiteral("<table cellspacing='0'>%1</table>").arg(rows);
}

std::unique_ptr<QDialog> makeKeyHelp(QWidget& window, const QString& program, const QList<KeySection>& sections) {
  auto dialog = std::make_unique<QDialog>(&window);
  dialog->setWindowTitle(QObject::tr("Shortcuts, symbols and glossary"));
  auto* column = new QVBoxLayout(dialog.get());
  auto* search = new QLineEdit(dialog.get());
  search->setPlaceholderText(
      QObject::tr("Search shortcuts and symbols, or look up a term such as split brain, Kafka or p99"));
  search->setAccessibleName(QObject::tr("Search"));
  search->setClearButtonEnabled(true);
  column->addWidget(search);
  column->addWidget(makeMeaning(*search, program, textPointedAt(window)), 1);
  auto* scroll = new QScrollArea(dialog.get());
  scroll->setWidgetResizable(true);
  auto* page = new QWidget(scroll);
  auto* row = new QHBoxLayout(page);
  row->setContentsMargins(12, 0, 12, 12);
  row->setSpacing(28);
  auto* label = new QLabel(keyTable(sections), page);
  label->setTextFormat(Qt::RichText);
  label->setFont(Look::instance().words());
  label->setWordWrap(true);
  label->setAlignment(Qt::AlignTop);
  row->addWidget(label, 3);
  auto* legend = new StageLegend(page);
  row->addWidget(legend, 2);
  QObject::connect(search, &QLineEdit::textChanged, label, [label, legend, sections](const QString& text) {
    label->setText(keyTable(keysWith(text.trimmed(), sections)));
    legend->showOnly(text.trimmed());
  });
  scroll->setWidget(page);
  column->addWidget(scroll, 2);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog.get());
  QObject::connect(buttons, &QDialogButtonBox::rejected, dialog.get(), &QDialog::reject);
  buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);  // Return after a word closes nothing
  column->addWidget(buttons);
  constexpr int kWidth = 1320, kHeight = 860;
  const double scale = Look::instance().scale();
  const QSize screen = window.screen()->availableSize();
  dialog->resize(QSize(qRound(kWidth * scale), qRound(kHeight * scale)).boundedTo(screen * 0.95));
  return dialog;
}

}  // namespace orrery::gui
