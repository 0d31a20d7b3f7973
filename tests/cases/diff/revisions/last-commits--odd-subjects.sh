# A subject that is empty, wraps, or looks like the separator in Git's log stays with its own commit.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
commit
sed -i s/web:1.4/web:1.5/ stack.yml; commit $'Release 1.5\nof the shop\n\nThe body is not shown.'
sed -i s/web:1.5/web:1.6/ stack.yml; commit '/commit//1 2 3 :100644'
sed -i s/web:1.6/web:1.7/ stack.yml; commit 'To be emptied'
git -c user.name=test -c user.email=test@example.org commit --quiet --amend --allow-empty-message --message ''

run diff --last 3 --format json
holds "[it['subject'] for it in report['commits']] == ['', '/commit//1 2 3 :100644', 'Release 1.5 of the shop']"
