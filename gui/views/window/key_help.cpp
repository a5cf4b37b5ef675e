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
#include "views/common/later.h"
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
  const QString row = "<tr><td style='%1'>%2</td><td style='%1' align=right><nobr><b>%3</b></nobr></td></tr>";
  const QString rule = "border-bottom:1px solid " + Look::instance().hairline().name();
  QString rows;
  for (const KeyHelp& one : section.keys)
    if ((one.keys + " " + one.told).contains(filter, Qt::CaseInsensitive))
      rows += row.arg(rule, one.told.toHtmlEscaped(),
                      one.keys == "," ? "Comma" : one.keys == "." ? "Period" : one.keys.toHtmlEscaped());
  return rows.isEmpty()
             ? rows
             : QStringLiteral("<table width='100%' cellpadding=5 style='border-collapse:collapse'>%1</table>")
                   .arg(rows);
}

// From the layout of `orrery describe`: a line without indentation is a heading, and a deeply indented one continues.
QString definitionHtml(QString text) {
  static const QRegularExpression kContinuation("\n {5,}"), kName("^(.+?) {2,}(.*)"), kCommandHint(R"( \(orrery [^)]*\))");
  static const QRegularExpression kWrap(R"((?<=.{80})\n  (?!.*  |\w+:))"), kLabel(R"(^(\w+:) )");
  static const QRegularExpression kListed("(?<=[:,] )([^,]+)"), kCategory(": (.*)");
  const QString term = R"(<a href="term:\1">\1</a>)";
  const QString quiet = QStringLiteral("<span style='color:%1'>\\1</span>")
                            .arg(QGuiApplication::palette().color(QPalette::PlaceholderText).name());
  text.replace(kWrap, " ").replace(kContinuation, " ").remove(kCommandHint).remove(u'`');
  QString html, section;
  for (QString line : text.toHtmlEscaped().split(u'\n', Qt::SkipEmptyParts)) {
    if (!line.startsWith(u' ')) {
      section = line;
      html += html.isEmpty() ? "<h2>" + line.replace(kCategory, " &nbsp;<small>" + quiet + "</small>") + "</h2>"
                             : "<h3 style='margin-top:26px'>" + line + "</h3>";
      continue;
    }
    if (line.startsWith("  Related:")) line.replace(kListed, term);
    // A scenario's title says more than its path.
    const QString row = section == "Scenarios"  ? QString(R"(<a href="run:\1">▶ \2</a>)")
                        : section == "See also" ? term + "<br>\\2"
                                                : QString("<b>\\1</b><br>\\2");
    html += "<p>" + line.trimmed().replace(kName, row).replace(kLabel, quiet + " ") + "</p>";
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

std::unique_ptr<QDialog> makeKeyHelp(QWidget& window, const QString& program, const QList<KeySection>& sections,
                                     const std::function<void(const QString&)>& openScenario) {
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
  page->document()->setDefaultStyleSheet(
      "h2, h3, b { font-weight: 600 } p, table { margin: 8px 0 } small { font-size: medium } a { text-decoration: none "
      "}");
  page->setOpenLinks(false);
  QObject::connect(page, &QTextBrowser::anchorClicked, page, [=, &window](const QUrl& link) {
    if (link.scheme() == "term") return search->setText(link.path());
    page->window()->close();
    if (openScenario) afterDialogs(window, [=] { openScenario(link.path()); });
  });
  const auto fill = [=, pointedAt = meaningsHtml(textPointedAt(window))] {
    const QString filter = search->text().trimmed();
    QString html = filter.isEmpty() && topics->currentRow() == 0 ? pointedAt : QString();
    for (int row = 0; row < topics->count(); ++row)
      if (!filter.isEmpty() || row == topics->currentRow())
        html +=
            topicHtml(topics->item(row)->text(), row == 0 ? legendHtml(filter) : keyTable(sections[row - 1], filter));
    topics->currentItem()->setSelected(filter.isEmpty());
    page->setHtml(html.isEmpty() ? QObject::tr("No shortcut or symbol matches.") : html);
    if (filter.isEmpty()) return;
    explainWord(program, filter, *page, [=](const QString& text, bool isKnown) {
      if (isKnown && search->text().trimmed() == filter) page->setHtml(html + definitionHtml(text));
    });
  };
  QObject::connect(search, &QLineEdit::textChanged, page, fill);
  QObject::connect(topics, &QListWidget::currentRowChanged, search, &QLineEdit::clear);
  QObject::connect(topics, &QListWidget::currentRowChanged, page, fill);
  QObject::connect(topics, &QListWidget::itemPressed, search, &QLineEdit::clear);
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
  dialog->resize(QSize(scaledPixels(1000), scaledPixels(690)).boundedTo(window.screen()->availableSize() * 0.95));
  dialog->move(window.screen()->availableGeometry().center() - dialog->rect().center());
  return dialog;
}

}  // namespace orrery::gui
