# A change that removes the variable from the job gets one warning about that, and `plan` has no ✓ afterwards.
. "$LIB/hosted.sh"
sed -i '/volumes/d' stack.yml
job 'runs-on: ubuntu-latest\n    env: {POLL_SECONDS: "${{ vars.POLL }}"}' <<< "$ACTION"
commit
job 'runs-on: ubuntu-latest' <<< "$ACTION"
run diff HEAD; once 'warning:'; says 'POLL_SECONDS'
run plan; verdict not ✓
