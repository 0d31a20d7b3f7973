# An input is never replaced, and either all files are written or none.
. "$LIB/convert.sh"
printf 'services:\n  web: {image: example/web:1.0, configs: [site]}\nconfigs:\n  site: {content: a}\n' > compose.yml
refuses 'part of the project' --force -o compose.yml
ln -s compose.yml link.yml; refuses 'part of the project' --force -o link.yml
refuses 'cannot write absent/' -o absent/stack.yml
echo old > stack.yml; refuses 'stack\.yml exists.*--force'
# The config fits into the limit for the size of a file, and the stack file does not.
printf '# %04000d\n' 0 >> compose.yml
(ulimit -f 2; refuses 'cannot write stack\.yml' --force)
converts 0 --force; has a stack.files/site
