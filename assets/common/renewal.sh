# shellcheck shell=sh
# For servers that read their certificate only when they are told to.

# on_renewal COMMAND...: from now on, runs the command in the background whenever the certificate changes. One that fails is tried again.
# Call it before the server reads the certificate, so that no change is missed.
on_renewal() {
  [ -e /etc/tls/tls.crt ] || return 0
  watch_certificate "$(cat /etc/tls/tls.crt)" "$@" &
}

watch_certificate() {
  loaded_certificate=$1
  shift
  while sleep 10; do
    current_certificate=$(cat /etc/tls/tls.crt) || continue
    [ "$current_certificate" != "$loaded_certificate" ] || continue
    echo "Loading the renewed certificate."
    if "$@"; then loaded_certificate=$current_certificate; fi
  done
}

# Both in one text, as Java reads them.
key_and_certificate() {
  cat /etc/tls/tls.key && echo && cat /etc/tls/tls.crt
}
