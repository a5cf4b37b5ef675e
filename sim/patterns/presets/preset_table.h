// The products' presets, and what their formulas share. Comments name the source of each default and rule.
#pragma once

#include "base/core/value_text.h"
#include "patterns/presets.h"

namespace orrery::products {

using enum ParameterType;
using Product = const ProductValues&;

std::string range_text(Duration low, Duration high);
std::vector<std::string> listed(std::string text);
std::string translated(const std::string& text, std::string_view table);
Objection unknown_word(Product product, std::string_view name, std::string_view table);

// Rows of Preset::settings. A section holds the settings whose names begin with its own and a dot.
// If it is a list, a further item is accepted only if it has `neutral`, which is KEY=VALUE.
ProductSetting product_section(std::string_view name, std::string_view neutral = {});
ProductSetting also_named(std::string_view other_names, ProductSetting setting);
// In these two, `names` can list several settings, separated by commas. One that begins with a dot is in the section
// of the name before it. Formulas cannot read their values.
ProductSetting harmless(std::string_view names);
// `reason` follows "'NAME' is not modelled:". `neutral` has the values that equal what the model does, separated by
// `|`. Each is a word, a list with commas, or a number, time or size, or a range of those such as "1h..".
ProductSetting not_modelled(std::string_view names, std::string_view reason, std::string_view nearest = {},
                            std::string_view neutral = {});

// No objection unless `applies`.
Objection error_if(bool applies, std::string_view settings, std::string message);
// For a value of a modelled row that the model lacks. If `left_out` lists the setting, the formulas still get the
// value.
Objection not_modelled_if(bool applies, std::string_view settings, std::string reason, std::string_view nearest = {});

Preset etcd_version(std::string_view name, std::string_view help, std::string_view pre_vote);
Preset zookeeper_server();
Preset mongodb();
Preset redis();
Preset patroni();
Preset kafka_broker();
Preset kafka_producer();
Preset kafka_consumer();
Preset cloud_pubsub();
Preset debezium();
Preset nginx();
Preset haproxy();
Preset envoy();

}  // namespace orrery::products
