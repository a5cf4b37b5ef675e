#include "views/window/versions_dialog.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include "views/common/later.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/text_blocks.h"
#include "views/editor/yaml_highlighter.h"

namespace orrery::gui {

VersionsDialog::VersionsDialog(QWidget& window, std::vector<Version> versions,
                               const std::function<void(const Version&)>& restore)
    : QDialog(&window),
      versions_(std::move(versions)),
      search_(new QLineEdit(this)),
      list_(new QTreeWidget(this)),
      text_(new QPlainTextEdit(this)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Earlier versions"));
  setObjectName(QStringLiteral("versions"));
  search_->setPlaceholderText(tr("Search the titles, names and texts"));
  search_->setAccessibleName(search_->placeholderText());
  list_->setObjectName(QStringLiteral("versionList"));
  list_->setAccessibleName(windowTitle());
  list_->setHeaderLabels({tr("Title"), tr("Version"), tr("Time")});
  list_->setRootIsDecorated(false);
  list_->header()->setStretchLastSection(false);
  list_->header()->setSectionResizeMode(QHeaderView::Stretch);
  list_->header()->setSectionResizeMode(2, QHeaderView::ResizeToContents);
  list_->ensurePolished();  // a row keeps the height that it is first given
  for (const Version& version : versions_)
    new QTreeWidgetItem(list_, {version.title.simplified(), version.label(), version.timeText()});
  text_->setAccessibleName(tr("Text of the version"));
  text_->setReadOnly(true);
  text_->setFont(Look::instance().figures(12));
  new YamlHighlighter(text_->document());
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
  restore_ = buttons->addButton(tr("Restore"), QDialogButtonBox::AcceptRole);
  restore_->setDefault(true);
  auto* column = new QVBoxLayout(this);
  column->addWidget(makeTextLabel(
      tr("A version is kept whenever you save, check, replace or leave your work. Restore keeps the present one too."),
      picture::Ink::quiet));
  column->addWidget(search_);
  column->addWidget(list_, 1);
  column->addWidget(text_, 1);
  column->addWidget(buttons);
  connect(search_, &QLineEdit::textChanged, this, &VersionsDialog::filter);
  connect(list_, &QTreeWidget::currentItemChanged, this, &VersionsDialog::showSelected);
  connect(list_, &QTreeWidget::itemDoubleClicked, this, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  connect(this, &QDialog::accepted, this, [this, &window, restore] {
    if (const Version* version = selected()) afterDialogs(window, [restore, chosen = *version] { restore(chosen); });
  });
  filter();
  list_->setFocus();
  resize(QSize(scaledPixels(1000), scaledPixels(620)).boundedTo(window.size() * 0.95));
}

void VersionsDialog::filter() {
  const QString words = search_->text().trimmed();
  QTreeWidgetItem* first = nullptr;
  for (int row = 0; row < list_->topLevelItemCount(); ++row) {
    const Version& version = versions_[static_cast<std::size_t>(row)];
    const bool matches = QStringList{version.title, version.label(), version.draft.text}.join(u'\n').contains(
        words, Qt::CaseInsensitive);
    list_->topLevelItem(row)->setHidden(!matches);
    if (matches && first == nullptr) first = list_->topLevelItem(row);
  }
  list_->setCurrentItem(first);
  showSelected();
}

void VersionsDialog::showSelected() {
  const Version* version = selected();
  text_->setPlaceholderText(versions_.empty() ? tr("There is no earlier version yet.") : tr("No version matches."));
  text_->setPlainText(version != nullptr ? version->draft.text : QString());
  restore_->setEnabled(version != nullptr);
}

const Version* VersionsDialog::selected() const {
  const int row = list_->indexOfTopLevelItem(list_->currentItem());
  return row < 0 ? nullptr : &versions_[static_cast<std::size_t>(row)];
}

}  // namespace orrery::gui
