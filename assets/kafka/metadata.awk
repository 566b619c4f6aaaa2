# Turns a Metadata response, version 4, from lines of hexadecimal digits into these lines. Lists have a comma before and after each id.
#   host <the DNS name of the next broker>
#   broker <id> <rack>
#   partition <topic> <number> <replicas> <in sync> led|leaderless
#
# Every probe runs this program for all partitions of the cluster, and the awk of BusyBox is slow. The program therefore buffers only a few
# lines at a time, and decodes each distinct number or list once.

# Returns the digits of the next bytes.
function take(bytes,  digits, line) {
  while (at + 2 * bytes > filled) {
    if ((getline line) <= 0) exit 1
    buffer = substr(buffer, at + 1) line
    filled = length(buffer)
    at = 0
  }
  digits = substr(buffer, at + 1, 2 * bytes)
  at += 2 * bytes
  return digits
}

function decoded(digits,  value, place) {
  if (digits in NUMBERS) return NUMBERS[digits]
  for (place = 1; place <= length(digits); place++) value = value * 16 + index("123456789abcdef", substr(digits, place, 1))
  return NUMBERS[digits] = value
}

function number(bytes) {
  return decoded(take(bytes))
}

function text(  size, digits, value, place) {
  size = number(2)
  if (size == 65535) return "-"
  digits = take(size)
  for (place = 1; place < 2 * size; place += 2) value = value sprintf("%c", decoded(substr(digits, place, 2)))
  return value
}

function ids(count,  digits, list, place) {
  digits = take(4 * count)
  if (digits in LISTS) return LISTS[digits]
  list = ","
  for (place = 1; place < 8 * count; place += 8) list = list decoded(substr(digits, place, 8)) ","
  return LISTS[digits] = list
}

BEGIN {
  take(8) # skips the correlation ID and the throttle time
  for (brokers = number(4); brokers > 0; brokers--) {
    id = number(4)
    print "host", text()
    take(4) # skips the port
    print "broker", id, text()
  }
  text() # skips the cluster ID
  take(4) # skips the controller ID
  for (topics = number(4); topics > 0; topics--) {
    take(2) # skips the error code
    topic = text()
    take(1) # skips the flag for internal topics
    for (partitions = number(4); partitions > 0; partitions--) {
      head = take(14) # the error code (2 bytes), the partition number, the leader and the number of replicas
      replicas = ids(decoded(substr(head, 21, 8)))
      leadership = substr(head, 13, 8) == "ffffffff" ? "leaderless" : "led"
      print "partition", topic, decoded(substr(head, 5, 8)), replicas, ids(number(4)), leadership
    }
  }
}
