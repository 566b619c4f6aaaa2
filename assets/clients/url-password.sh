# shellcheck shell=sh
# Fails unless PASSWORD can stand in a URL as it is. The other characters end a part of the URL, or clients decode them differently.
# This text is part of the pod template of clients, where Flux would replace a variable in braces.
case $PASSWORD in
  '' | *[!A-Za-z0-9._~=\!\*\'\(\)-]*)
    echo "The password in $SOURCE cannot be put into $URL_VARIABLE. It may have only letters, digits and -._~=!*'(), and no final newline." \
      "Choose another password, or give connect() a percent-encoded copy as encodedPassword." | tee /dev/termination-log >&2
    exit 1
    ;;
esac
