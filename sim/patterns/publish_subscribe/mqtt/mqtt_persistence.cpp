#include "patterns/publish_subscribe/mqtt/mqtt_persistence.h"

#include <utility>

#include "parts/pubsub/mqtt/mqtt_events.h"

namespace orrery::pubsub {

namespace {

constexpr Name kMqttDatabase{"mqtt-database"};
constexpr Name kAutosaveDue{"autosave-due"};

}  // namespace

MqttPersistence::MqttPersistence(const ParameterValues& values)
    : is_enabled_(values.boolean("persistence")),
      changes_max_(values.has("autosave_on_changes") ? values.integer("autosave_on_changes") : 0),
      interval_(is_enabled_ && changes_max_ == 0 ? values.duration("autosave_interval") : Duration()) {}

const MqttPersistence::Database* MqttPersistence::load(Context& ctx) {
  return ctx.storage().read<Database>(kMqttDatabase);
}

void MqttPersistence::start(Context& ctx, std::int64_t changes) {
  saved_changes_ = changes;
  await_autosave(ctx);
}

void MqttPersistence::await_autosave(Context& ctx) {
  ctx.cancel_timer(std::exchange(timer_, {}));
  if (interval_ > Duration() && !ctx.is_stopping()) timer_ = ctx.set_timer(kAutosaveDue, interval_);
}

void MqttPersistence::save(Context& ctx, const MqttSessions& sessions, const Nodes& nodes) {
  written_sessions_ = static_cast<std::int64_t>(sessions.sessions());
  ctx.storage().write(kMqttDatabase, Database{sessions, nodes},
                      kDefaultWireSize * (1 + written_sessions_ + sessions.messages()));
  saved_changes_ = sessions.changes();
  await_autosave(ctx);
  if (is_syncing_)
    has_newer_save_ = true;
  else
    sync(ctx);
}

void MqttPersistence::sync(Context& ctx) {
  is_syncing_ = true;
  syncing_sessions_ = written_sessions_;
  ctx.storage().sync();
}

void MqttPersistence::on_synced(Context& ctx) {
  is_syncing_ = false;
  ctx.record(kSessionsSaved, {.sessions = syncing_sessions_, .is_final = ctx.is_stopping() && !has_newer_save_});
  if (std::exchange(has_newer_save_, false)) sync(ctx);
}

}  // namespace orrery::pubsub
