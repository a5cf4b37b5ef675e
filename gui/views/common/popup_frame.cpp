#include "views/common/popup_frame.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QPainterPath>
#include <QPointer>
#include <QScreen>
#include <QTreeView>
#include <QWindow>

#include "views/common/look.h"

namespace orrery::gui {
namespace {

// Rounds the corners with a mask, which needs no compositor. A dialog also dims the window behind it.
class PopupFrame final : public QObject {
 public:
  explicit PopupFrame(QWidget& popup) : QObject(&popup), popup_(popup) { popup.installEventFilter(this); }
  ~PopupFrame() override { delete scrim_; }

  bool eventFilter(QObject* /*watched*/, QEvent* event) override {
    const QEvent::Type type = event->type();
    if (type == QEvent::Resize) {
      QPainterPath outline;
      outline.addRoundedRect(popup_.rect(), 9, 9);
      popup_.setMask(outline.toFillPolygon().toPolygon());
    }
    if (qobject_cast<QDialog*>(&popup_) == nullptr || popup_.windowHandle() == nullptr) return false;
    // The heading replaces the title bar.
    if (type == QEvent::Show) popup_.windowHandle()->setFlag(Qt::FramelessWindowHint);
    if (type == QEvent::MouseButtonPress && popup_.layout()->menuBar()->underMouse())
      popup_.windowHandle()->startSystemMove();
    if (type == QEvent::Show || type == QEvent::Hide || type == QEvent::ActivationChange)
      dimWindow(type == QEvent::Show || popup_.isModal() || popup_.isActiveWindow());
    return false;
  }

 private:
  // A modeless dialog dims it until the user returns to the window.
  void dimWindow(bool isInUse) {
    delete scrim_;
    if (popup_.parentWidget() == nullptr || !popup_.isVisible() || !isInUse) return;
    scrim_ = new QWidget(popup_.parentWidget()->window());
    scrim_->setObjectName(QStringLiteral("scrim"));
    scrim_->setAttribute(Qt::WA_TransparentForMouseEvents);
    scrim_->resize(scrim_->window()->size().expandedTo(popup_.screen()->size()));
    scrim_->show();
  }

  QWidget& popup_;
  QPointer<QWidget> scrim_;
};

// Gives a dialog the margins of a card, and its title as a heading.
void frameDialog(QDialog& dialog) {
  if (dialog.layout() == nullptr || dialog.layout()->menuBar() != nullptr) return;
  if (auto* box = qobject_cast<QMessageBox*>(&dialog)) {
    box->setIcon(QMessageBox::NoIcon);
    // The text would stay indented. It takes the icon's column as well.
    auto* grid = qobject_cast<QGridLayout*>(box->layout());
    auto* text = box->findChild<QLabel*>("qt_msgbox_label");
    if (grid != nullptr && text != nullptr) grid->addWidget(text, 0, 0, 1, -1);
  }
  // Qt aligns the size of a file to the right, against its type.
  if (auto* files = dialog.findChild<QTreeView*>("treeView")) {
    for (const int column : {1, 2}) files->hideColumn(column);
    files->header()->setStretchLastSection(false);
    files->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    dialog.findChild<QDialogButtonBox*>()->layout()->setSpacing(10);
  } else if (auto* buttons = dialog.findChild<QDialogButtonBox*>()) {
    buttons->setContentsMargins(0, 10, 0, 0);
  }
  new PopupFrame(dialog);
  dialog.setSizeGripEnabled(true);
  auto* heading = new QLabel(dialog.windowTitle(), &dialog);
  heading->setFont(Look::instance().heading(17));
  heading->setWordWrap(true);
  heading->setContentsMargins(24, 20, 24, 0);
  QObject::connect(&dialog, &QWidget::windowTitleChanged, heading, &QLabel::setText);
  dialog.layout()->setMenuBar(heading);
  dialog.layout()->setContentsMargins(24, 14, 24, 20);
  dialog.layout()->setSpacing(10);
}

}  // namespace

void framePopup(QWidget& widget) {
  if (auto* dialog = qobject_cast<QDialog*>(&widget)) frameDialog(*dialog);
  if (qobject_cast<QMenu*>(&widget) == nullptr || widget.property("isFramed").toBool()) return;
  widget.setProperty("isFramed", true);
  new PopupFrame(widget);
}

}  // namespace orrery::gui
