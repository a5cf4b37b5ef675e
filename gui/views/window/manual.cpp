#include "views/window/manual.h"

#include <QBoxLayout>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QDir>
#include <QListWidget>
#include <QMessageBox>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

#include "input/installation.h"
#include "models/qt_text.h"
#include "scenario/document/text_file.h"
#include "views/common/look.h"
#include "views/common/pill.h"

namespace orrery::gui {

namespace {

QString manualPath(const QString& page) { return qt((shipped_scenarios().parent_path() / "docs/").string()) + page; }

// Narrows wide pictures to the page.
class ManualBrowser final : public QTextBrowser {
 public:
  using QTextBrowser::QTextBrowser;

  QVariant loadResource(int /*type*/, const QUrl& name) override {
    const QImage image(document()->baseUrl().resolved(name).toLocalFile());
    const int room = width() - scaledPixels(80);
    return image.width() > room ? image.scaledToWidth(room, Qt::SmoothTransformation) : image;
  }
};

// Qt sets Markdown without space around paragraphs and cells.
void spaceOutManual(QTextDocument& page) {
  QTextCursor edit(&page);
  edit.beginEditBlock();
  for (QTextBlock block = page.begin().next(); block.isValid(); block = block.next()) {
    QTextBlockFormat format = block.blockFormat();
    if (QTextCursor(block).currentTable() != nullptr || format.hasProperty(QTextFormat::BlockCodeLanguage)) continue;
    format.setTopMargin(scaledPixels(format.headingLevel() > 0 ? 22 : 8));
    format.setBottomMargin(scaledPixels(8));
    QTextCursor(block).setBlockFormat(format);
  }
  for (QTextFrame* frame : page.rootFrame()->childFrames()) {
    auto* table = qobject_cast<QTextTable*>(frame);
    if (table == nullptr) continue;
    QTextTableFormat format = table->format();
    format.setBorderCollapse(true);
    format.setBorderBrush(Look::instance().hairline());
    format.setCellPadding(scaledPixels(5));
    table->setFormat(format);
  }
  edit.endEditBlock();
}

// Links name a heading as GitHub does, and Qt makes no anchors for them.
void scrollToHeading(QTextBrowser& text, const QString& anchor) {
  static const QRegularExpression kPunctuation(QStringLiteral("[^\\w -]"));
  for (QTextBlock block = text.document()->begin(); block.isValid(); block = block.next()) {
    if (block.blockFormat().headingLevel() == 0) continue;
    if (block.text().toLower().remove(kPunctuation).replace(u' ', u'-') != anchor) continue;
    // Coming from the end leaves the heading at the top.
    text.moveCursor(QTextCursor::End);
    return text.setTextCursor(QTextCursor(block));
  }
}

}  // namespace

Manual::Manual(QWidget* parent) : QDialog(parent), contents_(new QListWidget(this)), text_(new ManualBrowser(this)) {
  setWindowTitle(tr("Orrery manual"));
  contents_->setAccessibleName(tr("Pages of the manual"));
  contents_->setFixedWidth(scaledPixels(260));
  contents_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  text_->setAccessibleName(tr("Page of the manual"));
  text_->setOpenLinks(false);
  text_->document()->setDocumentMargin(scaledPixels(20));
  auto* row = new QHBoxLayout;
  row->addWidget(contents_);
  row->addWidget(text_, 1);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  auto* column = new QVBoxLayout(this);
  column->addLayout(row);
  column->addWidget(buttons);
  for (const char* folder : {"start", "guide", "patterns", "teaching", "reference", "project"})
    listPages(manualPath(qt(folder)), capitalised(qt(folder)));
  connect(text_, &QTextBrowser::anchorClicked, this, &Manual::follow);
  connect(contents_, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
    if (item != nullptr && item->data(Qt::UserRole).toUrl() != page_) follow(item->data(Qt::UserRole).toUrl());
  });
  resize(QSize(scaledPixels(1120), scaledPixels(860)).boundedTo(parent->size() * 0.92));
}

void Manual::listPages(const QString& folder, const QString& heading) {
  static const QRegularExpression kPageTitle(QStringLiteral("^# (.*)"), QRegularExpression::MultilineOption);
  auto* head = new QListWidgetItem(heading, contents_);
  head->setFlags(Qt::NoItemFlags);
  head->setFont(Look::instance().heading());
  for (const QFileInfo& file : QDir(folder).entryInfoList({QStringLiteral("*.md")}, QDir::Files)) {
    const QString text = qt(read_text_file(file.filePath().toStdString()).value_or(""));
    auto* item = new QListWidgetItem(kPageTitle.match(text).captured(1), contents_);
    item->setData(Qt::UserRole, QUrl::fromLocalFile(file.filePath()));
  }
}

void Manual::follow(const QUrl& link) {
  const QUrl target = page_.resolved(link).adjusted(QUrl::RemoveFragment);
  const QString path = target.toLocalFile(), anchor = link.fragment();
  if (target.isLocalFile() && !QFileInfo::exists(path)) {
    contents_->setCurrentItem(nullptr);
    page_.clear();
    return text_->setPlainText(tr("%1 is not part of this installation.").arg(path));
  }
  if (!path.endsWith(QLatin1String(".md"))) {
    QDesktopServices::openUrl(page_.resolved(link));
    return;
  }
  page_ = target;
  text_->document()->setBaseUrl(page_);
  text_->setMarkdown(qt(read_text_file(path.toStdString()).value_or("")));
  spaceOutManual(*text_->document());
  scrollToHeading(*text_, anchor);
  for (int row = 0; row < contents_->count(); ++row)
    if (contents_->item(row)->data(Qt::UserRole).toUrl() == page_) contents_->setCurrentRow(row);
}

void showManual(QWidget& window) {
  auto* manual = new Manual(&window);
  manual->setAttribute(Qt::WA_DeleteOnClose);
  manual->show();
  manual->follow(QUrl::fromLocalFile(manualPath(QStringLiteral("repair/window.md"))));
}

void showAbout(QWidget& window) {
  auto* box = new QMessageBox(QMessageBox::NoIcon, Manual::tr("About Orrery"),
                              Manual::tr("Orrery %1\n\nA deterministic simulator of distributed systems. "
                                         "It uses SimGrid and Qt %2.")
                                  .arg(qt(program_version()), qt(qVersion())),
                              QMessageBox::Close, &window);
  box->setTextInteractionFlags(Qt::TextSelectableByMouse);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->open();
}

}  // namespace orrery::gui
