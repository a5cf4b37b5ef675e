#include "patterns/leader_election/coordination/znode_tree.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::zookeeper {

namespace {

std::string parent_path(const std::string& path) { return path.substr(0, std::max<std::size_t>(path.rfind('/'), 1)); }

std::string last_component(const std::string& path) { return path.substr(path.rfind('/') + 1); }

bool is_valid_path(const std::string& path) {
  if (path == "/") return true;
  const std::string closed = path + '/';
  const auto has = [&](const char* part) { return closed.find(part) != std::string::npos; };
  return path.starts_with('/') && !has("//") && !has("/./") && !has("/../");
}

bool matches_version(std::int64_t expected, const Stat& stat) { return expected == kAny || expected == stat.version; }

}  // namespace

const ZnodeTree::Znode* ZnodeTree::find(const std::string& path) const {
  const auto found = znodes_.find(path);
  return found == znodes_.end() ? nullptr : &found->second;
}

std::shared_ptr<const std::vector<std::string>> ZnodeTree::children_of(const Znode& znode) {
  if (!znode.listing)
    znode.listing = std::make_shared<const std::vector<std::string>>(znode.children.begin(), znode.children.end());
  return znode.listing;
}

SessionId ZnodeTree::open_session(SessionId id, Duration timeout, NodeId owner) {
  ++zxid_;
  if (id == 0) id = last_session_ + 1;
  last_session_ = std::max(last_session_, id);
  sessions_.try_emplace(id, Session{timeout, owner});
  return id;
}

void ZnodeTree::close_session(SessionId id, Changes& changes) {
  ++zxid_;
  const auto session = sessions_.extract(id);
  for (const std::string& path : session.mapped().ephemerals) remove(path, changes);
}

Response ZnodeTree::create(SessionId session, const Create& request, Changes& changes) {
  ++zxid_;
  if (!is_valid_path(request.is_sequential ? request.path + '0' : request.path)) return {Error::bad_arguments};
  const auto found = znodes_.find(parent_path(request.path));
  if (found == znodes_.end()) return {Error::no_node};
  Znode& parent = found->second;
  const std::string path =
      request.is_sequential ? fmt::format("{}{:010}", request.path, parent.children_created) : request.path;
  if (znodes_.contains(path)) return {Error::node_exists};
  if (parent.stat.owner != 0) return {Error::no_children_for_ephemerals};

  const SessionId owner = request.is_ephemeral ? session : 0;
  const Stat stat{zxid_, zxid_, zxid_, 0, 0, owner, std::ssize(request.data), 0};
  znodes_.emplace(path, Znode{request.data, stat});
  if (owner != 0) sessions_.at(owner).ephemerals.insert(path);
  parent.children.insert(last_component(path));
  ++parent.children_created;
  on_children_changed(parent);
  changes.push_back({EventType::created, path});
  changes.push_back({EventType::children_changed, found->first});
  return {.path = path, .stat = stat};
}

Response ZnodeTree::erase(const Delete& request, Changes& changes) {
  ++zxid_;
  if (request.path == "/") return {Error::bad_arguments};
  const Znode* znode = find(request.path);
  if (znode == nullptr) return {Error::no_node};
  if (!matches_version(request.version, znode->stat)) return {Error::bad_version};
  if (!znode->children.empty()) return {Error::not_empty};
  if (znode->stat.owner != 0) sessions_.at(znode->stat.owner).ephemerals.erase(request.path);
  remove(request.path, changes);
  return {};
}

Response ZnodeTree::set(const SetData& request, Changes& changes) {
  ++zxid_;
  const auto found = znodes_.find(request.path);
  if (found == znodes_.end()) return {Error::no_node};
  Znode& znode = found->second;
  if (!matches_version(request.version, znode.stat)) return {Error::bad_version};
  znode.data = request.data;
  znode.stat.mzxid = zxid_;
  ++znode.stat.version;
  znode.stat.data_length = std::ssize(request.data);
  changes.push_back({EventType::data_changed, request.path});
  return {.stat = znode.stat};
}

void ZnodeTree::remove(const std::string& path, Changes& changes) {
  znodes_.erase(path);
  Znode& parent = znodes_.at(parent_path(path));
  parent.children.erase(last_component(path));
  on_children_changed(parent);
  changes.push_back({EventType::deleted, path});
  changes.push_back({EventType::children_changed, parent_path(path)});
}

void ZnodeTree::on_children_changed(Znode& parent) const {
  parent.stat.pzxid = zxid_;
  ++parent.stat.cversion;
  parent.stat.children = std::ssize(parent.children);
  parent.listing.reset();
}

}  // namespace orrery::zookeeper
