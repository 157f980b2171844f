#!/usr/bin/env bash
# Inserts the bot's token into Alertmanager's configuration, because Debian 12's version cannot read it from a file.
# For understudy-alertmanager.service: reads its credential and writes to its private runtime directory.
set -euo pipefail
umask 077

config=${1:-$CREDENTIALS_DIRECTORY/alertmanager.yml}
token=$(<"$CREDENTIALS_DIRECTORY/alerts-telegram-token")
token=${token%$'\r'}
[[ $token =~ ^[A-Za-z0-9:_-]+$ ]] || {
  echo "with-token.sh: the credential alerts-telegram-token is not a bot token (expected: letters, digits and : _ -); enter it again" >&2
  exit 1
}
text=$(<"$config")
printf '%s\n' "${text//@TELEGRAM_TOKEN@/"$token"}" >"$RUNTIME_DIRECTORY/alertmanager.yml"
