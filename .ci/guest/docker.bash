# shellcheck shell=bash
# The steps that the scripts for Docker have in common.

. ./manual.bash

guide=run/docker
export COMPOSE_FILE=compose.yaml COMPOSE_PROGRESS=quiet

print_log() {
  docker compose logs --tail 40
}

# Usage: publish old|new
# Adds a commit to the repository that the operator pulls from. Its Dockerfile names the image that was built outside.
publish() {
  docker load --quiet --input "/files/$1-image.tar"
  cp "/files/$1-clone/compose.yaml" /files/origin/
  echo "FROM goto:$1" >/files/origin/packaging/Dockerfile
  git -C /files/origin add .
  git -C /files/origin commit --quiet --message "$1"
}

# Usage: configure HEADING
# Merges the settings of a section into those of compose.yaml, and replaces any that were merged before.
configure() {
  block "$guide" "$1" yaml >settings.yaml
  COMPOSE_FILE=compose.yaml:settings.yaml
}

# Usage: start_clone old|new
# Clones the repository at this version, starts it and adds a link.
start_clone() {
  git config --global user.name Operator
  git config --global user.email operator@example.org
  git init --quiet --initial-branch main origin
  mkdir origin/packaging
  publish "$1"
  git clone --quiet origin goto
  cd goto || exit
  follow "$guide" 'Start the server'
  # shellcheck disable=SC2034 # api reads it.
  secret=$(tail -n 1 /tmp/output)
  add_link first
}
