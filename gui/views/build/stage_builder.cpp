#include "views/build/stage_builder.h"

#include <QMenu>
#include <QRegularExpression>

#include "core/value_text.h"
#include "editing/breaks.h"
#include "editing/card_places.h"
#include "editing/knob_values.h"
#include "experiment/planning/measures.h"
#include "models/qt_text.h"
#include "models/timeline_edits.h"
#include "models/variant_edit.h"
#include "patterns/registry.h"
#include "presenters/branches.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "views/build/block_palette.h"
#include "views/build/settings_card.h"
#include "views/build/sketch_page.h"
#include "views/build/timeline_layer.h"
#include "views/common/actions.h"
#include "views/common/command_menu.h"
#include "views/common/pill.h"
#include "views/common/settings_dialog.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/story_panel.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

using PartType = ScenarioPart::Type;

QString menuText(std::string_view text) { return withoutMnemonic(qt(text)); }

EditedText withKnownPlaces(const SystemBuilder& system, RunRoom* room, const std::string& moved, CardPlaces places) {
  // The stage knows the exact centres of its frames. It may still show a group that the text no longer has.
  for (const auto& [group, place] : room != nullptr ? room->stage().places() : CardPlaces())
    if (group != moved) places[group] = place;
  std::erase_if(places, [&](const auto& place) { return system.kindOf(place.first) == nullptr; });
  return withPlaces(system.text(), places);
}

QString nextStepFor(const SystemBuilder& system) {
  const auto has = [&](PartType type) {
    return std::ranges::count(partsOf(system.root()), type, &ScenarioPart::type) > 0;
  };
  if (!has(PartType::group)) return StageBuilder::tr("Drag a part onto the stage, or click the part to add it.");
  if (!system.errors().empty() || !has(PartType::link))
    return StageBuilder::tr(
        "Drag from a card's dot to another card to connect them. Click a card for its settings, such as its count.");
  if (!has(PartType::fault))
    return StageBuilder::tr("Click a pattern to see where it fits. To break the system, drag a fault onto a node.");
  if (!has(PartType::expectation))
    return StageBuilder::tr(
        "Drag a line across the chart to state what you expect. A fault's bar can be moved and stretched.");
  return StageBuilder::tr(
      "Click a line for its timeout, retry and breaker, or a card for its settings. Each change reruns the system.");
}

}  // namespace

StageBuilder::StageBuilder(QWidget& window, QWidget& centre, EditorDesk& desk)
    : QObject(&window), window_(window), centre_(centre), desk_(desk) {
  makeActions();
  connect(palette_, &BlockPalette::dropped, this, &StageBuilder::drop);
  connect(palette_, &BlockPalette::dragged, this, [this](QPoint at) {
    if (layer() != nullptr) layer()->pointAt(layer()->mapFromGlobal(at));
  });
  connect(&desk_, &EditorDesk::changed, this, &StageBuilder::refresh);
  connect(&desk_, &EditorDesk::saved, this, [this](const QString& path) {
    const QFileInfo file(path);
    const QString done = tr("Saved as %1 in %2").arg(file.fileName(), file.absolutePath());
    palette_->setNote(tr("✓ %1").arg(done));
    if (!desk_.isOpen() && room() != nullptr) room_->showDone(done);
  });
  refresh();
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
  const auto offering = [this](const std::function<void(QMenu&)>& fill, const QString& ifEmpty = {}) {
    return [this, fill, ifEmpty] {
      QMenu* menu = makeMenu();
      fill(*menu);
      popUp(menu, ifEmpty);
    };
  };
  QAction* kinds = add(tr("Add a group…"), tr("Add a group of any kind, or a working pattern"), Qt::Key_A,
                       offering([this](QMenu& menu) { fillKinds(menu); }));
  kinds->setIconText(tr("All kinds…"));
  QAction* allPatterns = add(tr("Apply a pattern…"), tr("Choose a pattern by the problem that it solves"), Qt::Key_R,
                             offering([this](QMenu& menu) { fillPatterns(menu); }));
  allPatterns->setIconText(tr("All patterns…"));
  add(tr("Connect groups…"), tr("Make one group call or use another"), Qt::Key_C,
      offering(
          [this](QMenu& menu) {
            for (const std::string& group : desk_.system().groups()) fillLinks(*menu.addMenu(menuText(group)), group);
          },
          tr("Add a group first")));
  allSettings_ =
      add(tr("All settings…"), tr("Open the card of a group, link, fault or expectation, or of the scenario"),
          Qt::Key_P, offering([this](QMenu& menu) { fillParts(menu, false); }));
  allSettings_->setIconText(allSettings_->text());
  add(tr("Remove…"), tr("Remove a group, link, fault or expectation"), Qt::Key_X,
      offering([this](QMenu& menu) { fillParts(menu, true); }, tr("There is nothing to remove")));
  delete_ = makeAction(window_, tr("Delete"), tr("Remove the selected group, link, fault or expectation"),
                       {QKeySequence(Qt::Key_Delete)}, [this] {
                         if (desk_.isOpen() && selection().type != PartType::scenario) remove(selection());
                       });
  actions_ << delete_;
  add(tr("Duplicate"), tr("Add a copy of the selected group"), Qt::Key_D, [this] { duplicate(selection()); });
  QAction* expect = add(tr("Add an expectation"), tr("Add a bound on the chart's figure, and open its card"), Qt::Key_T,
                        [this] { addExpectation(); });
  expect->setIconText(tr("Expectation"));
  QAction* figure = add(tr("Choose the chart's figure…"), tr("Choose the figure that the timeline draws"), Qt::Key_M,
                        offering([this](QMenu& menu) { fillFigures(menu); }, tr("The system cannot run yet")));
  figure->setIconText(tr("Chart figure…"));
  QAction* keep = add(tr("Keep as a variant…"), tr("Compare the changed settings with their earlier values"), Qt::Key_K,
                      [this] { keepAsVariant(); });
  keep->setIconText(tr("Keep as a variant"));
  add(tr("Arrange the cards"), tr("Discard the places of dragged and dropped cards"), Qt::Key_L,
      [this] { take(without_yaml_key(desk_.system().text(), {"show", "places"}), tr("arrange the cards")); });
  const EditorDesk::Actions& tools = desk_.tools();
  palette_ = new BlockPalette({tools.undo, tools.redo, tools.text, tools.save}, kinds, allPatterns,
                              {expect, figure, keep, allSettings_}, desk_.drawer(), &centre_);
}

SettingsCard* StageBuilder::card() { return card_ != nullptr && card_->isVisible() ? card_.data() : nullptr; }
RunRoom* StageBuilder::room() const { return room_ != nullptr && !room_->isHidden() ? room_.data() : nullptr; }
LinkLayer* StageBuilder::layer() const { return room() != nullptr ? ofRoom_ : ofSketch_; }

void StageBuilder::refresh() {
  for (QAction* action : actions_) action->setEnabled(desk_.isActive());
  delete_->setEnabled(desk_.isOpen());
  palette_->setVisible(desk_.isOpen());
  if (card() != nullptr && !desk_.drawer().isHidden()) card_->close();
  palette_->followText();
  if (!desk_.isOpen()) return noted_.clear();
  palette_->setDocument(QFileInfo(desk_.editor()->draft().fileName()).fileName(), desk_.editor()->isModified());
  if (std::exchange(noted_, desk_.system().text()) != desk_.system().text())
    palette_->setNote(card() != nullptr || !desk_.drawer().isHidden() ? QString() : nextStepFor(desk_.system()));
}

LinkLayer* StageBuilder::makeLayer(QWidget& canvas, LinkLayer::Scene scene) {
  scene.edited = [this] {
    const ScenarioPart part = card() != nullptr ? card()->part() : ScenarioPart();
    return part.type == PartType::group ? std::set{part.name} : std::set{part.link.from, part.link.target()};
  };
  auto* made = new LinkLayer(canvas, std::move(scene), desk_);
  connect(made, &LinkLayer::pressed, this, [this] {
    if (card_ != nullptr) card_->close();
  });
  connect(made, &LinkLayer::clicked, this,
          [this](const LinkLayer::Hit& hit) { select(partOf(hit.group, hit.other), hit.node); });
  connect(made, &LinkLayer::linkDrawn, this, &StageBuilder::link);
  connect(made, &LinkLayer::cardMoved, this, [this, made](const std::string& group, CardPlaces places) {
    // In a run, cards grow and shrink, so their centre is not exactly their place.
    const auto drawn = made->placesWith({}, {})[group],
               exact = room() != nullptr ? room_->stage().places()[group] : drawn;
    places[group].first += exact.first - drawn.first;
    places[group].second += exact.second - drawn.second;
    moveCard(group, std::move(places));
  });
  return made;
}

void StageBuilder::workOn(SketchPage& sketch) { ofSketch_ = makeLayer(sketch, sketch.scene()); }

void StageBuilder::workOn(RunRoom& room) {
  room_ = &room;
  Stage& stage = room.stage();
  const auto groupOf = [&room](NodeId node) { return room.session().file().info().nodes[index(node)].group; };
  ofRoom_ = makeLayer(
      stage, {[&stage] { return stage.showsScene() ? stage.shapes() : std::span<const picture::Shape>(); },
              [&stage] { return stage.mapping(); }, groupOf, [&stage](QPointF at) { return stage.placeAt(at); }});
  connect(&stage, &Stage::cardMoved, this, &StageBuilder::moveCard);
  connect(&room, &RunRoom::settingsWanted, this, [this, groupOf](const picture::Subject& subject) {
    const std::string group = groupOf(subject.node);
    openCard(partOf(group, subject.peer == kNoNode ? "" : groupOf(subject.peer)), subject.node);
  });
  timeline_ = new TimelineLayer(room, desk_);
  connect(timeline_, &TimelineLayer::edited, this, &StageBuilder::take);
  connect(timeline_, &TimelineLayer::removalWanted, this, &StageBuilder::remove);
  connect(timeline_, &TimelineLayer::cardWanted, this, [this](const ScenarioPart& part) { select(part); });
  auto* load = new LoadSlider(room, desk_, loads_[{desk_.document(), room.order().variant}]);
  connect(load, &LoadSlider::edited, this, &StageBuilder::take);
  room.settings().addAllSettings(allSettings_);
}

void StageBuilder::refuse(const QString& why) { desk_.isOpen() ? palette_->setNote(why, true) : emit failed(why); }

void StageBuilder::take(const EditedText& edited, const QString& name) {
  if (desk_.isActive()) edited ? desk_.edit(*edited, name) : refuse(qt(edited.error()));
}

// The link between two groups, or else the first group.
ScenarioPart StageBuilder::partOf(const std::string& group, const std::string& other) {
  for (const auto& [from, to] : {std::pair(group, other), std::pair(other, group)})
    for (const GroupLink& link : linksOf(desk_.system().root(), from))
      if (link.target() == to) return {PartType::link, {}, link};
  return {group.empty() ? PartType::scenario : PartType::group, group};
}

void StageBuilder::drop(const Block& block, std::optional<QPoint> onScreen) {
  if (!desk_.isActive() || layer() == nullptr) return;
  if (card_ != nullptr) card_->close();
  if (onScreen && palette_->rect().contains(palette_->mapFromGlobal(*onScreen))) return;
  const LinkLayer::Hit hit = onScreen ? layer()->hitAt(layer()->mapFromGlobal(*onScreen)) : LinkLayer::Hit();
  if (block.type == Block::Type::pattern) return dropPattern(block, partOf(hit.group, hit.other), onScreen);
  if (block.type != Block::Type::fault) {
    const SystemBuilder& system = desk_.system();
    const ScenarioPart under = partOf(hit.group, hit.other);
    const std::string last = system.groups().empty() ? "" : system.groups().back();
    const std::optional<QPointF> wish = under.type == PartType::group ? placeAfter(under.name)
                                        : onScreen                    ? QPointF(layer()->mapFromGlobal(*onScreen))
                                                                      : placeAfter(last);
    const EditedText edited = withCardsKept(withBlock(system, block, under), wish);
    return take(edited, tr("add %1").arg(qt(block.label).toLower()));
  }
  if (room() == nullptr) return refuse(tr("Complete the system first: a fault needs a run."));
  if (hit.node != kNoNode) return addFault(block, hit.node);
  QMenu* menu = makeMenu();
  addHeading(*menu, tr("Which node?"));
  const auto& nodes = room_->session().file().info().nodes;
  constexpr std::uint32_t kListedOfGroup = 5;
  for (std::uint32_t i = 0; i < nodes.size(); ++i)
    if (i < kListedOfGroup || nodes[i - kListedOfGroup].group != nodes[i].group)
      menu->addAction(menuText(nodes[i].name), room_, [this, block, i] { addFault(block, NodeId{i}); });
  popUp(menu);
}

void StageBuilder::dropPattern(const Block& pattern, const ScenarioPart& under, std::optional<QPoint> onScreen) {
  const bool isAimed = under.type != PartType::scenario;
  const std::optional<Block> starter = isAimed ? std::nullopt : starterOf(pattern);
  if (starter && (onScreen || desk_.system().groups().empty())) return drop(*starter, onScreen);
  const PatternChoices choices = choicesFor(desk_.system(), pattern, under);
  choices ? palette_->setNote({}) : refuse(qt(choices.error()));
  if (!choices && !starter) return;
  if (isAimed && onScreen) return addPattern(pattern, choices->front(), QPointF(layer()->mapFromGlobal(*onScreen)));
  QMenu* menu = makeMenu();
  addHeading(*menu, choices ? qt(pattern.label) : tr("It fits nowhere in this system"));
  for (const PatternChoice& choice : choices.value_or(std::vector<PatternChoice>()))
    menu->addAction(capitalised(menuText(choice.text)), this,
                    [this, pattern, choice] { addPattern(pattern, choice, placeAfter(choice.group)); });
  if (starter) {
    menu->addSeparator();
    menu->addAction(tr("Add a separate example system"), this, [this, block = *starter] { drop(block, std::nullopt); });
  }
  onScreen ? popUpMenu(menu, *onScreen) : popUp(menu);
}

void StageBuilder::addPattern(const Block& pattern, const PatternChoice& choice, std::optional<QPointF> wish) {
  const EditedText edited = choice.apply(desk_.system());
  if (!edited) return refuse(tr("%1 does not fit here: %2.").arg(qt(pattern.label), qt(edited.error())));
  take(withCardsKept(edited, wish), tr("add %1").arg(qt(pattern.label).toLower()));
  palette_->setNote(qt(choice.note));
}

// The automatic layout depends on all groups and links, so any change of those would rearrange it.
EditedText StageBuilder::withCardsKept(const EditedText& edited, std::optional<QPointF> wish) {
  if (!edited || layer() == nullptr) return edited;
  const SystemBuilder after = desk_.system().with(*edited);
  const std::vector<std::string> groups = after.groups();
  const std::size_t known = desk_.system().groups().size();
  // A whole system on an empty stage is arranged automatically.
  if (structureOf(*edited) == structureOf(desk_.system().text()) || (known == 0 && groups.size() > 1)) return edited;
  if (groups.size() <= known) return withKnownPlaces(after, room(), {}, layer()->placesWith({}, {}));
  const std::string& added = groups[known];
  const bool hasSeveralNodes = givenValue(after.root(), "system." + added + ".count").value_or("1") != "1";
  return withKnownPlaces(after, room(), added, layer()->placesWithNew(added, wish, hasSeveralNodes));
}

std::optional<QPointF> StageBuilder::placeAfter(const std::string& group) const {
  const std::map<std::string, QRectF> areas = layer()->areas();
  if (!areas.contains(group)) return std::nullopt;
  return areas.at(group).center() + QPointF(layer()->width() / 4.0, 0);
}

ScenarioPart StageBuilder::selection() {
  if (card() != nullptr) return card_->part();
  const std::optional<NodeId> node = room() != nullptr ? room_->session().selectedNode() : std::nullopt;
  return partOf(node ? room_->session().file().info().nodes[index(*node)].group : "", {});
}

void StageBuilder::select(const ScenarioPart& part, NodeId node) {
  openCard(part, node);
  if (card() != nullptr) card_->setFocus();
}

void StageBuilder::duplicate(const ScenarioPart& part) {
  if (part.type != PartType::group || layer() == nullptr) return refuse(tr("Click the card to duplicate first."));
  if (card_ != nullptr) card_->close();
  const QRectF original = layer()->areas()[part.name];
  const std::string copy = desk_.system().freeName(part.name);
  take(withCardsKept(withDuplicate(desk_.system(), part.name), QPointF(original.center().x(), original.bottom())),
       tr("duplicate %1").arg(qt(part.name)));
  if (desk_.isActive() && desk_.system().kindOf(copy) != nullptr) select({PartType::group, copy});
}

void StageBuilder::moveCard(const std::string& group, CardPlaces places) {
  if (desk_.isActive())
    take(withKnownPlaces(desk_.system(), room(), group, std::move(places)), tr("move %1").arg(qt(group)));
}

// It lasts about a fifth of the run, with the playhead in its middle, so that the stage shows its effect at once.
void StageBuilder::addFault(const Block& block, NodeId node) {
  const RunSession& session = room_->session();
  const Duration run = session.end().since_start(), lasts = whileOf(run);
  const Instant at = std::clamp(session.time() - lasts / 2, Instant::at(lasts / 2), session.end() - lasts - lasts / 2);
  for (const Break& one : breaksOf(session.file(), node))
    if (one.faults.front().starts_with(block.source + ":")) {
      const Break lasting = lastingFor(one, lasts);
      const EditedText edited = withNewFault(desk_.system(), lasting.faults.front(), roundedTime(at, run));
      if (edited) desk_.noteInjection(qt(*edited));
      return take(edited, qt(lasting.told));
    }
  refuse(tr("%1 answers no requests, so it cannot return errors.").arg(qt(session.file().node_name(node))));
}

void StageBuilder::addExpectation() {
  if (room() == nullptr) return refuse(tr("Complete the system first: an expectation needs a run."));
  const EditedText edited = timeline_->withUsualExpectation();
  const std::string position = std::to_string(items_at(desk_.system().root(), "expect").size());
  take(edited, tr("add an expectation"));
  if (edited) openCard({PartType::expectation, position});
}

void StageBuilder::link(const std::string& from, const std::string& to, QPoint onScreen) {
  const SystemBuilder& system = desk_.system();
  const std::vector<GroupLink> links = system.possibleLinks(from, to);
  if (links.empty()) {
    const std::string why =
        partOf(from, to).type == PartType::link ? "they are connected already" : system.whyNoLink(from, to);
    return refuse(tr("%1 cannot be connected to %2: %3.").arg(qt(from), qt(to), qt(why)));
  }
  if (links.size() == 1) return addLink(links.front());
  QMenu* menu = makeMenu();
  for (const GroupLink& one : links) menu->addAction(menuText(one.text()), this, [this, one] { addLink(one); });
  popUpMenu(menu, onScreen);
}

void StageBuilder::addLink(const GroupLink& link) {
  take(withCardsKept(desk_.system().withLink(link)), qt(link.text()));
}

void StageBuilder::remove(const ScenarioPart& part) {
  if (card_ != nullptr) card_->close();
  const auto count = [this] {
    return std::ranges::count_if(partsOf(desk_.system().root()), [](const ScenarioPart& one) {
      return one.type == PartType::fault || one.type == PartType::expectation;
    });
  };
  const auto expected = count() - (part.type == PartType::fault || part.type == PartType::expectation ? 1 : 0);
  take(withCardsKept(desk_.system().without(part)), tr("remove %1").arg(qt(formOf(desk_.system().root(), part).title)));
  if (!desk_.isActive() || count() >= expected) return;
  desk_.open();
  palette_->setNote(tr("The faults and expectations that referred to it were removed too (%1). Undo brings all back.")
                        .arg(expected - count()));
}

void StageBuilder::keepAsVariant() {
  const SystemBuilder& system = desk_.system();
  if (!system.errors().empty()) return refuse(tr("Complete the system first."));
  const auto changes = settingDifferences(desk_.baseline(), system.text(), system.variant());
  if (changes.empty())
    return refuse(tr("Change a setting or add a fault first. All variants have the same groups and connections."));
  const Branches::Series series = room() != nullptr ? room_->branches().seriesOf(room_->branch()) : Branches::Series();
  std::vector<SettingField> fields{
      {"title", {"title", ParameterType::text, "", "", "Title of the new variant"}, "Changed", {}, true, "Title"}};
  constexpr Parameter kChoice{"", ParameterType::section, "none", "",
                              "On: only the new variant has this change. Off: all variants have it"};
  for (const SettingDifference& change : changes) {
    const DifferenceWords words = wordsOf(change, system.root());
    const bool isLatest =
        words.part == series.lastPart &&
        (series.changes.empty() || std::ranges::count(series.changes, words.setting, &DifferenceWords::setting) > 0);
    fields.push_back({change.path, kChoice, std::string(isLatest || changes.size() == 1 ? kSectionOn : "")});
    fields.back().label = words.part + ": " + words.setting + " " + words.before + " → " + words.after;
  }
  const auto apply = [this, changes, fields](const std::vector<SettingChange>& answers) -> std::string {
    const auto answerTo = [&](const SettingField& field) {
      const auto answer = std::ranges::find(answers, field.path, &SettingChange::path);
      return answer == answers.end() ? field.value : answer->yaml;
    };
    std::vector<SettingDifference> chosen;
    for (std::size_t i = 0; i < changes.size(); ++i)
      if (!answerTo(fields[i + 1]).empty()) chosen.push_back(changes[i]);
    const std::string title = text_at(parse_map("title: " + answerTo(fields[0])).value_or(empty_map()), "title");
    if (chosen.empty() || title.empty()) return "The variant needs a title and at least one change.";
    const SystemBuilder& now = desk_.system();
    const EditedText edited = withVariant(now.text(), now.variant(), title, chosen);
    if (std::string error = edited ? now.newError(*edited) : edited.error(); !error.empty()) return error;
    desk_.edit(*edited, tr("variant %1").arg(qt(title)), qt(variantIdFor(now.text(), title)));
    return {};
  };
  auto* dialog = new SettingsDialog(window_, tr("Which changes make up the new variant?"), fields, apply);
  dialog->findChild<QWidget*>(qt("title"))->setMinimumWidth(scaledPixels(200));
  dialog->open();
}

void StageBuilder::openCard(const ScenarioPart& part, NodeId node) {
  if (card_ != nullptr) card_->close();
  if (!desk_.isActive() || layer() == nullptr) return;
  desk_.open();
  // The card and the text share one column.
  if (!desk_.drawer().isHidden()) desk_.tools().text->trigger();
  auto* card = new SettingsCard(desk_, part, palette_);
  palette_->showCard(*card);
  card_ = card;
  connect(card, &SettingsCard::variationWanted, this, &StageBuilder::variationWanted);
  connect(card, &SettingsCard::closing, this, [this, card] {
    if (card->isAncestorOf(window_.focusWidget()) && layer() != nullptr) layer()->parentWidget()->setFocus();
    if (layer() != nullptr) layer()->update();
    if (desk_.isOpen()) palette_->setNote(nextStepFor(desk_.system()));
  });
  const auto addMenu = [&](const QString& text, const std::function<void(QMenu&)>& fill) {
    Pill* button = card->addButton(text);
    connect(button, &Pill::clicked, this, [this, button, fill] {
      QMenu* menu = makeMenu();
      fill(*menu);
      popUpMenu(menu, button->mapToGlobal(button->rect().bottomLeft()));
    });
  };
  if (room() != nullptr && node != kNoNode && part.type == PartType::group)
    addMenu(tr("Add a fault ▾"), [this, name = std::string(room_->session().file().node_name(node))](QMenu& menu) {
      const auto now = room() != nullptr ? room_->session().file().find_node(name) : std::nullopt;
      for (const Block& block : paletteBlocks())
        if (block.type == Block::Type::fault && now)
          menu.addAction(menuText(block.label + ": " + name), room_, [this, block, hit = *now] {
            if (card_ != nullptr) card_->close();
            addFault(block, hit);
          });
    });
  if (part.type == PartType::group) {
    addMenu(tr("Connect ▾"), [this, card](QMenu& menu) { fillLinks(menu, card->part().name); });
    connect(card->addButton(tr("Duplicate")), &Pill::clicked, this, [this] { duplicate(selection()); });
  }
  if (part.type != PartType::scenario)
    connect(card->addButton(part.type == PartType::link ? tr("Disconnect") : tr("Remove")), &Pill::clicked, this,
            [this, card] { remove(ScenarioPart(card->part())); });
  card->open();
}

// It closes with the document, which its entries need.
QMenu* StageBuilder::makeMenu() {
  auto* menu = new QMenu(&window_);
  connect(&desk_, &EditorDesk::changed, menu, [this, menu] {
    if (!desk_.isActive()) menu->close();
  });
  return menu;
}

void StageBuilder::popUp(QMenu* menu, const QString& ifEmpty) {
  if (menu->isEmpty()) menu->addAction(ifEmpty)->setEnabled(false);
  QPoint at = centre_.mapToGlobal(QPoint(palette_->width() + 12, centre_.height() / 5));
  for (const auto* tile : palette_->findChildren<QAbstractButton*>())
    if (tile->underMouse()) at = tile->mapToGlobal(tile->rect().topRight());
  popUpMenu(menu, at);
}

void StageBuilder::fillKinds(QMenu& menu) {
  addHeading(menu, tr("Add a group"));
  static const QRegularExpression kEndOfGist(QStringLiteral("[,.:;] | that | set up "));
  QMenu* list = nullptr;
  const auto add = [this](QMenu& to, const QString& text, const Block& block) {
    to.setToolTipsVisible(true);
    to.addAction(text, this, [this, block] { drop(block, std::nullopt); })->setToolTip(qt(block.help));
  };
  // What all patterns share, such as clients and services, comes first.
  for (const bool isShared : {true, false})
    for (const Pattern* pattern : patterns()) {
      if (pattern->kinds.empty() || pattern->explanation.title.empty() != isShared) continue;
      if (!isShared || list == nullptr)
        list = menu.addMenu(isShared ? tr("Clients, services and stores")
                                     : menuText(pattern->explanation.title).section(u':', 0, 0));
      if (!pattern->explanation.first.empty()) add(*list, tr("A working system"), starterOf(*pattern));
      // The name for the scenario's text stands where a shortcut would.
      for (const NodeKind& kind : pattern->kinds)
        add(*list, menuText(kind.help).section(kEndOfGist, 0, 0) + u'\t' + menuText(kind.name), blockOf(kind));
    }
}

void StageBuilder::fillPatterns(QMenu& menu) {
  addHeading(menu, tr("What is the problem?"));
  for (const auto& [problem, blocks] : patternsByProblem()) {
    QMenu* list = menu.addMenu(menuText(problem));
    list->setToolTipsVisible(true);
    for (const Block& block : blocks)
      list->addAction(menuText(block.label), this, [this, block] { drop(block, std::nullopt); })
          ->setToolTip(qt(block.help));
  }
}

void StageBuilder::fillLinks(QMenu& menu, const std::string& group) {
  // Each candidate costs a validation, so they are tried only when the menu opens.
  const auto fill = [this, &menu, group] {
    for (const std::string& other : desk_.system().groups())
      for (const GroupLink& one : desk_.system().possibleLinks(group, other))
        menu.addAction(menuText(one.text()), this, [this, one] { addLink(one); });
    if (menu.isEmpty()) menu.addAction(tr("No further connection is valid"))->setEnabled(false);
  };
  connect(&menu, &QMenu::aboutToShow, this, fill, Qt::SingleShotConnection);
}

void StageBuilder::fillParts(QMenu& menu, bool removes) {
  const YamlNode& root = desk_.system().root();
  for (const auto& [type, noun] : {std::pair(PartType::group, tr("a group")),
                                   {PartType::link, tr("a link")},
                                   {PartType::fault, tr("a fault")},
                                   {PartType::expectation, tr("an expectation")},
                                   {PartType::scenario, tr("the whole run")}})
    for (bool isFirst = true; const ScenarioPart& part : partsOf(root)) {
      if (part.type != type || (removes && type == PartType::scenario)) continue;
      if (std::exchange(isFirst, false)) addHeading(menu, (removes ? tr("Remove %1") : tr("Settings of %1")).arg(noun));
      menu.addAction(menuText(formOf(root, part).title), this,
                     [this, part, removes] { removes ? remove(part) : openCard(part); });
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
      take(with_yaml_value(desk_.system().text(), {"show", "claim"}, scalar_yaml(request)), tr("chart: %1").arg(label));
    };
    list->addAction(label, this, draw)->setToolTip(qt(find_metric(figure.subject)->help));
  }
}

}  // namespace orrery::gui
