"""Restart.java for librdkafka: a producer and two kinds of consumer. The argument is a broker's address."""
import sys

from confluent_kafka import Consumer, Producer


def failed(who, error):
    print("FAILED", who, error, flush=True)


def written(error, _):
    if error:
        failed("producer", error)


common = {"bootstrap.servers": sys.argv[1], "log_level": 0, "error_cb": lambda e: e.fatal() and failed("client", e)}
producer = Producer({**common, "enable.idempotence": True})
consumers = {}
for kind, own in (("classic", {"heartbeat.interval.ms": 500}), ("consumer", {})):
    consumers[kind] = Consumer({**common, **own, "group.id": "rd-" + kind, "group.protocol": kind, "auto.offset.reset": "earliest"})
    consumers[kind].subscribe(["orders"])
while True:
    producer.produce("orders", b"librdkafka", partition=1, on_delivery=written)
    producer.poll(0)
    for kind, consumer in consumers.items():
        for record in consumer.consume(100, 0.025):
            if not record.error():
                print(kind, record.value().decode(), flush=True)
            elif record.error().fatal():
                failed(kind, record.error())
