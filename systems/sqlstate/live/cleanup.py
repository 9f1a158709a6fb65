"""Loses a response, so that Django's cleanup fails too. Argument: a free port."""

import contextlib
import sys
import threading

import derrno
import django.conf
import django.db
from postgres import OWNER, Postgres
from process import TIMEOUT
from relay import REQUESTS, Relay

server = Postgres(int(sys.argv[1]))
link = server.link()
link.do("CREATE TABLE shop_order (id serial, item bigint)")
outage, will_crash, has_committed = contextlib.ExitStack(), False, False
outage_lock = threading.Lock()  # The client can fail before the relay has recorded the outage.


def crash_after_commit(connection, direction, data):
    """Refuses connections before the client can notice that its response is lost."""
    global will_crash, has_committed
    if direction == REQUESTS:
        has_committed = b"COMMIT" in data
    elif has_committed and data and will_crash:
        will_crash = False
        with outage_lock:
            outage.enter_context(relay.rejecting())
        return b""
    return data


def end_outage():
    with outage_lock:
        outage.close()


relay = Relay(server.port, intercept=crash_after_commit)
address = dict(HOST="127.0.0.1", PORT=relay.port, USER=OWNER, NAME="postgres")
database = dict(ENGINE="django.db.backends.postgresql", **address)
django.conf.settings.configure(DATABASES={"default": database})
django.setup()


class Order(django.db.models.Model):
    item = django.db.models.BigIntegerField()

    class Meta:
        app_label = "shop"


def order(item):
    with django.db.transaction.atomic():
        Order.objects.create(item=item)


def show(what, item, new_session=True):
    """The outage ends before the first retry."""
    options = dict(new_session=new_session, on_retry=lambda attempt: end_outage())
    try:
        derrno.retry(TIMEOUT, "transaction", **options)(order)(item)
        outcome = "done"
    except Exception as error:
        outcome = type(error).__name__
    end_outage()
    stored = link.value(f"SELECT count(*) FROM shop_order WHERE item = {item}")
    print(f"{what}: {outcome}, {stored} stored")


show("Django on a healthy server", 1)
will_crash = True
show("Django cannot reconnect after a lost commit", 2)
will_crash = True
show("the same without new_session", 3, new_session=False)
django.db.connection.close()
outage.enter_context(relay.rejecting())
show("Django cannot connect", 4)
