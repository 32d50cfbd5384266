#!/usr/bin/env bash
# Installs, upgrades and removes the Debian package on this machine and
# checks that the data stays. It refuses to touch a machine with a box.
set -euo pipefail
cd "$(dirname "$0")/../.."
data=/var/lib/fengqiao
if [ -e "$data" ] && [ -n "$(ls -A "$data" 2>/dev/null)" ]; then
	echo "deb: $data is not empty; this machine runs a box" >&2
	exit 1
fi
if ! command -v dpkg-deb >/dev/null || [ "$(id -u)" != 0 ]; then
	echo "deb: needs dpkg and root" >&2
	exit 1
fi
command -v adduser >/dev/null || { apt-get update -qq && apt-get install -y -qq adduser >/dev/null; }
fail() {
	echo "deb: $1" >&2
	exit 1
}
installed() { dpkg-query -W -f '${Version}' fengqiao; }
served= was=
clean() {
	[ -z "$served" ] || kill "$served" 2>/dev/null || true
	dpkg --purge fengqiao >/dev/null 2>&1 || true
	rm -rf "$data" "$was"
	deluser --quiet fengqiao >/dev/null 2>&1 || true
}
trap clean EXIT

export DEB_COMPRESS=none # for the script of the release
version="$(packaging/version.sh)"
new="$(packaging/release/package.sh bin/fengqiao "$version" "$(go env GOARCH)" deb)"
packed="$(sha256sum "$new")"
[ "$packed" = "$(sha256sum "$(packaging/release/package.sh bin/fengqiao "$version" "$(go env GOARCH)" deb)")" ] || fail "two builds differ"
# The upgrade comes from the package of the given release, under the version that it had, around today's program.
released="${1:?usage: deb.sh COMMIT}"
was="$(mktemp -d)"
git archive "$released" packaging LICENSE | tar -x -C "$was"
install -D bin/fengqiao "$was/bin/fengqiao"
install -D ui/public/licences.txt "$was/ui/public/licences.txt"
old="$was/$("$was/packaging/deb/build.sh" "$released")"
dpkg -i "$old" >/dev/null
fengqiao --version | grep -q fengqiao || fail "the installed program does not run"
fengqiao init --data "$data" >/dev/null # as root, as the package says
[ -z "$(find "$data" ! -user fengqiao)" ] || fail "init left files of root in $data"
# Root at the terminal: through the door of the running box, and never into
# the directory of a stopped one.
su -s /bin/sh fengqiao -c "exec fengqiao serve --data $data --listen 127.0.0.1:0 --tls" >"$data.out" 2>&1 &
served=$!
for _ in $(seq 100); do grep -q 'setup code' "$data.out" && break; sleep 0.2; done
grep -q 'https://' "$data.out" || fail "the box does not serve HTTPS: $(cat "$data.out")"
fengqiao setup-code --data "$data" >/dev/null || fail "root does not come through the door"
su -s /bin/sh nobody -c "fengqiao setup-code --data $data" >/dev/null 2>&1 && fail "anybody comes through the door"
pkill -TERM -P "$served" -x fengqiao 2>/dev/null || kill "$served"
wait "$served" || true
served=
rm -f "$data.out"
if fengqiao check --data "$data" >/dev/null 2>&1; then fail "root opened the directory of a stopped box"; fi
[ -z "$(find "$data" ! -user fengqiao)" ] || fail "files of root are in $data"
enabled() { [ -L /etc/systemd/system/multi-user.target.wants/fengqiao.service ]; }
systemctl disable fengqiao.service 2>/dev/null # as people do for a box whose seat has moved
before="$(sha256sum "$data/identity/box.json")"
[ "$(stat -c %a "$data")" = 700 ] || fail "others may read $data"
dpkg --refuse-downgrade -i "$new" >/dev/null
[ "$(installed)" = "$version" ] || fail "the upgrade did not take"
[ "$before" = "$(sha256sum "$data/identity/box.json")" ] || fail "the upgrade touched the data"
[ -f /usr/lib/systemd/system/fengqiao.service ] || fail "the unit is gone"
enabled && fail "the upgrade enabled what people had disabled"
systemctl enable fengqiao.service 2>/dev/null
dpkg -i "$new" >/dev/null
enabled || fail "the upgrade disabled the service"
dpkg --remove fengqiao >/dev/null
enabled && fail "removal left the service enabled"
[ ! -e /usr/bin/fengqiao ] || fail "the program is still there"
[ "$before" = "$(sha256sum "$data/identity/box.json")" ] || fail "removal touched the data"
dpkg -i "$new" >/dev/null
enabled || fail "installed again, the service does not start with the machine"
dpkg --purge fengqiao >/dev/null
[ -e "$data/identity/box.json" ] || fail "purge removed a township's data"
if command -v systemd-analyze >/dev/null; then
	said="$(systemd-analyze verify packaging/systemd/*.service 2>&1 | grep -v 'is not executable' || true)" # the program is gone again
	[ -z "$said" ] || fail "the units: $said"
	systemd-analyze security --offline=yes packaging/systemd/fengqiao.service 2>/dev/null | tail -1
fi
echo "deb: installed, upgraded from $released, removed; data kept"
