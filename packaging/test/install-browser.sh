#!/usr/bin/env bash
# Installs what the browser tests need, once, all of it from Debian: Chromium and its headless shell,
# Firefox ESR, a CJK font, and the engine of Chromium 87 that QtWebEngine keeps.
set -euo pipefail
if ! command -v chromium >/dev/null || ! command -v firefox-esr >/dev/null || ! fc-list 2>/dev/null | grep -qi 'cjk' ||
	! command -v chromium-headless-shell >/dev/null || ! /usr/bin/python3 -c 'import PyQt5.QtWebEngineWidgets' 2>/dev/null; then
	export DEBIAN_FRONTEND=noninteractive
	apt-get update -qq
	apt-get install -y -qq --no-install-recommends \
		chromium chromium-headless-shell firefox-esr fonts-noto-cjk fontconfig python3-pyqt5.qtwebengine >/dev/null
fi
