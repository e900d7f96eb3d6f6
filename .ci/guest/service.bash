# shellcheck shell=bash
# The steps that the Debian package and the archive have in common.

. ./manual.bash

copies=/var/lib/goto-copies

print_log() {
  journalctl --boot --no-pager --lines 60 --output short-monotonic --unit 'goto*'
}

# The manual opens the settings with this command.
editor() {
  echo GOTO_HOST=http://go.example:3000 >>"$1"
}

# Usage: use_caches DIRECTORY old|new
# Saves "goto prepare" its work.
use_caches() {
  mkdir -p "$1"
  cp -p /files/"$2"-caches/*.aot "$1/"
}

read_secret() {
  # shellcheck disable=SC2034 # api reads it.
  secret=$(</var/lib/goto/admin-secret)
}

add_link_and_user() {
  read_secret
  add_link first
  api users '{"name": "Ada", "email": "ada@example.org", "role": "admin"}' >/dev/null
}

check_link_user_and_settings() {
  read_secret
  redirects first
  [[ $(api users) == *ada@example.org* ]]
  [[ $(api links/first) == *http://go.example:3000/first* ]]
}

format_disk() {
  mke2fs -q -t ext4 -L goto-copies /dev/vdc
  udevadm trigger --settle /dev/vdc
}

# Unplugs the disk.
lose_disk() {
  say 'losing the backup disk'
  basename "$(realpath /sys/block/vdc/device)" | tee /run/disk >/sys/bus/virtio/drivers/virtio_blk/unbind
  eventually is_unmounted
}

is_unmounted() {
  [ "$(systemctl is-active "$(systemd-escape --path --suffix=mount "$(realpath "$copies")")")" != active ]
}

return_disk() {
  say 'attaching the backup disk'
  cat /run/disk >/sys/bus/virtio/drivers/virtio_blk/bind
  eventually test -e /dev/disk/by-label/goto-copies
}

has_nothing_below_mount_point() {
  [ -z "$(ls "$copies/")" ]
}

has_refused_disk() {
  [[ $(journalctl --unit goto --cursor "$1") == *"the disk at $copies is not mounted"* ]]
}

is_stopped() {
  [[ $(systemctl is-active goto) =~ inactive|failed ]]
}

# Checks that the server does not start without the lost disk, and starts by itself once it is back.
check_server_waits_for_disk() {
  local cursor
  cursor=$(journalctl --lines 0 --show-cursor | sed -n 's/^-- cursor: //p')
  if systemctl start goto; then fail 'the server started without its disk'; fi
  eventually has_refused_disk "$cursor"
  has_nothing_below_mount_point
  return_disk
  eventually systemctl --quiet is-active goto
  redirects first
}

replica_is_current() {
  [[ $(api server) =~ \"what\":\"replica\",\"state\":\"ok\" ]]
}

# The server must have its replica on the disk.
check_server_outlives_disk() {
  local before
  eventually replica_is_current
  before=$(systemctl show --property InvocationID goto)
  lose_disk
  add_link without-disk
  [ "$(systemctl show --property InvocationID --property ActiveState goto | sort)" = "ActiveState=active"$'\n'"$before" ]
  systemctl restart goto
  redirects without-disk
  if systemctl start goto-backup; then fail 'a backup was created without its disk'; fi
  has_nothing_below_mount_point

  return_disk
  systemctl restart goto
  eventually replica_is_current
}

# Usage: under_visits COMMAND...
# Checks that every visit during a command is redirected and counted.
under_visits() {
  local code=visited-$SECONDS visitor
  add_link "$code"
  rm -f /tmp/enough
  for _ in {1..2000}; do
    curl --silent --max-time 300 --user-agent 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0' \
      --output /dev/null --write-out '%{redirect_url}\n' "http://localhost:3000/$code" || true
    [ ! -e /tmp/enough ] || break
    sleep 0.5
  done >/tmp/visits &
  visitor=$!
  "$@"
  touch /tmp/enough
  wait "$visitor"
  [ "$(sort -u /tmp/visits)" = "https://example.com/$code" ] || fail "a visit was refused during: $*"
  eventually has_clicks "$code" "$(wc -l </tmp/visits)"
}

has_clicks() {
  [[ $(api "stats?code=$1") == *"\"clicks\":$2,"* ]]
}
