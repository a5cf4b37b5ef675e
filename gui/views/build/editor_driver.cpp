#include "views/build/editor_driver.h"

#include "models/qt_text.h"
#include "views/common/later.h"
#include "views/common/typed_value.h"
#include "views/parts/drawn_field.h"
#include "views/parts/screen_view.h"

namespace orrery::gui {

EditorDriver::EditorDriver(Source source, QObject* parent) : QObject(parent), source_(std::move(source)) {
  redraw_.setSingleShot(true);
  connect(&redraw_, &QTimer::timeout, this, &EditorDriver::changed);
}

LinkLayer* EditorDriver::layer() const {
  const auto found = std::find_if(layers_.rbegin(), layers_.rend(), [](const QPointer<LinkLayer>& one) {
    return one != nullptr && one->parentWidget()->isVisible();
  });
  return found == layers_.rend() ? nullptr : found->data();
}

void EditorDriver::perform(const std::function<void(screens::Editor&)>& act) {
  std::shared_ptr<const screens::Editable> document = source_();
  if (document == nullptr) return;
  if (document.get() != editor_.document()) editor_.show(std::move(document));
  const LinkLayer* shown = layer();
  editor_.set_stage(shown != nullptr ? shown->scene().cards() : builder::CardAreas(),
                    shown != nullptr ? shown->scene().now() : Instant::start());
  act(editor_);
  redraw_.start();
  if (const std::optional<screens::TextChange> change = editor_.take_change()) emit changeWanted(*change);
}

bool EditorDriver::cancel() {
  bool wasBusy = false;
  if (isActive_) perform([&](screens::Editor& editor) { wasBusy = editor.cancel(); });
  return wasBusy;
}

void EditorDriver::setActive(bool isActive) {
  if (std::exchange(isActive_, isActive) && !isActive) editor_.cancel();
  isActive ? refresh() : redraw_.start();
}

void EditorDriver::listenTo(ScreenView& view) {
  connect(&view, &ScreenView::acted, this,
          [this](const QString& id) { perform([&](screens::Editor& editor) { editor.act(id.toStdString()); }); });
  connect(&view, &ScreenView::entered, this, [this](const QString& id, const std::string& value, bool insists) {
    perform([&](screens::Editor& editor) { editor.enter(id.toStdString(), value, insists); });
  });
  connect(&view, &ScreenView::dragged, this, &EditorDriver::drag);
  // Escape closes the form, which drops what was typed.
  commitBeforeActions(view, {[this, &view] {
                        finishEntering(view);
                        return refusedControl(view);
                      }});
}

QWidget* EditorDriver::refusedControl(const ScreenView& view) {
  const std::optional<screens::View> shown = editor_.form();
  if (!shown) return nullptr;
  for (const editing::SettingField& field : editor_.document()->form(*editor_.open_item()).fields) {
    const screens::Part* part = screens::find_part(*shown, std::string(screens::SettingsForm::kFieldId) + field.path);
    if (part != nullptr && part->field && part->field->value != field.value)
      return view.findChild<QWidget*>(qt(field.path));
  }
  return nullptr;
}

LinkLayer& EditorDriver::addLayer(QWidget& canvas, DrawnScene scene, LinkLayer::Mouse mouse) {
  layers_.removeAll(nullptr);
  return *layers_.emplace_back(new LinkLayer(canvas, std::move(scene), mouse, *this));
}

void EditorDriver::drag(const QString& tile, QPoint onScreen, bool isReleased) {
  if (!std::exchange(isDragging_, !isReleased))
    perform([&](screens::Editor& editor) { editor.pick_up(tile.toStdString()); });
  LinkLayer* shown = layer();
  const QPoint at = shown != nullptr ? shown->mapFromGlobal(onScreen) : QPoint();
  // The column of the editor may cover a part of the canvas.
  const bool isOnStage =
      shown != nullptr && shown->window()->childAt(shown->mapTo(shown->window(), at)) == shown->parentWidget();
  if (shown != nullptr) shown->pointAt(at);
  if (!isReleased || !editor_.is_placing()) return;
  isOnStage ? shown->dropAt(at) : void(cancel());
}

}  // namespace orrery::gui
