# shellcheck shell=bash
# The cases of ops/image/test-init: what docs/development/packages.md and docs/reference/undertaker.md promise. Sourced, not run.
# The bundle has a session timeout of 6 s, so the watchdog's time is 3 s.

# ---- The watchdog

case_a_daemon_that_reports_outlives_the_watchdog() {
  start_node
  await happened 'understudyd has run for 5 s'
  expect is_ready
}

case_a_frozen_daemon_is_killed_with_its_gateways() {
  start_node
  order freeze
  ends_with 137
  expect said 'gave no sign of life for 3 s, killed'
  expect happened 'undertaker finds: none'
}

case_a_stuck_daemon_is_killed_before_its_session_expires() {
  start_node
  order stick
  ends_with 137
  expect not happened 'the daemon outlived its session'
  expect not happened 'understudyd got SIGTERM'
}

# ---- The start

case_a_daemon_that_is_never_ready_is_killed() {
  set_in_unit TimeoutStartSec 3500ms
  order never-ready
  start understudy-init node
  ends_with 137
  expect said 'was not ready in time, killed'
  expect happened 'undertaker finds: none'
}

case_a_slow_start_gets_the_time_that_it_asks_for() {
  set_in_unit TimeoutStartSec 4s
  order start-slowly
  start understudy-init node
  await happened 'understudyd has run for 6 s'
  expect not is_ready
  revoke start-slowly
  await is_ready
}

case_the_daemon_gets_its_user_files_and_variables() {
  local mode owner target
  start_node TZ=Europe/Zurich UNDERSTUDYD_JAVA_OPTIONS=-Xmx1g UNDERSTUDY_MEMORY_MIB=4096 SOMETHING=else
  expect happened 'understudyd has the arguments --config /etc/understudy/understudyd.yaml'
  expect happened 'understudyd runs as 10001:10001 with the groups 10001 and umask 077'
  expect happened "understudyd has the variables HOME=/var/lib/understudy LOGNAME=understudy NOTIFY_SOCKET=/run/understudy-init/notify \
PATH=[^ ]+ TZ=Europe/Zurich UNDERSTUDYD_JAVA_OPTIONS=-Xmx1g UNDERSTUDY_MEMORY_MIB=4096 \
USER=understudy WATCHDOG_PID=own WATCHDOG_USEC=3000000"
  expect has_rights /var/lib/understudy '700 10001:10001'
  expect has_rights /run/understudy-init/notify '600 10001:10001'
  expect grep -q ' /etc/understudy/.*key' "$BOX/bundle/manifest"
  while read -r mode owner target; do
    expect cmp "$BOX/bundle/files$target" "$(inside "$target")"
    expect has_rights "$target" "${mode#0} $(awk -F: -v user="${owner%:*}" '$1 == user { print $3 ":" $4 }' "$BOX/etc/passwd")"
  done < <(grep ' /etc/understudy/' "$BOX/bundle/manifest")
  expect test -z "$(find "$(inside /etc/wireguard)" "$(inside /etc/understudy-zookeeper)" -type f)"
}

case_it_refuses_to_be_another_process_than_the_first() {
  start sh -c 'understudy-init node; exit'
  refuses 'it must be process 1 of its container'
}

case_a_declared_engine_is_refused() {
  touch "$BOX/bundle/files/etc/understudy/engine-agent.sh"
  start understudy-init node
  refuses 'cluster.yaml declares an engine, which a node in a container cannot start or stop'
}

case_a_wrong_time_is_refused_before_the_daemon_starts() {
  set_in_unit TimeoutStopSec soon
  start understudy-init node
  refuses "has the time 'soon'"
}

case_a_manifest_cannot_name_files_elsewhere() {
  echo '0644 root:root /etc/understudy/../passwd' >>"$BOX/bundle/manifest"
  start understudy-init node
  refuses 'manifest names /etc/understudy/../passwd'
}

# ---- The gate

its_nft() { nsenter --target "$(first_process)" --net nft "$@"; }
gate_is_guarded() { [[ $(its_nft --numeric list table inet understudy_gate 2>&1) == *'dport 5000 meta skuid != 10001 reject'* ]]; }

case_only_the_daemon_may_reach_its_programs_also_after_a_flush() {
  start_node
  expect gate_is_guarded
  its_nft flush ruleset
  await gate_is_guarded
}

case_rules_that_cannot_be_loaded_keep_the_daemon_from_starting() {
  echo nonsense >>"$BOX/bundle/files/etc/understudy/gate.nft"
  start understudy-init node
  refuses 'gate.nft cannot be loaded'
}

case_an_operator_can_start_without_the_rules() {
  echo nonsense >>"$BOX/bundle/files/etc/understudy/gate.nft"
  start_node UNDERSTUDY_FIREWALL=none
  expect said 'every user can reach the gateway programs'
}

case_a_bundle_without_the_rules_still_starts() {
  sed -i /gate.nft/d "$BOX/bundle/manifest"
  start_node
  expect said 'render it again'
}

# ---- The stop

case_a_stop_lets_the_daemon_log_its_gateways_out() {
  start_node
  signal TERM
  ends_with 0
  expect happened 'understudyd logs out: client-portal ib-gateway'
  expect happened 'undertaker finds: none'
}

case_a_daemon_that_ignores_sigterm_is_killed() {
  set_in_unit TimeoutStopSec 2s
  order ignore-sigterm
  start_node
  signal INT
  ends_with 137
  expect happened 'understudyd got SIGTERM'
  expect said 'did not stop in time, killed'
  expect happened 'undertaker finds: none'
}

case_a_stop_before_the_daemon_is_ready_kills_it() {
  order never-ready
  start understudy-init node
  await happened 'understudyd runs'
  signal TERM
  ends_with 137
  expect not happened 'understudyd got SIGTERM'
}

# ---- After the daemon's end

case_the_gateways_are_gone_before_the_undertaker_starts() {
  start_node
  order exit
  ends_with 7
  expect happened 'undertaker finds: none'
  expect not happened 'undertaker finds the container ready'
  expect happened 'undertaker has the arguments --state /var/lib/understudy'
  expect happened 'undertaker runs as 10001:10001 .*'
}

case_ib_gateway_alone_is_left_to_the_undertaker() {
  use_bundle ib-gateway
  order await-client-portal
  start_node
  order crash
  ends_with 137
  expect happened 'undertaker finds: ib-gateway'
}

case_an_undertaker_that_hangs_does_not_keep_ib_gateway_alive() {
  use_bundle ib-gateway
  order undertaker-hangs
  start_node
  order crash
  ends_with 137
  expect said 'the undertaker was too slow, killed'
}

case_a_refusal_of_the_undertaker_is_reported() {
  order undertaker-refuses
  start_node
  order exit
  ends_with 7
  expect said 'the undertaker ended with status 2'
}

case_a_crash_of_the_undertaker_is_reported() {
  order undertaker-crashes
  start_node
  order exit
  ends_with 7
  expect said 'the undertaker ended by signal 9'
}

case_an_orphan_is_reaped_and_not_taken_for_the_daemon() {
  start_node
  order orphan
  await happened 'the orphan is [0-9]+'
  await test ! -e "$(inside "/proc/$(sed -n 's/^the orphan is //p' "$BOX/case/events")")"
  signal TERM
  ends_with 0
}

# ---- Secrets

case_secrets_reach_the_daemon_in_private_files() {
  mv "$BOX/secrets/live-password" "$BOX/opt/password"
  start_node LIVE_PASSWORD_FILE=/opt/password
  expect happened 'understudyd reads live-username: trader'
  expect happened "understudyd reads live-password: $PASSWORD"
  expect has_rights /run/credentials/understudyd.service '500 10001:10001'
  expect has_rights /run/credentials/understudyd.service/live-password '400 10001:10001'
  expect not happened "understudyd has the .*$PASSWORD.*"
  expect not said "$PASSWORD"
}

case_a_changed_secret_reaches_the_daemon_with_its_time() {
  start_node
  echo corrected >"$BOX/secrets/.new"
  touch -d @1700000000 "$BOX/secrets/.new"
  mv "$BOX/secrets/.new" "$BOX/secrets/live-password"
  await grep -qx corrected "$(inside /run/credentials/understudyd.service/live-password)"
  expect has_rights /run/credentials/understudyd.service/live-password '400 10001:10001'
  expect test "$(stat -c %Y "$(inside /run/credentials/understudyd.service/live-password)")" = 1700000000
}

case_a_secret_in_a_variable_is_refused() {
  start "LIVE_PASSWORD=$PASSWORD" understudy-init node
  refuses 'LIVE_PASSWORD is set: every process of the container could read it'
}

case_a_secret_in_two_files_is_refused() {
  start LIVE_PASSWORD_FILE=/run/secrets/live-totp understudy-init node
  refuses 'LIVE_PASSWORD_FILE is set, and there is also /run/secrets/live-password'
}

case_a_missing_secret_is_named() {
  rm "$BOX/secrets/live-totp"
  start understudy-init node
  refuses 'there is no secret live-totp'
}

case_a_huge_secret_is_refused() {
  truncate --size 2M "$BOX/secrets/live-password"
  start understudy-init node
  refuses '/run/secrets/live-password is larger than 1 MiB'
}

case_secrets_are_written_only_to_a_tmpfs() {
  order no-tmpfs
  start understudy-init node
  refuses '/run is no tmpfs'
}

# ---- SIGHUP

case_an_incomplete_bundle_changes_nothing_and_a_complete_one_is_read() {
  local first last
  first=$(grep -o ' /etc/understudy/.*' "$BOX/bundle/manifest" | sed -n '1s/ //p')
  last=$(grep -o ' /etc/understudy/.*' "$BOX/bundle/manifest" | sed -n '$s/ //p')
  start_node
  echo '# renewed' >>"$BOX/bundle/files$first"
  mv "$BOX/bundle/files$last" "$BOX/aside"
  signal HUP
  await said 'kept the former files'
  expect not grep -q '# renewed' "$(inside "$first")"
  mv "$BOX/aside" "$BOX/bundle/files$last"
  signal HUP
  await said 'read the bundle again'
  expect grep -q '# renewed' "$(inside "$first")"
  signal TERM
  ends_with 0
}

# ---- The other containers

case_zookeeper_runs_as_its_own_user_without_secrets_or_watchdog() {
  start understudy-init zookeeper
  await happened 'understudy-zookeeper has run for 4 s'
  expect is_ready
  expect happened 'understudy-zookeeper runs as 10002:10002 with the groups 10002 .*'
  expect happened 'understudy-zookeeper has the variables .* UNDERSTUDY_MEMORY_MIB=320 .*'
  expect test ! -e "$(inside /run/credentials)"
  expect test -z "$(find "$(inside /etc/understudy)" -type f)"
  signal TERM
  ends_with 0
  expect not happened 'undertaker .*'
}

case_the_tunnel_is_up_until_the_stop() {
  start understudy-init tunnel
  await happened 'wg-quick up wg0'
  await is_ready
  expect has_rights /etc/wireguard/wg0.conf '600 0:0'
  signal HUP
  await happened 'wg syncconf wg0'
  expect not happened 'wg-quick down wg0'
  signal TERM
  ends_with 0
  expect happened 'wg-quick down wg0'
}

case_the_tunnel_follows_names_and_starts_that_again_after_an_end_and_with_new_files() {
  local script=$BOX/bundle/files/etc/understudy/tunnel-names.sh
  echo '[ -e /run/once ] || { touch /run/once; exit 1; }; wg set first; exec sleep 60' >"$script"
  start understudy-init tunnel
  await happened 'wg set first'
  echo 'wg set second; exec sleep 60' >"$script"
  signal HUP
  await happened 'wg set second'
  signal TERM
  ends_with 0
}

case_the_network_container_waits_for_its_stop() {
  start understudy-init network
  await catches_sigterm
  signal TERM
  ends_with 0
}

case_another_command_takes_its_place() {
  # shellcheck disable=SC2016 # the container's shell expands it
  start understudy-init sh -c 'exit $(($$ + 41))'
  ends_with 42
}
