#include "views/common/settings_dialog.h"

#include <algorithm>

#include <QDialogButtonBox>
#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/setting_editor.h"

namespace orrery::gui {

SettingsDialog::SettingsDialog(QWidget& parent, const QString& title, std::vector<editing::SettingField> fields,
                               Apply apply)
    : QDialog(&parent), fields_(std::move(fields)), apply_(std::move(apply)) {
  constexpr std::size_t kRowsAtOnce = 10;
  constexpr int kWidth = 680, kHeight = 600, kHelpLines = 2;
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(title);
  auto* column = new QVBoxLayout(this);
  auto* rows = new QWidget;
  form_ = new QFormLayout(rows);
  form_->setContentsMargins(0, 0, 0, 0);
  form_->setHorizontalSpacing(20);
  if (fields_.size() > kRowsAtOnce) {
    auto* search = new QLineEdit(this);
    search->setPlaceholderText(tr("Filter the settings"));
    search->setAccessibleName(search->placeholderText());
    connect(search, &QLineEdit::textChanged, this, &SettingsDialog::filter);
    column->addWidget(search);
    auto* scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(rows);
    column->addWidget(scroll, 1);
  } else {
    column->addWidget(rows);
  }
  addRows(fields_.size() > kRowsAtOnce);
  for (QLabel** label : {&help_, &error_}) {
    *label = new QLabel(this);
    (*label)->setWordWrap(true);
    (*label)->setAlignment(Qt::AlignTop);
    column->addWidget(*label);
  }
  if (!fields_.empty()) help_->setText(tr("Select a setting to see what it does."));
  help_->setForegroundRole(QPalette::PlaceholderText);
  help_->setMinimumHeight(kHelpLines * fontMetrics().lineSpacing());
  QPalette colours = error_->palette();
  colours.setColor(QPalette::WindowText, Look::instance().of(Tone::failing));
  error_->setPalette(colours);
  error_->setAccessibleName(tr("Error"));
  error_->hide();
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
  buttons->button(QDialogButtonBox::Ok)->setText(tr("Apply"));
  connect(buttons, &QDialogButtonBox::accepted, this, &SettingsDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  column->addWidget(buttons);
  const double scale = Look::instance().scale();
  resize(QSize(qRound(kWidth * scale), fields_.size() > kRowsAtOnce ? qRound(kHeight * scale) : sizeHint().height())
             .boundedTo(parent.window()->size()));
  if (!editors_.empty() && fields_.size() <= kRowsAtOnce) editors_.front()->setFocus();
}

QString SettingsDialog::error() const { return error_->text(); }

// A long form has sections, and begins with the main settings.
void SettingsDialog::addRows(bool hasSections) {
  // The title names what all paths have in common.
  std::string shared = fields_.empty() ? "" : fields_.front().path;
  for (const editing::SettingField& field : fields_)
    shared.erase(std::ranges::mismatch(shared, field.path).in1, shared.end());
  const auto nameOf = [&](const editing::SettingField& field) {
    return qt(field.path.substr(shared.rfind('.') + 1)).replace(u'_', u' ');
  };
  const auto sectionOf = [&](const editing::SettingField& field) {
    return hasSections && nameOf(field).contains(u'.') ? nameOf(field).section(u'.', 0, 0) : QString();
  };
  if (hasSections)
    std::ranges::stable_sort(fields_, {}, [&](const editing::SettingField& field) {
      return std::pair(!field.isMain, sectionOf(field).toStdString());
    });
  QLabel* heading = nullptr;
  for (const editing::SettingField& field : fields_) {
    const QString section = sectionOf(field), topic = section.isEmpty() ? tr("general") : section;
    const QString title = field.isMain ? capitalised(topic) : tr("More %1 settings").arg(topic);
    if (hasSections && (heading == nullptr || heading->text() != title)) {
      heading = new QLabel(title);
      heading->setTextFormat(Qt::PlainText);
      heading->setStyleSheet(QStringLiteral("font-weight: 600"));
      heading->setContentsMargins(0, 10, 0, 0);
      form_->addRow(heading);
    }
    QWidget* editor = editors_.emplace_back(makeSettingEditor(field));
    editor->installEventFilter(this);
    const QString name = capitalised(nameOf(field).section(u'.', section.isEmpty() ? 0 : 1)).replace(u'.', tr(": "));
    form_->addRow(withoutMnemonic(field.label.empty() ? name : qt(field.label)), editor);
  }
}

void SettingsDialog::filter(const QString& words) {
  bool hasMatch = false;  // in the section
  for (int row = form_->rowCount() - 1; row >= 0; --row) {
    const bool isHeading = form_->itemAt(row, QFormLayout::SpanningRole) != nullptr;
    const bool isShown = isHeading ? hasMatch
                                   : form_->itemAt(row, QFormLayout::FieldRole)
                                         ->widget()
                                         ->objectName()
                                         .contains(words.trimmed().replace(u' ', u'_'), Qt::CaseInsensitive);
    form_->setRowVisible(row, isShown);
    hasMatch = !isHeading && (hasMatch || isShown);
  }
}

bool SettingsDialog::eventFilter(QObject* watched, QEvent* event) {
  const auto editor = std::ranges::find(editors_, watched);
  if (editor == editors_.end()) return QDialog::eventFilter(watched, event);
  if (event->type() == QEvent::FocusIn) help_->setText((*editor)->accessibleDescription());
  if (event->type() != QEvent::Wheel) return false;
  event->ignore();
  return true;
}

void SettingsDialog::accept() {
  std::vector<editing::SettingChange> changes;
  for (std::size_t i = 0; i < fields_.size(); ++i)
    if (const std::string entered = enteredIn(editors_[i]); entered != fields_[i].value)
      changes.push_back(editing::changeOf(fields_[i], entered));
  const std::string error = apply_(changes);
  if (error.empty()) return QDialog::accept();
  error_->setText(qt(error));
  error_->show();
}

}  // namespace orrery::gui
