# `check` is only promised for a YAML error as Docker prints it, also if the error has several lines.
. "$LIB/lib.sh"
repeated=$'yaml: unmarshal errors:\n  line 4: mapping key "image" already defined at line 3'
run explain "$repeated"; says 'finds this before a deploy'
run explain "failed parsing config: /etc/loki/config.yaml: $repeated"; says 'reports this only in a stack file'
