# hello prints the answer of the server in this pod to the command `hello`, with true as " 1". Each start of the MongoDB
# shell takes a second of CPU time, so it uses the wire protocol. Call it in a subshell.
# https://www.mongodb.com/docs/manual/reference/mongodb-wire-protocol/
#
# Variables: CERTIFICATES (empty without encryption), TLS_OPTIONAL (set if the server does not demand it).

hello() {
  if [ -n "$CERTIFICATES" ] && [ -z "${TLS_OPTIONAL:-}" ]; then
    coproc timeout 30 openssl s_client -quiet -no_ign_eof -connect 127.0.0.1:27017 2> /dev/null
    exec 3<&"${COPROC[0]}" 4>&"${COPROC[1]}"
  else
    exec 3<> /dev/tcp/127.0.0.1/27017 4>&3
  fi
  # The header has length, request id, response id 0, OP_MSG and no flags. The body is { hello: 1, $db: 'admin' }.
  header='\x34\0\0\0\1\0\0\0\0\0\0\0\xdd\x07\0\0\0\0\0\0\0'
  printf "$header"'\x1f\0\0\0\x10hello\0\1\0\0\0\x02$db\0\6\0\0\0admin\0\0' >&4
  timeout 30 dd bs=4096 count=1 <&3 2> /dev/null | tr '\0\1' ' 1'
}
