# The last push was refused. The next one passes, and its summary says that the error is still there.
. "$LIB/hooks.sh"
shop
echo '    portz: [80]' >> stack.yml
commit
echo 'print(1)' > app.py
commit
mkdir "$HOME/reports"
run check --images=false --gate="$HOME/reports" --gate-base=HEAD~ --gate-only-new=true; exits 0
grep -q '1 existing error' "$HOME/reports/comment.md" || fail 'the summary lacks the error'
