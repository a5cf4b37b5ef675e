#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"

#include <catch2/catch.hpp>

#include "patterns/publish_subscribe/attributes.h"

namespace orrery::test {

TEST_CASE("subscription filters follow Cloud Pub/Sub's syntax") {
  using pubsub::SubscriptionFilter;
  RandomStream random(1, "publisher", "attributes");
  const StoredEvent message{.what = Name("put"),
                            .key = 42,
                            .body = pubsub::AttributeMix::read("type=order a/b=x\"y test=yes:0%").value().draw(random)};
  for (const char* text :
       {R"(attributes.type = "order")", R"(attributes.test != "yes")", "attributes:type", "NOT attributes:test",
        "-attributes:test", R"(hasPrefix(attributes.type, "or"))", R"(attributes."a/b" = "x\"y")",
        R"(attributes.key="42" AND attributes.event="put")", "attributes:test OR attributes:other OR attributes:type",
        "attributes:type OR (attributes:test AND attributes:other)"}) {
    INFO(text);
    CHECK(SubscriptionFilter::read(text).value().matches(message));
  }
  for (const char* text : {R"(attributes.type = "or")", R"(attributes.type != "order")", "attributes:test",
                           R"(hasPrefix(attributes.test, ""))", "NOT attributes:test AND attributes:other",
                           "NOT (attributes:test OR attributes:type)"}) {
    INFO(text);
    CHECK_FALSE(SubscriptionFilter::read(text).value().matches(message));
  }
  for (const char* text : {"", "type = order", "attributes.type = order", R"(attributes.type == "a")",
                           R"(attributes.type = "a)", "(attributes:a", "attributes:a and attributes:b",
                           "attributes:a AND attributes:b OR attributes:c", "attributes:a AND", "NOT"}) {
    INFO(text);
    CHECK_FALSE(SubscriptionFilter::read(text).has_value());
  }
  CHECK_FALSE(SubscriptionFilter::read(std::string(300, '-') + "attributes:a").has_value());
}

TEST_CASE("invalid message attributes are rejected") {
  for (const char* text : {"type", "=a", "type=", "type=a|", "type=a:60%|b:60%", "type=a:100%|b", "type=a:many",
                           "type=a type=b", "key=1", "a=1, b=2"}) {
    INFO(text);
    CHECK_FALSE(pubsub::AttributeMix::read(text).has_value());
  }
}

}  // namespace orrery::test
