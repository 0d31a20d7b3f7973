# The manager executes each template on a sample task. The errors were recorded with Go 1.26 on an imitation of that task.
. "$LIB/lib.sh"
echo 'services: {}' > stack.yml; commit
while IFS=$'\t' read -r template error; do
    printf "services:\n  app:\n    image: example.org/app:1\n    hostname: '%s'\n" "$template" > stack.yml
    run diff --git HEAD -c stack.yml -s shop --format json
    if [ -z "$error" ]; then exits 0; else [[ ${out//\\\"/\"} == *"$error"* ]] || fail "$template does not give: $error"; fi
done <<'END'
{{if eq .Task.Slot 1}}a{{end}}	1:5: executing "expansion" at <eq .Task.Slot 1>: error calling eq: incompatible types for comparison: string and int
{{eq 1 .Task.Slot}}	1:2: executing "expansion" at <eq 1 .Task.Slot>: error calling eq: incompatible types for comparison: int and string
{{ne .Task.Slot 1}}	1:2: executing "expansion" at <ne .Task.Slot 1>: error calling ne: incompatible types for comparison: string and int
{{lt .Task.Slot 2}}	1:2: executing "expansion" at <lt .Task.Slot 2>: error calling lt: incompatible types for comparison: string and int
{{gt .Task.Slot 2}}	1:2: executing "expansion" at <gt .Task.Slot 2>: error calling gt: incompatible types for comparison: string and int
{{.Task.Slot | eq 1}}	1:15: executing "expansion" at <eq 1>: error calling eq: incompatible types for comparison: int and string
{{eq .Task.Slot "1" 2}}
{{eq .Task.Slot "2" 2}}	1:2: executing "expansion" at <eq .Task.Slot "2" 2>: error calling eq: incompatible types for comparison: string and int
{{eq .Task.Slot}}	1:2: executing "expansion" at <eq .Task.Slot>: error calling eq: missing argument for comparison
{{eq .Task.Slot true}}	1:2: executing "expansion" at <eq .Task.Slot true>: error calling eq: incompatible types for comparison: string and bool
{{lt true false}}	1:2: executing "expansion" at <lt true false>: error calling lt: invalid type for comparison
{{slice .Task.ID 0 8}}	1:2: executing "expansion" at <slice .Task.ID 0 8>: error calling slice: index out of range: 8
{{slice .Node.ID 0 6}}
{{slice .Node.ID 7}}	1:2: executing "expansion" at <slice .Node.ID 7>: error calling slice: index out of range: 7
{{slice .Node.ID 3 2}}	1:2: executing "expansion" at <slice .Node.ID 3 2>: error calling slice: invalid slice index: 3 > 2
{{slice .Node.ID -1}}	1:2: executing "expansion" at <slice .Node.ID -1>: error calling slice: index out of range: -1
{{slice .Node.ID "1"}}	1:2: executing "expansion" at <slice .Node.ID "1">: error calling slice: cannot index slice/array with type string
{{index .Task.ID 0}}	1:2: executing "expansion" at <index .Task.ID 0>: error calling index: reflect: string index out of range
{{index .Task.ID 1}}	1:2: executing "expansion" at <index .Task.ID 1>: error calling index: index out of range: 1
{{range .}}{{end}}	1:8: executing "expansion" at <.>: range can't iterate over {{serviceid servicename map[]} {nodeid nodeHostname {architecture os}} { taskname 1}}
{{range .Task}}{{end}}	1:8: executing "expansion" at <.Task>: range can't iterate over { taskname 1}
{{range .Node}}{{end}}	1:8: executing "expansion" at <.Node>: range can't iterate over {nodeid nodeHostname {architecture os}}
{{range .Service}}{{end}}	1:8: executing "expansion" at <.Service>: range can't iterate over {serviceid servicename map[]}
{{range .Task.Slot}}{{end}}	1:13: executing "expansion" at <.Task.Slot>: range can't iterate over 1
{{range .Task.ID}}{{end}}	1:13: executing "expansion" at <.Task.ID>: range can't iterate over
{{range 2}}a{{end}}
{{template "a" .}}	1:11: executing "expansion" at <{{template "a" .}}>: template "a" not defined
{{template "a"}}	1:11: executing "expansion" at <{{template "a"}}>: template "a" not defined
{{template "a" .}}{{define "a"}}x{{end}}
{{if .Task.ID}}{{template "a" .}}{{end}}
{{if eq .Task.Slot "2"}}{{.Foo}}{{else if eq .Task.Slot 3}}{{end}}	1:42: executing "expansion" at <eq .Task.Slot 3>: error calling eq: incompatible types for comparison: string and int
{{if and (eq .Task.Slot 1) true}}{{end}}	1:10: executing "expansion" at <eq .Task.Slot 1>: error calling eq: incompatible types for comparison: string and int
{{if or (eq .Task.Slot "1") (eq .Task.Slot 2)}}a{{end}}
{{if not (eq .Task.Slot "1")}}{{.Foo}}{{end}}
{{eq (len .Task.Slot) 1}}
{{and .Task.Slot .Foo}}	1:17: executing "expansion" at <.Foo>: can't evaluate field Foo in type *template.Context
{{(len .Task.Slot).Foo}}	1:12: executing "expansion" at <.Task.Slot>: can't evaluate field Foo in type int
{{eq (slice .Node.ID 1) 1 | print}}	1:2: executing "expansion" at <eq (slice .Node.ID 1) 1>: error calling eq: incompatible types for comparison: string and int
{{slice (slice .Node.ID 9) 1}}	1:9: executing "expansion" at <slice .Node.ID 9>: error calling slice: index out of range: 9
END
