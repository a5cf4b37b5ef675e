// Help lines derived from declarations, shared by `orrery describe` and the reference manual.
#pragma once

#include <string>
#include <string_view>

#include "base/core/field_values.h"
#include "base/core/parameters.h"
#include "engine/faults/fault.h"
#include "parts/kit/metric.h"
#include "scenario/language/language.h"

namespace orrery::reference {

// The help line followed by the type, range and default.
std::string setting_help(const Parameter& setting);
std::string key_help(const language::Key& key);
// "a section of a scenario file"
std::string_view section_role(const language::Section& section);
// How long a fault lasts, in full sentences.
std::string_view duration_help(const FaultVerb& fault);
// "a duration"
std::string_view unit_help(MetricUnit unit);
// A narration phrase (parts/kit/phrase_text.h) with placeholders: "has (joined | left) the ring, which has N nodes".
std::string phrase_outline(std::string_view phrase, const FieldList& fields = kUndeclaredFields);
// "member, generation, partition, offset"
std::string field_names(const DomainEvent& event);

}  // namespace orrery::reference
