#!/usr/bin/env bash
# Installs the Song font that PDF files embed, unless the machine has it. That needs root and apt.
set -euo pipefail
if [ -n "$(find /usr/share/fonts /usr/local/share/fonts ~/.local/share/fonts -iname 'NotoSerifCJK*-Regular.*' 2>/dev/null)" ]; then
	exit 0
fi
if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
	echo "PDF files need a Song font: install fonts-noto-cjk, or put NotoSerifCJK-Regular.ttc into ~/.local/share/fonts." >&2
	exit 1
fi
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends fonts-noto-cjk >/dev/null
