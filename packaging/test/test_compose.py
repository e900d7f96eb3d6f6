"""Validates the Compose files, and checks that the three files of the cluster agree with each other."""

import json
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import yaml

CLUSTER = Path("packaging/compose")
NODES = ["cassandra1", "cassandra2", "cassandra3"]
SERVERS = ["goto1", "goto2"]


def load_services(file):
    command = ["docker-compose", "-f", file, "config", "--format", "json"]
    return json.loads(subprocess.check_output(command))["services"]


class SingleServerTest(unittest.TestCase):
    def test_builds_the_image(self):
        build = load_services("compose.yaml")["goto"]["build"]
        self.assertTrue(Path(build["context"], build["dockerfile"]).is_file())

    def test_leaves_time_for_the_last_upload_to_a_replica(self):
        self.assertEqual(load_services("compose.yaml")["goto"]["stop_grace_period"], "30s")


class DockerGuideTest(unittest.TestCase):
    EXAMPLES = re.findall(r"```yaml\n(.*?)```", Path("docs/run/docker.md").read_text(), re.DOTALL)

    @staticmethod
    def merge(example):
        command = ["docker-compose", "-f", "compose.yaml", "-f", "-", "config", "--format", "json"]
        return json.loads(subprocess.check_output(command, input=example, text=True))

    def test_every_example_is_valid_and_changes_the_project(self):
        self.assertTrue(self.EXAMPLES)
        original = self.merge("services: {}")
        for example in self.EXAMPLES:
            with self.subTest(example=example):
                self.assertNotEqual(self.merge(example), original)

    def test_proxy_examples_trust_all_their_subnets(self):
        projects = [self.merge(example) for example in self.EXAMPLES if "GOTO_TRUST_PROXY" in example]
        self.assertEqual(len(projects), 2)
        for project in projects:
            subnets = [network["subnet"] for network in project["networks"]["default"]["ipam"]["config"]]
            self.assertEqual(project["services"]["goto"]["environment"]["GOTO_TRUST_PROXY"], ",".join(subnets))

    def test_example_for_a_proxy_on_the_host_replaces_the_public_port(self):
        [server] = [self.merge(example)["services"]["goto"] for example in self.EXAMPLES if "127.0.0.1" in example]
        [public] = load_services("compose.yaml")["goto"]["ports"]
        self.assertEqual([port for port in server["ports"] if port != public], [{**public, "host_ip": "127.0.0.1"}])


class ClusterTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.services = load_services(CLUSTER / "compose.yaml")
        cls.node_settings = yaml.safe_load((CLUSTER / "cassandra.yaml").read_text())

    def address(self, service):
        return self.services[service]["networks"]["default"]["ipv4_address"]

    def mounts(self, service):
        return {volume["target"]: volume["source"] for volume in self.services[service]["volumes"]}

    def test_builds_the_image(self):
        build = self.services["init"]["build"]
        self.assertTrue(Path(build["context"], build["dockerfile"]).is_file())

    def test_services_start_in_order(self):
        conditions = {
            name: {other: wait["condition"] for other, wait in service.get("depends_on", {}).items()}
            for name, service in self.services.items()
        }
        self.assertEqual(conditions, {
            "cassandra1": {},
            "cassandra2": {"cassandra1": "service_healthy"},
            "cassandra3": {"cassandra2": "service_healthy"},
            "init": {"cassandra3": "service_healthy"},
            "goto1": {"init": "service_completed_successfully"},
            "goto2": {"init": "service_completed_successfully"},
            "balancer": {"goto1": "service_healthy", "goto2": "service_healthy"},
        })

    def test_nodes_read_the_settings_file(self):
        for node in NODES:
            path = self.services[node]["environment"]["JVM_EXTRA_OPTS"].removeprefix("-Dcassandra.config=file://")
            self.assertTrue((CLUSTER / "cassandra.yaml").samefile(self.mounts(node)[path]))

    def test_nodes_have_the_recommended_settings(self):
        recommended = {
            "commitlog_sync": "group",
            "commitlog_sync_group_window": "2ms",
            "commitlog_sync_period": None,
            "paxos_variant": "v2",
            "storage_compatibility_mode": "NONE",
            "sstable": {"selected_format": "bti"},
        }
        self.assertEqual({name: self.node_settings.get(name) for name in recommended}, recommended)

    def test_first_node_is_the_seed(self):
        self.assertEqual(self.node_settings["seed_provider"][0]["parameters"], [{"seeds": self.address(NODES[0])}])

    def test_goto_lists_all_nodes(self):
        for service in ["init", *SERVERS]:
            self.assertEqual(
                self.services[service]["environment"]["GOTO_STORE"],
                f"cassandra://{','.join(map(self.address, NODES))}/goto")

    def test_servers_share_the_admin_secret_but_not_their_data(self):
        for server in SERVERS:
            secret = Path(self.services[server]["environment"]["GOTO_ADMIN_SECRET_FILE"])
            self.assertEqual(self.mounts(server), {"/data": server, str(secret.parent): self.mounts("init")["/data"]})

    def test_balancer_lists_all_servers_and_is_trusted(self):
        backends = re.findall(r"^ *server \S+ (\S+) check$", (CLUSTER / "haproxy.cfg").read_text(), re.MULTILINE)
        self.assertEqual(backends, [f"{self.address(server)}:3000" for server in SERVERS])
        for server in SERVERS:
            self.assertEqual(self.services[server]["environment"]["GOTO_TRUST_PROXY"], self.address("balancer"))

    def test_only_the_balancer_is_published_and_only_on_loopback(self):
        ports = [(name, port["host_ip"]) for name, each in self.services.items() for port in each.get("ports", [])]
        self.assertEqual(ports, [("balancer", "127.0.0.1")])

    @unittest.skipUnless(shutil.which("haproxy"), "haproxy is not installed")
    def test_haproxy_accepts_its_file_without_warnings(self):
        subprocess.run(["haproxy", "-c", "-dW", "-f", CLUSTER / "haproxy.cfg"], check=True)
