# The deb and rpm packages. package.sh lays out their files in a directory and sets the variables.
name: fengqiao
arch: ${ARCH}
version: ${VERSION}
version_schema: none
maintainer: Fengqiao <maintainers@fengqiao.invalid>
section: admin
priority: optional
license: Apache-2.0
description: |-
  township command centre appliance (综治中心)
  One self-contained program for the comprehensive command centre of a
  Chinese township: intake, flow, mediation, search, duty and wall.
contents:
  - {src: "${FILES}/usr/bin/*", dst: /usr/bin/, expand: true}
  - {src: "${FILES}/usr/sbin/*", dst: /usr/sbin/, expand: true}
  - {src: "${FILES}/usr/lib/systemd/system/*", dst: /usr/lib/systemd/system/, expand: true}
  - {src: ../fengqiao-key.service, dst: /usr/lib/systemd/system/multi-user.target.wants/fengqiao-key.service, type: symlink}
  - {src: "${FILES}/usr/lib/udev/rules.d/*", dst: /usr/lib/udev/rules.d/, expand: true}
  - {src: "${FILES}/usr/share/bash-completion/completions/*", dst: /usr/share/bash-completion/completions/, expand: true}
  - {src: "${FILES}/usr/share/fish/vendor_completions.d/*", dst: /usr/share/fish/vendor_completions.d/, expand: true}
  - {src: "${FILES}/usr/share/zsh/vendor-completions/*", dst: /usr/share/zsh/vendor-completions/, expand: true, packager: deb}
  - {src: "${FILES}/usr/share/zsh/site-functions/*", dst: /usr/share/zsh/site-functions/, expand: true, packager: rpm}
  - {src: "${FILES}/usr/share/doc/fengqiao", dst: /usr/share/doc/fengqiao, type: tree, expand: true}
# The dpkg and rpm of older Kylin and UOS systems read gzip, but not zstd.
deb: {compression: gzip}
rpm: {compression: gzip, buildhost: fengqiao.invalid}
scripts:
  preinstall: packaging/deb/preinst
  postinstall: packaging/deb/postinst
  preremove: packaging/deb/prerm
  postremove: packaging/deb/postrm
overrides:
  deb: {depends: [adduser], recommends: [fonts-noto-cjk]}
  rpm: {depends: [shadow-utils], recommends: [google-noto-serif-cjk-ttc-fonts]}
