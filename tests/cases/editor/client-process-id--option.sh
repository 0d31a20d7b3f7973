# Editors may pass their process ID, as the protocol recommends. The server then still answers.
. "$LIB/lib.sh"
request='{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"capabilities":{}}}'
attempt lsp --stdio "--clientProcessId=$$" < <(printf 'Content-Length: %s\r\n\r\n%s' "${#request}" "$request")
says '"capabilities"'
