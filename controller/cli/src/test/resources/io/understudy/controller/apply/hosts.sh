#!/usr/bin/env bash
# Plays ssh with all hosts behind it, and as setsid this machine, for CapturedHostTest. It runs none of the commands.
# HOST.says is what that host adds to its answers. HOST.got collects its input, and HOST.sudo the passwords for its sudo.
cd "${0%/bin/*}" || exit
host=${*: -2:1} line=${*: -1}
if [ "${0##*/}" = ssh ]; then
  # With -G the real ssh prints its settings, and connects nowhere.
  PATH=${PATH#*:} ssh -G -F ssh_config "$@" | grep '^forwardagent ' >>forwarding || exit 255
  [ "$host" != -- ] || exit 0
else
  host=local
fi
case $line in
  'sudo -k -S'*) read -r password && echo "$password" >>"$host.sudo" ;;
  'sudo -k -n'* | *'id -u'*) exit 1 ;;
esac
[[ $line != *'echo understudy-started'* ]] || echo understudy-started
[[ $line != *'echo held'* ]] || echo held
cat >>"$host.got"

healthy() { echo "{\"level\": \"ok\", \"subject\": \"ZooKeeper on $1\", \"finding\": \"Healthy\"}"; }
case $line in
  *'echo @@'*host.json*) echo "@@{\"cluster\": \"main\", \"host\": \"$host\"}" ;;
  *'echo @@'*) exit 1 ;;
  *'cluster doctor'*) echo "{\"findings\": [$(healthy first), $(healthy second), $(healthy witness)]}" ;;
  *$'\nprint_secret '*) [ -e "$host.secret" ] && echo "plain $(base64 -w0 "$host.secret")" ;;
  *'has keys || exit 3'*) cat "$host.says"; exit 3 ;;
  *'sync describe'*) printf 'file\t./.env\t600 0:0\t1\n' ;;
  *'sync plan'*) printf 'Replace\t./.env\n' ;;
  *'sync pack'*) cat "$host.secret" ;;
  *) [ ! -e "$host.says" ] || cat "$host.says" ;;
esac
