"""Connects a Deployment of the line of cdk8s-plus that the argument names, and prints the manifests."""
import importlib
import sys

from cdk8s import App, Chart, Size
from cdk8s_stateful import Credentials, Postgres

kplus = importlib.import_module(sys.argv[1])
app = App()
chart = Chart(app, "shop", namespace="prod")
credentials = Credentials.from_secret(kplus.Secret.from_secret_name(chart, "password", "password"))
db = Postgres(chart, "db", version="17.10", storage=Size.gibibytes(1), credentials=credentials)
client = kplus.Deployment(chart, "client")
container = client.add_container(image="example.com/shop:1.0")

db.workload.acknowledge("server-client-administrator", "this client also administers the server")
db.connect(client, prefix="ADMIN_", containers=[container])
shop = db.add_database("shop", credentials=credentials, extensions=["citext"])
shop.connect(client, url="DATABASE_URL")
shop.add_read_only_user("reports", credentials=credentials).connect(client, prefix="BI_", url="BI_URL")
print(app.synth_yaml())
