# After many syntax errors, the rest of the file is not read. Only a volume that it does not mention is undeclared.
. "$LIB/lib.sh"
{
  printf 'services:\n  web:\n    image: example/web:1.4\n    volumes: ["data:/data", "uploads:/uploads"]\n    environment:\n'
  for number in {1..12}; do echo "      KEY_$number: {{ vault:\${STAGE}/$number }}"; done
  printf 'volumes:\n  data: {}\n'
} > stack.yml
run check -c stack.yml --format short; exits 1; says 'yaml-syntax'; says 'volume .uploads'; lacks 'volume .data'
