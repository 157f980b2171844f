#!/usr/bin/env bash
# Inserts secrets into Alertmanager's configuration: the bot's token, which Debian 12's version cannot read from a file, and the user's
# own receiver. For understudy-alertmanager.service: reads its credentials and writes to its private runtime directory.
set -euo pipefail
umask 077

text=$(<"${1:-$CREDENTIALS_DIRECTORY/alertmanager.yml}")
if [[ $text == *@TELEGRAM_TOKEN@* ]]; then
  token=$(<"$CREDENTIALS_DIRECTORY/alerts-telegram-token")
  token=${token%$'\r'}
  [[ $token =~ ^[A-Za-z0-9:_-]+$ ]] || {
    echo "with-token.sh: the credential alerts-telegram-token is not a bot token" \
      "(expected: letters, digits and : _ -); enter it again" >&2
    exit 1
  }
  text=${text//@TELEGRAM_TOKEN@/"$token"}
fi
if [[ $text == *'# @RECEIVER@'* ]]; then
  receiver=$(sed 's/^/    /' "$CREDENTIALS_DIRECTORY/alerts-receiver")
  text=${text/'# @RECEIVER@'/"$receiver"}
fi
printf '%s\n' "$text" >"$RUNTIME_DIRECTORY/alertmanager.yml"
