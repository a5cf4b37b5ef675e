#include "views/common/visible_focus.h"

#include <QApplication>
#include <QPointer>

namespace orrery::gui {

namespace {

class FocusKeeper final : public QObject {
 public:
  FocusKeeper(QWidget& window, std::function<void()> focusPage)
      : QObject(&window), window_(window), focusPage_(std::move(focusPage)) {
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget*, QWidget* focused) { follow(focused); });
  }

 private:
  void follow(QWidget* focused) {
    if (focused == nullptr || focused->window() != &window_) return;
    if (focused->isVisible()) visible_ = focused;
    // A page may take the focus just before it is shown.
    QMetaObject::invokeMethod(this, [this] { repair(); }, Qt::QueuedConnection);
  }

  void repair() {
    QWidget* focused = window_.focusWidget();
    if (!window_.isVisible() || focused == nullptr) return;
    if (focused->isVisible()) {
      visible_ = focused;
      return;
    }
    focused->clearFocus();
    visible_ != nullptr && visible_->isVisible() ? visible_->setFocus() : focusPage_();
  }

  QWidget& window_;
  std::function<void()> focusPage_;
  QPointer<QWidget> visible_;  // the latest widget that had the focus and could be seen
};

}  // namespace

void keepFocusVisible(QWidget& window, std::function<void()> focusPage) {
  new FocusKeeper(window, std::move(focusPage));
}

}  // namespace orrery::gui
