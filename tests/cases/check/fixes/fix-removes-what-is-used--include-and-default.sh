# An included file may use any object, and a default names one.
. "$LIB/convert.sh"
printf 'include: [db.yml]\nservices:\n  web: {image: example/web:1.0}\nvolumes:\n  data:\n' > compose.yml
run check -c compose.yml --fix --unsafe-fixes; has 'data:' compose.yml
printf 'services:\n  web: {image: example/web:1.0, volumes: ["${DATA:-rows}:/var/x"]}\nvolumes:\n  rows:\n' > compose.yml
DATA=/srv/x run check -c compose.yml --fix --unsafe-fixes; has '  rows:' compose.yml
says 'fixed nothing'
