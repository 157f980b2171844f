# shellcheck shell=bash disable=SC2154 # What is set in install.sh and host.sh is used here.
# For install.sh beside it. Sourced, not run. Prometheus, Alertmanager and a witness's disk metrics, where the cluster has channels for alerts.

has_monitoring() { [ -e "$BUNDLE/files$UNITS/understudy-alertmanager.service" ]; }
has_disk_metrics() { [ -e "$BUNDLE/files$UNITS/understudy-disk-metrics.service" ]; }

# Debian's packages start their own services, which monitor nothing. A service that was there before is left alone.
silence_debians_own() { # PACKAGE-JUST-INSTALLED...
  local package
  for package; do
    [[ $package =~ ^prometheus(-alertmanager|-node-exporter)?$ ]] || continue
    $CHECK || change "Debian's unit $package.service is disabled" silence "$package.service"
  done
}
silence() { # UNIT
  systemctl disable --quiet "$1"
  if [ -d /run/systemd/system ]; then systemctl stop "$1"; fi
}

run_monitoring() {
  local folder=/etc/understudy sealed=("${ALERT_SECRETS[@]/%/.cred}")
  run_unit understudy-disk-metrics.service true
  run_unit understudy-prometheus.service true "$folder"/prometheus/{prometheus.yml,understudy.rules.yml,engine-rules.sh}
  run_unit understudy-alertmanager.service true "$folder"/alertmanager/{alertmanager.yml,understudy.tmpl,with-token.sh} \
    "$ALERT_DROP_IN" "${ALERT_SECRETS[@]/#/$CREDENTIALS/}" "${sealed[@]/#/$CREDENTIALS/}"
}
