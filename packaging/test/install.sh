#!/usr/bin/env bash
# Installs the Debian packages that `make check` and `make release-check` need, unless the machine has them.
set -euo pipefail
packages=(
	# Browsers and a CJK font. QtWebEngine keeps the engine of Chromium 87.
	chromium chromium-headless-shell firefox-esr python3-pyqt5.qtwebengine fonts-noto-cjk fontconfig
	# The race detector, the package, the storage key (tpm2-tools brings the libraries that systemd loads),
	# and programs that open a hand-off.
	gcc libc6-dev adduser rpm systemd swtpm tpm2-tools 7zip libarchive-tools
)
installed=$(dpkg-query -W -f '${db:Status-Status}\n' "${packages[@]}" 2>/dev/null | grep -cx installed || true)
[ "$installed" -lt ${#packages[@]} ] || exit 0
if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
	echo "These tests need Debian, and root to install: ${packages[*]}" >&2
	exit 1
fi
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
