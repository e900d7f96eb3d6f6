"""Lints and renders the Helm chart, and checks the resulting resources."""

import base64
import json
import re
import subprocess
import unittest
from pathlib import Path

import yaml

CHART = Path("packaging/helm/goto")
ADMIN_SECRET = "goto_" + "x" * 38

CLUSTER = {
    "host": "https://go.example",
    "replicas": 3,
    "adminSecret": {"existingSecret": "mine"},
    "cassandra": {"hosts": ["c1", "c2:9043"]},
}
EVERYTHING = CLUSTER | {
    "adminSecret": {"value": ADMIN_SECRET},
    "cassandra": {
        "hosts": ["c1"],
        "datacenter": "eu west",
        "timeout": "5s",
        "user": "a&b",
        "password": {"value": 'p"w: #1'},
        "tls": True,
        "trustStore": {"value": "AAEC\n/w==\n", "password": "changeit"},
    },
    "trustProxy": ["10.0.0.0/8", "fd00::/8"],
    "settings": {"case-insensitive": "true", "click-days": 0, "hsts": 31536000},
    "heapMiB": 2048,
    "ingress": {"enabled": True, "extraHosts": ["s.example"], "tlsSecret": "certificate"},
    "serviceMonitor": {"enabled": True, "labels": {"release": "prometheus"}},
    "imagePullSecrets": [{"name": "registry"}],
    "extraEnv": [{"name": "TZ", "value": "UTC"}],
    "extraVolumes": [{"name": "geoip", "emptyDir": {}}],
    "extraVolumeMounts": [{"name": "geoip", "mountPath": "/geoip"}],
}
ROLE = {"eks.amazonaws.com/role-arn": "arn:aws:iam::123456789012:role/goto"}
REPLICA = {
    "replica": {"url": "s3://links/goto", "days": 0, "encryptionKey": {"value": "AGE-SECRET-KEY-1X"}},
    "serviceAccount": {"annotations": ROLE},
}


def helm(*arguments, values):
    command = ["helm", *arguments, CHART, "--values", "-"]
    return subprocess.run(command, input=json.dumps(values), capture_output=True, text=True)


def render(values, release="goto"):
    """Returns the resources by "Kind/name"."""
    result = helm("template", release, values=values)
    if result.returncode != 0:
        raise AssertionError(result.stderr)
    return {f"{item['kind']}/{item['metadata']['name']}": item for item in yaml.safe_load_all(result.stdout) if item}


def pod(workload):
    return workload["spec"]["template"]["spec"]


def container(workload):
    return pod(workload)["containers"][0]


def environment(workload):
    return {variable["name"]: variable["value"] for variable in container(workload)["env"]}


def secret_files(workload):
    """Returns the Secret and key behind each mounted file."""
    mounts = {mount["name"]: mount["mountPath"] for mount in container(workload)["volumeMounts"]}
    return {
        f"{mounts[volume['name']]}/{item['path']}": (source["secret"]["name"], item["key"])
        for volume in pod(workload)["volumes"] if "projected" in volume
        for source in volume["projected"]["sources"]
        for item in source["secret"]["items"]
    }


def selects(selector, metadata):
    return selector.items() <= metadata["labels"].items()


class ChartTest(unittest.TestCase):
    def test_lint(self):
        for values in [{}, CLUSTER, EVERYTHING, REPLICA]:
            result = helm("lint", "--strict", values=values)
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_versions_match_the_pom(self):
        version = re.search(r"^  <version>([0-9.]+)", Path("pom.xml").read_text(), re.MULTILINE)[1]
        chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
        self.assertEqual((chart["version"], chart["appVersion"]), (version, version))

    def test_long_release_names_stay_valid_and_distinct(self):
        first, second = (render(EVERYTHING, "a" * 52 + last) for last in "12")
        self.assertFalse(first.keys() & second.keys())
        for resource in first.values():
            self.assertLessEqual(len(resource["metadata"]["name"]), 52 if resource["kind"] == "StatefulSet" else 63)


class SingleServerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.resources = render({})
        cls.server = cls.resources["StatefulSet/goto"]

    def test_runs_one_server_without_jobs_or_secrets(self):
        self.assertCountEqual(self.resources, ["StatefulSet/goto", "Service/goto", "Service/goto-admin"])
        self.assertEqual(self.server["spec"]["replicas"], 1)
        self.assertEqual(environment(self.server), {
            "GOTO_FILE": "/data/goto",
            "GOTO_HOST": "http://localhost:3000",
            "GOTO_HTTP": ":3000",
            "GOTO_ADMIN": ":3001",
        })

    def test_data_directory_is_on_the_volume(self):
        [claim] = self.server["spec"]["volumeClaimTemplates"]
        self.assertIn({"name": claim["metadata"]["name"], "mountPath": "/data"}, container(self.server)["volumeMounts"])

    def test_probes_use_the_admin_listener(self):
        self.assertIn({"name": "admin", "containerPort": 3001}, container(self.server)["ports"])
        for probe, path in [("startupProbe", "live"), ("livenessProbe", "live"), ("readinessProbe", "ready")]:
            self.assertEqual(container(self.server)[probe]["httpGet"], {"path": f"/-/health/{path}", "port": "admin"})

    def test_load_balancer_does_not_expose_the_admin_listener(self):
        resources = render({"service": {"type": "LoadBalancer"}})
        self.assertEqual([port["targetPort"] for port in resources["Service/goto"]["spec"]["ports"]], ["http"])
        self.assertEqual(resources["Service/goto-admin"]["spec"]["clusterIP"], "None")

    def test_memory_limit_follows_the_heap_unless_it_is_set(self):
        for values, limit in [
            ({}, "640Mi"),
            (CLUSTER, "1024Mi"),
            ({"heapMiB": 1024}, "1536Mi"),
            ({"resources": None}, "640Mi"),
            ({"resources": {"requests": {"memory": "4Gi"}}}, "4Gi"),
            ({"resources": {"limits": {"memory": "0.5Gi"}}}, "0.5Gi"),
        ]:
            with self.subTest(values):
                self.assertEqual(container(render(values)["StatefulSet/goto"])["resources"]["limits"]["memory"], limit)


class ClusterTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.resources = render(EVERYTHING)
        cls.server = cls.resources["StatefulSet/goto"]
        cls.job = cls.resources["Job/goto-init"]

    def contents(self, workload):
        return {
            path: base64.b64decode(self.resources[f"Secret/{name}"]["data"][key], validate=True)
            for path, (name, key) in secret_files(workload).items()
        }

    def test_environment(self):
        query = "dc=eu+west&timeout=5s&tls=true&user=a%26b&password-file=/etc/goto/cassandra-password"
        trust = "-Djavax.net.ssl.trustStore=/etc/goto/cassandra-truststore -Djavax.net.ssl.trustStorePassword=changeit"
        common = {"GOTO_STORE": f"cassandra://c1/goto?{query}", "GOTO_CASE_INSENSITIVE": "true"}
        self.assertEqual(environment(self.job), common | {"GOTO_JAVA_OPTS": trust})
        self.assertEqual(environment(self.server), common | {
            "GOTO_FILE": "/data/goto",
            "GOTO_HOST": "https://go.example",
            "GOTO_HTTP": ":3000",
            "GOTO_ADMIN": ":3001",
            "GOTO_ADMIN_SECRET_FILE": "/etc/goto/admin-secret",
            "GOTO_TRUST_PROXY": "10.0.0.0/8,fd00::/8",
            "GOTO_JAVA_OPTS": f"-Xmx2048m {trust}",
            "GOTO_CLICK_DAYS": "0",
            "GOTO_HSTS": "31536000",
            "TZ": "UTC",
        })

    def test_given_secrets_become_files(self):
        cassandra = {"/etc/goto/cassandra-password": b'p"w: #1', "/etc/goto/cassandra-truststore": b"\0\1\2\xff"}
        self.assertEqual(self.contents(self.job), cassandra)
        self.assertEqual(self.contents(self.server), cassandra | {"/etc/goto/admin-secret": ADMIN_SECRET.encode()})

    def test_existing_secrets_become_files(self):
        password = {"existingSecret": "theirs", "key": "pw"}
        resources = render(CLUSTER | {"cassandra": {"hosts": ["c1"], "user": "goto", "password": password}})
        self.assertNotIn("Secret", [resource["kind"] for resource in resources.values()])
        self.assertEqual(secret_files(resources["StatefulSet/goto"]), {
            "/etc/goto/admin-secret": ("mine", "admin-secret"),
            "/etc/goto/cassandra-password": ("theirs", "pw"),
        })

    def test_changed_secret_restarts_the_servers(self):
        changed = render(EVERYTHING | {"adminSecret": {"value": ADMIN_SECRET.replace("x", "y")}})
        self.assertNotEqual(changed["StatefulSet/goto"]["spec"]["template"], self.server["spec"]["template"])

    def test_init_runs_before_the_servers_are_replaced(self):
        self.assertEqual(container(self.job)["args"], ["cluster", "init"])
        self.assertEqual(self.job["metadata"]["annotations"]["helm.sh/hook"], "pre-install,pre-upgrade")

    def test_secrets_of_the_job_exist_before_the_job(self):
        for name, _ in secret_files(self.job).values():
            annotations = self.resources[f"Secret/{name}"]["metadata"]["annotations"]
            self.assertEqual(annotations["helm.sh/hook"], self.job["metadata"]["annotations"]["helm.sh/hook"])
            self.assertLess(int(annotations["helm.sh/hook-weight"]), 0)

    def test_init_accepts_a_periodic_sync_only_on_request(self):
        for accepts, expected in [(False, None), (True, "never")]:
            resources = render(CLUSTER | {"cassandra": {"hosts": ["c1"], "init": {"acceptPeriodicSync": accepts}}})
            self.assertEqual(environment(resources["Job/goto-init"]).get("GOTO_SYNC"), expected)

    def test_init_can_be_disabled(self):
        resources = render(CLUSTER | {"cassandra": {"hosts": ["c1"], "init": {"enabled": False}}})
        self.assertNotIn("Job", [resource["kind"] for resource in resources.values()])

    def test_redirect_only_servers_need_no_admin_secret_and_no_jobs(self):
        resources = render({"redirectOnly": True, "cassandra": {"hosts": ["c1"]}})
        self.assertCountEqual(resources, ["StatefulSet/goto", "Service/goto", "Service/goto-admin"])
        self.assertEqual(environment(resources["StatefulSet/goto"])["GOTO_REDIRECT_ONLY"], "true")

    def test_selectors_match_the_servers_but_not_the_jobs(self):
        anti_affinity = pod(self.server)["affinity"]["podAntiAffinity"]
        [preference] = anti_affinity["preferredDuringSchedulingIgnoredDuringExecution"]
        for selector in [
            self.server["spec"]["selector"]["matchLabels"],
            self.resources["Service/goto"]["spec"]["selector"],
            self.resources["Service/goto-admin"]["spec"]["selector"],
            self.resources["PodDisruptionBudget/goto"]["spec"]["selector"]["matchLabels"],
            preference["podAffinityTerm"]["labelSelector"]["matchLabels"],
        ]:
            matches = [selects(selector, each["spec"]["template"]["metadata"]) for each in [self.server, self.job]]
            self.assertEqual(matches, [True, False])

    def test_pods_are_restricted_and_have_no_service_links(self):
        for workload in [self.server, self.job]:
            self.assertIs(pod(workload)["enableServiceLinks"], False)
            self.assertIs(pod(workload)["automountServiceAccountToken"], False)
            self.assertIs(pod(workload)["securityContext"]["runAsNonRoot"], True)
            self.assertEqual(pod(workload)["securityContext"]["seccompProfile"], {"type": "RuntimeDefault"})
            self.assertEqual(container(workload)["securityContext"], {
                "allowPrivilegeEscalation": False,
                "readOnlyRootFilesystem": True,
                "capabilities": {"drop": ["ALL"]},
            })

    def test_service_monitor_scrapes_the_admin_listener_as_the_job_goto(self):
        monitor = self.resources["ServiceMonitor/goto"]
        self.assertEqual(monitor["metadata"]["labels"]["release"], "prometheus")
        selector = monitor["spec"]["selector"]["matchLabels"]
        [service] = [
            resource for resource in self.resources.values()
            if resource["kind"] == "Service" and selects(selector, resource["metadata"])
        ]
        [endpoint] = monitor["spec"]["endpoints"]
        self.assertEqual(service["spec"]["ports"], [{"name": endpoint["port"], "port": 3001, "targetPort": "admin"}])
        self.assertEqual(endpoint["path"], "/-/metrics")
        self.assertEqual(endpoint["relabelings"], [{"action": "replace", "targetLabel": "job", "replacement": "goto"}])

    def test_ingress_routes_only_the_base_path(self):
        for host, path in [("https://go.example", "/"), ("https://example.com/s", "/s")]:
            ingress = render({"host": host, "ingress": {"enabled": True}})["Ingress/goto"]["spec"]
            self.assertEqual(ingress["rules"][0]["http"]["paths"][0]["path"], path)

    def test_ingress_routes_every_host(self):
        ingress = self.resources["Ingress/goto"]["spec"]
        hosts = ["go.example", "s.example"]
        self.assertEqual(ingress["tls"], [{"secretName": "certificate", "hosts": hosts}])
        self.assertEqual(
            {rule["host"]: rule["http"]["paths"][0]["backend"]["service"] for rule in ingress["rules"]},
            dict.fromkeys(hosts, {"name": "goto", "port": {"name": "http"}}))


def documented_values(text):
    """Returns the example in docs/run/kubernetes.md that contains this text."""
    examples = re.findall(r"^```yaml\n(.*?)^```", Path("docs/run/kubernetes.md").read_text(), re.MULTILINE | re.DOTALL)
    [example] = [example for example in examples if text in example]
    return yaml.safe_load(example)


class SingleSignOnTest(unittest.TestCase):
    def client_secret(self, resources):
        server = resources["StatefulSet/goto"]
        return secret_files(server)[environment(server)["GOTO_OIDC_CLIENT_SECRET_FILE"]]

    def test_documented_example_mounts_an_existing_secret(self):
        resources = render(documented_values("oidcClientSecret"))
        self.assertEqual(self.client_secret(resources), ("goto-oidc", "oidc-client-secret"))

    def test_values_of_release_0_3_0_keep_working(self):
        server = render({"settings": {"oidc-client-secret": "hunter2"}})["StatefulSet/goto"]
        self.assertEqual(environment(server)["GOTO_OIDC_CLIENT_SECRET"], "hunter2")

    def test_value_appears_only_in_a_secret(self):
        resources = render({"oidcClientSecret": {"value": "hunter2"}})
        name, key = self.client_secret(resources)
        self.assertEqual(base64.b64decode(resources[f"Secret/{name}"]["data"][key]), b"hunter2")
        self.assertNotIn("hunter2", json.dumps(resources))


class ReplicaTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.resources = render(REPLICA)
        cls.server = cls.resources["StatefulSet/goto"]

    def test_documented_example_uses_existing_secrets(self):
        server = render(documented_values("credentialsSecret"))["StatefulSet/goto"]
        self.assertEqual({name: value for name, value in environment(server).items() if "REPLICA" in name}, {
            "GOTO_REPLICA": "s3://bucket/goto",
            "GOTO_REPLICA_ENDPOINT": "https://s3.example.com",
            "GOTO_REPLICA_DAYS": "14",
            "GOTO_REPLICA_KEY": "/etc/goto/replica-key",
        })
        self.assertEqual(container(server)["envFrom"], [{"secretRef": {"name": "goto-s3"}}])
        self.assertEqual(secret_files(server), {"/etc/goto/replica-key": ("goto-replica", "replica-key")})

    def test_zero_days_are_passed_on(self):
        self.assertEqual(environment(self.server)["GOTO_REPLICA_DAYS"], "0")

    def test_key_appears_only_in_a_secret(self):
        name, key = secret_files(self.server)[environment(self.server)["GOTO_REPLICA_KEY"]]
        self.assertEqual(base64.b64decode(self.resources[f"Secret/{name}"]["data"][key]), b"AGE-SECRET-KEY-1X")
        self.assertNotIn("AGE-SECRET-KEY", json.dumps(self.resources))

    def test_annotations_create_a_service_account(self):
        account = self.resources["ServiceAccount/" + pod(self.server)["serviceAccountName"]]
        self.assertEqual(account["metadata"]["annotations"], ROLE)

    def test_existing_service_account_is_not_created(self):
        resources = render({"serviceAccount": {"name": "mine"}})
        self.assertEqual(pod(resources["StatefulSet/goto"])["serviceAccountName"], "mine")
        self.assertNotIn("ServiceAccount", [resource["kind"] for resource in resources.values()])

    def test_pod_has_time_to_restore_and_to_upload_the_rest(self):
        probe = container(self.server)["startupProbe"]
        self.assertEqual(probe["periodSeconds"] * probe["failureThreshold"], 600 + 3600)
        pause = int(container(self.server)["lifecycle"]["preStop"]["exec"]["command"][1])
        self.assertGreater(pod(self.server)["terminationGracePeriodSeconds"], pause + 30)

    def test_takeover_does_not_restart_the_pod(self):
        self.assertEqual(container(self.server)["livenessProbe"]["httpGet"]["path"], "/-/health/live")


class NginxIngressTest(unittest.TestCase):
    def test_documented_example_removes_the_body_limit(self):
        ingress = render(documented_values("proxy-body-size"))["Ingress/goto"]
        self.assertEqual(ingress["metadata"]["annotations"]["nginx.ingress.kubernetes.io/proxy-body-size"], "0")

    def test_documented_example_has_a_buffer_for_the_longest_destination(self):
        ingress = render(documented_values("proxy-buffer-size"))["Ingress/goto"]
        self.assertEqual(ingress["metadata"]["annotations"]["nginx.ingress.kubernetes.io/proxy-buffer-size"], "16k")


class InvalidValuesTest(unittest.TestCase):
    def test_error_names_the_problem(self):
        def cassandra(**values):
            return CLUSTER | {"cassandra": {"hosts": ["c1"], **values}}

        for values, message in [
            ({"replicas": 2}, "replicas is 2, but servers can share links only through Cassandra"),
            ({"cassandra": {"hosts": ["c1"]}}, "share one admin secret"),
            ({"redirectOnly": True}, "redirectOnly serves the links of a cluster"),
            ({"cassandra": {"user": "goto"}}, "Set cassandra.hosts"),
            (cassandra(password={"value": "p"}), "cassandra.password requires cassandra.user"),
            (cassandra(trustStore={"existingSecret": "s"}), "Set cassandra.tls to true"),
            ({"adminSecret": {"value": ADMIN_SECRET, "existingSecret": "s"}}, "but not both"),
            ({"settings": {"store": "cassandra://c1/goto"}}, "settings.store is managed by the chart"),
            ({"settings": {"oidc-client-secret": "s"}, "oidcClientSecret": {"value": "s"}}, "but not both"),
            ({"oidcClientSecret": {"value": "s", "existingSecret": "s"}}, "but not both"),
            ({"settings": {"clicks": False}}, "settings.clicks must be quoted"),
            (CLUSTER | {"resources": {"limits": {"memory": "512Mi"}}}, "at least 768Mi"),
            ({"heapMiB": 2048, "resources": {"requests": {"memory": "2Gi"}}}, "too low for a heap of 2048 MiB"),
            ({"ingress": {"enabled": True}}, "needs a public host name"),
            (CLUSTER | REPLICA, "Back up a cluster with Cassandra's snapshots"),
            ({"replica": {"credentialsSecret": "s"}}, "Set replica.url"),
            ({"replica": {"url": "s3://b", "encryptionKey": {"value": "k", "existingSecret": "s"}}}, "but not both"),
            ({"serviceAccount": {"name": "mine", "annotations": ROLE}}, "but not both"),
            ({"settings": {"replica": "s3://b"}}, "settings.replica is managed by the chart"),
            # The wording of schema errors depends on the version of Helm.
            ({"replicaCount": 2}, "replicaCount"),
            ({"host": "go.example/links"}, "host"),
            ({"adminSecret": {"value": "password"}}, "adminSecret"),
            ({"replica": {"url": "https://s3.example.com/bucket"}}, "url"),
            (cassandra(keyspace="Goto"), "keyspace"),
            (cassandra(hosts=["user:password@c1"]), "hosts"),
        ]:
            with self.subTest(values):
                result = helm("template", values=values)
                self.assertNotEqual(result.returncode, 0)
                self.assertIn(message, result.stderr)
