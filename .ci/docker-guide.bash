# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # .ci/image sets $work and $log, and reads $address and $run_options.
# Runs the examples of the Docker guide in the image that .ci/image has built. Buildah takes the place of Compose.

guide=$PWD/docs/run/docker.md

# The service as the guide has configured it so far: its volume, its /tmp, and further options for "buildah run".
data_volume=
tmp_mount=
service=()

# Usage: blocks HEADING LANGUAGE
# Prints the code blocks of a section, with the host's directories moved into the temporary directory.
blocks() {
  awk -v heading="$1" -v fence='```'"$2" '
    /^```/ { fenced = !fenced; wanted = here && $0 == fence; next }
    !fenced && sub(/^#+ /, "") { here = $0 == heading }
    wanted
  ' "$guide" | sed "s,/mnt/backup,$work/backup,g" | grep . || fail "the guide has no $2 block under \"$1\""
}

# Usage: configure HEADING
# Applies a section's settings and mounts. The server keeps its loopback URL, so GOTO_HOST is left out.
configure() {
  local yaml key value
  yaml=$(blocks "$1" yaml)
  while read -r key value; do
    case "$key $value" in
      GOTO_HOST:*) ;;
      GOTO_*) service+=(--env "${key%:}=$value") ;;
      '- /'*) service+=(--volume "$value") ;;
      'tmpfs: '*) tmp_mount=type=tmpfs,destination=$value,tmpfs-mode=1777 ;;
    esac
  done <<<"$yaml"
}

# Usage: follow HEADING
# Runs a section's commands.
follow() {
  local commands
  commands=$(blocks "$1" bash)
  say "following \"$1\""
  eval "$commands" >"$work/output" </dev/null
}

# Translates the Compose commands that the guide uses, and rejects all others.
docker() {
  case $* in
    'compose up -d' | 'compose up -d --wait')
      docker compose stop
      apply_service
      start
      ;;
    'compose stop' | 'compose down') [ -z "$server" ] || stop_server ;;
    'compose logs goto') cat -- "$log" ;;
    'compose exec goto '*) in_server "${@:4}" </dev/null ;;
    'compose exec -T goto '*) in_server "${@:5}" ;;
    'compose run --rm goto '*) beside_server goto "${@:5}" </dev/null ;;
    'compose run --rm -T goto '*) beside_server goto "${@:6}" ;;
    'compose run --rm --entrypoint sh goto '*) beside_server sh "${@:7}" ;;
    *) fail "there is no translation to buildah for: docker $*" ;;
  esac
}

apply_service() {
  run_options=(--volume "$data_volume:/data" ${tmp_mount:+--mount "$tmp_mount"} "${service[@]}")
}

in_server() {
  [ -n "$server" ] || fail "the container is not running, so it cannot execute: $*"
  buildah_exec "$@"
}

# The subshell lets the running server keep its configuration.
beside_server() (
  address=127.0.0.1:0
  apply_service
  buildah_exec "$@"
)

# Usage: new_volume [OWNER]
new_volume() {
  data_volume=$(mktemp -d "$work/volume-XXXX")
  chown "${1:-10001}" "$data_volume"
}

# Usage: expect_error TEXT ARGUMENT...
# Checks that Goto fails with TEXT in its message.
expect_error() {
  local output
  if output=$(beside_server timeout 60 goto "${@:2}" 2>&1) || [[ $output != *"$1"* ]]; then
    fail "goto ${*:2} did not fail with \"$1\": $output"
  fi
}

check_guide() {
  local without_replica with_replica
  mkdir -- "$work/host" "$work/empty"
  cd -- "$work/host" || exit
  # Removes the image's own volume, which buildah can prefer to a directory that is mounted at the same path.
  buildah config --volume /data- "$container"

  new_volume
  follow 'Start the server'
  configure 'Run behind a proxy'
  follow 'Run behind a proxy'

  printf 'code,url\ndocs,https://example.com/docs\n' >links.csv
  follow 'Import and export files'
  expect_redirect docs https://example.com/docs
  grep -qF https://example.com/docs exported.csv || fail "the export did not reach the host"

  configure 'Back up to a directory'
  follow 'Back up to a directory'
  new_volume
  follow 'Restore a backup'
  expect_redirect docs https://example.com/docs
  in_server goto list >/dev/null

  without_replica=("${service[@]}")
  configure 'Use another disk'
  with_replica=("${service[@]}")
  follow 'Use another disk'
  docker compose down
  new_volume
  follow 'Restore a replica'
  expect_redirect docs https://example.com/docs

  tmp_mount=type=bind,source=$work/empty,destination=/tmp,ro
  expect_error /tmp verify /replica
  configure 'Use a read-only file system'
  docker compose run --rm goto verify /replica >/dev/null

  new_volume
  service=("${without_replica[@]}")
  docker compose up -d
  in_server goto add https://example.com/early -code early >/dev/null
  docker compose stop
  service=("${with_replica[@]}")
  expect_error /data/.old serve
  follow 'If the volume is not empty'
  expect_redirect docs https://example.com/docs
  expect_redirect early https://example.com/early
  docker compose down

  new_volume root
  chmod 755 "$data_volume"
  expect_error 'is owned by root, but this process runs as goto (user ID 10001)' serve
  service=(--user 1500)
  expect_error 'is owned by root, but this process runs as user ID 1500' serve
  chown 1500 "$data_volume"
  docker compose up -d
  in_server goto add https://example.com/ >/dev/null
  docker compose down
}
