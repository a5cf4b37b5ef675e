#include "views/window/key_help.h"

#include <algorithm>

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QHelpEvent>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QTextBrowser>
#include <QTextDocumentFragment>
#include <QToolTip>

#include "models/glossary.h"
#include "presenters/explanation.h"
#include "views/common/look.h"
#include "views/common/pill.h"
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

QString topicHtml(const QString& title, const QString& body) {
  return body.isEmpty() ? body : QStringLiteral("<h3>%1</h3>%2").arg(title.toHtmlEscaped(), body);
}

QString keyTable(const KeySection& section, const QString& filter) {
  const QString cap = QStringLiteral("<b style='background:%1'>&nbsp;&nbsp;%2&nbsp;&nbsp;</b> ");
  QString rows;
  for (const KeyHelp& one : section.keys) {
    if (!(one.keys + " " + one.told).contains(filter, Qt::CaseInsensitive)) continue;
    QString caps;
    for (const QString& key : one.keys.split(", "))
      caps += cap.arg(Look::instance().hairline().name(), key.toHtmlEscaped());
    rows += QStringLiteral("<tr><td width='24%'>%1</td><td>%2</td></tr>").arg(caps, one.told.toHtmlEscaped());
  }
  return rows.isEmpty() ? rows : QStringLiteral("<table width='100%' cellpadding=4>%1</table>").arg(rows);
}

// From the layout of `orrery describe`: a line without indentation is a heading, and a deeply indented one continues.
QString definitionHtml(QString text) {
  static const QRegularExpression kContinuation("\n {5,}"), kName("^(.+?) {2,}(.*)"), kCommandHint(R"( \(orrery [^)]*\))");
  static const QRegularExpression kWrap(R"((?<=.{80})\n  (?!.*  |\w+:))"), kLabel(R"(^(\w+:) )");
  const QString quiet = QStringLiteral("<span style='color:%1'>\\1</span>")
                            .arg(QGuiApplication::palette().color(QPalette::PlaceholderText).name());
  text.replace(kWrap, " ").replace(kContinuation, " ").remove(kCommandHint).remove(u'`');
  QString html;
  for (const QString& line : text.toHtmlEscaped().split(u'\n', Qt::SkipEmptyParts)) {
    // A scenario's title says more than its path.
    const bool isPath = kName.match(line.trimmed()).captured(1).contains(u'/');
    const QString row = isPath ? "<b>\\2</b><br>" + quiet : QString("<b>\\1</b><br>\\2");
    html += line.startsWith(u' ') ? "<p>" + line.trimmed().replace(kName, row).replace(kLabel, quiet + " ") + "</p>"
            : html.isEmpty()      ? "<h2>" + line + "</h2>"
                                  : "<h3 style='margin-top:26px'>" + line + "</h3>";
  }
  return html;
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

QString meaningsHtml(const QString& text) {
  QString html;
  for (const QString& meaning :
       meaningsIn(Qt::mightBeRichText(text) ? QTextDocumentFragment::fromHtml(text).toPlainText() : text))
    html += QStringLiteral("<p>%1</p>").arg(meaning.toHtmlEscaped());
  return topicHtml(QObject::tr("Under the pointer"), html);
}

}  // namespace

QList<KeyHelp> keysOf(const QWidget& widget, SingleLetters letters) {
  QList<KeyHelp> all;
  for (const QAction* action : widget.actions()) {
    if (const QMenu* submenu = QMenu::menuInAction(action)) all << keysOf(*submenu, letters);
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

std::unique_ptr<QDialog> makeKeyHelp(QWidget& window, const QString& program, const QList<KeySection>& sections) {
  auto dialog = std::make_unique<QDialog>(&window);
  dialog->setWindowTitle(QObject::tr("Shortcuts, symbols and glossary"));
  auto* search = new QLineEdit(dialog.get());
  search->setPlaceholderText(
      QObject::tr("Search shortcuts and symbols, or look up a term such as split brain, Kafka or p99"));
  search->setAccessibleName(QObject::tr("Search"));
  search->setClearButtonEnabled(true);
  auto* topics = new QListWidget(dialog.get());
  topics->setObjectName(QStringLiteral("choices"));
  topics->setAccessibleName(QObject::tr("Topics"));
  topics->setFixedWidth(scaledPixels(210));
  topics->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  topics->addItem(QObject::tr("Colours and symbols"));
  for (const KeySection& section : sections) topics->addItem(section.title);
  topics->setCurrentRow(0);
  auto* page = new QTextBrowser(dialog.get());
  page->setFrameShape(QFrame::NoFrame);
  page->setAccessibleName(QObject::tr("Help"));
  page->document()->setDefaultStyleSheet(QStringLiteral("h2, h3, b { font-weight: 600 } p { margin: 10px 0 }"));
  const auto fill = [=, pointedAt = meaningsHtml(textPointedAt(window))] {
    const QString filter = search->text().trimmed();
    QString html = filter.isEmpty() && topics->currentRow() == 0 ? pointedAt : QString();
    for (int row = 0; row < topics->count(); ++row)
      if (!filter.isEmpty() || row == topics->currentRow())
        html +=
            topicHtml(topics->item(row)->text(), row == 0 ? legendHtml(filter) : keyTable(sections[row - 1], filter));
    topics->setVisible(filter.isEmpty());
    page->setHtml(html.isEmpty() ? QObject::tr("No shortcut or symbol matches.") : html);
    if (filter.isEmpty()) return;
    explainWord(program, filter, *page, [=](const QString& text, bool isKnown) {
      if (isKnown && search->text().trimmed() == filter) page->setHtml(html + definitionHtml(text));
    });
  };
  QObject::connect(search, &QLineEdit::textChanged, page, fill);
  QObject::connect(topics, &QListWidget::currentRowChanged, page, fill);
  followLook(*page, fill);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog.get());
  QObject::connect(buttons, &QDialogButtonBox::rejected, dialog.get(), &QDialog::reject);
  buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);  // Return after a word closes nothing
  auto* grid = new QGridLayout(dialog.get());
  grid->addWidget(search, 0, 0, 1, 2);
  grid->addWidget(topics, 1, 0);
  grid->addWidget(page, 1, 1);
  grid->addWidget(buttons, 2, 1);
  grid->setColumnStretch(1, 1);
  dialog->resize(QSize(scaledPixels(980), scaledPixels(660)).boundedTo(window.screen()->availableSize() * 0.95));
  return dialog;
}

}  // namespace orrery::gui
