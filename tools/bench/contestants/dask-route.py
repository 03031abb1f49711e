"""An HTTP route that submits square(increment(x)) to a local Dask cluster of two workers."""

import asyncio
import json
import os

import dask
from distributed import Client, LocalCluster
from tornado.web import Application, RequestHandler


def increment(x):
    return x + 1


def square(x):
    return x * x


class Route(RequestHandler):
    def get(self):
        self.write("ready")

    async def post(self):
        client = self.settings["client"]
        x = json.loads(self.request.body)["arguments"]["increment"]["x"]
        # Both are submitted at once. For a pure task, Dask could reuse an earlier result.
        first = client.submit(increment, x, pure=False)
        self.write({"result": await client.submit(square, first, pure=False)})


async def main():
    dask.config.set(
        {
            "temporary-directory": os.environ["DATA_DIR"],
            # The profiler would also take CPU time during the other contestants' turns.
            "distributed.worker.profile.enabled": False,
        }
    )
    cluster = await LocalCluster(
        n_workers=2,
        threads_per_worker=2,
        host="127.0.0.1",
        dashboard_address="127.0.0.1:0",
        worker_dashboard_address="127.0.0.1:0",
        asynchronous=True,
    )
    client = await Client(cluster, asynchronous=True)
    Application([(".*", Route)], client=client).listen(int(os.environ["PORT"]), "127.0.0.1")
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
