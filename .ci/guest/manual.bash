# shellcheck shell=bash
# Follows the manual in the virtual machine, and checks the results.

set -Eeuo pipefail
trap 'fail "line $LINENO of ${BASH_SOURCE[0]##*/} has failed: $BASH_COMMAND"' ERR

say() {
  printf '%4d s  %s\n' "$SECONDS" "$1" >&2
}

# Each script defines print_log.
fail() {
  trap - ERR
  say "FAILED: $1"
  print_log >&2
  exit 1
}

# Usage: block PAGE HEADING LANGUAGE [NUMBER]
# Prints the code blocks of a section whose language matches a regular expression, or only one of them.
block() {
  awk -v heading="$2" -v language="^($3)\$" -v number="${4:-0}" '
    sub(/^ *```/, "") { fenced = !fenced; wanted = fenced && here && $0 ~ language && (++count == number || !number); next }
    !fenced && sub(/^#+ /, "") { here = $0 == heading }
    wanted
  ' "/files/docs/$1.md" | grep . || fail "$1.md has no block of $3 under \"$2\""
}

# Usage: follow PAGE HEADING [NUMBER]
# Runs the commands of a section. $placeholders is a sed script that fills in their placeholders.
follow() {
  local commands
  commands=$(block "$1" "$2" 'bash|sh' "${3:-}" | sed "${placeholders:-}")
  say "following \"$2\" in $1.md"
  # Bash would ignore a failure on the left of &&.
  eval "${commands// && /$'\n'}" >/tmp/output </dev/null
}

# Usage: eventually COMMAND...
eventually() {
  local deadline=$((SECONDS + 60))
  until "$@"; do
    ((SECONDS < deadline)) || fail "this did not come true: $*"
    sleep 1
  done
}

# Usage: target URL
target() {
  curl --silent --globoff --max-time 120 --output /dev/null --write-out '%{redirect_url}' "$1"
}

# Usage: redirects CODE
redirects() {
  [ "$(target "http://localhost:3000/$1")" = "https://example.com/$1" ]
}

# Usage: api PATH [JSON]
# Sends a request with the admin secret in $secret.
api() {
  curl --silent --show-error --fail-with-body --header "Authorization: Bearer ${secret:?}" ${2:+--json "$2"} \
    "http://localhost:3000/-/api/v1/$1"
}

# Usage: add_link CODE
add_link() {
  api links "{\"shortCode\": \"$1\", \"longUrl\": \"https://example.com/$1\"}" >/dev/null
}
