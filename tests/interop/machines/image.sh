#!/usr/bin/env bash
# image.sh DIRECTORY JARS: builds the disk of an empty Debian 12 machine, with its own package repository.
#
# The repository has Debian's HAProxy and keepalived, and a stand-in for Apache's Cassandra package: the real
# server from JARS, with the same user and paths, but with simpler start scripts.
set -euo pipefail
image=$1 jars=$2
templates=$(cd "$(dirname "$0")/../../../crates/testkit/src/cassandra/templates" && pwd)
inside() { chroot "$image" env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive "$@"; }

if [ ! -e "$image.ready" ]; then
  rm -rf --one-file-system "$image"
  mkdir -p "$image"
  debootstrap --variant=minbase bookworm "$image"
  printf '#!/bin/sh\nexit 101\n' >"$image/usr/sbin/policy-rc.d"
  chmod +x "$image/usr/sbin/policy-rc.d"
  # Java needs /proc. It is installed here only once, instead of on each machine.
  # shellcheck disable=SC2016
  unshare --mount sh -ec 'mount -t proc proc "$0/proc"
    DEBIAN_FRONTEND=noninteractive chroot "$0" apt-get install -y -qq --no-install-recommends \
      systemd-sysv dbus openssh-server curl iproute2 procps openjdk-17-jre-headless' "$image"
  inside apt-get clean
  inside apt-get install -y -qq --no-install-recommends --download-only haproxy keepalived
  mkdir "$image/srv/packages"
  mv "$image"/var/cache/apt/archives/*.deb "$image/srv/packages/"
  rm "$image/usr/sbin/policy-rc.d" "$image"/etc/{resolv.conf,hostname}
  printf '%s\n' '127.0.0.1 localhost' '127.0.1.1 m1 m2 m3' >"$image/etc/hosts"
  # From now on, apt ignores all other sources.
  echo 'deb [trusted=yes] file:/srv/packages ./' >"$image/etc/apt/sources.list"
  echo 'Dir::Etc::SourceParts "/dev/null";' >"$image/etc/apt/apt.conf.d/local"
  ssh=$image$(inside sh -c 'echo ~root')/.ssh
  mkdir -p "$ssh"
  inside ssh-keygen -q -t ed25519 -N '' -f "${ssh#"$image"}/id_ed25519"
  cp "$ssh/id_ed25519.pub" "$ssh/authorized_keys"
  echo "* $(cat "$image/etc/ssh/ssh_host_ed25519_key.pub")" >"$ssh/known_hosts"
  : >"$image/etc/machine-id"
  touch "$image.ready"
fi

package=$(mktemp -d)
trap 'rm -rf "$package"' EXIT
chmod 755 "$package"
cd "$package"
mkdir -p DEBIAN etc/cassandra usr/{bin,sbin,share/cassandra/lib}
cp "$jars"/*.jar usr/share/cassandra/lib/
cp "$templates/modules.args" etc/cassandra/
printf 'dc=dc1\nrack=rack1\n' >etc/cassandra/cassandra-rackdc.properties
sed 's/%TARGET%/System.out/; s/%LEVEL%/INFO/' "$templates/logback.xml" >etc/cassandra/logback.xml
sed 's/%TARGET%/System.err/; s/%LEVEL%/WARN/' "$templates/logback.xml" >etc/cassandra/logback-tools.xml
cat >DEBIAN/control <<'END'
Package: cassandra
Version: 5.0
Architecture: all
Maintainer: The Holdfast maintainers
Description: a stand-in for Apache's package
END
cat >DEBIAN/postinst <<'END'
#!/bin/sh -e
adduser --quiet --system --group --home /var/lib/cassandra cassandra
systemctl daemon-reload
systemctl start cassandra
END
# Three servers share the test's cores, so they use the cheapest compiler and collector.
cat >usr/sbin/cassandra <<'END'
#!/bin/sh -e
[ "$1" = -f ] && shift
exec java @/etc/cassandra/modules.args -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+AlwaysPreTouch -Xss512k \
  "-Xms$MAX_HEAP_SIZE" "-Xmx$MAX_HEAP_SIZE" "-javaagent:$(echo /usr/share/cassandra/lib/jamm-*.jar)" \
  -Djdk.attach.allowAttachSelf=true -Dio.netty.tryReflectionSetAccessible=true -Dcassandra-foreground=yes \
  -Dcassandra.jmx.local.port=7199 -Dcassandra.storagedir=/var/lib/cassandra "$@" \
  -cp '/etc/cassandra:/usr/share/cassandra/lib/*' org.apache.cassandra.service.CassandraDaemon
END
cat >usr/bin/nodetool <<'END'
#!/bin/sh
exec java @/etc/cassandra/modules.args -XX:TieredStopAtLevel=1 -Xmx128m -Dcassandra.storagedir=/var/lib/cassandra \
  -Dlogback.configurationFile=logback-tools.xml -Dcom.sun.jndi.rmiURLParsing=legacy \
  -cp '/etc/cassandra:/usr/share/cassandra/lib/*' org.apache.cassandra.tools.NodeTool "$@"
END
printf '%s\n' 'partitioner: org.apache.cassandra.dht.Murmur3Partitioner' 'endpoint_snitch: SimpleSnitch' \
  'commitlog_sync: batch' >etc/cassandra/cassandra.yaml
chmod +x DEBIAN/postinst usr/sbin/cassandra usr/bin/nodetool
dpkg-deb --root-owner-group -Znone --build . "$image/srv/packages/cassandra.deb"
cd "$image/srv/packages"
dpkg-scanpackages . >Packages
