# "The same content" needs the old content. Both sides read a file that Git ignores from the disk.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh

put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [{source: site_7, target: /app/site.ini}]
    secrets: [{source: word_1, target: word}]
configs:
  site_7: {file: ./site.ini}
secrets:
  word_1: {file: ./word.txt}
END
echo 'theme = light' | put site.ini
echo word.txt | put .gitignore
echo 'first-made-up-word' | put word.txt
commit
sed -i 's/site_7/site_8/' stack.yml
run diff HEAD; says 'site_8.*\(the same content\)'
commit
sed -i 's/word_1/word_2/' stack.yml
echo 'second-made-up-word' | put word.txt
run diff HEAD; says 'word_2'; lacks 'same content'
