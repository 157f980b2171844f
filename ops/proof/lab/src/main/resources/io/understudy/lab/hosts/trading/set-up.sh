#!/bin/sh
# In /opt/trading/played: makes the base image, since no registry is in reach, starts a dashboard, and moves ssh to port 2222.
set -eu
dpkg-deb --extract runtime.deb unpacked
mv unpacked/opt/understudy/runtime java
mv compose.yaml ..
mkdir -p image/etc image/sbin
install -d -m 1777 image/tmp
install -d -m 700 -o postgres -g postgres image/data
grep -E '^(root|postgres):' /etc/passwd >image/etc/passwd
ln -s usr/bin usr/lib usr/lib64 image
tar -c --mtime=@0 --sort=name -C image . | docker import -c 'ENV PATH=/usr/bin' - played
rm -r unpacked runtime.deb image
mkdir ../trader
printf 'FROM played\nCOPY version /version\n' >../trader/Dockerfile
echo 1 >../trader/version

printf '[Service]\nExecStart=node %s/page.cjs 8050\n[Install]\nWantedBy=multi-user.target\n' "$PWD" >/etc/systemd/system/dashboard.service
systemctl --quiet enable --now dashboard
echo 'Port 2222' >/etc/ssh/sshd_config.d/port.conf
systemctl restart ssh

cd ..
[ ! -e played/tap ] || sed -i /TOTP_KEY/d compose.yaml
if [ -e played/whole-folder ]; then
  grep ^RISK= .env >trader.env
  sed -i 's,"./state:/state",".:/app"\, &,; s,^    build: ./trader$,&\n    env_file: trader.env,' compose.yaml
fi
if [ -e played/from-git ]; then
  sed -i '0,/"\.\/played:\/opt:ro"/s//&, "settings:\/home\/ibg_settings"/; s/^volumes:$/&\n  settings:/' compose.yaml
  sed -i 's,\["/usr:/usr:ro"\, "./played:/opt:ro",&\, "./pages:/pages:ro",' compose.yaml
  # shellcheck disable=SC2016 # It is Compose's variable.
  sed -i 's,^      IB_LOGINTYPE: .*,&\n      IB_REGION: ${REGION},' compose.yaml
  mkdir pages && echo 1 >pages/index.html && echo REGION=America >>.env
  # What the owner has once set through VNC.
  docker compose run --rm --no-deps ib-gateway sh -c 'cd /home/ibg_settings && echo precautions >made-by-vnc && chown -R 1000:1234 .'
  printf '%s\n' .env compose.override.yaml logs played state >.gitignore
  printf '%s\n' '#!/bin/sh' 'git pull --quiet && docker compose build && understudy cluster sync --deploy --yes' >deploy.sh
  chmod +x deploy.sh
  git init --quiet --initial-branch main
  git add --all
  git -c user.name=owner -c user.email=owner@localhost commit --quiet --message first
  git clone --quiet . /srv/origin
  git remote add -f -t main origin /srv/origin
  git branch --quiet --set-upstream-to origin/main
  chown -R anna: . /srv/origin
  usermod --append --groups docker anna
fi
