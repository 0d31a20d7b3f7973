# Also if the plan has another problem, the refusal and its fix are not repeated.
. "$LIB/wiki.sh"
for edit in '/^  cache/d; s/mode: global/replicas: 2/' 's/db == yes/db == no/'; do
    sed -i "$edit" stack.yml
    run diff HEAD stack.yml; exits 1
    says 'wiki_cache. was removed from the stack file but will keep running'; once 'cannot change'; once 'docker service rm wiki_agent'
done
