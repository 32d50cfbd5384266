#!/usr/bin/env bash
# Installs, upgrades and removes the Debian package on this machine and
# checks that the data stays. It refuses to touch a machine with a box.
# It upgrades from the baseline, which it takes from the git history.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C # The checks read English messages.
cd "$(dirname "$0")/../.."
baseline=$(sed -n 's/^const Baseline = "\(.*\)"$/\1/p' packaging/released/released.go)
data=/var/lib/fengqiao
keys=/etc/fengqiao
memory=/run/fengqiao-key
for dir in "$data" "$keys" "$memory"; do
	if [ -e "$dir" ] && [ -n "$(ls -A "$dir" 2>/dev/null)" ]; then
		echo "deb: $dir is not empty; this machine runs a box" >&2
		exit 1
	fi
done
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
uninstall() {
	dpkg --purge fengqiao >/dev/null 2>&1 || true
	rm -rf "$data" "$keys" "$memory"
	deluser --quiet fengqiao >/dev/null 2>&1 || true
}
clean() {
	[ -z "$served" ] || kill "$served" 2>/dev/null || true
	uninstall
	rm -rf "$was"
}
trap clean EXIT

version="$(packaging/version.sh)"
new="$(packaging/release/package.sh bin/fengqiao "$version" "$(go env GOARCH)" deb)"
packed="$(sha256sum "$new")"
[ "$packed" = "$(sha256sum "$(packaging/release/package.sh bin/fengqiao "$version" "$(go env GOARCH)" deb)")" ] || fail "two builds differ"
was="$(mktemp -d)"
enabled() { [ -L /etc/systemd/system/multi-user.target.wants/fengqiao.service ]; }
# The storage key: root moves it out of the stopped box, and the service's user needs nothing but the unit's command after a boot.
export SYSTEMD_CREDENTIAL_SECRET="$was/host.secret" SYSTEMD_TPM2_DEVICE="swtpm:path=$was/no-tpm" # not this machine's own
opens() { su -s /bin/sh fengqiao -c "fengqiao check --data $data" 2>&1; }
outside() {
	[ -z "$(find "$data" ! -user fengqiao)" ] || fail "$1 left files of root in $data"
	if grep -rqs -e '"box_key"' -e 'PRIVATE KEY' --exclude=ballast "$data"; then fail "$1 left a key in $data"; fi
	if su -s /bin/sh nobody -c "cat $keys/* $memory/*" 2>/dev/null | grep -q .; then fail "after $1 anybody reads the key"; fi
	said="$(opens)" || fail "after $1: $said"
	command -v systemd-creds >/dev/null || return 0
	rm -r "$memory" # as a reboot does
	said="$(opens)" && fail "after $1 the box opens without its key"
	grep -q 'fengqiao key load' <<<"$said" || fail "after $1 the way back is not named: $said"
	$(sed -n 's/^ExecStart=//p' /usr/lib/systemd/system/multi-user.target.wants/fengqiao-key.service)
	said="$(opens)" || fail "after $1 and a boot: $said"
}

# Prints the path of a release's package, made by its own scripts under the version that it had, around today's program.
package_of() {
	local tree=$was/$1
	mkdir "$tree"
	git archive "$1" packaging LICENSE | tar -x -C "$tree"
	install -D bin/fengqiao "$tree/bin/fengqiao"
	install -D ui/public/licences.txt "$tree/ui/public/licences.txt"
	echo "$tree/$("$tree/packaging/release/package.sh" bin/fengqiao "$(packaging/version.sh "$1")" "$(go env GOARCH)" deb)"
}

old="$(package_of "$baseline")"
dpkg -i "$old" >/dev/null
fengqiao --version | grep -q fengqiao || fail "the installed program does not run"
fengqiao init --data "$data" --key-place inside >/dev/null # as root
[ -z "$(find "$data" ! -user fengqiao)" ] || fail "init left files of root in $data"
systemctl disable fengqiao.service 2>/dev/null # as people do for a box whose seat has moved
before="$(sha256sum "$data/identity/box.json")"
[ "$(stat -c %a "$data")" = 700 ] || fail "others may read $data"
dpkg --refuse-downgrade -i "$new" >/dev/null
[ "$(installed)" = "$version" ] || fail "the upgrade did not take"
[ "$before" = "$(sha256sum "$data/identity/box.json")" ] || fail "the upgrade touched the data"
[ -f /usr/lib/systemd/system/fengqiao.service ] || fail "the unit is gone"
completions=(bash-completion/completions/fengqiao zsh/vendor-completions/_fengqiao fish/vendor_completions.d/fengqiao.fish)
for file in "${completions[@]}"; do
	fengqiao completion "${file%%[-/]*}" | cmp -s - "/usr/share/$file" || fail "/usr/share/$file is not the program's completion"
done
enabled && fail "the upgrade enabled what people had disabled"
fengqiao key move >/dev/null 2>&1 || fail "the key does not move"
said="$(dpkg -i "$old" 2>&1)" || fail "the downgrade: $said"
grep -q 'is too old' <<<"$said" && fail "the downgrade to the baseline is warned of"
outside "the downgrade"
dpkg -i "$new" >/dev/null
outside "the second upgrade"
said="$(/var/lib/dpkg/info/fengqiao.prerm upgrade 2027.01.04.2011+gc2a23a44 2>&1)" # as dpkg calls it before a downgrade
grep -q 'is too old' <<<"$said" || fail "a downgrade below the baseline is not warned of"
fengqiao key move inside >/dev/null
[ "$before" = "$(sha256sum "$data/identity/box.json")" ] || fail "the move back did not give the same box.json"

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
before="$(sha256sum "$data/identity/box.json")"
fengqiao key move >/dev/null 2>&1 || fail "the key of a box that has served HTTPS does not move"
outside "the move"
fengqiao key move inside >/dev/null
[ "$before" = "$(sha256sum "$data/identity/box.json")" ] || fail "the move back did not give the same box.json"
systemctl enable fengqiao.service 2>/dev/null
dpkg -i "$new" >/dev/null
enabled || fail "the upgrade disabled the service"
dpkg --remove fengqiao >/dev/null
enabled && fail "removal left the service enabled"
[ ! -e /usr/bin/fengqiao ] || fail "the program is still there"
for file in "${completions[@]}"; do [ ! -e "/usr/share/$file" ] || fail "/usr/share/$file is still there"; done
[ "$before" = "$(sha256sum "$data/identity/box.json")" ] || fail "removal touched the data"
dpkg -i "$new" >/dev/null
enabled || fail "installed again, the service does not start with the machine"
rm -r "$data" "$keys"
fengqiao init --data "$data" >/dev/null 2>&1 || fail "a new box is not made"
outside "init"
dpkg --purge fengqiao >/dev/null
[ -e "$data/identity/box.json" ] || fail "purge removed a township's data"
[ -n "$(ls -A "$keys")" ] || fail "purge removed a township's key"
if command -v systemd-analyze >/dev/null; then
	said="$(systemd-analyze verify packaging/systemd/*.service 2>&1 | grep -v 'is not executable' || true)" # the program is gone again
	[ -z "$said" ] || fail "the units: $said"
	systemd-analyze security --offline=yes packaging/systemd/fengqiao.service 2>/dev/null | tail -1
fi
echo "deb: installed, upgraded from $baseline, key moved, removed; data kept"
