// Where the cards stand in a view. It is made once for a whole run, so that cards do not move.
#pragma once

#include <string>
#include <vector>

#include "view/scene/enclosure.h"
#include "view/scene/routing.h"
#include "view/scene/survey.h"

namespace orrery::scene {

// The height of a stack that a phone shows without scrolling.
inline constexpr double kFirstScreen = 410;

// The place of one card: for a node, a replica set or a folded group.
struct Place {
  std::string title;
  std::vector<NodeId> nodes;
  Rect area = {};
  double dot_pitch = 0;  // of the grid below its title that has a dot for each node; 0: it has none

  Rect outline() const;  // with the card behind it that stands for further nodes
  double dots_height() const;
  Rect dot(std::size_t number) const;
};

// The places of one group; none if it is hidden.
struct Block {
  Rect area = {};
  std::vector<Place> places = {};
  bool is_ring = false;    // there is room for messages among its cards
  bool is_column = false;  // a line from the side reaches each card
  bool has_heading = false;
  double footer_height = 0;  // for its settings; 0: they follow the heading
};

// Where the line of a link meets a group.
struct Joint {
  Rect area = {};     // a part of the block, so that lines on one side keep apart
  bool fans = false;  // the line can divide, to reach each card
};

struct Plan {
  double scale = 1;  // a small system is enlarged; all coordinates are before that
  Rect bounds = {};
  std::vector<Block> blocks = {};  // by group
  struct Seat {
    std::size_t block = 0, place = 0;
  };
  std::vector<Seat> seats = {};                                      // by node
  std::map<std::pair<std::size_t, std::size_t>, Joint> joints = {};  // by a group and the one that it is linked to
  Router router = {};
  mutable std::vector<std::pair<Enclosure, std::vector<Polyline>>> known_outlines = {};

  // nullptr if the node is hidden or unknown.
  const Place* place_of(NodeId node) const;
  // Its dot, or else its card. The node is not hidden.
  Rect spot_of(NodeId node) const;
  // The cached result of outlines_of().
  std::vector<Polyline> outlines(const Enclosure& enclosure) const;
};

// Without a layout, it searches for the best one for this view.
Plan plan_of(const Survey& survey, const View& view, const Layout* layout = nullptr);

}  // namespace orrery::scene
