// What the coordinator of transactions decides.
#include <catch2/catch.hpp>

#include "patterns/publish_subscribe/kafka/transactions.h"

using namespace orrery;
using namespace orrery::pubsub;

namespace {

constexpr std::int64_t kProducer = 7;
constexpr Duration kTimeout = Duration::seconds(1);
constexpr Instant moment(std::int64_t milliseconds) { return Instant::at(Duration::milliseconds(milliseconds)); }

struct Began {
  Transactions transactions;
  ProducerId id;
};
Began one_producer() {
  Began began;
  REQUIRE(began.transactions.begin(kProducer, 1, kTimeout).status == TransactionStatus::ok);
  began.id = began.transactions.find(kProducer)->producer;
  return began;
}

const Transaction::Part kFirst{"invoices", 0}, kSecond{"invoices", 1};

}  // namespace

TEST_CASE("a transaction is over when each of its partitions has the marker") {
  auto [transactions, id] = one_producer();
  CHECK(transactions.add(id, kFirst, moment(0)).status == TransactionStatus::ok);
  CHECK(transactions.add(id, kSecond, moment(0)).status == TransactionStatus::ok);
  CHECK(transactions.commit(id, 2, {}).changed->state == Transaction::State::committing);
  CHECK(transactions.add(id, kFirst, moment(1)).status == TransactionStatus::concurrent);
  CHECK(transactions.mark(id, kFirst) == nullptr);
  CHECK(transactions.mark(id, kSecond)->state == Transaction::State::free);
  CHECK(transactions.add(id, kFirst, moment(2)).status == TransactionStatus::ok);
}

TEST_CASE("a request that is repeated is granted once") {
  auto [transactions, id] = one_producer();
  CHECK(transactions.begin(kProducer, 1, kTimeout).changed == nullptr);
  CHECK(transactions.find(kProducer)->producer == id);
  transactions.add(id, kFirst, moment(0));
  CHECK(transactions.add(id, kFirst, moment(0)).changed == nullptr);
  REQUIRE(transactions.commit(id, 2, {}).changed != nullptr);
  CHECK(transactions.commit(id, 2, {}).status == TransactionStatus::ok);
  CHECK(transactions.commit(id, 2, {}).changed == nullptr);
}

TEST_CASE("a producer that begins anew has its open transaction aborted, and fences its earlier life") {
  auto [transactions, id] = one_producer();
  transactions.add(id, kFirst, moment(0));
  const Transactions::Verdict verdict = transactions.begin(kProducer, 2, kTimeout);
  CHECK(verdict.status == TransactionStatus::concurrent);
  CHECK(verdict.changed->state == Transaction::State::aborting);
  CHECK(transactions.commit(id, 3, {}).status == TransactionStatus::fenced);
  transactions.mark(verdict.changed->producer, kFirst);
  CHECK(transactions.begin(kProducer, 2, kTimeout).status == TransactionStatus::ok);
  CHECK(transactions.find(kProducer)->producer.epoch > id.epoch + 1);
}

TEST_CASE("a transaction that is open for longer than its producer allows is aborted") {
  auto [transactions, id] = one_producer();
  CHECK(transactions.due() == Instant::max());
  transactions.add(id, kFirst, moment(100));
  CHECK(transactions.due() == moment(1100));
  CHECK(transactions.expire(moment(1099)).empty());
  REQUIRE(transactions.expire(moment(1100)).size() == 1);
  CHECK(transactions.add(id, kSecond, moment(1101)).status == TransactionStatus::fenced);
}

TEST_CASE("a later coordinator goes on with what the log says, and gives an open transaction its whole time again") {
  auto [transactions, id] = one_producer();
  transactions.add(id, kFirst, moment(0));
  Transactions successor;
  successor.recall(*transactions.find(kProducer), moment(500));
  CHECK(successor.due() == moment(1500));
  CHECK(successor.commit(id, 2, {}).status == TransactionStatus::ok);
}
