# shellcheck shell=sh
# Fails unless ENCODED can stand in a URL, and gives PASSWORD when it is decoded. The dots keep a final newline.
# This text is part of the pod template of clients, where Flux would replace a variable in braces.
case $ENCODED in
  *[!A-Za-z0-9._~=\!\*\'\(\)%-]* | *%[!0-9A-Fa-f]* | *%?[!0-9A-Fa-f]* | *%? | *%) decoded= ;;
  *) decoded=$(printf %b. "$(printf %s "$ENCODED" | sed 's/%/\\x/g')") ;;
esac
if [ "$decoded" != "$PASSWORD." ]; then
  echo "The value of $SOURCE is not the percent-encoded password, so it cannot be put into $URL_VARIABLE." \
    "Encode every character other than letters, digits and -._~=!*'(), and a space as %20." | tee /dev/termination-log >&2
  exit 1
fi
