# Prints the first fault of a certificate, or nothing. Each line of the input is `certificate`, `key` or `authority`, and
# the DER of one PEM block in hexadecimal. The structure of a certificate is in RFC 5280, section 4.1.
#
# Variables: now (as YYYYMMDDHHMMSS in UTC), key_fault (`yes` or `no` if openssl has compared the key, or else empty).

function byte_at(at) { return (index(HEX, substr(der, at, 1)) - 1) * 16 + index(HEX, substr(der, at + 1, 1)) - 1 }

# Sets `body` and `after` to the positions of the content of an element, and of the next element.
function enter(at,    size, count) {
  size = byte_at(at + 2)
  body = at + 4
  if (size > 127) { count = size - 128; for (size = 0; count-- > 0; body += 2) size = size * 256 + byte_at(body) }
  after = body + 2 * size
}

function is_whole(text) { der = text; enter(1); return substr(der, 1, 2) == "30" && after == length(der) + 1 }
function next_element(    start) { start = after; enter(start); return substr(der, start, after - start) }

function next_time(    time, at) {
  next_element()
  for (at = body + 1; at < after - 2; at += 2) time = time substr(der, at, 1)
  return length(time) == 14 ? time : (time < "50" ? "20" : "19") time
}

function date_of(time) { return substr(time, 1, 4) "-" substr(time, 5, 2) "-" substr(time, 7, 2) }

function read_certificate(    end_of_validity) {
  enter(body)
  after = body
  if (substr(der, after, 2) == "a0") next_element()
  next_element(); next_element()
  issuer = next_element()
  next_element()
  end_of_validity = after
  after = body
  starts = next_time(); ends = next_time()
  after = end_of_validity
  next_element()
  public_key = next_element()
  issuer_id = match(der, /0603551d2304..30..8014/) ? substr(der, RSTART + RLENGTH, 40) : ""
}

# Several authorities can have one name, so the id of its key counts too if the authority states such an id.
function is_trusted() {
  return index(authorities, issuer) && (issuer_id == "" || index(authorities, issuer_id) || !index(authorities, "0603551d0e"))
}

# A key of RSA or an elliptic curve contains its public key. The last five bytes can be the exponent of RSA.
function lacks_public_key() {
  if (public_key !~ /2a864886f70d0101|2a8648ce3d0201/ || length(key) < 220) return 0
  return !index(key, substr(public_key, length(public_key) - 57, 48))
}

BEGIN { HEX = "0123456789abcdef" }
!is_whole($2) { damaged[$1] = 1; next }
$1 == "certificate" { chain[++count] = $2 }
$1 == "key" { key = $2 }
$1 == "authority" { authorities = authorities " " $2 }

END {
  if (!count || "certificate" in damaged) { print "tls.crt is empty or damaged"; exit }
  if (key == "" || "key" in damaged) { print "tls.key is empty or damaged"; exit }
  for (; count > 0; count--) { is_whole(chain[count]); read_certificate(); if (is_trusted()) has_authority = 1 }
  if (key_fault == "yes" || (key_fault == "" && lacks_public_key())) print "tls.key does not belong to tls.crt"
  else if (ends < now "") print "tls.crt has expired on " date_of(ends)
  else if (starts > now "") print "tls.crt is valid only from " date_of(starts) " on"
  else if (!has_authority || "authority" in damaged) print "ca.crt lacks the issuer of tls.crt"
}
