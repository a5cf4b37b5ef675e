#include "views/build/stage_builder.h"

#include <QMenu>

#include "models/qt_text.h"
#include "models/timeline_edits.h"
#include "models/variations.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "screens/editable_scenario.h"
#include "screens/words.h"
#include "study/experiment/planning/measures.h"
#include "views/build/edit_column.h"
#include "views/build/sketch_page.h"
#include "views/build/timeline_layer.h"
#include "views/build/variant_dialog.h"
#include "views/common/actions.h"
#include "views/common/command_menu.h"
#include "views/common/pill.h"
#include "views/common/top_bar.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/story_panel.h"
#include "views/parts/screen_view.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

using screens::Editor;

QString menuText(std::string_view text) { return withoutMnemonic(qt(text)); }

const screens::Item* findItem(const Editor& editor, const std::string& id) {
  const std::vector<screens::Item>& items = editor.document()->items();
  const auto found = std::ranges::find(items, id, &screens::Item::id);
  return found == items.end() ? nullptr : &*found;
}

}  // namespace

StageBuilder::StageBuilder(QWidget& window, QWidget& centre, EditorDesk& desk)
    : QObject(&window), window_(window), centre_(centre), desk_(desk), driver_([this] { return document(); }, this) {
  makeActions();
  const EditorDesk::Actions& commands = desk_.tools();
  column_ = new EditColumn({commands.undo, commands.redo, commands.text, commands.save}, desk_.drawer(), centre_);
  driver_.editor().set_tools(makeTools());
  driver_.listenTo(column_->editorView());
  connect(&driver_, &EditorDriver::changed, this, &StageBuilder::draw);
  connect(&driver_, &EditorDriver::changeWanted, this, [this](const screens::TextChange& change) {
    if (change.fault_begins) desk_.noteInjection(qt(change.text));
    desk_.edit(change.text, qt(change.name));
  });
  connect(&desk_, &EditorDesk::changed, this, &StageBuilder::followDesk);
  connect(&desk_, &EditorDesk::saved, this, [this](const QString& path) {
    const QFileInfo file(path);
    const QString done = tr("Saved as %1 in %2").arg(file.fileName(), file.absolutePath());
    if (column_->editorView().isVisible())
      driver_.perform([&](Editor& editor) { editor.say(tr("✓ %1").arg(done).toStdString(), screens::Shade::good); });
    else if (room() != nullptr)
      room_->showDone(done);
  });
  followDesk();
}

void StageBuilder::makeActions() {
  const auto add = [this](const QString& text, const QString& tip, Qt::Key key, const std::function<void()>& act) {
    return actions_.emplace_back(
        makeAction(window_, text, tip, {QKeySequence(Qt::CTRL | Qt::SHIFT | key)}, [this, act] {
          if (!desk_.isActive()) return;
          desk_.open();
          act();
        }));
  };
  const auto offeringShelf = [this](std::size_t shelf) {
    return [this, shelf] { popUp([&](QMenu& menu) { fillShelf(menu, document()->shelves().at(shelf)); }); };
  };
  add(tr("Add a group…"), tr("Add a group of any kind, or a working pattern"), Qt::Key_A, offeringShelf(0));
  add(tr("Apply a pattern…"), tr("Choose a pattern by the problem that it solves"), Qt::Key_R, offeringShelf(1));
  add(tr("Connect groups…"), tr("Make one group call or use another"), Qt::Key_C,
      [this] { popUp([this](QMenu& menu) { fillLinks(menu); }, tr("Add a group first")); });
  allSettings_ = add(tr("Settings of a part…"), tr("Open the settings of a group, connection, fault or expectation"),
                     Qt::Key_P, [this] { popUp([this](QMenu& menu) { fillItems(menu, false); }); });
  allSettings_->setIconText(allSettings_->text());
  add(tr("Remove…"), tr("Remove a group, connection, fault or expectation"), Qt::Key_X,
      [this] { popUp([this](QMenu& menu) { fillItems(menu, true); }, tr("The system has no parts")); });
  delete_ = makeAction(window_, tr("Delete"), tr("Remove the selected part"), {QKeySequence(Qt::Key_Delete)}, [this] {
    driver_.perform([this](Editor& editor) {
      if (const screens::Item* item = selection(); item != nullptr && !item->removal.empty()) editor.remove(*item);
    });
  });
  actions_ << delete_;
  add(tr("Duplicate"), tr("Add a copy of the selected group"), Qt::Key_D, [this] {
    edit([this](Editor& editor) {
      const screens::Item* item = selection();
      item != nullptr && item->can_duplicate ? editor.duplicate(*item)
                                             : editor.say("Click the card to duplicate first.", screens::Shade::bad);
    });
  });
  add(tr("Add an expectation"), tr("Add a bound on the chart's figure"), Qt::Key_T, [this] { addExpectation(); });
  add(tr("Choose the chart's figure…"), tr("Choose the figure that the timeline draws"), Qt::Key_M,
      [this] { popUp([this](QMenu& menu) { fillFigures(menu); }, qt(screens::word("cannotRun"))); });
  add(tr("Make a variant…"), tr("Make the file compare the changed settings with their earlier values"), Qt::Key_K,
      [this] {
        if (const QString why = askForVariant(window_, desk_, room()); !why.isEmpty()) refuse(why);
      });
  add(tr("Arrange the cards"), tr("Let Orrery place the cards again"), Qt::Key_L,
      [this] { driver_.perform(&Editor::arrange_cards); });
}

// They act after the editor's own call has returned.
Editor::Tools StageBuilder::makeTools() {
  const auto later = [this](std::function<void()> act) {
    return [this, act = std::move(act)] {
      QTimer::singleShot(0, this, [this, act] { desk_.isActive() ? act() : void(); });
    };
  };
  Editor::Tools tools;
  tools.buttons = {
      screens::button("expect", "Add an expectation", "You can also drag a line across the chart",
                      later([this] { addExpectation(); })),
      screens::button("figure", "Chart figure…", "Choose the figure that the timeline draws", later([this] {
                        popUp([this](QMenu& menu) { fillFigures(menu); }, qt(screens::word("cannotRun")));
                      }))};
  tools.of_field = [this, later](const builder::PartForm& form,
                                 const editing::SettingField& field) -> std::optional<screens::Part> {
    if (!canVary(form, field)) return std::nullopt;
    screens::Part vary =
        screens::button("vary/" + field.path, "Vary…", "Compare several values over many seeds",
                        later([this, path = qt(form.pathOf(field.path))] { emit variationWanted(path); }));
    vary.shade = screens::Shade::quiet;
    vary.detail = "Vary " + field.path;
    return vary;
  };
  return tools;
}

std::shared_ptr<const screens::Editable> StageBuilder::document() {
  if (!desk_.isActive()) return nullptr;
  const builder::SystemBuilder& system = desk_.system();
  if (document_ == nullptr || document_->text() != system.text() || variant_ != system.variant())
    document_ = screens::editable_scenario(system);
  variant_ = system.variant();
  return document_;
}

RunRoom* StageBuilder::room() const { return room_ != nullptr && !room_->isHidden() ? room_.data() : nullptr; }

void StageBuilder::followDesk() {
  for (QAction* action : actions_) action->setEnabled(desk_.isActive());
  delete_->setEnabled(desk_.isOpen());
  column_->setOpen(desk_.isOpen());
  driver_.setActive(desk_.isOpen());
  if (desk_.isOpen())
    column_->setDocument(QFileInfo(desk_.editor()->draft().fileName()).fileName(), desk_.editor()->isModified());
}

void StageBuilder::draw() {
  if (!desk_.isOpen()) return;
  Editor& editor = driver_.editor();
  const bool hasForm = editor.open_item() != nullptr, hadForm = std::exchange(hadForm_, hasForm);
  // A click on the stage can open a form while the text covers it.
  if (hasForm && !hadForm) desk_.setTextShown(false);
  if (hadForm && !hasForm && !editor.is_placing() && room() != nullptr &&
      column_->editorView().isAncestorOf(window_.focusWidget()))
    room_->stage().setFocus();
  if (desk_.drawer().isHidden()) column_->editorView().setView(editor.view());
}

void StageBuilder::workOn(SketchPage& sketch) {
  driver_.addLayer(sketch, sketch.scene(), LinkLayer::Mouse::always);
  column_->standBelow(sketch.topBar(), [&sketch](int width) { sketch.leaveRoom(width); });
}

void StageBuilder::workOn(RunRoom& room) {
  room_ = &room;
  const DrawnScene scene = sceneOf(room.stage(), room.session());
  driver_.addLayer(room.stage(), scene, LinkLayer::Mouse::always);
  column_->standBelow(room.topBar(), [&room](int width) { room.leaveRoom(width); });
  connect(&room.stage(), &Stage::cardMoved, this, [this](const std::string&, const CardPlaces& places) {
    driver_.perform([&](Editor& editor) { editor.move_cards(places); });
  });
  connect(&room, &RunRoom::settingsWanted, this, [this, scene](const picture::Subject& subject) {
    edit([&](Editor& editor) { editor.select(scene.spotOf(subject)); });
  });
  timeline_ = new TimelineLayer(room, desk_);
  connect(timeline_, &TimelineLayer::edited, this, &StageBuilder::take);
  connect(timeline_, &TimelineLayer::removalWanted, this, [this](const builder::ScenarioPart& part) {
    driver_.perform([&](Editor& editor) {
      if (const screens::Item* item = findItem(editor, screens::item_id_of(part))) editor.remove(*item);
    });
  });
  connect(timeline_, &TimelineLayer::cardWanted, this,
          [this](const builder::ScenarioPart& part) { openItem(screens::item_id_of(part), false); });
  auto* load = new LoadSlider(room, desk_, loads_[{desk_.document(), room.order().variant}]);
  connect(load, &LoadSlider::edited, this, &StageBuilder::take);
  room.settings().addAllSettings(allSettings_);
}

void StageBuilder::refuse(const QString& why) {
  if (!desk_.isOpen()) return emit failed(why);
  edit([&](Editor& editor) { editor.say(why.toStdString(), screens::Shade::bad); });
}

void StageBuilder::take(const EditedText& edited, const QString& name) {
  if (desk_.isActive()) edited ? desk_.edit(*edited, name) : refuse(qt(edited.error()));
}

void StageBuilder::edit(const std::function<void(Editor&)>& act) {
  if (!desk_.isActive()) return;
  desk_.setTextShown(false);
  desk_.open();
  driver_.perform(act);
}

void StageBuilder::openItem(const std::string& id, bool takesKeyboard) {
  edit([&](Editor& editor) { editor.open(id); });
  draw();
  takesKeyboard ? column_->editorView().focusFirstOfBody() : column_->editorView().setFocus();
}

const screens::Item* StageBuilder::selection() {
  const Editor& editor = driver_.editor();
  const std::optional<NodeId> node = room() != nullptr ? room_->session().selectedNode() : std::nullopt;
  if (editor.open_item() != nullptr || !node) return editor.open_item();
  const std::string& group = room_->session().file().info().nodes[index(*node)].group;
  return findItem(editor, screens::item_id_of({builder::ScenarioPart::Type::group, group}));
}

void StageBuilder::addExpectation() {
  if (room() == nullptr) return refuse(tr("Complete the system first: an expectation needs a run."));
  const EditedText edited = timeline_->withUsualExpectation();
  const std::string position = std::to_string(items_at(desk_.system().root(), "expect").size());
  take(edited, tr("add an expectation"));
  if (edited) openItem(screens::item_id_of({builder::ScenarioPart::Type::expectation, position}), true);
}

// It closes with the document, which its entries need.
QMenu* StageBuilder::makeMenu() {
  auto* menu = new QMenu(&window_);
  connect(&desk_, &EditorDesk::changed, menu, [this, menu] {
    if (!desk_.isActive()) menu->close();
  });
  return menu;
}

void StageBuilder::popUp(const std::function<void(QMenu&)>& fill, const QString& ifEmpty) {
  QMenu* menu = makeMenu();
  fill(*menu);
  if (menu->isEmpty()) menu->addAction(ifEmpty)->setEnabled(false);
  QPoint at = centre_.mapToGlobal(QPoint(centre_.width() / 3, centre_.height() / 5));
  for (const auto* button : centre_.findChildren<QAbstractButton*>())
    if (button->underMouse()) at = button->mapToGlobal(button->rect().bottomLeft());
  popUpMenu(menu, at);
}

void StageBuilder::fillShelf(QMenu& menu, const screens::AddableShelf& shelf) {
  addHeading(menu, qt(shelf.further_title));
  for (const screens::AddableShelf& further : shelf.further) {
    QMenu* list = menu.addMenu(menuText(further.title));
    list->setToolTipsVisible(true);
    for (const screens::Addable& addable : further.addables) {
      // A group goes onto the free stage. Anything else lists its places for the keyboard.
      const auto add = [this, tile = std::string(Editor::kTileId) + addable.id] {
        edit([&](Editor& editor) { editor.add(tile); });
        draw();
        if (driver_.editor().is_placing()) column_->editorView().focusFirstOfBody();
      };
      list->addAction(menuText(addable.name) + u'\t' + menuText(addable.purpose), this, add)
          ->setToolTip(qt(addable.tip));
    }
  }
}

void StageBuilder::fillLinks(QMenu& menu) {
  for (const std::string& group : desk_.system().groups()) {
    QMenu* list = menu.addMenu(menuText(group));
    // Each candidate costs a validation, so they are tried only when the menu opens.
    const auto fill = [this, list, group] {
      const std::shared_ptr<const screens::Editable> edited = document();
      const screens::Placements links = edited->connections(group, {});
      if (!links) return list->addAction(menuText(links.error()))->setEnabled(false);
      for (const screens::Placement& link : *links)
        list->addAction(menuText(link.text), this, [this, edited, link] {
          if (document() == edited) edit([&](Editor& editor) { editor.place(link); });
        });
    };
    connect(list, &QMenu::aboutToShow, this, fill, Qt::SingleShotConnection);
  }
}

void StageBuilder::fillItems(QMenu& menu, bool removes) {
  std::string heading;
  for (const screens::Item& item : document()->items()) {
    if (removes && item.removal.empty()) continue;
    if (std::exchange(heading, item.heading) != item.heading) addHeading(menu, qt(heading));
    menu.addAction(menuText(item.title), this, [this, id = item.id, removes] {
      if (!removes) return openItem(id, true);
      edit([&](Editor& editor) {
        if (const screens::Item* present = findItem(editor, id)) editor.remove(*present);
      });
    });
  }
}

void StageBuilder::fillFigures(QMenu& menu) {
  const std::optional<Scenario>& scenario = desk_.editor()->draft().check().scenario;
  if (!scenario) return;
  addHeading(menu, tr("Draw a figure of"));
  std::map<QString, QMenu*> lists;
  for (const Expectation& figure : chartFiguresOf(*scenario)) {
    const QString scope = figure.of ? menuText(figure.of->text()) : tr("the whole system");
    QMenu*& list = lists[scope];
    if (list == nullptr) list = menu.addMenu(scope);
    list->setToolTipsVisible(true);
    const QString name = qt(figure.subject).replace(u'_', u' ');
    const QString label = capitalised(figure.statistic.empty() ? name : tr("%1, %2").arg(name, qt(figure.statistic)));
    const auto draw = [this, label, request = experiment::figure_request(figure)] {
      take(with_text_at(desk_.system().text(), {"show", "claim"}, request), tr("chart: %1").arg(label));
    };
    list->addAction(label, this, draw)->setToolTip(qt(find_metric(figure.subject)->help));
  }
}

}  // namespace orrery::gui
