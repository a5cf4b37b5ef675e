// The scene: a run at one moment, as cards and links. The window, pages and SVG files only paint its shapes.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "view/cards/content_reader.h"
#include "view/geometry.h"
#include "view/layout_input.h"
#include "view/request_trace.h"

namespace orrery::scene {

// What decides where the cards stand.
struct View {
  double width = 1366;
  double height = 480;                       // 0: the groups stack, and the scene is as high as they need
  std::map<std::string, bool> is_open = {};  // the groups that the user has unfolded or folded
  bool shows_hidden = false;                 // disregards the scenario's `show.hide`
  CardPlaces places = {};                    // take precedence over the scenario's `show.places`
  bool operator==(const View&) const = default;
};

// What is drawn on top of the cards and links.
struct Overlay {
  bool names_messages = true;  // paused or in slow motion: single messages, in place of dots that stand for a rate
  std::optional<NodeId> selected = {};
  std::vector<view::Hop> hops = {};  // of a followed request or a causal chain: numbered, in place of other messages
  bool names_all = false;            // in slow motion: also the messages on busy lines
};

struct Rect {
  double x = 0, y = 0, width = 0, height = 0;
  double right() const { return x + width; }
  double bottom() const { return y + height; }
  view::Vec2 centre() const { return {x + width / 2, y + height / 2}; }
  Rect grown(double by) const { return {x - by, y - by, width + 2 * by, height + 2 * by}; }
  bool contains(view::Vec2 at) const { return x <= at.x && at.x <= right() && y <= at.y && at.y <= bottom(); }
  bool overlaps(const Rect& other) const {
    return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
  }
  bool operator==(const Rect&) const = default;
};

struct Layout;
struct Plan;

// Refers to the file, which must outlive it, and may throw SqliteError.
//
// Its shapes are in pixels and are never scaled down. The diagram has the view's size, unless the system does not fit
// even with the smallest cards. A card or dot has its node as its Subject. A folded group has the type "folded-group"
// and the heading of an open one "open-group", both with the group's name and first node. A line has the type "link".
class Scene {
 public:
  explicit Scene(const run_file::RunFile& file);
  ~Scene();

  // Reads the events appended since the last call. Cards can move only while the run is being recorded.
  void refresh();
  ContentReader& reader() { return reader_; }
  // From now on all views have the same arrangement. An empty layout is filled in; one from another run of the same
  // groups and links is kept. With nullptr, each view gets the arrangement that suits its size best.
  void keep(std::shared_ptr<Layout> layout);
  const std::shared_ptr<Layout>& kept() const { return kept_; }

  // `content` is that of reader() at `time`.
  picture::Diagram draw(const Content& content, Instant time, const View& view, const Overlay& overlay = {});
  // The node's card or dot, or the card that it is folded into. Nothing if it is hidden.
  std::optional<Rect> place_of(NodeId node, const View& view);
  // Of each visible group.
  std::map<std::string, Rect> areas(const View& view);

 private:
  const Plan& plan_for(const View& view);

  ContentReader reader_;
  std::shared_ptr<Layout> kept_;
  struct Plans;
  std::unique_ptr<Plans> plans_;
};

// The scene of a system that cannot run yet, with a card for each of its nodes. There is at least one.
picture::Diagram outline_of(const view::LayoutInput& system, std::vector<Card> cards, const View& view);

}  // namespace orrery::scene
