"""Checks the parts of the Dockerfile and the workflows that .ci/image and actionlint do not cover."""

import json
import re
import unittest
from pathlib import Path

import yaml

WORKFLOWS = Path(".github/workflows")

# The first major version of each action that runs on Node 24.
MINIMUM_VERSIONS = {
    "actions/attest": 4,
    "actions/cache": 5,
    "actions/checkout": 5,
    "actions/download-artifact": 7,
    "actions/setup-java": 5,
    "actions/upload-artifact": 6,
    "mamba-org/setup-micromamba": 3,
}


def jobs(workflow):
    return yaml.safe_load((WORKFLOWS / workflow).read_text())["jobs"]


class DockerfileTest(unittest.TestCase):
    def test_both_stages_use_the_same_ubuntu_release(self):
        tags = dict(re.findall(r"^ARG (\w+)=\S+:(\S+)$", Path("packaging/Dockerfile").read_text(), re.MULTILINE))
        codenames = {"24.04": "noble"}
        self.assertEqual(tags["JDK_IMAGE"], "25-jdk-" + codenames[tags["BASE_IMAGE"]])


class WorkflowTest(unittest.TestCase):
    def test_no_action_needs_node_20(self):
        for workflow in WORKFLOWS.iterdir():
            for action, version in re.findall(r"uses: (\S+)@v(\d+)", workflow.read_text()):
                with self.subTest(workflow=workflow.name, action=action):
                    self.assertGreaterEqual(int(version), MINIMUM_VERSIONS["/".join(action.split("/")[:2])])

    def test_full_workflow_has_a_job_for_every_part(self):
        [parts] = re.findall(r"^all_parts=\((.*)\)$", Path(".ci/run").read_text(), re.MULTILINE)
        self.assertEqual(json.loads(jobs("full.yml")["test"]["with"]["parts"]), parts.split())

    def test_image_is_published_only_after_the_full_tests(self):
        release = jobs("release.yml")
        self.assertEqual(release["test"]["uses"], "./.github/workflows/full.yml")
        [publisher] = [job for job in release.values() if job.get("permissions", {}).get("packages") == "write"]
        self.assertIn("test", publisher["needs"])
