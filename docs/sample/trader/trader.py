"""Stays connected to the TWS API through takeovers, and prints the positions. It sends no order.

IB_ADDRESSES lists the relays to try in turn, such as 10.77.0.1:4001,10.77.0.2:4001.
"""
import asyncio, itertools, os, time
from ib_async import IB

RELAYS = [address.split(":") for address in os.environ["IB_ADDRESSES"].split(",")]


async def connect(ib, host, port):
    """Allows 1 s for the greeting, and 10 s for each of IBKR's lists."""
    # Without raiseSyncErrors, a missing answer would look like an empty list of positions.
    attempt = asyncio.create_task(
        ib.connectAsync(host, port, clientId=7, timeout=10, raiseSyncErrors=True))
    # After a reset, ib_async would wait for the whole timeout.
    ib.client.conn.disconnected += lambda reason: attempt.cancel()
    await asyncio.wait([attempt], timeout=1)
    if not ib.client.serverVersion():
        attempt.cancel()
    await attempt


for host, port in itertools.cycle(RELAYS):
    ib = IB()
    ib.RequestTimeout = 15  # the default is to wait without a limit
    try:
        ib.run(connect(ib, host, int(port)))
        print(host, "connected")
        for position in ib.positions():
            print(host, position.contract.symbol, position.position)
        while True:
            ib.sleep(2)  # your work
            ib.run(ib.reqCurrentTimeAsync(), timeout=4)
    except (OSError, asyncio.TimeoutError, asyncio.CancelledError) as problem:
        print(host, repr(problem))
    ib.disconnect()
    time.sleep(0.25)
