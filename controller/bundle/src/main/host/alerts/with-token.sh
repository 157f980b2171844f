#!/usr/bin/env bash
# Inserts secrets into Alertmanager's configuration: the bot's token, which Debian 12's version cannot read from a file, and the user's
# own receiver. For understudy-alertmanager.service: reads its credentials and writes to its private runtime directory.
set -euo pipefail
umask 077

# loads CONFIGURATION: amtool does not build the channels, and Alertmanager may have been upgraded since the receiver was checked.
# It ends by itself after loading, because that port cannot exist. What it says may quote secrets.
loads() {
  local file=$RUNTIME_DIRECTORY/tried.yml
  printf '%s\n' "$1" >"$file"
  ! grep -q ' component=configuration .* err=' < <(timeout 30 /usr/bin/prometheus-alertmanager --config.file="$file" \
    --storage.path="$RUNTIME_DIRECTORY/tried" --cluster.listen-address= --web.listen-address=127.0.0.1:65536 2>&1)
}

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
  if ! loads "${text/'# @RECEIVER@'/"$receiver"}"; then
    why='Alertmanager cannot start with the secret alerts-receiver'
    echo "with-token.sh: $why, so only the other channels work; enter it again" >&2
    # Each message fails at this template before it is sent, so NotificationsFailing and `understudy alerts test` report the loss.
    receiver="    slack_configs: [{api_url: 'https://unused.invalid', text: '{{ template \"$why\" }}'}]"
  fi
  text=${text/'# @RECEIVER@'/"$receiver"}
fi
printf '%s\n' "$text" >"$RUNTIME_DIRECTORY/alertmanager.yml"
