import subprocess
import unittest
from contextlib import contextmanager
from urllib.error import HTTPError
from urllib.request import Request, urlopen, urlretrieve

from confluent_kafka import Producer


class OrdersTest(unittest.TestCase):
    def test_order_is_written_once(self):
        with partita(self.id()) as (brokers, run):
            run("topic create orders partitions=3")
            run("link drop shop Produce direction=in")  # loses the next acknowledgement

            producer = Producer({"bootstrap.servers": brokers, "client.id": "shop",
                                 "enable.idempotence": True})
            producer.produce("orders", key="order-1", value="two pizzas")
            producer.flush()

            run("expect topic orders records=1")


# partita starts a cluster for one test, checks that its faults fired, and saves the run if the test fails.
@contextmanager
def partita(name):
    def run(line):
        try:
            urlopen(Request(room + "/script", line.encode(), {"Content-Type": "text/x-partita"})).close()
        except HTTPError as error:
            raise AssertionError(error.read().decode()) from None

    with subprocess.Popen(["partita", "serve", "--test"], stdout=subprocess.PIPE, text=True) as server:
        ready = dict(word.split("=") for word in server.stdout.readline().split()[1:])
        room = ready["url"] + "/api/rooms/main"
        try:
            yield ready["bootstrap.servers"], run
            run("expect fired")
        except Exception:
            urlretrieve(room + "/run", name + ".partita")
            raise
        finally:
            server.terminate()
